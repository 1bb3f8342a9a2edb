// Turns the results of the kubectl suite into figures, and decides whether it has passed.
import type { ComparisonResult } from '../comparison.ts'
import type { Verdict } from './compare.ts'
import type { CaseResult } from './run-case.ts'

/** The share of each group's lines that may differ without a "not simulated" message. */
const MAX_SILENT_RATIO: Readonly<Record<CaseResult['group'], number>> = {
  help: 0.03,
  kinds: 0.03,
  course: 0.05,
  restricted: 0.05,
}

const SILENT_VERDICTS: readonly Verdict[] = ['output', 'result', 'bypass']

export function scoreResults(results: readonly CaseResult[], excludedCount: number): ComparisonResult {
  const stats: Record<string, readonly [number, number]> = {}
  const summaries: string[] = []
  let hasPassed = results.length > 0
  for (const [group, maxRatio] of Object.entries(MAX_SILENT_RATIO)) {
    const members = results.filter((result) => result.group === group)
    const count = (...verdicts: readonly Verdict[]): number =>
      members.filter(({ verdict }) => verdicts.includes(verdict)).length
    const silentCount = count(...SILENT_VERDICTS)
    stats[group] = [count('same'), members.length]
    summaries.push(
      `${group}: ${count('same')} of ${members.length} match, ${count('declared')} are declared as not simulated, and ${silentCount} differ silently (${count('result')} in their result, ${count('bypass')} by bypassing permissions)`,
    )
    // The course's clusters haven't settled, so their results can also depend on the timing of the requests.
    const severeCount = group === 'help' ? count('result', 'bypass') : count('bypass')
    if (severeCount > 0 || silentCount > maxRatio * members.length) hasPassed = false
  }
  return {
    summary: [`${results.length} lines are compared, and ${excludedCount} can’t be.`, ...summaries].join(
      '\n  ',
    ),
    stats,
    differences: results
      .filter(({ verdict }) => SILENT_VERDICTS.includes(verdict))
      .map(({ source, line, verdict, details }) => `${source}: ${line} (${verdict})\n${details}`),
    hasPassed,
  }
}
