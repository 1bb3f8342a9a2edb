// Shares the column's content with the rest of the page: the diagram draws pins and rings from it, and the time bar its marks.
// The column fills the store only while it is shown, so a hidden diagnosis gives nothing away.

import { create } from 'zustand'
import type { Arrival, LogLine, Problem } from '../../session/protocol/views.ts'

/** The line of the diagnosis under the pointer, or with the focus. */
export interface HoveredProblem {
  readonly subjects: readonly string[]
  /** The command that would show the problem on a real cluster. */
  readonly reveal: string | null
}

export interface Diagnosis {
  readonly problems: readonly Problem[]
  readonly hovered: HoveredProblem | null
  /** The forecast, soonest first. */
  readonly next: readonly LogLine[]
  readonly arrivals: readonly Arrival[]
  /** The log up to the cursor, oldest first. */
  readonly lines: readonly LogLine[]
}

export const useDiagnosis = create<Diagnosis>(() => ({
  problems: [],
  hovered: null,
  next: [],
  arrivals: [],
  lines: [],
}))
