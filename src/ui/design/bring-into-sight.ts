// A `ref` for something that appears in a box that scrolls.

export const bringIntoSight = (element: HTMLElement | null): void =>
  element?.scrollIntoView({ block: 'nearest' })
