// Charts each container's resource usage over time. The top border is the limit, the dashed line is the
// request, and stripes indicate throttling. The node's memory usage is shown beside the Pods.

import './gauges.css'
import type { ContainerView, PodView } from '../../../../session/protocol/views.ts'
import { classNames } from '../../../design/class-names.ts'
import type { Gauge } from '../../../drawing/cluster-state/gauges.ts'
import { buildPodGauges, formatMemory } from '../../../drawing/cluster-state/gauges.ts'
import { splitPodName } from '../../../drawing/cluster-state/pod-names.ts'
import { useLazyTexts, useTexts } from '../../../i18n/use-texts.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import { useView } from '../../../store/view.ts'
import { Band } from '../frame/band.tsx'
import { ExpandedPod } from '../frame/expanded-pod.tsx'
import { Frame } from '../frame/frame.tsx'
import { Machines } from '../frame/machines.tsx'
import { podIdOf, startTimeOf, useHosts, usePods } from '../frame/participants.ts'
import { CardSlot, Pod } from '../frame/pods.tsx'
import { useFigureViewport } from '../frame/viewport.ts'
import { detailViewTexts } from '../texts.ts'
import { buildUsageColumns, COLUMN_COUNT } from './usage-columns.ts'

const toPercent = (fraction: number): string => `${(Math.min(1, fraction) * 100).toFixed(1)}%`

const FIGURE = { width: 63, height: 36, hasChart: true }
/** In em: the width of a Pod while its node has space for it. */
const POD_WIDTH = 24

export const Gauges = () => (
  <Frame figure={FIGURE} band={<Band />}>
    <NodesWithGauges />
  </Frame>
)

/**
 * In em. If a Pod has less than this width per chart, it shows only its most relevant charts, or a compact
 * card if none fits.
 */
const MIN_CHART_WIDTH = 7
/** In em: the space that isn't available to charts. */
const WIDTHS = { nodeMemory: 9.5, collapsedNode: 11, nodePadding: 2, podPadding: 1.5 }

export function NodesWithGauges() {
  const pods = usePods().filter(({ node }) => node !== null)
  const hosts = useHosts('node')
  const podsOn = (host: string): readonly PodView[] => pods.filter(({ node }) => node === host)
  const hostsWithPods = hosts.filter((host) => podsOn(host).length > 0)
  const { width, isNarrow } = useFigureViewport()
  const hasMemory = useView(
    ({ diagram }) => hosts.length === 1 && diagram.hosts[hosts[0] ?? '']?.memory !== undefined,
  )
  const memoryWidth = hasMemory && !isNarrow ? WIDTHS.nodeMemory : 0
  const collapsedWidth = isNarrow ? 0 : WIDTHS.collapsedNode * (hosts.length - hostsWithPods.length)
  const reservedWidth = memoryWidth + collapsedWidth + WIDTHS.nodePadding * hostsWithPods.length
  const widthPerPod = (width - reservedWidth) / Math.max(1, pods.length)
  const chartsPerPod = Math.floor((widthPerPod - WIDTHS.podPadding) / MIN_CHART_WIDTH)
  return (
    <Machines
      expandedNodes={hostsWithPods.length > 0 ? hostsWithPods : hosts}
      weightOf={(host) => Math.max(1, podsOn(host).length)}
    >
      {(host) => (
        <>
          {hasMemory && isNarrow ? <NodeMemory host={host} /> : null}
          <div className="gauge-pods">
            {podsOn(host)
              .toSorted((a, b) => startTimeOf(a) - startTimeOf(b))
              .map((pod) =>
                chartsPerPod < 1 ? (
                  <CardSlot key={pod.uid} id={podIdOf(pod)}>
                    {(card) => <Pod pod={pod} {...card} />}
                  </CardSlot>
                ) : (
                  <PodWithGauges key={pod.uid} pod={pod} maxCharts={chartsPerPod} />
                ),
              )}
            {hasMemory && !isNarrow ? <NodeMemory host={host} /> : null}
          </div>
        </>
      )}
    </Machines>
  )
}

