// The first actions of the chosen thing's menu, as buttons in the column.

import { useSelection } from '../../store/selection.ts'
import { restore } from '../../store/strike.ts'
import { useView } from '../../store/view.ts'
import { ActWords } from './act-words.tsx'
import { activeFaults } from './fault-targets.ts'
import { HealWords } from './heal-words.tsx'
import { faultsFor, useCatalogue } from './menu-state.ts'
import { naturalActs } from './natural-acts.ts'
import { perform } from './perform.ts'

export function ActRow() {
  const subject = useSelection(({ selected }) => selected)
  const stage = useView((view) => view.stage)
  const catalogue = useCatalogue((state) => state.faults)
  const visits = useView(({ views }) => views.visits)
  if (subject === null || subject.kind === 'event') return null
  const acts = naturalActs(subject, stage, faultsFor(subject, stage, catalogue), visits)
  const faults = activeFaults(subject, stage)
  if (acts.length + faults.length === 0) return null
  return (
    <p className="act-row" data-steady data-acts>
      {faults.map(({ id, fault, target }) => (
        <button type="button" className="framed" key={id} onClick={() => void restore(id)}>
          <HealWords fault={fault} target={target} />
        </button>
      ))}
      {acts.map((act) => (
        <button type="button" className="framed" key={JSON.stringify(act.does)} onClick={() => perform(act)}>
          <ActWords act={act} />
        </button>
      ))}
    </p>
  )
}
