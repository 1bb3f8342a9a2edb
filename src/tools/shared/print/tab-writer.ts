// Aligns text in columns by elastic tabstops, like Go's text/tabwriter. A column is a run of consecutive lines whose cells end
// in a tab, and is as wide as its widest cell. Text after a line's last tab belongs to no column.
import { consumeBudget, createOutputBudget } from './output-budget.ts'

export interface TabOptions {
  readonly minWidth: number
  readonly padding: number
  /** Column widths of earlier output, for output that grows line by line. Updated by each call. */
  readonly rememberedWidths?: number[]
}

/** For `kubectl get`. */
export const TABLE_TABS: TabOptions = { minWidth: 6, padding: 3 }
/** For `kubectl describe` and most other commands. */
export const DESCRIBE_TABS: TabOptions = { minWidth: 0, padding: 2 }

interface Column {
  width: number
}

/** Replaces characters that would move the cursor of a terminal. */
const escapeControlCharacters = (text: string): string =>
  text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r')

export function alignTabs(text: string, { minWidth, padding, rememberedWidths }: TabOptions): string {
  const lines = escapeControlCharacters(text)
    .split('\n')
    .map((line) => line.split('\t'))
  // Consecutive lines share their `Column` objects, so a wide cell also widens the cells above it.
  let previousColumns: readonly Column[] = []
  const columns = lines.map((cells) => {
    previousColumns = cells.slice(0, -1).map((cell, i) => {
      const column = previousColumns[i] ?? { width: Math.max(minWidth, rememberedWidths?.[i] ?? 0) }
      column.width = Math.max(column.width, cell.length + padding)
      if (rememberedWidths !== undefined) rememberedWidths[i] = column.width
      return column
    })
    return previousColumns
  })
  const budget = createOutputBudget()
  for (const lineColumns of columns) for (const { width } of lineColumns) consumeBudget(budget, width)
  return lines
    .map((cells, lineIndex) =>
      cells.map((cell, i) => cell.padEnd(columns[lineIndex]?.[i]?.width ?? 0)).join(''),
    )
    .join('\n')
}
