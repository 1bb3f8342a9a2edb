// The nodes of the flow graph: kube-apiserver's line, the boxes on it, the machines under it, and the Service's line. Each
// reads its own entry of the view.

import type { NodeProps, NodeTypes } from '@xyflow/react'
import type { ComponentType } from 'react'
import { lazy, Suspense } from 'react'
import { useDownWord } from '../../cluster-state/node-words.ts'
import { WholeWords } from '../../design/whole-words.tsx'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts, useTranslated } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useIsNow, useWorkSaid } from '../active-component.ts'
import type { ProcessNode } from './edge-handles.tsx'
import { Ends } from './edge-handles.tsx'
import { EtcdFrame, Member } from './etcd.tsx'
import { Machine, Master, Program } from './machine.tsx'
import { RecordRow } from './record-row.tsx'
import { ServiceBand } from './service-band.tsx'

const COLOURS: Readonly<Record<string, string>> = {
  kubectl: 'client',
  'kube-apiserver': 'api',
  'kube-controller-manager': 'ctrl',
  'kube-scheduler': 'sched',
}

const isKnownKind = <Kinds extends object>(
  kinds: Kinds,
  kind: string,
): kind is Extract<keyof Kinds, string> => Object.hasOwn(kinds, kind)

/** The present state of a component of the control plane, in words. Null: the stage has no such process. */
function useComponentWords(id: string) {
  const texts = useTexts().stage
  const process = useView(({ stage }) => stage.processes[id])
  const isAlone = useView(
    ({ stage }) => Object.values(stage.processes).filter(({ kind }) => kind === process?.kind).length < 2,
  )
  const text = useWorkSaid(id)
  const down = useDownWord(id)
  const translated = useTranslated()
  if (process === undefined) return null
  const { kind, up, frozen, leader, waitsFor } = process
  const waits = waitsFor === null ? null : texts.waitsFor[waitsFor]
  const says = waits ?? (text === null ? null : translated(text))
  const gloss = isKnownKind(texts.kinds, kind) ? texts.kinds[kind] : texts.kinds.other
  const state = up ? (frozen ? texts.frozen : '') : down
  const role = isAlone || leader === null || !up ? null : leader ? texts.leads : texts.standsBy
  return {
    process,
    isAlone,
    says,
    gloss,
    state,
    role,
    down,
    isFinding: waits === null && text !== null,
  }
}

/** You, the controllers or the scheduler. */
function ClientBox({ data: { id, look } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const words = useComponentWords(id)
  const now = useIsNow(id)
  if (words === null) return null
  const { process, isAlone, says, gloss, state, role, down } = words
  const { kind, up, frozen, leader } = process
  const title = isKnownKind(texts.short, kind) ? texts.short[kind] : kind
  return (
    <>
      <Ends />
      <DiagramItem
        subject={{ kind: 'process', id }}
        name={[id, state, role ?? '', says ?? gloss].filter((part) => part !== '').join(', ')}
        className={`client-box client-box-${COLOURS[kind] ?? 'other'} is-${look}${up ? '' : ' is-down'}${frozen ? ' is-frozen' : ''}${isAlone || leader !== false ? '' : ' waits'}${process.waitsFor === null ? '' : ' is-idle'}`}
        now={now}
        title={kind}
      >
        <strong>{title}</strong>
        {role === null ? null : <em className={leader ? 'leads' : ''}>{role}</em>}
        {look === 'tab' ? null : (
          <span
            className={`client-box-says${up && says === null ? ' is-gloss' : ''}${up && words.isFinding ? ' is-finding' : ''}`}
          >
            <WholeWords>{up ? (says ?? gloss) : down}</WholeWords>
          </span>
        )}
      </DiagramItem>
    </>
  )
}

/** kube-apiserver, through which each message of the control plane passes. */
function ApiLine({ data: { id, look } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const words = useComponentWords(id)
  const now = useIsNow(id)
  const watches = useView(
    ({ stage, fleet }) =>
      Object.values(stage.watches).filter(
        ({ server, client }) => server === id && (fleet === null || !client.includes('/')),
      ).length + (fleet?.watches ?? 0),
  )
  if (words === null) return null
  const { process, isAlone, state, gloss, down } = words
  return (
    <>
      <Ends />
      <DiagramItem
        subject={{ kind: 'process', id }}
        name={[id, state, isAlone ? gloss : texts.anyApiserver].filter((part) => part !== '').join(', ')}
        className={`api-line is-${look === 'piece' ? 'piece' : 'whole'}${process.up ? '' : ' is-down'}${process.frozen ? ' is-frozen' : ''}`}
        now={now}
        title={`${gloss} · ${texts.watches(watches)}`}
      >
        <strong>{isAlone ? process.kind : id.replace('kube-', '')}</strong>
        {process.up ? null : <span>{down}</span>}
        {process.up && look === 'records' ? (
          <span className="api-line-says">{texts.records.title}</span>
        ) : null}
      </DiagramItem>
    </>
  )
}

// These load lazily, because only a few steps show them.
const AdmissionBox = lazy(() =>
  import('./admission-box.tsx').then((module) => ({ default: module.AdmissionBox })),
)
const WritesChart = lazy(() =>
  import('./writes-chart.tsx').then((module) => ({ default: module.WritesChart })),
)
const Windows = lazy(() => import('./terminal-windows.tsx').then((module) => ({ default: module.Windows })))
const WindowRequestsChart = lazy(() =>
  import('./terminal-windows.tsx').then((module) => ({ default: module.WindowRequestsChart })),
)
const LifetimesChart = lazy(() =>
  import('../pods/open-pod.tsx').then((module) => ({ default: module.LifetimesChart })),
)
const NodeRecord = lazy(() => import('./node-record.tsx').then((module) => ({ default: module.NodeRecord })))

const seldom = (Part: ComponentType<NodeProps<ProcessNode>>) => (props: NodeProps<ProcessNode>) => (
  <Suspense fallback={null}>
    <Part {...props} />
  </Suspense>
)

const Calls = () => <i className="calls" />

const Balancer = () => <i className="balancer" />

export const nodeTypes: NodeTypes = {
  'client-box': ClientBox,
  line: ApiLine,
  balancer: Balancer,
  etcd: EtcdFrame,
  member: Member,
  'record-row': RecordRow,
  writes: seldom(WritesChart),
  admission: seldom(AdmissionBox),
  windows: seldom(Windows),
  requests: seldom(WindowRequestsChart),
  lives: seldom(LifetimesChart),
  record: seldom(NodeRecord),
  calls: Calls,
  machine: Machine,
  master: Master,
  program: Program,
  band: ServiceBand,
}
