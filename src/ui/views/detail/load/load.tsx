// Charts an autoscaler's decisions over time. The y axis measures load in Pods: one level is the load that
// one Pod handles at the target utilization. The load line therefore shows how many Pods are needed. If the
// autoscaler has no decision, the view shows the Pods' usage gauges instead.

import './load.css'
import type { AutoscalerView, PodView } from '../../../../session/protocol/views.ts'
import { KindIcon } from '../../../drawing/shapes/kind-icon.tsx'
import { PodName } from '../../../drawing/shapes/pod-card.tsx'
import { PodShape } from '../../../drawing/shapes/shapes.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useSelection } from '../../../store/selection.ts'
import { useView } from '../../../store/view.ts'
import { Band } from '../frame/band.tsx'
import { Frame } from '../frame/frame.tsx'
import { startTimeOf, usePods } from '../frame/participants.ts'
import { ownerNameOf } from '../frame/pod-appearance.ts'
import { ChartPod } from '../frame/pods.tsx'
import { useFigureViewport } from '../frame/viewport.ts'
import { NodesWithGauges } from '../gauges/gauges.tsx'
import { detailViewTexts } from '../texts.ts'
import { Formula } from './formula.tsx'
import { buildLoadChart } from './load-chart.ts'

const FIGURE = { width: 60, height: 35, hasChart: true }
/** In em: the space for a Pod's name beside the chart, as in `load.css`. */
const NAME_WIDTH = { wide: 13, narrow: 4.3 }
/** A chart with at least this many levels labels only every second one. */
const CROWDED_LEVELS = 8
/** The chart advances in steps of this length, so that it doesn't re-render on every frame. */
const REFRESH_MICROS = 1_000_000

export function Load() {
  const autoscalers = Object.entries(useView(({ views }) => views.autoscalers) ?? {})
  const selectedKey = useSelection(({ selected }) => (selected?.kind === 'object' ? selected.key : ''))
  const [name, autoscaler] =
    autoscalers.find(([id]) => selectedKey.endsWith(`autoscalers/${id}`)) ?? autoscalers[0] ?? []
  const controlPlaneBand = (
    <Band>
      {name === undefined || autoscaler === undefined ? null : (
        <Formula name={name} autoscaler={autoscaler} />
      )}
    </Band>
  )
  // A string is the reason why there is no decision.
  if (autoscaler === undefined || typeof autoscaler.decision === 'string')
    return (
      <Frame figure={FIGURE} band={controlPlaneBand}>
        <NodesWithGauges />
      </Frame>
    )
  return (
    <Frame figure={FIGURE} band={controlPlaneBand} getTraffic={() => null}>
      <Chart autoscaler={autoscaler} desiredReplicas={autoscaler.decision.desired} />
    </Frame>
  )
}

/** Returns the Pods that the target owns, either directly or through a dependent such as a ReplicaSet. */
function useTargetPods({ namespace, owner }: AutoscalerView['target']): readonly PodView[] {
  const dependents = Object.values(useView(({ diagram }) => diagram.workloads)).filter(
    (workload) => workload.namespace === namespace && workload.owner === owner,
  )
  const owners = new Set([owner, ...dependents.map(({ kind, name }) => `${kind}/${name}`)])
  return usePods().filter((pod) => pod.namespace === namespace && owners.has(pod.owner ?? ''))
}

const toPercent = (fraction: number): string => `${(fraction * 100).toFixed(2)}%`

function Chart({
  autoscaler: { target, max, history },
  desiredReplicas,
}: {
  readonly autoscaler: AutoscalerView
  readonly desiredReplicas: number
}) {
  const texts = useTexts(detailViewTexts).load
  const now = useView(({ clock }) => Math.ceil(clock.now / REFRESH_MICROS) * REFRESH_MICROS)
  const pods = useTargetPods(target)
    .filter((pod) => !pod.deleting && pod.existsInApi)
    .sort((a, b) => startTimeOf(a) - startTimeOf(b))
  const { levels, bars, line, excess, load } = buildLoadChart(
    history,
    now,
    Math.max(desiredReplicas, pods.length),
  )
  const rowStyle = (level: number) => ({ bottom: toPercent(level / levels), height: toPercent(1 / levels) })
  const ticks = Array.from({ length: Math.floor(levels) }, (_, index) => index + 1).filter(
    (level) => levels < CROWDED_LEVELS || level % 2 === 0,
  )
  return (
    <div className="load">
      <div className="load-axis" aria-hidden="true">
        {ticks.map((level) => (
          <span key={level} style={{ bottom: toPercent(level / levels) }}>
            {level === ticks.at(-1) ? texts.pods(level) : level}
          </span>
        ))}
      </div>
      <div className="load-history" role="img" aria-label={texts.loadInPods(load)}>
        <svg viewBox={`0 0 1 ${levels}`} preserveAspectRatio="none" aria-hidden="true">
          <path className="load-excess" d={excess} />
          <path className="load-bars" d={bars} />
          <path className="load-halo" d={line} />
          <path className="load-line" d={line} />
        </svg>
        <b className="load-now" style={{ bottom: toPercent(load / levels) }}>
          {texts.loadInPods(load)}
        </b>
        <small className="load-time">{texts.time} →</small>
      </div>
      <div className="load-pods">
        {pods.map((pod, level) => (
          <div key={pod.uid} style={rowStyle(level)}>
            <PodWithUtilization pod={pod} />
          </div>
        ))}
        {levelsBetween(pods.length, desiredReplicas).map((level) => (
          <div key={level} style={rowStyle(level)}>
            <PodShape appearance="pending" size="small" className="load-pod" label={texts.desired}>
              <span>{texts.desired}</span>
            </PodShape>
          </div>
        ))}
        {max < levels ? (
          <small className="load-max" style={{ bottom: toPercent(max / levels) }}>
            {texts.max(max)}
          </small>
        ) : null}
      </div>
    </div>
  )
}

const levelsBetween = (from: number, to: number): readonly number[] =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => from + index)

function PodWithUtilization({ pod }: { readonly pod: PodView }) {
  const used = pod.containers.reduce((sum, { usage }) => sum + (usage?.cpu.used ?? 0), 0)
  const { isNarrow } = useFigureViewport()
  return (
    <ChartPod pod={pod} className="load-pod">
      <KindIcon kind="Pod" />
      <PodName
        name={pod.name}
        ownerName={ownerNameOf(pod)}
        width={NAME_WIDTH[isNarrow ? 'narrow' : 'wide']}
      />
      <b>{pod.ready && pod.requests.cpu > 0 ? `${Math.round((100 * used) / pod.requests.cpu)}%` : '…'}</b>
    </ChartPod>
  )
}
