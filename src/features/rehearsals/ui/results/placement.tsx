// Shows where the Pods of a finding's worst-affected workload are scheduled in each run, before and after the
// fix.

import './details.css'
import { shortName } from '../../../../session/shared/names.ts'
import { KindIcon } from '../../../../ui/drawing/shapes/kind-icon.tsx'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import type { RehearsalFinding, RehearsalReport } from '../../shared/report.ts'
import { reportTexts } from '../texts.ts'
import type { Placement } from './comparison.ts'
import { listPlacements } from './comparison.ts'

interface Props {
  readonly finding: RehearsalFinding
  readonly report: RehearsalReport
  /** The report with the finding's fix applied. */
  readonly fixedReport: RehearsalReport | undefined
}

export function PodPlacement({ finding: { cause, subjects }, report, fixedReport }: Props) {
  const texts = useTexts(reportTexts)
  const [subject = ''] = subjects
  const isSpreadFinding = cause === 'same-node' || cause === 'same-zone'
  const placementsIn = (source: RehearsalReport) => listPlacements(source, subject, cause === 'same-zone')
  const before = placementsIn(report)
  if (before.every(({ nodes }) => nodes.every(({ pods }) => pods === 0))) return null
  const sides =
    fixedReport === undefined
      ? [{ label: '', placements: before }]
      : [
          { label: texts.before, placements: before },
          { label: texts.after, placements: placementsIn(fixedReport) },
        ]
  const summarize = (placements: readonly Placement[]) => {
    if (placements.length < before.length) return null
    const colocatedCount = placements.filter(({ isColocated }) => isColocated).length
    const nodeCounts = placements.map(({ nodes }) => nodes.filter(({ pods }) => pods > 0).length)
    if (!isSpreadFinding) return <b>{texts.onNodes(Math.min(...nodeCounts), Math.max(...nodeCounts))}</b>
    return (
      <b data-tone={colocatedCount > 0 ? 'bad' : 'good'}>
        {texts.colocated(colocatedCount, placements.length)}
      </b>
    )
  }
  return (
    <section className="rehearsal-detail">
      <h2>{texts.placement(shortName(subject))}</h2>
      {sides.map(({ label, placements }) => (
        <div key={label} className="rehearsal-side">
          <p>
            {label === '' ? null : <small>{label}</small>} {summarize(placements)}
          </p>
          <ul className="rehearsal-placements">
            {placements.map(({ seed, nodes, isColocated }) => (
              <li key={seed} data-colocated={isSpreadFinding && isColocated}>
                {before.length > 1 ? <small>{texts.run(seed)}</small> : null}
                {nodes.map(({ name, pods }) =>
                  pods === 0 ? null : (
                    <span key={name} className="rehearsal-node">
                      <KindIcon kind="Node" /> {name}
                      <span role="img" aria-label={texts.replicas(pods)}>
                        <KindIcon kind="Pod" /> {pods}
                      </span>
                    </span>
                  ),
                )}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  )
}
