// Where a Pod fits. Each node is a bar as long as its CPU, and each Pod is as wide as its request. The scheduler tries the Pod in one
// node after the other: first its filter, then the score of those that are left.

import './scores.css'
import type { NodeDecisionView, PodView } from '../../../session/protocol/views.ts'
import { roomOf } from '../../cluster-state/node-decision.ts'
import { podNames } from '../../cluster-state/pod-names.ts'
import { PodMark } from '../../marks/marks.tsx'
import { useView } from '../../store/view.ts'
import { Band } from '../frame/band.tsx'
import { idOf, useHosts, usePods } from '../frame/cast.ts'
import { Frame } from '../frame/frame.tsx'
import { Machine } from '../frame/machines.tsx'
import { Pod } from '../frame/pods.tsx'
import type { Verdicts } from '../frame/verdicts.tsx'
import { useVerdicts, Verdict } from '../frame/verdicts.tsx'
import { useCloseUpTexts } from '../texts.ts'

const percent = (share: number): string => `${(share * 100).toFixed(2)}%`

export function Scores() {
  const texts = useCloseUpTexts().scores
  const verdicts = useVerdicts()
  const hasScores =
    verdicts?.isDecided === true && verdicts.nodes.filter(({ feasible }) => feasible).length > 1
  return (
    <Frame band={<Band />} trafficOf={() => null}>
      <div className="scores">
        <small className="scores-note">{texts.toScale}</small>
        <b className="scores-title">{verdicts === null ? '' : texts.filter}</b>
        <b className="scores-title">{hasScores ? texts.score : ''}</b>
        {useHosts('node').map((host) => (
          <NodeRow key={host} host={host} verdicts={verdicts} hasScore={hasScores} />
        ))}
      </div>
    </Frame>
  )
}

interface RowProps {
  readonly host: string
  readonly verdicts: Verdicts | null
  readonly hasScore: boolean
}

function NodeRow({ host, verdicts, hasScore }: RowProps) {
  const texts = useCloseUpTexts().scores
  const all = usePods()
  const { requested = 0, allocatable = 1 } = useView(({ stage }) => stage.nodes[host]?.cpu) ?? {}
  const verdict = verdicts?.nodes.find(({ node }) => node === host)
  const tried = all.find((pod) => idOf(pod) === verdicts?.decision.pod && pod.node === null)
  const free = Math.max(0, allocatable - requested)
  const aside = (
    <span className="scores-promised">
      {texts.promised(Math.round((100 * requested) / allocatable), allocatable / 1000)}
    </span>
  )
  return (
    <>
      <Machine host={host} aside={aside} className="scores-node">
        <div className="scores-track">
          {all
            .filter(({ node, ended }) => node === host && !ended)
            .map((pod) => (
              <ScaledPod key={pod.uid} pod={pod} allocatable={allocatable} />
            ))}
          {verdict === undefined || tried === undefined ? (
            <span className="scores-free">{free * 10 > allocatable ? texts.free(free) : `${free}m`}</span>
          ) : (
            <Tried pod={tried} verdict={verdict} free={free} allocatable={allocatable} />
          )}
        </div>
      </Machine>
      <div className="scores-cell">
        {verdicts === null || verdict === undefined ? null : <Verdict node={verdict} verdicts={verdicts} />}
      </div>
      <div className="scores-cell">
        {hasScore && verdict?.feasible ? (
          <p className="scores-points" data-tone={verdicts?.decision.chosen === host ? 'now' : undefined}>
            <b>{roomOf(verdict)}</b> <small>{texts.points}</small>
          </p>
        ) : null}
      </div>
    </>
  )
}

function ScaledPod({ pod, allocatable }: { readonly pod: PodView; readonly allocatable: number }) {
  const texts = useCloseUpTexts().scores
  const used = pod.containers.reduce((sum, { usage }) => sum + (usage?.cpu.used ?? 0), 0)
  const { cpu } = pod.requests
  return (
    <div className="scores-pod" style={{ width: percent(cpu / allocatable) }}>
      <Pod pod={pod} size="medium">
        <strong>{podNames(pod)[0]}</strong>
        <span className="scores-request">{`${cpu}m`}</span>
        <span className="scores-use">
          <i style={{ width: percent(Math.min(1, used / Math.max(1, cpu))) }} />
          <span>{texts.uses(used, cpu)}</span>
        </span>
      </Pod>
    </div>
  )
}

interface TriedProps {
  readonly pod: PodView
  readonly verdict: NodeDecisionView
  /** In thousandths of a core. */
  readonly free: number
  readonly allocatable: number
}

/** The waiting Pod in this node. One that is too wide sticks out. */
function Tried({ pod, verdict, free, allocatable }: TriedProps) {
  const texts = useCloseUpTexts().scores
  const { cpu } = pod.requests
  return (
    <div
      className="scores-pod is-tried"
      style={{ width: percent(Math.min(cpu, free + allocatable / 5) / allocatable) }}
    >
      <PodMark look={verdict.feasible ? 'pending' : 'unschedulable'} size="medium" className="close-pod">
        <strong>{podNames(pod)[0]}</strong>
        <span className="scores-request">{cpu > free ? texts.tooWide(cpu - free) : `${cpu}m`}</span>
      </PodMark>
    </div>
  )
}
