// Joins a component's own class and the one that its caller adds.

export const classNames = (own: string, added: string | undefined): string =>
  added === undefined ? own : `${own} ${added}`
