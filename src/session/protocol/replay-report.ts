// The result of replaying a shared link or a student's submission.
import type { LocalizedText } from '../../simulator/localized-text.ts'

export interface ReplayReport {
  /**
   * Whether the replayed history matches the original. It is `unknown` if the link predates digests and no
   * other difference was detected.
   */
  readonly history: 'same' | 'different' | 'unknown'
  /** The labels of the commands that couldn't be run, in order. */
  readonly skipped: readonly LocalizedText[]
}

/** A command that a link or a file has replayed. */
export interface SharedCommand {
  /** The whole command line, or a description of the action. */
  readonly text: LocalizedText
  /** The names of the files that it brought along, each as a code span. */
  readonly files: readonly string[]
}
