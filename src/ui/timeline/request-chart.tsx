// The requests up to the cursor, on the time bar: served ones above the axis, lost ones below it, and their totals.

import { Button } from '../design/controls/button.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import { useTaskStart } from '../service-requests/task-start.ts'
import { openPacketView } from '../store/packet-choice.ts'
import type { View } from '../store/view.ts'
import { useView } from '../store/view.ts'
import type { Rail } from './axis.ts'
import { shareOf } from './axis.ts'
import { requestBars } from './request-bars.ts'

/** In pixels. `AXIS` is as in the style sheet. */
const AXIS = 21
const MAX_UP = 18
const MAX_DOWN = 12
const MIN_BAR = 7
/** A single lost request is seen, too. */
const MIN_LOST = 3

const servicesIn = ({ views }: View) => views.serviceRequests?.services

function useBars(leastSeconds: number) {
  const services = Object.values(useView(servicesIn) ?? {}).map(({ whole }) => whole)
  return requestBars(services, useTaskStart(), leastSeconds)
}

/** @param width of the rail, in pixels */
export function RequestChart({ rail, width }: { readonly rail: Rail; readonly width: number }) {
  const now = useView(({ clock }) => clock.now)
  const bars = useBars((MIN_BAR * rail.span) / 1_000 / Math.max(1, width))
  const most = Math.max(1, ...bars.map(({ ok, lost }) => ok + lost))
  const paths = { served: '', lost: '' }
  for (const { from, to, ok, lost } of bars) {
    const left = shareOf(rail, from * 1_000_000) * width
    const wide = shareOf(rail, Math.min(now, to * 1_000_000)) * width - left
    const box = (top: number, height: number): string =>
      `M${left.toFixed(1)} ${top}h${(wide > 3 ? wide - 1.5 : wide).toFixed(1)}v${height.toFixed(1)}H${left.toFixed(1)}z`
    if (ok > 0) paths.served += box(AXIS - 2, (-ok / most) * MAX_UP)
    if (lost > 0) paths.lost += box(AXIS + 2, Math.max(MIN_LOST, Math.min(MAX_DOWN, (lost / most) * MAX_UP)))
  }
  return (
    <svg className="request-chart" aria-hidden="true">
      <path className="is-served" d={paths.served} />
      <path className="is-lost" d={paths.lost} />
    </svg>
  )
}

export function RequestTotals() {
  const { timeline: texts, column } = useTexts()
  const bars = useBars(1)
  const served = bars.reduce((sum, { ok }) => sum + ok, 0)
  const lost = bars.reduce((sum, bar) => sum + bar.lost, 0)
  return (
    <div className="request-totals">
      {bars.length === 0 ? null : (
        <>
          <p>
            <b className="is-served">{served}</b> {texts.served}
          </p>
          <p>
            {lost === 0 ? (
              <>
                <b>0</b> {texts.lost}
              </>
            ) : (
              <Button variant="link" title={column.followLost} onClick={() => openPacketView('lost')}>
                <b className="is-lost">{lost}</b> {texts.lost}
              </Button>
            )}
          </p>
        </>
      )}
    </div>
  )
}
