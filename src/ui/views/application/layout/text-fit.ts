// Measures, truncates and selects text so that it fits its box.

import { estimateTextWidth } from '../../../design/text-width.ts'

/** Bold text is wider by a factor, and some characters need extra width, in ems. */
const BOLD = { factor: 1.04, narrowCharExtra: 0.07, symbolExtra: 0.4 }
const MONO_CHAR_EMS = 0.61
/** Widths are rounded up, so measuring at a large font size keeps the error small. */
const REFERENCE_SIZE = 100

/** Estimates the width of bold text, which is wider than the estimate from `estimateTextWidth`. */
export function boldWidth(text: string, size: number): number {
  const countMatches = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  return Math.ceil(
    estimateTextWidth(text, size) * BOLD.factor +
      size * (BOLD.narrowCharExtra * countMatches(/[rtf\d]/g) + BOLD.symbolExtra * countMatches(/[…%]/g)),
  )
}

export const monoWidth = (text: string, size: number): number => Math.ceil(text.length * size * MONO_CHAR_EMS)

/**
 * Replaces the middle of the text with an ellipsis, because names differ at both ends. Returns an empty
 * string if nothing fits.
 */
export function truncateMiddle(text: string, width: number, size: number, measure = boldWidth): string {
  const fullWidth = measure(text, size)
  if (fullWidth <= width) return text
  const estimatedCount = Math.ceil((text.length * width) / fullWidth)
  for (let charCount = Math.min(text.length - 1, estimatedCount); charCount > 1; charCount--) {
    const candidate = `${text.slice(0, Math.ceil(charCount / 2))}…${text.slice(-Math.floor(charCount / 2))}`
    if (measure(candidate, size) <= width) return candidate
  }
  return ''
}

/** Returns the first candidate that fits, or an empty string if none does. */
export const pickFittingText = (candidates: readonly string[], width: number, size: number): string =>
  candidates.find((text) => boldWidth(text, size) <= width) ?? ''

/** Returns the largest font size at which the text fits, clamped between `minSize` and `maxSize`. */
export function fitFontSize(
  text: string,
  width: number,
  minSize: number,
  maxSize: number,
  measure = boldWidth,
): number {
  const referenceWidth = Math.max(1, measure(text, REFERENCE_SIZE))
  const fittingSize = Math.floor((REFERENCE_SIZE * width) / referenceWidth)
  return Math.max(minSize, Math.min(maxSize, fittingSize))
}

/**
 * Returns the longest hyphen-terminated prefix, such as `harbor-`, that at least two names and more than 70%
 * of all names share. Returns an empty string if there is none.
 */
export function findSharedPrefix(names: readonly string[]): string {
  const counts = new Map<string, number>()
  for (const name of names)
    for (const { index } of name.matchAll(/-/g)) {
      const prefix = name.slice(0, index + 1)
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1)
    }
  const sharedPrefixes = [...counts].filter(([, count]) => count > Math.max(1, names.length * 0.7))
  return sharedPrefixes.map(([prefix]) => prefix).sort((a, b) => b.length - a.length)[0] ?? ''
}

/** Shortens a name by removing the shared prefix and then, if necessary, the middle. */
export function shortenName(name: string, prefix: string, width: number, size: number): string {
  if (boldWidth(name, size) <= width || prefix === '' || !name.startsWith(prefix))
    return truncateMiddle(name, width, size)
  return `…${truncateMiddle(name.slice(prefix.length), width - size, size)}`
}

/** Shortens a node name that doesn't fit. For example, `node-12` becomes `12`, and `controlplane` `cp`. */
export function fitNodeName(name: string, width: number, size: number): string {
  const abbreviations = ['control', 'cp'].map((prefix) => name.replace(/^control-?plane/, prefix))
  const fittingName = pickFittingText([name, ...abbreviations], width, size)
  if (fittingName !== '') return fittingName
  return /^node-(\d+)$/.exec(name)?.[1] ?? truncateMiddle(name, width, size)
}
