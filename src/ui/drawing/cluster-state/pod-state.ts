// Formats a Pod's name for a small shape.

/** The approximate width of one character in a Pod's name, in pixels. */
const CHAR_WIDTH = 7.4

/** Below this length, a truncated name keeps only its suffix. */
const MIN_LENGTH_WITH_PREFIX = 9
/** The apiserver appends this many random characters to a `generateName`. */
const RANDOM_SUFFIX_LENGTH = 5

/**
 * Truncates a name to fit `maxWidth`. Pods of the same workload differ only in their suffix, so this removes
 * the middle or the beginning.
 */
export function truncatePodName(name: string, maxWidth: number): string {
  const maxLength = Math.floor(maxWidth / CHAR_WIDTH)
  if (name.length <= maxLength) return name
  const suffix = `…${name.slice(-RANDOM_SUFFIX_LENGTH)}`
  return maxLength < MIN_LENGTH_WITH_PREFIX ? suffix : `${name.slice(0, maxLength - suffix.length)}${suffix}`
}
