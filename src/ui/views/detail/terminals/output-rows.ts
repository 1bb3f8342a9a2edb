// Parses the name and status columns of a `kubectl get` table, for a terminal window that only fits two
// columns.

export interface OutputRow {
  /** The zero-based line index in the output. */
  readonly line: number
  readonly name: string
  readonly status: string
}

/** Returns the rows below the header, or an empty array if the text contains no table. */
export function parseOutputRows(text: string): readonly OutputRow[] {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/))
  const headerIndex = lines.findIndex(([first]) => first === 'NAME')
  if (headerIndex < 0) return []
  const statusColumn = lines[headerIndex]?.indexOf('STATUS') ?? -1
  return lines.flatMap((cells, line) => {
    const [name = ''] = cells
    if (line <= headerIndex || name === '') return []
    return [{ line, name, status: cells[statusColumn] ?? '' }]
  })
}
