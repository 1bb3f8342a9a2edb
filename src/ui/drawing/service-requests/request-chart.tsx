// A bar chart with successful requests above the axis and failed ones below it, on the same scale. Used by
// both the request strip and the timeline.

import './request-chart.css'
import type { ReactNode } from 'react'
import { classNames } from '../../design/class-names.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import type { RequestBar } from './request-bars.ts'

interface ChartProps {
  readonly bars: readonly RequestBar[]
  /** Maps a second to an x coordinate in pixels. */
  xScale(second: number): number
  /** In pixels. */
  readonly axisY: number
  readonly pixelsPerRequest: number
  readonly className?: string
  readonly children?: ReactNode
}

/** Keeps a single failed request visible. */
const MIN_LOST_BAR_PIXELS = 3
/** The gap between two bars, and between a bar and the axis. */
const GAP_PIXELS = 1.5

export function RequestChart({ bars, xScale, axisY, pixelsPerRequest, className, children }: ChartProps) {
  const paths = { served: '', lost: '' }
  for (const { from, to, ok, lost } of bars) {
    const left = xScale(from).toFixed(1)
    const slotWidth = xScale(to) - xScale(from)
    const barWidth = slotWidth > 2 * GAP_PIXELS ? slotWidth - GAP_PIXELS : slotWidth
    const barPath = (top: number, height: number): string =>
      `M${left} ${top.toFixed(1)}h${barWidth.toFixed(1)}v${height.toFixed(1)}H${left}z`
    if (ok > 0) paths.served += barPath(axisY - GAP_PIXELS, -ok * pixelsPerRequest)
    if (lost > 0)
      paths.lost += barPath(axisY + GAP_PIXELS, Math.max(MIN_LOST_BAR_PIXELS, lost * pixelsPerRequest))
  }
  return (
    <svg className={classNames('request-chart', className)} aria-hidden="true">
      <path className="is-served" d={paths.served} />
      <path className="is-lost" d={paths.lost} />
      {children}
    </svg>
  )
}

export const sumRequestBars = (
  bars: readonly RequestBar[],
): { readonly served: number; readonly lost: number } => ({
  served: bars.reduce((sum, { ok }) => sum + ok, 0),
  lost: bars.reduce((sum, { lost }) => sum + lost, 0),
})

export function RequestTotal({ kind, count }: { readonly kind: 'served' | 'lost'; readonly count: number }) {
  const texts = useTexts().timeline
  return (
    <span className={classNames('request-total', count > 0 && `is-${kind}`)}>
      <b>{count}</b> {texts[kind]}
    </span>
  )
}
