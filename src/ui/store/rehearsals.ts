// The way into the report of "Will it survive?". The lab's feature draws the report, and loads only when it is asked for.

import { useMode } from './mode.ts'

/** Rehearses the reader's own files if the session runs them, and else the session's history. The report has a way back. */
export const openReport = (): void => useMode.setState({ report: true })
