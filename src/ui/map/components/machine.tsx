// A machine with its recorded state and its power. A machine without power is dark. Its programs sit on its upper edge. Its Pods
// are separate items inside it.

import './stacked-programs.css'
import type { NodeProps } from '@xyflow/react'
import { Suspense } from 'react'
import { useDownWord, useNodeWords } from '../../cluster-state/node-words.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts, useTranslated } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useIsNow } from '../active-component.ts'
import { NodeMemory, useShowsVitals, vitalsId } from '../vitals/lazy-vitals.ts'
import type { ProcessNode } from './edge-handles.tsx'
import { Ends } from './edge-handles.tsx'

export function Machine({ data: { id } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const words = useNodeWords(id)
  const now = useIsNow(id)
  const isCutOff = useView(({ stage }) =>
    Object.values(stage.faults).some(({ fault, target }) => fault === 'partition' && target === id),
  )
  const showsVitals = useShowsVitals()
  if (words === null) return null
  const { host, node, notes, said } = words
  const memory = showsVitals && host.up ? host.memory : undefined
  return (
    <DiagramItem
      subject={{ kind: 'host', name: id }}
      name={said}
      describedBy={memory && vitalsId(id)}
      className={`machine${host.up ? '' : ' is-dark'}`}
      now={now}
    >
      <span className="machine-head">
        <strong>{id}</strong>
        {host.up ? null : <b>{texts.powerless}</b>}
        {host.up && isCutOff ? <b className="ready-False">{texts.cutOff}</b> : null}
        {host.role === 'docker' && host.up ? <small>{texts.besideCluster}</small> : null}
        {host.role === 'node' && host.up && node === undefined ? <small>{texts.notInCluster}</small> : null}
        {node === undefined || notes.length === 0 ? null : (
          <span className={`ready ready-${node.isNew ? 'new' : node.ready}`}>
            {(host.up ? notes : notes.slice(0, 1)).join(' · ')}
          </span>
        )}
        {memory === undefined ? null : (
          <Suspense fallback={null}>
            <NodeMemory id={vitalsId(id)} {...memory} />
          </Suspense>
        )}
      </span>
    </DiagramItem>
  )
}

/** A control plane machine with its components inside. It is drawn if there are several. */
export function Master({ data: { id } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const words = useNodeWords(id)
  const now = useIsNow(id)
  if (words === null) return null
  const { host, said } = words
  const cut = id.lastIndexOf('-') + 1
  return (
    <DiagramItem
      subject={{ kind: 'host', name: id }}
      name={said}
      className={`machine is-master${host.up ? '' : ' is-dark'}`}
      now={now}
    >
      <span className="machine-head">
        <strong>
          <span className="master-kind">{id.slice(0, cut)}</span>
          {id.slice(cut)}
        </strong>
        {host.up ? null : <b>{texts.powerless}</b>}
      </span>
    </DiagramItem>
  )
}

/** Docker's bridge has a name that its users know. */
const DOCKER_BRIDGE = 'docker0'

export function Program({ data: { id, look } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const process = useView(({ stage }) => stage.processes[id])
  const isDocker = useView(({ stage }) => stage.hosts[process?.host ?? '']?.role === 'docker')
  const now = useIsNow(id)
  const down = useDownWord(id)
  const translated = useTranslated()
  if (process === undefined) return null
  const { kind, up, frozen } = process
  const gloss = (texts.kinds as Readonly<Record<string, string>>)[kind] ?? texts.kinds.other
  const says = process.says === null ? gloss : translated(process.says)
  const state = up ? (frozen ? texts.frozen : '') : down
  return (
    <>
      <Ends />
      <DiagramItem
        subject={{ kind: 'process', id }}
        name={[id, state, says].filter((part) => part !== '').join(', ')}
        className={`program${look === 'stacked' ? ' is-stacked' : ''}${up ? '' : ' is-down'}${frozen ? ' is-frozen' : ''}`}
        now={now}
        title={says}
      >
        <span>{isDocker && kind === 'cni' ? DOCKER_BRIDGE : kind}</span>
        {look === 'stacked' ? <small>{gloss}</small> : null}
      </DiagramItem>
    </>
  )
}
