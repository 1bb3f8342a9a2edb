// The differences between two lists of lines.

/** A stretch of lines that differs; both counts may be 0. */
export interface Hunk {
  readonly left: number
  readonly right: number
  readonly gone: readonly string[]
  readonly come: readonly string[]
}

/** With more pairs of lines than this, the whole rest counts as one difference. */
const MAX_PAIRS = 4_000_000

/** The text at the end of a last line without a line feed, so that it differs from the same line with one. */
export const UNENDED = '\n\\ No newline at end of file'

export const linesOf = (text: string): string[] => {
  const lines = text.split('\n')
  const last = lines.pop() ?? ''
  return last === '' ? lines : [...lines, last + UNENDED]
}

/**
 * Keeps the longest common subsequence; the lines in between differ.
 * @param keyOf two lines are equal if their keys are
 */
export function hunksOf(
  left: readonly string[],
  right: readonly string[],
  keyOf: (line: string) => string = (line) => line,
): readonly Hunk[] {
  const [a, b] = [left.map(keyOf), right.map(keyOf)]
  let start = 0
  while (start < a.length && start < b.length && a[start] === b[start]) start++
  let end = 0
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end++
  const [x, y] = [a.slice(start, a.length - end), b.slice(start, b.length - end)]
  const hunk = (from: number, to: number, i: number, j: number): Hunk => ({
    left: start + from,
    right: start + to,
    gone: left.slice(start + from, start + i),
    come: right.slice(start + to, start + j),
  })
  if (x.length + y.length === 0) return []
  const width = y.length + 1
  if (x.length * y.length > MAX_PAIRS) return [hunk(0, 0, x.length, y.length)]
  // The number of common lines in the rests of both texts, for each pair of positions.
  const common = new Uint32Array((x.length + 1) * width)
  const at = (i: number, j: number): number => common[i * width + j] ?? 0
  for (let i = x.length - 1; i >= 0; i--)
    for (let j = y.length - 1; j >= 0; j--)
      common[i * width + j] = x[i] === y[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1))
  const hunks: Hunk[] = []
  for (let i = 0, j = 0; i < x.length || j < y.length; ) {
    if (i < x.length && j < y.length && x[i] === y[j]) {
      i++
      j++
      continue
    }
    const [from, to] = [i, j]
    while ((i < x.length || j < y.length) && !(i < x.length && j < y.length && x[i] === y[j])) {
      if (j >= y.length || (i < x.length && at(i + 1, j) >= at(i, j + 1))) i++
      else j++
    }
    hunks.push(hunk(from, to, i, j))
  }
  return hunks
}
