// Decides whether `vitrine rehearse` passes. It compares the outcome of each rehearsal (a simulated
// disruption) with `--fail-on`, excluding the findings matched by `--ignore`. Regardless of these flags, the run
// fails if a workload isn't ready, a rehearsal doesn't finish, or nothing could be rehearsed.

import type { RehearsalReport, RehearsalResult } from '../../../features/rehearsals/shared/report.ts'
import type { Cause, RehearsalOutcome } from '../../../features/rehearsals/shared/terms.ts'
import { severityOf } from '../../../features/rehearsals/shared/terms.ts'

export interface IgnoreRule {
  readonly cause: Cause
  /**
   * The affected object: `Deployment/default/web`, `Deployment/web`, `default/web` or `web`. Null matches any
   * object.
   */
  readonly subject: string | null
}

/** The pass criteria set by `--fail-on` and `--ignore`. */
export interface Gate {
  /** `unknown` behaves like `outage`, but also fails if any result is unknown. */
  readonly failOn: RehearsalOutcome | 'unknown'
  readonly ignoreRules: readonly IgnoreRule[]
}

function listSubjectAliases(subject: string): readonly string[] {
  const [kind, namespace, name = ''] = subject.toLowerCase().split('/')
  return [`${kind}/${namespace}/${name}`, `${kind}/${name}`, `${namespace}/${name}`, name]
}

export const matchesIgnoreRule = (rule: IgnoreRule, cause: Cause, subject: string): boolean =>
  rule.cause === cause &&
  (rule.subject === null || listSubjectAliases(subject).includes(rule.subject.toLowerCase()))

export const isIgnored = ({ ignoreRules }: Gate, cause: Cause, subject: string): boolean =>
  ignoreRules.some((rule) => matchesIgnoreRule(rule, cause, subject))

export const thresholdOf = ({ failOn }: Gate): RehearsalOutcome => (failOn === 'unknown' ? 'outage' : failOn)

/**
 * A rehearsal counts as a failure if its outcome meets the threshold, unless the outcome is unavoidable or is
 * fully explained by ignored findings.
 */
export function countsAsFailure(
  gate: Gate,
  { outcome, blames: findings, isUnavoidable }: Pick<RehearsalResult, 'outcome' | 'blames' | 'isUnavoidable'>,
): boolean {
  const meetsThreshold = (candidate: RehearsalOutcome): boolean =>
    severityOf(candidate) >= severityOf(thresholdOf(gate))
  // Each finding attributes an outcome to one cause in one object.
  const severeFindings = findings.filter((finding) => meetsThreshold(finding.outcome))
  return (
    meetsThreshold(outcome) &&
    !isUnavoidable &&
    (severeFindings.length === 0 ||
      severeFindings.some(({ cause, subject }) => !isIgnored(gate, cause, subject)))
  )
}

/** False if no rehearsal ran, or if there was no Pod to disrupt, as with only a completed Job. */
export const hasRehearsedAnything = ({ rehearsals, placements }: RehearsalReport): boolean =>
  rehearsals.some(({ outcome }) => outcome !== 'survives') ||
  (rehearsals.length > 0 &&
    placements.some(({ pods }) => Object.values(pods).some((nodes) => nodes.length > 0)))

export function passesGate(gate: Gate, report: RehearsalReport): boolean {
  const { workloads, rehearsals, unknown } = report
  return (
    hasRehearsedAnything(report) &&
    (gate.failOn !== 'unknown' || unknown.length === 0) &&
    workloads.every(({ ready }) => ready) &&
    rehearsals.every((rehearsal) => rehearsal.finished && !countsAsFailure(gate, rehearsal))
  )
}
