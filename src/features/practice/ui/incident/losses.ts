// Approximates the fraction of lost requests as a simple ratio, such as "1 in 3".

import type { ServiceTraffic } from '../../../../session/protocol/views.ts'

/** Long enough for a stable ratio, and short enough that a fix shows up quickly. */
const WINDOW_SECONDS = 16
const RATIOS = [
  [1, 10],
  [1, 5],
  [1, 4],
  [1, 3],
  [2, 5],
  [1, 2],
  [3, 5],
  [2, 3],
  [3, 4],
  [9, 10],
  [1, 1],
] as const

/** `numerator` out of every `denominator` requests are lost. */
export interface LossRatio {
  readonly numerator: number
  readonly denominator: number
}

/**
 * Returns null if no request was lost within the window.
 * @param now microseconds of virtual time
 */
export function computeLossRatio(
  { seconds }: Pick<ServiceTraffic, 'seconds'>,
  now: number,
): LossRatio | null {
  // Skip the second in progress, because timeouts are detected one second later.
  const lastCompleteSecond = Math.floor(now / 1_000_000) - 1
  const buckets = seconds.filter(
    ({ second }) => second > lastCompleteSecond - WINDOW_SECONDS && second <= lastCompleteSecond,
  )
  const lost = buckets.reduce((sum, bucket) => sum + bucket.lost, 0)
  const total = buckets.reduce((sum, bucket) => sum + bucket.lost + bucket.ok, 0)
  if (lost === 0) return null
  const distanceOf = ([numerator, denominator]: readonly [number, number]): number =>
    Math.abs(numerator / denominator - lost / total)
  const [numerator, denominator] = RATIOS.reduce((best, ratio) =>
    distanceOf(ratio) < distanceOf(best) ? ratio : best,
  )
  // Don't round up to "all requests" while some are still served.
  return numerator === denominator && lost < total
    ? { numerator: 9, denominator: 10 }
    : { numerator, denominator }
}
