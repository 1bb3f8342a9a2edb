// Converts the last minute of a container's resource usage into chart columns.

import type { ContainerView } from '../../../../session/protocol/views.ts'

export interface UsageColumn {
  /** In millicores or bytes. 0 if the container wasn't running. */
  readonly used: number
  readonly isThrottled: boolean
  /** True if the container was OOM-killed during this column's interval. */
  readonly isKilled: boolean
}

export const COLUMN_COUNT = 30
const COLUMN_MICROS = 2_000_000

/**
 * Returns the columns, oldest first. They are aligned to multiples of `COLUMN_MICROS`, so that they keep
 * their shape as time passes.
 */
export function buildUsageColumns(
  container: Pick<ContainerView, 'usage' | 'runIntervals' | 'endReason' | 'oomKillBytes'>,
  resource: 'cpu' | 'memory',
  now: number,
): readonly UsageColumn[] {
  const { usage, runIntervals, endReason, oomKillBytes } = container
  // `runIntervals` alternates between start times and exit times.
  const exitTimes = runIntervals.filter((_at, index) => index % 2 === 1)
  const killedAt = resource === 'memory' && endReason === 'OOMKilled' ? exitTimes.at(-1) : undefined
  const newestColumn = Math.ceil(now / COLUMN_MICROS)
  return Array.from({ length: COLUMN_COUNT }, (_, index) => {
    const end = (newestColumn - COLUMN_COUNT + 1 + index) * COLUMN_MICROS
    const at = Math.min(now, end)
    const isKilled = killedAt !== undefined && killedAt <= end && killedAt > end - COLUMN_MICROS
    if (isKilled) return { used: oomKillBytes ?? usage?.memory.used ?? 0, isThrottled: false, isKilled }
    const transitions = runIntervals.filter((time) => time <= at)
    const wasRunning = transitions.length % 2 === 1
    if (!wasRunning) return { used: 0, isThrottled: false, isKilled }
    const startedAt = transitions.at(-1) ?? 0
    const sample = usage?.samples.findLast((candidate) => candidate.at >= startedAt && candidate.at <= at)
    return {
      used: sample?.[resource] ?? 0,
      isThrottled: resource === 'cpu' && sample?.throttled === true,
      isKilled,
    }
  })
}
