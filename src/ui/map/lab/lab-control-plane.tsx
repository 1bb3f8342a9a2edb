// The control plane on the lab's Map: each component with its name and its state, and each machine with its switch.

import './lab.css'
import type { NodeProps } from '@xyflow/react'
import { lacksMajority, leaderOf, runningMembers } from '../../cluster-state/etcd-state.ts'
import { Pin } from '../../diagram/diagnosis-pins/pin.tsx'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { PowerSwitch } from '../../diagram/power-switch.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useIsNow } from '../active-component.ts'
import type { ProcessNode } from '../components/edge-handles.tsx'
import { Ends } from '../components/edge-handles.tsx'
import { useDownWord } from '../components/node-words.ts'

export function LabEtcd({ data: { look } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const all = useView(({ stage }) => Object.keys(stage.members).length)
  const running = useView(({ stage }) => runningMembers(stage))
  const hasQuorum = useView(({ stage }) => !lacksMajority(stage))
  const hasLeader = useView(({ stage }) => leaderOf(stage) !== undefined)
  const state = !hasQuorum
    ? texts.noQuorum(running, all)
    : hasLeader
      ? texts.members(running, all)
      : texts.noLeader
  return (
    <div className="lab-etcd" data-look={look} data-stopped={!hasQuorum}>
      <p>
        {look === 'low' ? null : <strong>etcd</strong>}{' '}
        <span className={look === 'lab' ? undefined : 'visually-hidden'}>{state}</span>
      </p>
      <Pin subject="etcd" />
    </div>
  )
}

export function LabMember({ data: { id, look } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const member = useView(({ stage }) => stage.members[id])
  const host = useView(({ stage }) => stage.processes[id]?.host ?? id)
  // A stacked member shares the power of its master.
  const hasSwitch = useView(({ stage }) => stage.hosts[host]?.role === 'etcd')
  const hasQuorum = useView(({ stage }) => !lacksMajority(stage))
  const now = useIsNow(id)
  const down = useDownWord(id)
  if (member === undefined) return null
  const role = member.up ? member.role : 'dead'
  const state = !member.up ? down : hasQuorum ? texts.roles[role] : texts.noLeader
  const cut = id.lastIndexOf('-') + 1
  return (
    <>
      <Ends />
      <DiagramItem
        subject={{ kind: 'member', id }}
        name={`${id}, ${state}, ${texts.term(member.term)}`}
        className={`member member-${role}`}
        now={now}
        title={`${state} · ${texts.term(member.term)} · ${texts.committed(member.commit)}`}
      >
        <span className="member-name">
          <span className="member-kind">{id.slice(0, cut)}</span>
          {id.slice(cut)}
        </span>
        {look === 'low' ? null : <small>{state}</small>}
      </DiagramItem>
      {hasSwitch ? <PowerSwitch host={host} /> : null}
    </>
  )
}

/** The lower part of a single master, around kube-apiserver's line. */
export const Hull = ({ data: { id } }: NodeProps<ProcessNode>) => (
  <i className="lab-hull" data-dark={useView(({ stage }) => stage.hosts[id]?.up === false)} />
)
