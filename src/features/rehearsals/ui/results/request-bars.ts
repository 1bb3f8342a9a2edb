// Divides a Service's results into the bars of a chart. Each bar is the highest share of failed requests
// during its interval, from 0 to 1.

import type { ServiceResult } from '../../shared/report.ts'

/** A time axis, in seconds since the disruption. */
export interface Axis {
  readonly from: number
  readonly to: number
  readonly ticks: readonly number[]
}

const TICK_SECONDS = [5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600]
const MAX_TICKS = 6
const TIMELINE_BARS = 75
const MIN_AXIS_SECONDS = 20
/** Extends the axis past the last failure. */
const AXIS_PADDING_FACTOR = 1.15
/** The time shown after the disruption, divided by the time shown before it. */
const AFTER_TO_BEFORE_RATIO = 24
/** Ticks are only placed within this fraction of the axis. */
const TICK_RANGE_FRACTION = 0.94
/**
 * The bar boundaries, in seconds since the first failure. The intervals grow, so that outages of 15 s and 6
 * min both fit in a small chart and remain distinguishable.
 */
const SPARKLINE_EDGES = [-2, -1, 0, 5, 10, 20, 30, 45, 60, 120, 240, 480, 960]

/** Starts shortly before the disruption, and ends shortly after the last failure. */
export function buildAxis(services: readonly ServiceResult[]): Axis {
  const spanEnds = services.flatMap(({ spans }) => spans.map((span) => span.to))
  const to = AXIS_PADDING_FACTOR * Math.max(MIN_AXIS_SECONDS, ...spanEnds)
  const step = TICK_SECONDS.find((seconds) => to / seconds <= MAX_TICKS) ?? to
  const ticks = Array.from(
    { length: Math.ceil((TICK_RANGE_FRACTION * to) / step) },
    (_, index) => index * step,
  )
  return { from: -to / AFTER_TO_BEFORE_RATIO, to, ticks }
}

function findFailedShares({ spans, recovered }: ServiceResult, edges: readonly number[]): readonly number[] {
  const unrecoveredSpan = recovered ? undefined : spans.findLast(({ state }) => state === 'down')
  return edges.slice(1).map((end, index) => {
    const start = edges[index] ?? end
    const overlapping = spans.filter(
      (span) => span.from < end && (span === unrecoveredSpan || span.to >= start),
    )
    return Math.max(0, ...overlapping.map(({ state, failureRatio }) => (state === 'down' ? 1 : failureRatio)))
  })
}

export const buildTimeline = (service: ServiceResult, { from, to }: Axis): readonly number[] =>
  findFailedShares(
    service,
    Array.from({ length: TIMELINE_BARS + 1 }, (_, index) => from + (index * (to - from)) / TIMELINE_BARS),
  )

export const buildSparkline = (service: ServiceResult): readonly number[] =>
  findFailedShares(
    service,
    SPARKLINE_EDGES.map((seconds) => seconds + (service.spans[0]?.from ?? 0)),
  )
