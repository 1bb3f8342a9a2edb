// Aligns text in columns by elastic tabstops, like Go's text/tabwriter. A column is a run of consecutive lines whose cells end
// in a tab, and is as wide as its widest cell. Text after a line's last tab belongs to no column.
import { newRoom, spend } from './room.ts'

export interface TabOptions {
  readonly minWidth: number
  readonly padding: number
  /** Column widths of earlier output, for output that grows line by line. Updated by each call. */
  readonly memory?: number[]
}

/** For `kubectl get`. */
export const TABLE_TABS: TabOptions = { minWidth: 6, padding: 3 }
/** For `kubectl describe` and most other commands. */
export const DESCRIBE_TABS: TabOptions = { minWidth: 0, padding: 2 }

interface Column {
  width: number
}

/** Replaces characters that would move the cursor of a terminal. */
const withoutControls = (text: string): string => text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r')

export function alignTabs(text: string, { minWidth, padding, memory }: TabOptions): string {
  const lines = withoutControls(text)
    .split('\n')
    .map((line) => line.split('\t'))
  let above: readonly Column[] = []
  const columns = lines.map((cells) => {
    above = cells.slice(0, -1).map((cell, i) => {
      const column = above[i] ?? { width: Math.max(minWidth, memory?.[i] ?? 0) }
      column.width = Math.max(column.width, cell.length + padding)
      if (memory !== undefined) memory[i] = column.width
      return column
    })
    return above
  })
  const room = newRoom()
  for (const line of columns) for (const { width } of line) spend(room, width)
  return lines
    .map((cells, line) => cells.map((cell, i) => cell.padEnd(columns[line]?.[i]?.width ?? 0)).join(''))
    .join('\n')
}
