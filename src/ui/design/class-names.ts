// Joins a component's own class with those that apply now, and the one that its caller adds.

export const classNames = (...names: readonly (string | false | undefined)[]): string =>
  names.filter(Boolean).join(' ')
