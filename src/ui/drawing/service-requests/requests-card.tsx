// Shows the results of the requests to a Service: one bar per second for the last minute, and the Pods that
// responded.

import './requests-card.css'
import type { ServiceTraffic } from '../../../session/protocol/views.ts'
import { Card } from '../../design/controls/card.tsx'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useChallengeStart } from './challenge-start.ts'
import { useAreClientsDown } from './clients-down.ts'
import { isDockerTarget } from './request-targets.ts'
import { abbreviatePodName } from './short-names.ts'

const WINDOW_SECONDS = 60
/** In the units of the chart's `viewBox`. */
const HEIGHT = 44
const BAR_WIDTH = 4
const BAR_SPACING = 5

interface RequestsCardProps {
  /** `namespace/name`. */
  readonly name: string
  /**
   * True if the card is shown next to another for comparison. It is then titled by platform (Docker or
   * Kubernetes) and omits the Pod list.
   */
  readonly isCompared?: boolean
}

export function RequestsCard({ name, isCompared = false }: RequestsCardProps) {
  const texts = useLazyTexts().serviceRequests
  const service = useView(({ views }) => views.serviceRequests?.services[name])
  const second = useView(({ clock }) => Math.floor(clock.now / 1_000_000))
  const shortName = name.slice(name.indexOf('/') + 1)
  const isDocker = useView((view) => isDockerTarget(view, name))
  const platform = isDocker ? texts.docker : texts.kubernetes
  const title = isCompared ? platform : texts.title(shortName)
  const clientsAreDown = useAreClientsDown(name)
  const successPercent = clientsAreDown ? null : (service?.successRate ?? null)
  const isFailing = useView(({ failingServices }) => failingServices.includes(name))
  const chart = service === undefined ? null : <Chart service={service} second={second} />
  return (
    <Card as="section" className="requests-card" aria-label={title}>
      <header>
        <h3>{title}</h3>
        {successPercent === null ? null : (
          <b className={isFailing ? 'is-failing' : successPercent < 100 ? 'is-starting' : undefined}>
            {texts.servedPercentNow(successPercent)}
          </b>
        )}
      </header>
      {chart}
      {clientsAreDown ? <p className="requests-card-caption">{texts.sendersDown}</p> : null}
      {service === undefined || isCompared ? null : (
        <RespondingPods service={service} now={second * 1_000_000} />
      )}
    </Card>
  )
}

interface ChartProps {
  readonly service: ServiceTraffic
  readonly second: number
}

function Chart({ service, second }: ChartProps) {
  const texts = useLazyTexts().serviceRequests
  const first = Math.max(useChallengeStart(), second - WINDOW_SECONDS + 1)
  const visibleBuckets = service.seconds.filter((bucket) => bucket.second >= first && bucket.second <= second)
  const maxCount = Math.max(1, ...visibleBuckets.map(({ ok, lost }) => ok + lost))
  const sum = (outcome: 'ok' | 'lost'): number =>
    visibleBuckets.reduce((total, bucket) => total + bucket[outcome], 0)
  return (
    <svg
      className="requests-card-chart"
      viewBox={`0 0 ${WINDOW_SECONDS * BAR_SPACING} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={texts.chart(sum('ok'), sum('lost'))}
    >
      {visibleBuckets.map(({ second: at, ok, lost }) => {
        const x = (WINDOW_SECONDS - 1 - (second - at)) * BAR_SPACING
        const okHeight = (ok / maxCount) * HEIGHT
        const lostHeight = (lost / maxCount) * HEIGHT
        return (
          <g key={at}>
            <rect className="is-ok" x={x} y={HEIGHT - okHeight} width={BAR_WIDTH} height={okHeight} />
            <rect
              className="is-lost"
              x={x}
              y={HEIGHT - okHeight - lostHeight}
              width={BAR_WIDTH}
              height={lostHeight}
            />
          </g>
        )
      })}
    </svg>
  )
}

/** Any further Pods are summarized as a count. */
const MAX_PODS = 6

function RespondingPods({ service, now }: { readonly service: ServiceTraffic; readonly now: number }) {
  const texts = useLazyTexts().serviceRequests
  const pods = countResponsesByPod(service, now)
  if (pods.length === 0) return null
  const maxCount = Math.max(...pods.map(([, count]) => count))
  return (
    <>
      <p className="requests-card-caption">{texts.responsesByPod}</p>
      <ul className="requests-card-pods" aria-label={texts.responsesByPod}>
        {pods.slice(0, MAX_PODS).map(([pod, count]) => (
          <li key={pod}>
            <span className="mono" title={pod}>
              {abbreviatePodName(pod.slice(pod.indexOf('/') + 1))}
            </span>
            <i style={{ width: `${(count / maxCount) * 100}%` }} />
            <b>{count}</b>
          </li>
        ))}
        {pods.length > MAX_PODS ? <li>{texts.morePods(pods.length - MAX_PODS)}</li> : null}
      </ul>
    </>
  )
}

/** Long enough to show how requests are balanced across Pods. */
const RESPONSE_WINDOW_SECONDS = 10

/** Returns `[pod, count]` pairs for the recent window, sorted by Pod name. */
function countResponsesByPod(
  { seconds }: ServiceTraffic,
  now: number,
): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>()
  for (const { second, pods } of seconds)
    if (second > now / 1_000_000 - RESPONSE_WINDOW_SECONDS)
      for (const [pod, count] of Object.entries(pods)) counts.set(pod, (counts.get(pod) ?? 0) + count)
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1))
}
