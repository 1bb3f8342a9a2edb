// Turns the results of the kubectl suite into figures, and decides whether it has passed.
import type { ComparisonResult } from '../comparison.ts'
import type { Verdict } from './compare.ts'
import type { CaseResult } from './run-case.ts'

const GROUPS: readonly CaseResult['group'][] = ['help', 'kinds', 'course', 'restricted']

/** The verdicts of the lines that differ in more than order or formatting, without a "not simulated" message. */
const FAILING_VERDICTS: readonly Verdict[] = ['output', 'result', 'bypass']

export function scoreResults(results: readonly CaseResult[], excludedCount: number): ComparisonResult {
  const stats: Record<string, readonly [number, number]> = {}
  const summaries: string[] = []
  for (const group of GROUPS) {
    const members = results.filter((result) => result.group === group)
    const count = (...verdicts: readonly Verdict[]): number =>
      members.filter(({ verdict }) => verdicts.includes(verdict)).length
    stats[group] = [count('same'), members.length]
    summaries.push(
      `${group}: ${count('same')} of ${members.length} match, ${count('declared')} are declared as not simulated, ${count('layout')} differ in order or formatting, and ${count(...FAILING_VERDICTS)} differ silently (${count('result')} in their result, ${count('bypass')} by bypassing permissions)`,
    )
  }
  const failures = results.filter(({ verdict }) => FAILING_VERDICTS.includes(verdict))
  return {
    summary: [`${results.length} lines are compared, and ${excludedCount} can’t be.`, ...summaries].join(
      '\n  ',
    ),
    stats,
    differences: failures.map(
      ({ source, line, verdict, details }) => `${source}: ${line} (${verdict})\n${details}`,
    ),
    hasPassed: results.length > 0 && failures.length === 0,
  }
}
