// HorizontalPodAutoscalers above the Map. Each shows its formula with the controller's newest numbers, and what follows from it.

import './autoscaler-strip.css'
import type { AutoscalerView } from '../../../session/protocol/views.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useLateTexts } from '../../i18n/use-texts.ts'
import { useSelection } from '../../store/selection.ts'
import { useView } from '../../store/view.ts'
import { formulaWords } from './formula-words.ts'

const keyOf = (name: string): string => `horizontalpodautoscalers/${name}`

interface StripProps {
  /** The number of autoscalers that have room. */
  readonly rows: number
  readonly height: number
}

export function AutoscalerStrip({ rows, height }: StripProps) {
  const texts = useLateTexts().autoscalers
  const all = Object.entries(useView(({ views }) => views.autoscalers) ?? {})
  const chosen = useSelection(({ selected }) => (selected?.kind === 'object' ? selected.key : null))
  // An autoscaler without room takes the last row while it is selected.
  const extra = all.slice(rows).filter(([name]) => keyOf(name) === chosen)
  const shown = [...all.slice(0, rows - extra.length), ...extra]
  return (
    <section className="autoscalers" style={{ height }} aria-label={texts.title}>
      {shown.map(([name, autoscaler]) => (
        <Autoscaler key={name} name={name} autoscaler={autoscaler} />
      ))}
      {all.length > rows ? <small className="autoscalers-more">{texts.more(all.length - rows)}</small> : null}
    </section>
  )
}

const Term = ({ value, caption, kind }: Readonly<Record<'value' | 'caption' | 'kind', string>>) => (
  <span className={`formula-term is-${kind}`}>
    <b>{value}</b>
    <small>{caption}</small>
  </span>
)

function Autoscaler({ name, autoscaler }: { readonly name: string; readonly autoscaler: AutoscalerView }) {
  const texts = useLateTexts().autoscalers
  const { pods, use, resource, goal, result, verdict, reason, waited, state } = formulaWords(
    autoscaler,
    texts,
  )
  const title = `HPA ${name.replace(/^default\//, '')}`
  const range = texts.range(autoscaler.min, autoscaler.max)
  const formula = `ceil(${texts.replicas} ${pods} × ${resource} ${use} / ${texts.goal} ${goal}) = ${result}`
  return (
    <DiagramItem
      subject={{ kind: 'object', key: keyOf(name) }}
      name={[title, range, formula, verdict, reason].filter((part) => part !== '').join(', ')}
      className={`autoscaler is-${state}`}
      title={`HorizontalPodAutoscaler ${name}`}
    >
      <span className="autoscaler-name">
        <strong>{title}</strong>
        <small>{range}</small>
      </span>
      <span className="formula">
        <i>ceil(</i>
        <Term kind="pods" value={pods} caption={texts.replicas} />
        <i>×</i>
        <Term kind="use" value={use} caption={resource} />
        <i>/</i>
        <Term kind="goal" value={goal} caption={texts.goal} />
        <i>) =</i>
        <Term kind="result" value={result} caption={texts.result} />
      </span>
      <span className="autoscaler-verdict">
        <b>{verdict}</b>
        {reason === '' ? null : <small>{reason}</small>}
        {waited === null ? null : (
          <span className="autoscaler-wait">
            <i style={{ width: `${100 * waited}%` }} />
          </span>
        )}
      </span>
    </DiagramItem>
  )
}
