// Explains a violation with its causal chain, from a user action or timer to the event that revealed it. The
// test case is replayed to record its events.
import type { Violation } from '../../checks/check.ts'
import { Recording } from '../../session/history/recording.ts'
import { rowAt } from '../../session/readers/inspector/row-at.ts'
import { runTestCase } from './run-test-case.ts'
import type { TestCase } from './test-case.ts'

/** Long chains are shortened to this many leading and trailing lines. */
const HEAD_LINES = 6
const TAIL_LINES = 18
const NO_MILESTONES: ReadonlyMap<number, string> = new Map()

/** Returns one line per cause, in chronological order. */
export function explainViolation(testCase: TestCase, violation: Violation): readonly string[] {
  const recording = new Recording()
  runTestCase(testCase, {
    checks: [],
    until: violation.at,
    onEvent: (event, digest) => recording.append(event, digest),
  })
  const lines: string[] = []
  for (let seq = violation.seq; seq !== 0; ) {
    const index = recording.indexOf(seq)
    const row = index < 0 ? undefined : rowAt(recording, index, NO_MILESTONES)
    if (row === undefined) break
    const location = row.from === null || row.to === null ? row.process : `${row.from} → ${row.to}`
    lines.push(`${(row.at / 1e6).toFixed(6)} s  ${location}: ${`${row.label} ${row.detail}`.trim()}`)
    seq = row.cause
  }
  lines.reverse()
  const omittedCount = lines.length - HEAD_LINES - TAIL_LINES
  if (omittedCount > 1) lines.splice(HEAD_LINES, omittedCount, `… ${omittedCount} more …`)
  return lines
}
