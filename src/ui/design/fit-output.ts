// Fits a command's output into a narrow space. A table keeps its first rows and drops its least important
// columns, indicated by an ellipsis after the header. Other text wraps, and is cut to the lines around the
// first highlight, or else to its last lines.

const DROPPABLE_COLUMNS = ['READINESS GATES', 'NOMINATED NODE', 'AGE', 'RESTARTS', 'READY', 'IP']
/** The columns to drop from a list of events, in order. */
const DROPPABLE_EVENT_COLUMNS = ['LAST SEEN', 'TYPE']

const HEADER_PATTERN = /^[A-Z]+(?: [A-Z]+)*(?: {2,}|\s*$)/

/** True for a table, whose lines must stay aligned. A list of events doesn't count, because its lines end with long sentences. */
export function isTable(output: string): boolean {
  const [header = ''] = output.split('\n')
  return HEADER_PATTERN.test(header) && !header.trimEnd().endsWith(' MESSAGE')
}

/** A pattern with a repetition takes quadratic time, and it runs on the main thread. */
const MAX_MATCHED_LENGTH = 300

/** @param highlightPatterns regular expressions, which the scenario file parser has already validated */
export const matchesHighlight = (line: string, highlightPatterns: readonly string[]): boolean =>
  highlightPatterns.some((pattern) => new RegExp(pattern).test(line.slice(0, MAX_MATCHED_LENGTH)))

/** Output of up to this many lines is short enough to read in full. */
const MAX_UNFOLDED_LINES = 6

/** The line below the header of a table in the output of `kubectl describe`. */
const UNDERLINE_PATTERN = /^ +-+(?: +-+)+ *$/

/** If line `index` is a row of a table in a description, returns the indexes of its title, header and preceding rows. */
function listTableContext(lines: readonly string[], index: number, rowCount: number): readonly number[] {
  const title = lines.findLastIndex((line, other) => other <= index && !line.startsWith(' '))
  const firstRow = title + 3
  if (rowCount === 0 || index < firstRow || !UNDERLINE_PATTERN.test(lines[firstRow - 1] ?? '')) return []
  const rows = Array.from({ length: Math.min(rowCount, index - firstRow) }, (_, offset) => index - 1 - offset)
  return [title, title + 1, title + 2, ...rows]
}

/**
 * Folds long output to its highlighted lines, below the header if it has one. In running text, an ellipsis
 * separates lines that weren't adjacent. Returns null if the output is short or there is nothing to fold.
 * @param contextRows the number of rows to keep above a highlighted row of a table such as `Events`, along with
 * the table's title and header
 */
export function foldOutput(
  lines: readonly string[],
  highlightPatterns: readonly string[],
  contextRows = 0,
): readonly string[] | null {
  const highlights = lines.map((line) => matchesHighlight(line, highlightPatterns))
  if (lines.length <= MAX_UNFOLDED_LINES || !highlights.includes(true)) return null
  const hasHeader = HEADER_PATTERN.test(lines[0] ?? '')
  const context = listTableContext(lines, highlights.indexOf(true), contextRows)
  const isKept = highlights.map((isHighlighted, index) => isHighlighted || context.includes(index))
  const firstIndex = isKept.indexOf(true)
  const folded = lines.flatMap((line, index) => {
    if (isKept[index] !== true) return hasHeader && index === 0 ? [line] : []
    return hasHeader || index === firstIndex || isKept[index - 1] === true ? [line] : ['…', line]
  })
  return folded.length < lines.length ? folded : null
}

/**
 * Shortens a command's output.
 * @param limits the maximum number of lines, and of characters per table row. Other lines may be longer,
 * because they wrap.
 * @param highlightPatterns patterns for the lines that should stay visible
 */
export function fitOutput(
  output: string,
  limits: { readonly lines: number; readonly columns: number },
  highlightPatterns: readonly string[] = [],
): readonly string[] {
  const lines = output.trimEnd().split('\n')
  if (isTable(output)) {
    const table = fitTable(lines.slice(0, limits.lines), DROPPABLE_COLUMNS, limits.columns)
    return getTableWidth(table) > limits.columns ? compactColumns(table) : table
  }
  const isEventList = HEADER_PATTERN.test(output)
  if (isEventList) return fitTable(lines.slice(0, limits.lines), DROPPABLE_EVENT_COLUMNS, limits.columns)
  const highlightIndex = lines.findIndex((line) => matchesHighlight(line, highlightPatterns))
  // Start one line above the highlight, or earlier if too few lines follow it.
  const highlightStart = Math.max(0, Math.min(highlightIndex - 1, lines.length - limits.lines))
  const from = highlightIndex < 0 ? -limits.lines : highlightStart
  return lines.slice(from).slice(0, limits.lines)
}

const getTableWidth = (table: readonly string[]): number =>
  Math.max(...table.map((line) => line.trimEnd().length))

function fitTable(
  lines: readonly string[],
  droppableColumns: readonly string[],
  maxWidth: number,
): readonly string[] {
  let table = lines
  for (const column of droppableColumns) {
    if (getTableWidth(table) <= maxWidth) break
    table = removeColumn(table, column)
  }
  return table === lines ? lines : table.map((line, index) => (index === 0 ? `${line.trimEnd()} …` : line))
}

function removeColumn(table: readonly string[], column: string): readonly string[] {
  const [header = ''] = table
  const match = new RegExp(`(?:^|  )${column}(?: {2,}|$)`).exec(header)
  if (match === null) return table
  // Keep the two matched spaces before the title, which belong to the previous column.
  const from = match.index === 0 ? 0 : match.index + 2
  const end = match.index + match[0].length
  // Cells in the last column can be wider than its title, such as `1 (4s ago)`, so cut to the end of the
  // line.
  const isLastColumn = end === header.length
  return table.map((line) => (line.slice(0, from) + (isLastColumn ? '' : line.slice(end))).trimEnd())
}

/** Reduces the gap between table columns from three spaces to one. */
function compactColumns(table: readonly string[]): readonly string[] {
  const isBlank = (offset: number): boolean => table.every((line) => (line[offset] ?? ' ') === ' ')
  const keptOffsets = Array.from({ length: getTableWidth(table) }, (_, offset) => offset).filter(
    (offset) => !(isBlank(offset) && isBlank(offset + 1)),
  )
  return table.map((line) => keptOffsets.map((offset) => line[offset] ?? '').join(''))
}
