// The output formats of `diff`.
import type { Hunk } from './lines.ts'
import { computeHunks, NO_NEWLINE_MARKER, splitDiffLines } from './lines.ts'

/** The lines of both texts and the hunks in which they differ. */
export interface Comparison {
  readonly left: readonly string[]
  readonly right: readonly string[]
  readonly hunks: readonly Hunk[]
}

export const DEFAULT_CONTEXT_LINES = 3

/** Returns a unified diff (`-u`), or an empty string if the texts are equal. */
export function unifiedDiff(names: readonly [string, string], left: string, right: string): string {
  const [a, b] = [splitDiffLines(left), splitDiffLines(right)]
  return formatUnified(names, { left: a, right: b, hunks: computeHunks(a, b) }, DEFAULT_CONTEXT_LINES)
}

export function formatUnified(
  names: readonly [string, string],
  { left, hunks }: Comparison,
  context: number,
): string {
  if (hunks.length === 0) return ''
  const groups: Hunk[][] = []
  for (const hunk of hunks) {
    const previous = groups.at(-1)?.at(-1)
    if (
      previous !== undefined &&
      hunk.leftStart - (previous.leftStart + previous.removed.length) <= 2 * context
    )
      groups.at(-1)?.push(hunk)
    else groups.push([hunk])
  }
  return `--- ${names[0]}\n+++ ${names[1]}\n${groups.map((group) => formatHunkGroup(left, group, context)).join('')}`
}

function formatHunkGroup(a: readonly string[], group: readonly Hunk[], context: number): string {
  const [first, last] = [group[0], group.at(-1)]
  if (first === undefined || last === undefined) return ''
  const from = Math.max(0, first.leftStart - context)
  const to = Math.min(a.length, last.leftStart + last.removed.length + context)
  const lines: string[] = []
  let position = from
  for (const { leftStart, removed, added } of group) {
    lines.push(...a.slice(position, leftStart).map((line) => ` ${line}`))
    lines.push(...removed.map((line) => `-${line}`), ...added.map((line) => `+${line}`))
    position = leftStart + removed.length
  }
  lines.push(...a.slice(position, to).map((line) => ` ${line}`))
  const lineDelta = group.reduce((sum, { removed, added }) => sum + added.length - removed.length, 0)
  const start = first.rightStart - (first.leftStart - from)
  const formatRange = (begin: number, count: number): string =>
    count === 1 ? String(begin + 1) : `${count === 0 ? begin : begin + 1},${count}`
  return `@@ -${formatRange(from, to - from)} +${formatRange(start, to - from + lineDelta)} @@\n${lines.join('\n')}\n`
}

/** The default format: a header such as `2,3c2`, followed by the old and new lines. */
export function formatNormal({ hunks }: Comparison): string {
  const formatRange = (start: number, { length }: readonly string[]): string =>
    length === 0 ? String(start) : length === 1 ? String(start + 1) : `${start + 1},${start + length}`
  return hunks
    .map(({ leftStart, rightStart, removed, added }) => {
      const kind = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c'
      const lines = [
        ...removed.map((line) => `< ${line}`),
        ...(kind === 'c' ? ['---'] : []),
        ...added.map((line) => `> ${line}`),
      ]
      return `${formatRange(leftStart, removed)}${kind}${formatRange(rightStart, added)}\n${lines.join('\n')}\n`
    })
    .join('')
}

const TAB_WIDTH = 8
const GUTTER_WIDTH = 3

/** Pads to a column with tabs and spaces, as GNU `diff` does. */
function padToColumn(from: number, to: number): string {
  let [text, cursor] = ['', from]
  for (let tab = cursor + TAB_WIDTH - (cursor % TAB_WIDTH); tab <= to; tab += TAB_WIDTH) {
    text += '\t'
    cursor = tab
  }
  return text + ' '.repeat(Math.max(0, to - cursor))
}

/** The two-column format of `-y`. */
export function formatSideBySide({ left, right, hunks }: Comparison, width: number): string {
  // Half of `width + TAB_WIDTH + GUTTER_WIDTH`, rounded down. The last term adds 1 if both parts are odd.
  const unalignedColumn =
    Math.floor(width / 2) +
    Math.floor((TAB_WIDTH + GUTTER_WIDTH) / 2) +
    (width & (TAB_WIDTH + GUTTER_WIDTH) & 1)
  const column = unalignedColumn - (unalignedColumn % TAB_WIDTH)
  const halfWidth = Math.max(0, Math.min(column - GUTTER_WIDTH, width - column))
  const formatRow = (leftLine: string | undefined, rightLine: string | undefined, marker: string): string => {
    const start = (leftLine ?? '').replace(NO_NEWLINE_MARKER, '').slice(0, halfWidth)
    let [text, cursor] = [start, start.length]
    if (marker !== ' ') {
      const position = Math.floor((halfWidth + column - 1) / 2)
      text += padToColumn(cursor, position) + marker
      cursor = position + 1
    }
    if (rightLine === undefined) return `${text}\n`
    const rightText = rightLine.replace(NO_NEWLINE_MARKER, '').slice(0, halfWidth)
    return `${text}${padToColumn(cursor, column)}${rightText}\n`
  }
  let [result, i, j] = ['', 0, 0]
  for (const hunk of [
    ...hunks,
    { leftStart: left.length, rightStart: right.length, removed: [], added: [] },
  ]) {
    for (; i < hunk.leftStart; i++, j++) result += formatRow(left[i], right[j], ' ')
    const count = Math.max(hunk.removed.length, hunk.added.length)
    for (let index = 0; index < count; index++) {
      const [leftLine, rightLine] = [hunk.removed[index], hunk.added[index]]
      result += formatRow(
        leftLine,
        rightLine,
        leftLine === undefined ? '>' : rightLine === undefined ? '<' : '|',
      )
    }
    i += hunk.removed.length
    j += hunk.added.length
  }
  return result
}
