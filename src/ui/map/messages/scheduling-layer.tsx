// Shows a scheduling decision on the Map: a verdict appears over each machine in turn. If machines are drawn to scale, the Pod
// is placed in each of them, and sticks out on the right where it doesn't fit. All data comes from the recorded decision.

import { useCallback } from 'react'
import type { DecisionView, Hop, NodeDecisionView, PodView } from '../../../session/protocol/views.ts'
import { refusalOf } from '../../cluster-state/node-decision.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useFollowed } from '../../store/lesson.ts'
import { useMotion } from '../../store/motion-clock.ts'
import { useView } from '../../store/view.ts'
import type { Rect } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'
import { MIN_TO_SCALE, placePods, widthOf } from '../pods/pod-places.ts'
import { namesOf } from '../pods/pods.tsx'

/** With more machines, nobody reads the reasons. */
const MAX_NODES = 6

export function SchedulingLayer({ layout }: { readonly layout: Layout }) {
  const hops = useFollowed()?.motion.hops ?? []
  const hop = hops.findLast(({ decision, milestone }) => decision !== null && milestone !== null)
  const pods = useView(({ stage }) => stage.pods)
  const decision = hop?.decision
  if (hop === undefined || decision == null || layout.fleet !== null || decision.nodes.length > MAX_NODES)
    return null
  const pod = Object.values(pods).find(({ namespace, name }) => `${namespace}/${name}` === decision.pod)
  return pod === undefined ? null : (
    <NodeVerdict key={hop.from} hop={hop} decision={decision} pod={pod} layout={layout} />
  )
}

interface NodeVerdictProps {
  readonly hop: Hop
  readonly decision: DecisionView
  readonly pod: PodView
  readonly layout: Layout
}

function NodeVerdict({ hop, decision, pod, layout }: NodeVerdictProps) {
  const texts = useTexts().stage
  const lesson = useTexts().lesson
  const nodes = [...decision.nodes].sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }))
  const { from, to } = hop
  const count = nodes.length
  /** -1 before the first verdict, then the index of the current machine, and the number of machines after the decision. */
  const step = useMotion(
    useCallback(
      (millis: number) =>
        millis < from ? -1 : Math.min(count, Math.floor(((millis - from) / (to - from)) * (count + 1))),
      [from, to, count],
    ),
  )
  const ghostIn = useGhosts(pod, layout)
  if (step < 0) return null
  const isDecided = step >= nodes.length
  const hasChoice = nodes.filter(({ feasible }) => feasible).length > 1
  const verdictOn = (node: NodeDecisionView, isChosen: boolean): string =>
    node.feasible
      ? `✓ ${isChosen && hasChoice ? texts.mostRoom : lesson.fits}`
      : `✕ ${lesson.refusal(refusalOf(node))}`
  return (
    <div className="node-verdicts" aria-hidden="true">
      {nodes.slice(0, step + 1).map((node, index) => {
        const card = layout.nodes[node.node]
        if (card === undefined) return null
        const isChosen = isDecided && node.node === decision.chosen
        const isHere = !isDecided ? index === step : isChosen && pod.node === null
        const ghost = isHere ? ghostIn(node.node) : null
        return (
          <div key={node.node}>
            <small
              className={`node-verdict-text${isChosen ? ' is-chosen' : node.feasible ? '' : ' is-refused'}`}
              style={{ left: card.x, top: layout.line.y + layout.line.height + 4, width: card.width }}
            >
              <span>{verdictOn(node, isChosen)}</span>
            </small>
            {ghost === null ? null : (
              <span
                className={`node-verdict${ghost.x + ghost.width > card.x + card.width - 6 ? ' is-over' : ''}`}
                style={{ left: ghost.x, top: ghost.y, width: ghost.width, height: ghost.height }}
              >
                <b>{namesOf(pod)[0]}</b>
              </span>
            )}
          </div>
        )
      })}
    </div>
  )
}

/** The room that the Pod would take on a machine, right of its other Pods. Null: widths mean nothing here. */
function useGhosts(pod: PodView, layout: Layout): (node: string) => Rect | null {
  const pods = useView(({ stage }) => stage.pods)
  const nodes = useView(({ stage }) => stage.nodes)
  return (node) => {
    const slot = layout.podSlots[node]
    if (!layout.isToScale || slot === undefined) return null
    const others = Object.fromEntries(Object.entries(pods).filter(([uid]) => uid !== pod.uid))
    const { places } = placePods(layout, others, nodes)
    const x = Math.max(
      slot.x,
      ...Object.values(others).flatMap((one) => {
        const rect = one.node === node ? places.get(one.uid)?.rect : undefined
        return rect === undefined ? [] : [rect.x + rect.width + 4]
      }),
    )
    const width = widthOf(slot, pod.requests.cpu, nodes[node]?.cpu.allocatable ?? 0) - 4
    return { x, y: slot.y, width: Math.max(MIN_TO_SCALE, width), height: slot.height }
  }
}
