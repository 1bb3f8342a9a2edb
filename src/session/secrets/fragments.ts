// Finds what remains of a value in a text that was shortened or wrapped for display. The views cut texts to their
// pixels, in many places, and each marks its cut with an ellipsis.

interface Range {
  readonly start: number
  readonly end: number
}

/** Shorter parts occur by coincidence, and reveal little. */
const MIN_CUT_LENGTH = 3
const MIN_WRAPPED_LENGTH = 8
/** No view shows more of one value. */
const MAX_LENGTH = 400

/** Returns the length of the longest start of `value` that ends at `end`, or else 0. */
function measureStart(text: string, end: number, value: string, minLength: number): number {
  for (let length = Math.min(value.length, end, MAX_LENGTH); length >= minLength; length--)
    if (text[end - length] === value[0] && text.startsWith(value.slice(0, length), end - length))
      return length
  return 0
}

/** Returns the length of the longest end of `value` that begins at `start`, or else 0. */
function measureEnd(text: string, start: number, value: string, minLength: number): number {
  for (let length = Math.min(value.length, text.length - start, MAX_LENGTH); length >= minLength; length--)
    if (text[start] === value.at(-length) && text.startsWith(value.slice(-length), start)) return length
  return 0
}

export function locateFragments(text: string, value: string): readonly Range[] {
  // A line can end inside a value only if it has no space to break at.
  const minAtEdge = /[\s/]/.test(value) && !/^[\w+/]+=*$/.test(value) ? Infinity : MIN_WRAPPED_LENGTH
  return [...text.matchAll(/[^…]+/g)].flatMap(({ 0: piece, index }) => {
    const start = index + piece.length - piece.trimStart().length
    const end = index + piece.trimEnd().length
    const [isCutBefore, isCutAfter] = [index > 0, index + piece.length < text.length]
    if (
      end - start >= (isCutBefore && isCutAfter ? MIN_CUT_LENGTH : minAtEdge) &&
      value.includes(piece.trim())
    )
      return [{ start, end }]
    return [
      { start, end: start + measureEnd(text, start, value, isCutBefore ? MIN_CUT_LENGTH : minAtEdge) },
      { start: end - measureStart(text, end, value, isCutAfter ? MIN_CUT_LENGTH : minAtEdge), end },
    ].filter((range) => range.start < range.end)
  })
}
