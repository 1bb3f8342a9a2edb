// Reveals the scheduler's verdict for each node in turn, followed by its choice. The data comes from the
// recorded scheduling decision.

import { useCallback } from 'react'
import type { DecisionView, NodeDecisionView } from '../../../../session/protocol/views.ts'
import { getRejectionReason, getResourcesFitScore } from '../../../drawing/cluster-state/node-decision.ts'
import { compareNatural } from '../../../i18n/natural-order.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { useActiveLesson } from '../../../store/lesson.ts'
import { useMotion } from '../../../store/motion-clock.ts'

export interface Verdicts {
  readonly decision: DecisionView
  /** The verdicts that the animation has revealed so far. */
  readonly nodes: readonly NodeDecisionView[]
  readonly isDecided: boolean
}

/** Returns null if the step has no scheduling decision or the animation hasn't reached it. */
export function useVerdicts(): Verdicts | null {
  const hop = useActiveLesson()?.animation.hops.findLast(
    ({ decision, milestone }) => decision !== null && milestone !== null,
  )
  const { from = 0, to = 0, decision = null } = hop ?? {}
  const count = decision?.nodes.length ?? 0
  const revealedCount = useMotion(
    useCallback(
      (millis: number) =>
        millis < from
          ? 0
          : Math.min(count + 1, 1 + Math.floor(((millis - from) / (to - from || 1)) * (count + 1))),
      [from, to, count],
    ),
  )
  if (decision === null || revealedCount === 0) return null
  const nodes = decision.nodes.toSorted((a, b) => compareNatural(a.node, b.node))
  return { decision, nodes: nodes.slice(0, revealedCount), isDecided: revealedCount > count }
}

export function Verdict({
  node,
  verdicts,
}: {
  readonly node: NodeDecisionView
  readonly verdicts: Verdicts
}) {
  const { lesson, diagram } = useTexts()
  const { decision, isDecided } = verdicts
  const isChosen = isDecided && node.node === decision.selectedNode
  const otherFeasibleNodes = decision.nodes.filter((other) => other.feasible && other.node !== node.node)
  const hasMostFreeCapacity =
    otherFeasibleNodes.length > 0 &&
    otherFeasibleNodes.every(
      (other) => (getResourcesFitScore(other) ?? 0) < (getResourcesFitScore(node) ?? 0),
    )
  return (
    <span className={`verdict${isChosen ? ' is-chosen' : node.feasible ? '' : ' is-refused'}`}>
      {node.feasible
        ? `✓ ${isChosen && hasMostFreeCapacity ? diagram.leastAllocated : lesson.fits}`
        : `✕ ${lesson.rejectionReason(getRejectionReason(node))}`}
    </span>
  )
}