/** Shorter response times aren't noticeable, so they aren't shown. */
const MIN_NOTICEABLE_MILLIS = 100
/** Decides which gauges are shown if not all fit. Any other gauge ranks by the fraction that is in use. */
const PRIORITY = { highlighted: 4, atLimit: 3, withoutRequest: 2 }

function PodWithGauges({ pod, maxCharts }: { readonly pod: PodView; readonly maxCharts: number }) {
  const texts = useLazyTexts().vitals
  const subjectClass = useSubjectClass()
  const nodeBytes = useView(({ diagram }) => diagram.nodes[pod.node ?? '']?.memory.allocatable ?? 0)
  const entries = buildPodGauges(pod, nodeBytes).flatMap(({ container, gauges }) =>
    gauges.map((gauge) => ({ container, gauge })),
  )
  const subjectClassOf = ({ resource }: Gauge) => subjectClass(resource, splitPodName(pod)[0])
  const priorityOf = ({ gauge }: (typeof entries)[number]): number => {
    const subjectBonus = subjectClassOf(gauge) ? PRIORITY.highlighted : 0
    if (gauge.outcome !== null) return subjectBonus + PRIORITY.atLimit
    return subjectBonus + (gauge.request === null ? PRIORITY.withoutRequest : gauge.usedFraction)
  }
  const visibleEntries = entries.toSorted((a, b) => priorityOf(b) - priorityOf(a)).slice(0, maxCharts)
  const entryAtLimit = entries.find(({ gauge }) => gauge.outcome !== null)
  const restarts = pod.containers.reduce((sum, container) => sum + container.restarts, 0)
  const responseMillis = Math.max(
    0,
    ...pod.containers.map(({ usage, state }) => (state === 'running' ? (usage?.answerMillis ?? 0) : 0)),
  )
  // The QoS class depends on both CPU and memory, so it is omitted for a Pod that shows only CPU.
  const qosClass = entries.find(({ gauge }) => gauge.resource === 'memory')?.container.usage?.qosClass
  return (
    <ExpandedPod pod={pod} className="gauge-pod" slotStyle={{ flexBasis: `${POD_WIDTH}em` }}>
      <p className="gauge-pod-status">
        {entryAtLimit?.gauge.outcome === 'throttled' ? <b data-tone="now">{texts.throttled}</b> : null}
        {entryAtLimit?.gauge.outcome === 'killed' ? (
          <b data-tone="bad">{entryAtLimit.container.endReason}</b>
        ) : null}
        {restarts > 0 && entryAtLimit === undefined ? (
          <b data-tone="now">{texts.restarts(restarts)}</b>
        ) : null}
        {entries.length === 0 && pod.requests.cpu === 0 ? <span>{texts.noRequest}</span> : null}
        {responseMillis < MIN_NOTICEABLE_MILLIS ? null : (
          <span>{texts.latency((responseMillis / 1000).toFixed(1))}</span>
        )}
        {qosClass === undefined ? null : <em>{qosClass}</em>}
      </p>
      <div className="usage-charts">
        {entries
          .filter((entry) => visibleEntries.includes(entry))
          .map(({ container, gauge }) => (
            <UsageChart
              key={`${container.name} ${gauge.resource}`}
              container={container}
              gauge={gauge}
              className={subjectClassOf(gauge)}
              showsContainerName={pod.containers.length > 1}
            />
          ))}
      </div>
    </ExpandedPod>
  )
}

interface UsageChartProps {
  readonly gauge: Gauge
  readonly container: ContainerView
  readonly showsContainerName: boolean
  readonly className: string | undefined
}

