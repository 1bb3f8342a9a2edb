// The kubelet's entries in its machine's journal. Only rare events are logged, so logging costs nothing on a
// healthy node.
import type { Micros } from '../../../simulator/micros.ts'
import type { Context } from '../../../simulator/process.ts'

export interface JournalLine {
  readonly at: Micros
  /** The klog severity: `I` for info or `E` for error. */
  readonly severity: 'I' | 'E'
  /** The source file and line shown in the log header. */
  readonly sourceLocation: string
  readonly text: string
}

export const NO_JOURNAL_LINES: readonly JournalLine[] = Object.freeze([])
const MAX_JOURNAL_LINES = 100

/** A process with a log on disk. The kubelet's log outlives the process. */
export interface JournalWriter {
  readonly disk: { journal: readonly JournalLine[] }
}

export function writeJournal(
  { disk }: JournalWriter,
  line: Omit<JournalLine, 'at'>,
  { clock: at }: Context,
): void {
  const lines = [...disk.journal, Object.freeze({ at, ...line })]
  disk.journal = Object.freeze(lines.slice(-MAX_JOURNAL_LINES))
}
