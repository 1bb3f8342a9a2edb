// Queries for rows of events, and their answers.
import type { Level, Row } from './rows.ts'

export interface RowQuery {
  /** The lowest level in the answer: 'story' returns only the story, 'noise' returns everything. */
  readonly level: Level
  readonly process?: string
  readonly types?: readonly string[]
  readonly text?: string
  /** Only the causes and consequences of this event. */
  readonly chain?: number
  /** The index of the first row. Default: the last `limit` rows up to the cursor. */
  readonly offset?: number
  readonly limit: number
  /** Include events after the cursor that were simulated ahead. */
  readonly future?: boolean
}

export interface RowPage {
  readonly total: number
  /** The index of the first row in the answer. Higher than the requested one if the recording has dropped earlier events. */
  readonly offset: number
  readonly rows: readonly Row[]
  /** The index of the row at the cursor. */
  readonly cursor: number
  /** The event from which rows are counted. While it stays the same, the index of a row stays the same. */
  readonly base: number
  /** The number of dropped events. */
  readonly dropped: number
}
