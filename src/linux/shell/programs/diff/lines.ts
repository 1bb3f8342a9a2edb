// The differences between two lists of lines.

/** A run of differing lines, with its zero-based start position in each text. Either list may be empty. */
export interface Hunk {
  readonly leftStart: number
  readonly rightStart: number
  readonly removed: readonly string[]
  readonly added: readonly string[]
}

/**
 * The size limit of the LCS table. Beyond it, everything between the common prefix and suffix becomes one
 * hunk.
 */
const MAX_PAIRS = 4_000_000

/**
 * Appended to a final line that has no line feed, so that it doesn't compare equal to the same text with a
 * line feed.
 */
export const NO_NEWLINE_MARKER = '\n\\ No newline at end of file'

export const splitDiffLines = (text: string): string[] => {
  const lines = text.split('\n')
  const last = lines.pop() ?? ''
  return last === '' ? lines : [...lines, last + NO_NEWLINE_MARKER]
}

/**
 * Finds the longest common subsequence (LCS) and returns the lines outside it as hunks.
 * @param keyOf Two lines are equal if their keys are equal.
 */
export function computeHunks(
  left: readonly string[],
  right: readonly string[],
  keyOf: (line: string) => string = (line) => line,
): readonly Hunk[] {
  const [a, b] = [left.map(keyOf), right.map(keyOf)]
  let prefixLength = 0
  while (prefixLength < a.length && prefixLength < b.length && a[prefixLength] === b[prefixLength])
    prefixLength++
  let suffixLength = 0
  while (
    suffixLength < a.length - prefixLength &&
    suffixLength < b.length - prefixLength &&
    a.at(-1 - suffixLength) === b.at(-1 - suffixLength)
  )
    suffixLength++
  const [leftMiddle, rightMiddle] = [
    a.slice(prefixLength, a.length - suffixLength),
    b.slice(prefixLength, b.length - suffixLength),
  ]
  const createHunk = (leftStart: number, rightStart: number, i: number, j: number): Hunk => ({
    leftStart: prefixLength + leftStart,
    rightStart: prefixLength + rightStart,
    removed: left.slice(prefixLength + leftStart, prefixLength + i),
    added: right.slice(prefixLength + rightStart, prefixLength + j),
  })
  if (leftMiddle.length + rightMiddle.length === 0) return []
  const width = rightMiddle.length + 1
  if (leftMiddle.length * rightMiddle.length > MAX_PAIRS)
    return [createHunk(0, 0, leftMiddle.length, rightMiddle.length)]
  // The LCS length for each pair of suffixes.
  const lcsLengths = new Uint32Array((leftMiddle.length + 1) * width)
  const lcsAt = (i: number, j: number): number => lcsLengths[i * width + j] ?? 0
  for (let i = leftMiddle.length - 1; i >= 0; i--)
    for (let j = rightMiddle.length - 1; j >= 0; j--)
      lcsLengths[i * width + j] =
        leftMiddle[i] === rightMiddle[j]
          ? lcsAt(i + 1, j + 1) + 1
          : Math.max(lcsAt(i + 1, j), lcsAt(i, j + 1))
  const isCommonLine = (i: number, j: number): boolean =>
    i < leftMiddle.length && j < rightMiddle.length && leftMiddle[i] === rightMiddle[j]
  const hunks: Hunk[] = []
  for (let i = 0, j = 0; i < leftMiddle.length || j < rightMiddle.length; ) {
    if (isCommonLine(i, j)) {
      i++
      j++
      continue
    }
    const [leftStart, rightStart] = [i, j]
    while ((i < leftMiddle.length || j < rightMiddle.length) && !isCommonLine(i, j)) {
      if (j >= rightMiddle.length || (i < leftMiddle.length && lcsAt(i + 1, j) >= lcsAt(i, j + 1))) i++
      else j++
    }
    hunks.push(createHunk(leftStart, rightStart, i, j))
  }
  return hunks
}
