// Formats an autoscaler's decision as the terms of its formula and a verdict with its reason.

import type { AutoscalerView } from '../../../../session/protocol/views.ts'
import type { LazyCatalog } from '../../../i18n/catalog.ts'

export interface FormulaText {
  readonly pods: string
  readonly usage: string
  /** The caption of `usage`. */
  readonly resource: string
  readonly target: string
  readonly result: string
  readonly verdict: string
  readonly reason: string
  /**
   * The elapsed fraction of the stabilization window, from 0 to 1, or null if the autoscaler isn't waiting.
   */
  readonly windowProgress: number | null
  readonly state: 'steady' | 'scaling' | 'new' | 'failing'
}

const MILLIBYTES_PER_MEBIBYTE = 1000 * 1024 * 1024

const formatMinutesSeconds = (seconds: number): string =>
  `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`

export function formatFormula(autoscaler: AutoscalerView, texts: LazyCatalog['autoscalers']): FormulaText {
  const { decision } = autoscaler
  // A string is the reason why there is no decision.
  if (typeof decision === 'string')
    return {
      pods: '?',
      usage: '<unknown>',
      resource: texts.utilization.unknown,
      target: autoscaler.metricTarget,
      result: '?',
      verdict: texts.idle,
      reason: texts.problems[decision],
      windowProgress: null,
      state: decision === 'new' || decision === 'no-replicas' ? 'new' : 'failing',
    }
  // The formula is ceil(pods × usage / targetUsage) = result.
  const { resource, unit, pods, estimatedPods, usage, targetUsage, result } = decision
  // These are replica counts. `desired` differs from `result` if a rule overrides the formula.
  const { current, desired } = decision
  const { rule, windowSeconds, waitSeconds } = decision
  const isCpu = resource === 'cpu'
  const formatAmount = (value: number): string => {
    if (unit === 'percent') return `${value}%`
    return isCpu ? `${value}m` : `${Number((value / MILLIBYTES_PER_MEBIBYTE).toFixed(1))}Mi`
  }
  const captions = unit === 'percent' ? texts.utilization : texts.usage
  const isWaiting = rule === 'stabilization' && waitSeconds > 0
  const describeWait = result > current ? texts.up : texts.down
  const defaultReason =
    rule === 'none' && estimatedPods > 0 ? texts.missingMetrics(estimatedPods) : texts.rules[rule]
  return {
    pods: String(pods),
    usage: formatAmount(usage),
    resource: isCpu ? captions.cpu : captions.memory,
    target: formatAmount(targetUsage),
    result: String(result),
    verdict: desired === current ? texts.stays(current) : texts.scales(current, desired),
    reason: isWaiting ? describeWait(formatMinutesSeconds(waitSeconds)) : defaultReason,
    windowProgress: isWaiting ? 1 - waitSeconds / windowSeconds : null,
    state: desired === current ? 'steady' : 'scaling',
  }
}
