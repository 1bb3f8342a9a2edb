// The table inside kube-scheduler during step 8 of a Pod's creation.

import type { DecisionView } from '../../../../session/protocol/views.ts'
import { getRejectionReason, getResourcesFitScore } from '../../../drawing/cluster-state/node-decision.ts'
import { compareNatural } from '../../../i18n/natural-order.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { listNameVariants, measureText, pickFittingText } from '../fit-text.ts'
import { Badges } from '../trail/badges.tsx'
import type { Mark } from '../trail/trail.ts'

const MAX_ROWS = 3
const NAME_COLUMN_SHARE = 0.36

/** Shows the filter and score results for the selected node and the first few other nodes. */
export function SchedulerDecisionTable({
  decision: { nodes, selectedNode },
  textWidth,
  marks,
}: {
  readonly marks: readonly Mark[]
  readonly decision: DecisionView
  readonly textWidth: number
}) {
  const { architecture: texts, lesson } = useTexts()
  const otherNodeCount = selectedNode === null ? MAX_ROWS : MAX_ROWS - 1
  const otherNodes = nodes.filter(({ node }) => node !== selectedNode).slice(0, otherNodeCount)
  const rows = nodes
    .filter((candidate) => candidate.node === selectedNode || otherNodes.includes(candidate))
    .sort((a, b) => compareNatural(a.node, b.node))
  return (
    <span className="figure-decision">
      <span>
        <span>
          <Badges marks={marks} />
        </span>{' '}
        <b>{texts.filter}</b> <b>{texts.score}</b>
      </span>
      {rows.map((row) => {
        const name = pickFittingText(textWidth * NAME_COLUMN_SHARE, ...listNameVariants(row.node))
        return (
          <span key={row.node} data-chosen={row.node === selectedNode}>
            <span>{name}</span>
            {row.feasible ? (
              <>
                <span>✓</span> <b>{getResourcesFitScore(row)?.toFixed() ?? '–'}</b>
              </>
            ) : (
              <em>
                ✕{' '}
                {pickFittingText(
                  textWidth * (1 - NAME_COLUMN_SHARE) - measureText('✕ '),
                  lesson.rejectionReason(getRejectionReason(row)),
                )}
              </em>
            )}
          </span>
        )
      })}
    </span>
  )
}
