// Charts the requests up to the cursor on the timeline, with successes above the axis and failures below it,
// and shows their totals.

import { Button } from '../../design/controls/button.tsx'
import { useChallengeStart } from '../../drawing/service-requests/challenge-start.ts'
import { buildRequestBars } from '../../drawing/service-requests/request-bars.ts'
import { RequestChart, RequestTotal, sumRequestBars } from '../../drawing/service-requests/request-chart.tsx'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import { openPacketView } from '../../store/packet-choice.ts'
import type { View } from '../../store/view.ts'
import { useView } from '../../store/view.ts'
import type { Rail } from './axis.ts'
import { timeToFraction } from './axis.ts'

/**
 * In pixels. `AXIS_Y` must match the position of the rail (the timeline's horizontal line) in the stylesheet.
 */
const AXIS_Y = 21
const MAX_SERVED_HEIGHT = 18
const MAX_LOST_HEIGHT = 13
const MIN_BAR_WIDTH = 7

const selectServices = ({ views }: View) => views.serviceRequests?.services

function useBars(minBarSeconds: number) {
  const histories = Object.values(useView(selectServices) ?? {}).map(({ history }) => history)
  return buildRequestBars(histories, useChallengeStart(), minBarSeconds)
}

/** @param width the width of the rail, in pixels */
export function TimelineRequests({ rail, width }: { readonly rail: Rail; readonly width: number }) {
  const now = useView(({ clock }) => clock.now)
  const spanSeconds = rail.span / 1_000
  const bars = useBars((MIN_BAR_WIDTH * spanSeconds) / Math.max(1, width))
  const pixelsPerRequest = Math.min(
    MAX_SERVED_HEIGHT / Math.max(1, ...bars.map(({ ok }) => ok)),
    MAX_LOST_HEIGHT / Math.max(1, ...bars.map(({ lost }) => lost)),
  )
  const xScale = (second: number): number => timeToFraction(rail, Math.min(now, second * 1_000_000)) * width
  return <RequestChart bars={bars} xScale={xScale} axisY={AXIS_Y} pixelsPerRequest={pixelsPerRequest} />
}

export function RequestTotals() {
  const texts = useLazyTexts().column
  const bars = useBars(1)
  const { served, lost } = sumRequestBars(bars)
  const losses = <RequestTotal kind="lost" count={lost} />
  return (
    <div className="request-totals">
      {bars.length === 0 ? null : (
        <>
          <p>
            <RequestTotal kind="served" count={served} />
          </p>
          <p>
            {lost === 0 ? (
              losses
            ) : (
              <Button variant="link" title={texts.traceFailedRequest} onClick={() => openPacketView('lost')}>
                {losses}
              </Button>
            )}
          </p>
        </>
      )}
    </div>
  )
}
