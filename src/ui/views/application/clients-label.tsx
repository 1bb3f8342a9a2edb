// The clients icon in the corner of the grid, with a label that shows their success rate when requests fail.

import type { ServiceTraffic } from '../../../session/protocol/views.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import type { View } from '../../store/view.ts'
import { useView } from '../../store/view.ts'
import { toBoxStyle, units } from './box-style.ts'
import type { Box } from './layout/grid.ts'
import { sum } from './layout/grid.ts'
import { pickFittingText } from './layout/text-fit.ts'
import { applicationTexts } from './texts.ts'

interface Props {
  readonly box: Box
  /** The shared segment from which the clients' traffic arrows branch. */
  readonly trunk: Box | null
  /** Returns true if the requests to a Service come from these clients. */
  includesService(service: string): boolean
}

const selectActiveStreams = (
  { views }: View,
  includesService: Props['includesService'],
): readonly (readonly [string, ServiceTraffic])[] =>
  Object.entries(views.serviceRequests?.services ?? {}).filter(
    ([id, { perSecond }]) => perSecond > 0 && includesService(id),
  )

/**
 * Returns the percentage of recent requests that succeeded, or null if there is no traffic. A Service that
 * isn't currently failing counts as 100%.
 */
function selectSuccessPercent(view: View, includesService: Props['includesService']): number | null {
  const streams = selectActiveStreams(view, includesService)
  const weightedPercents = streams.map(([id, traffic]) => {
    const isFailing = view.failingServices.includes(id)
    return (isFailing ? (traffic.successRate ?? 100) : 100) * traffic.perSecond
  })
  return streams.length === 0
    ? null
    : Math.round(sum(weightedPercents) / sum(streams.map(([, { perSecond }]) => perSecond)))
}

const ICON_WIDTH = 52
const LABEL_SIZE = 14
const MIN_WIDTH_FOR_FULL_ICON = 170

export function ClientsLabel({ box, trunk, includesService }: Props) {
  const texts = useTexts(applicationTexts)
  const successPercent = useView((view) => selectSuccessPercent(view, includesService))
  const hasFailures = successPercent !== null && successPercent < 100
  const hasFullIcon = box.width > MIN_WIDTH_FOR_FULL_ICON
  const availableWidth = box.width - (hasFullIcon ? ICON_WIDTH : 20)
  const labelCandidates = !hasFailures
    ? [texts.clients]
    : [
        ...(successPercent === 0 ? [texts.allRequestsFail] : []),
        texts.successRate(successPercent),
        `${successPercent}%`,
      ]
  return (
    <>
      <p className="grid-clients" data-tone={hasFailures ? 'bad' : 'plain'} style={toBoxStyle(box)}>
        <svg
          viewBox={hasFullIcon ? '0 0 46 20' : '0 0 15 20'}
          style={{ width: units(hasFullIcon ? 46 : 15) }}
          aria-hidden="true"
        >
          {[0, 15.5, 31].map((x) => (
            <path
              key={x}
              d={`M${x + 7.5} 1a4 4 0 1 1 0 8a4 4 0 1 1 0-8M${x + 1} 19c0-6 3-8.500 6.500-8.500s6.500 2.500 6.500 8.500z`}
            />
          ))}
        </svg>
        <b>{pickFittingText(labelCandidates, availableWidth, LABEL_SIZE)}</b>
      </p>
      {trunk === null ? null : (
        <i
          className="grid-trunk"
          data-tone={successPercent === 0 ? 'bad' : 'plain'}
          style={toBoxStyle(trunk)}
        />
      )}
    </>
  )
}
