// etcd on kube-apiserver's line: its members with the newest record that they have, and whether a majority has it.

import type { NodeProps } from '@xyflow/react'
import { useDownWord } from '../../cluster-state/node-words.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import { useIsNow, useShowsCopies } from '../active-component.ts'
import type { ProcessNode } from './edge-handles.tsx'
import { Ends } from './edge-handles.tsx'
import { MemberFace } from './etcd-member.tsx'
import { useNewestWrite } from './newest-write.ts'

export function EtcdFrame() {
  const texts = useTexts().stage
  const members = useView(({ stage }) => stage.members)
  const newest = useNewestWrite()
  const isCopying = useShowsCopies()
  const all = Object.values(members)
  const leader = all.find(({ up, role }) => up && role === 'leader')
  const have = newest?.acknowledged.length ?? 0
  const need = Math.floor(all.length / 2) + 1
  // A leader needs a moment to notice that it is alone. Its last write is no news then.
  const hasMajority = all.filter(({ up }) => up).length >= need
  return (
    <div className="etcd-frame">
      <span>
        <strong>etcd</strong>
        {leader === undefined ? null : <span className="is-gloss">{texts.etcd}</span>}
        {leader === undefined ? <b className="warns">{texts.noLeader}</b> : null}
      </span>
      {newest === undefined || leader === undefined || !hasMajority || !isCopying ? null : (
        <small>{texts.copies(have, all.length, have >= need)}</small>
      )}
    </div>
  )
}

/** A disk with its records. It is filled once it holds the newest record. */
export function Member({ data: { id, look }, width = 0 }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const member = useView(({ stage }) => stage.members[id])
  const now = useIsNow(id)
  const showsCopies = useShowsCopies()
  const newest = useNewestWrite()
  const down = useDownWord(id)
  if (member === undefined) return null
  const role = member.up ? member.role : 'dead'
  const state = member.up ? texts.roles[role] : down
  const isCurrent = newest === undefined || newest.acknowledged.includes(id) || !showsCopies
  return (
    <>
      <Ends />
      <DiagramItem
        subject={{ kind: 'member', id }}
        name={`${id}, ${state}, ${texts.term(member.term)}`}
        className={`member member-${role} is-${look}${isCurrent ? ' is-current' : ''}`}
        now={now}
        title={`${state} · ${texts.term(member.term)} · ${texts.committed(member.commit)}`}
      >
        {look === 'subject' ? (
          <MemberFace member={member} state={state} width={width} />
        ) : (
          <>
            <Disk />
            <span className="member-name">
              <span className="member-kind">{id.slice(0, id.lastIndexOf('-') + 1)}</span>
              {id.slice(id.lastIndexOf('-') + 1)}
            </span>
          </>
        )}
      </DiagramItem>
    </>
  )
}

const Disk = () => (
  <svg className="member-disk" viewBox="0 0 20 24" aria-hidden="true">
    <path d="M1.5 4.5v15C1.5 21.400 5.300 23 10 23s8.500-1.600 8.500-3.500v-15" />
    <ellipse cx="10" cy="4.500" rx="8.500" ry="3.500" />
    <path className="member-record" d="M5 11h10M5 15h10" />
  </svg>
)
