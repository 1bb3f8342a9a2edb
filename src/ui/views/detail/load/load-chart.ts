// Builds the SVG paths of an autoscaler's chart. The x axis is time from 0 to 1, and the y axis is measured
// in Pods, downward from the top.

import type { AutoscalerView } from '../../../../session/protocol/views.ts'

export interface LoadChart {
  /** The chart's height, in Pods. */
  readonly levels: number
  /** The path of the stacked bars, one for each replica at each decision. */
  readonly bars: string
  /** The path of the load line. */
  readonly line: string
  /** The path of the area where the load exceeds the replicas. */
  readonly excess: string
  /** The newest load, in Pods. */
  readonly load: number
}

/** The minimum time span that the chart gives to the latest decision. */
const MIN_MICROS = 15_000_000
/** The gap between two bars, in Pods. */
const GAP = 0.07
const MIN_LEVELS = 4
/** Leaves space above the highest value. */
const HEADROOM = 1.12

/** @param podCount the number of Pods currently drawn beside the chart */
export function buildLoadChart(
  history: AutoscalerView['history'],
  currentTime: number,
  podCount: number,
): LoadChart {
  const endTime = Math.max(currentTime, (history.at(-1)?.at ?? currentTime) + MIN_MICROS)
  const startTime = history[0]?.at ?? currentTime
  const xOf = (at: number): number => (at - startTime) / (endTime - startTime)
  const plottedLevels = history.flatMap(({ load, currentReplicas }) => [Math.ceil(load), currentReplicas])
  const levels = Math.max(MIN_LEVELS, podCount, ...plottedLevels) * HEADROOM
  const spans = history.map((sample, index) => ({
    ...sample,
    left: index === 0 ? 0 : xOf(sample.at),
    right: xOf(history[index + 1]?.at ?? endTime),
  }))
  const rectPath = (left: number, right: number, low: number, high: number): string =>
    high > low ? `M${left} ${levels - low}H${right}V${levels - high}H${left}z` : ''
  return {
    levels,
    bars: spans
      .flatMap(({ left, right, currentReplicas }) =>
        Array.from({ length: currentReplicas }, (_, level) =>
          rectPath(left, right, level + GAP / 2, level + 1 - GAP / 2),
        ),
      )
      .join(''),
    line: spans
      .map(({ left, right, load }, index) => `${index === 0 ? 'M' : 'L'}${left} ${levels - load}H${right}`)
      .join(''),
    excess: spans
      .map(({ left, right, currentReplicas, load }) => rectPath(left, right, currentReplicas, load))
      .join(''),
    load: history.at(-1)?.load ?? 0,
  }
}