function UsageChart({ gauge, container, showsContainerName, className }: UsageChartProps) {
  const texts = useLazyTexts().vitals
  const { resource, used, request, limit, requestFraction, outcome, scaleMax } = gauge
  // Round the time up to 250 ms, so that the chart doesn't re-render on every frame.
  const now = useView(({ clock }) => Math.ceil(clock.now / 250_000) * 250_000)
  const columns = buildUsageColumns(container, resource, now)
  const requestLabel = request === null ? texts.noRequest : `${texts.request} ${request}`
  const limitLabel = limit === null ? texts.noLimit : `${texts.limit} ${limit}`
  const title = `${showsContainerName ? `${container.name} ` : ''}${texts.resources[resource]}`
  const result = outcome === 'killed' ? texts.killed(container.exitCode ?? 0) : outcome && texts.throttled
  const name = [`${title} ${used ?? '–'}`, requestLabel, limitLabel, result]
    .filter((part) => part !== null)
    .join(', ')
  const buildPath = (shouldInclude: (column: (typeof columns)[number], index: number) => boolean): string =>
    columns
      .map((column, index) =>
        shouldInclude(column, index) ? `M${index} 1h1v${-Math.min(1, column.used / scaleMax)}h-1z` : '',
      )
      .join('')
  const stripesPath = buildPath(({ isThrottled }, index) => isThrottled && index % 2 === 0)
  const levelPath = columns
    .map(({ used: amount }, index) => (amount > 0 ? `M${index} ${1 - Math.min(1, amount / scaleMax)}h1` : ''))
    .join('')
  return (
    <div className={classNames('usage-chart', className)} role="img" aria-label={name} title={name}>
      <p>
        {title} <b>{used ?? '–'}</b>
      </p>
      <small className={limit === null ? undefined : 'usage-chart-limit'}>{limitLabel}</small>
      <div className={`usage-chart-plot${limit === null ? '' : ' has-limit'}`}>
        <svg viewBox={`0 0 ${COLUMN_COUNT} 1`} preserveAspectRatio="none" aria-hidden="true">
          <path d={buildPath(() => true)} />
          <path data-look="level" d={levelPath} />
          <path data-look="waits" d={stripesPath} />
          <path data-look="killed" d={buildPath(({ isKilled }) => isKilled)} />
        </svg>
        <small
          className={`usage-chart-request${request === null ? ' is-missing' : ''}`}
          data-high={requestFraction > 0.5}
          style={{ bottom: toPercent(requestFraction) }}
        >
          <span>{requestLabel}</span>
        </small>
      </div>
    </div>
  )
}

/** The gauge turns red when more than this fraction of the memory is in use. */
const NEARLY_FULL = 0.95

function NodeMemory({ host }: { readonly host: string }) {
  const texts = useTexts(detailViewTexts).gauges
  const subjectClass = useSubjectClass()
  const { isNarrow } = useFigureViewport()
  const { nodeMemory } = useLazyTexts().vitals
  const memory = useView(({ diagram }) => diagram.hosts[host]?.memory)
  const requested = useView(({ diagram }) => diagram.nodes[host]?.memory.requested ?? 0)
  if (memory === undefined) return null
  const { used, capacity } = memory
  const label = nodeMemory(formatMemory(used), formatMemory(capacity))
  const isFull = used / capacity > NEARLY_FULL
  if (isNarrow)
    return (
      <p
        className={classNames('node-memory-bar', subjectClass('memory', host))}
        role="img"
        aria-label={label}
      >
        <b>{texts.nodeMemory}</b>
        <span>
          <i data-full={isFull} style={{ width: toPercent(used / capacity) }} />
        </span>
        {formatMemory(used)} / {formatMemory(capacity)}
      </p>
    )
  return (
    <div
      className={classNames('usage-chart node-memory', subjectClass('memory', host))}
      role="img"
      aria-label={label}
    >
      <p>{texts.nodeMemory}</p>
      <small className="usage-chart-limit">{formatMemory(capacity)}</small>
      <div className="usage-chart-plot has-limit">
        <i data-full={isFull} style={{ height: toPercent(used / capacity) }} />
        <small className="usage-chart-request" style={{ bottom: toPercent(requested / capacity) }} />
      </div>
      <small>{texts.inUse(formatMemory(used))}</small>
      <small>{texts.requested(formatMemory(requested))}</small>
    </div>
  )
}
