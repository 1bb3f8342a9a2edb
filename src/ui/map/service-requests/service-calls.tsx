// Arrows between Services that stand side by side. An arrow leads from a Pod to the Pod that it has called for the newest request
// of its Service. It is red and dashed if that request was lost.

import { textWidth } from '../../design/text-width.ts'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { recentRequests } from '../../service-requests/recent-requests.ts'
import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'
import { portsOf } from './ways.ts'

/** The room that an arrow leaves beside a lane, for the clients on it. */
const BESIDE_LANE = 18
const HEAD = 7
/** The size of the letters, as in the style sheet. */
const LETTER = 16

export const ServiceCalls = ({ layout }: { readonly layout: Layout }) =>
  Object.entries(layout.bands).map(([name, { y }]) => (
    <ServiceCall key={name} name={name} y={y - 17} layout={layout} />
  ))

interface CallProps {
  readonly name: string
  readonly y: number
  readonly layout: Layout
}

function ServiceCall({ name, y, layout }: CallProps) {
  const texts = useLateTexts().serviceRequests
  const request = useView((view) => recentRequests(view, name).at(-1))
  const ports = useView(({ stage }) => portsOf(layout, stage.pods, stage.nodes))
  const [caller = '', called = ''] = [request?.via?.pod, request?.to?.pod]
  const [from, to] = [ports.get(caller), ports.get(called)]
  if (from === undefined || to === undefined || Math.abs(to.x - from.x) < 3 * BESIDE_LANE) return null
  const side = Math.sign(to.x - from.x)
  const [start, end] = [from.x + side * BESIDE_LANE, to.x - side * BESIDE_LANE]
  const isFailing = request?.end?.ok === false
  const words = isFailing ? texts.noAnswer : texts.calls
  const middle = (start + end) / 2
  const half = textWidth(words, LETTER) / 2 + HEAD
  const hasWords = Math.abs(end - middle) > half + 2 * HEAD
  const gap = hasWords ? side * half : 0
  const label = `${caller} ${texts.calls} ${called}${isFailing ? `, ${texts.noAnswer}` : ''}`
  return (
    <svg className="map-charts" width="1" height="1" role="img" aria-label={label}>
      <g className={`service-call${isFailing ? ' is-failing' : ''}`}>
        <path
          className="service-call-line"
          d={`M${start} ${y}H${middle - gap}M${middle + gap} ${y}H${end}`}
        />
        <path d={`M${end - side * HEAD} ${y - HEAD}L${end} ${y}l${-side * HEAD} ${HEAD}`} />
        {hasWords ? (
          <text x={middle} y={y + 5}>
            {words}
          </text>
        ) : null}
      </g>
    </svg>
  )
}
