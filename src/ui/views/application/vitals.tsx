// Shows container details on a large Pod card: each probe with one box per failure up to its threshold, and
// resource usage relative to the limit.

import './vitals.css'
import type { ProbeView } from '../../../session/protocol/views.ts'
import type { Gauge } from '../../drawing/cluster-state/gauges.ts'
import { buildContainerGauges } from '../../drawing/cluster-state/gauges.ts'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { VITALS } from './layout/pod-shapes.ts'

/** More boxes than this would be too small to distinguish. */
const MAX_BOXES = 12
/** Narrower cards show only the name and the bar, without the status text. */
const MIN_WIDTH_FOR_STATUS = 136

interface LineProps {
  readonly showsStatus: boolean
}

export function Vitals({ uid, width }: { readonly uid: string; readonly width: number }) {
  const containers = useView(({ diagram }) => diagram.pods[uid]?.containers) ?? []
  const nodeBytes = useView(
    ({ diagram }) => diagram.nodes[diagram.pods[uid]?.node ?? '']?.memory.allocatable ?? 0,
  )
  const showsStatus = width >= MIN_WIDTH_FOR_STATUS
  const lines = containers.flatMap((container) => [
    ...(container.probes ?? []).map((probe) => (
      <Probe
        key={`${container.name} ${probe.kind}`}
        probe={probe}
        isRunning={container.state === 'running'}
        showsStatus={showsStatus}
      />
    )),
    ...buildContainerGauges(container, nodeBytes).map((gauge) => (
      <Usage key={`${container.name} ${gauge.resource}`} gauge={gauge} showsStatus={showsStatus} />
    )),
  ])
  return (
    <span id={`vitals-${uid}`} className="grid-vitals">
      {lines.slice(0, VITALS.maxBars)}
    </span>
  )
}

function Probe({
  probe,
  isRunning,
  showsStatus,
}: LineProps & { readonly probe: ProbeView; readonly isRunning: boolean }) {
  const texts = useLazyTexts().vitals
  const { kind, question, answer, failures, threshold } = probe
  // After the container exits, keep showing only a failed probe, which may explain the exit.
  const state = isRunning || probe.state === 'failed' ? probe.state : 'idle'
  const boxCount = Math.min(threshold, MAX_BOXES)
  const failingCount = state === 'failing' ? Math.floor((failures * boxCount) / threshold) : 0
  const filledCount = state === 'failed' ? boxCount : failingCount
  let statusText: string
  if (state === 'failed') statusText = texts.consequences[kind]
  else if (state === 'failing') statusText = `✕ ${failures} / ${threshold}`
  else statusText = texts.probeStates[state]
  const exchange =
    state === 'failing' || state === 'failed' || state === 'passing' ? `${question} → ${answer}` : question
  const accessibleName = `${texts.probeName(texts.probes[kind])}: ${exchange}, ${state === 'failing' ? texts.failures(failures, threshold) : statusText}`
  return (
    <span className={`grid-vital is-${state}`} role="img" aria-label={accessibleName} title={accessibleName}>
      <span>{texts.probes[kind]}</span>
      <em>{showsStatus ? statusText : ''}</em>
      <span className="grid-vital-bar">
        {Array.from({ length: boxCount }, (_, index) => index).map((index) => (
          <i key={index} className={index < filledCount ? 'is-full' : ''} />
        ))}
      </span>
    </span>
  )
}

function Usage({
  gauge: { resource, used, limit, usedFraction, outcome },
  showsStatus,
}: LineProps & { readonly gauge: Gauge }) {
  const texts = useLazyTexts().vitals
  const outcomeText = outcome === 'throttled' ? texts.throttled : 'OOMKilled'
  const statusText = outcome === null ? (used ?? '–') : outcomeText
  const limitText = limit === null ? texts.noLimit : `${texts.limit} ${limit}`
  const accessibleName = `${texts.resources[resource]} ${statusText}, ${limitText}`
  return (
    <span
      className={`grid-vital is-${outcome === null ? 'passing' : 'failed'}`}
      role="img"
      aria-label={accessibleName}
      title={accessibleName}
    >
      <span>{texts.resources[resource]}</span>
      <em>{showsStatus ? statusText : ''}</em>
      <span className="grid-vital-bar is-gauge">
        <i
          className={outcome === null ? '' : 'is-full'}
          style={{ width: `${Math.min(100, usedFraction * 100)}%` }}
        />
      </span>
    </span>
  )
}
