// Draws the connections (wires) in the etcd log's margin, from the leader or candidate to each other member,
// with the messages in flight. The rows give the same information as text.

import type { CSSProperties } from 'react'
import type { EtcdLogView, LogMessage } from '../../../../session/protocol/views.ts'
import { clamp } from '../layout/geometry.ts'

/** The fraction of its travel time that a message spends on each of the two short horizontal segments. */
const END_SEGMENT_FRACTION = 0.15

export function Wires({ log: { members, leaderOrCandidate, messages } }: { readonly log: EtcdLogView }) {
  const rowCenterOf = (id: string): number =>
    (members.findIndex((member) => member.id === id) + 0.5) / members.length
  const sourceMember = members.find(({ id }) => id === leaderOrCandidate)
  const getMessageStyle = ({ from: sender, to, progress }: LogMessage): CSSProperties => {
    const trunkProgress = clamp((progress - END_SEGMENT_FRACTION) / (1 - 2 * END_SEGMENT_FRACTION), 0, 1)
    const offsetFromTrunk = Math.max(0, 1 - Math.min(progress, 1 - progress) / END_SEGMENT_FRACTION)
    return {
      top: toPercent(rowCenterOf(sender) + trunkProgress * (rowCenterOf(to) - rowCenterOf(sender))),
      left: toPercent(offsetFromTrunk),
    }
  }
  const getEndShape = (id: string): string => {
    if (sourceMember === undefined || sourceMember.id === id) return 'plain'
    return sourceMember.reachablePeers.includes(id) ? 'arrow' : 'cross'
  }
  const halfRow = toPercent(0.5 / members.length)
  if (members.length < 2) return null
  return (
    <div className="etcd-wires" data-speaker={sourceMember?.role ?? 'none'} aria-hidden="true">
      <i className="etcd-trunk" style={{ top: halfRow, bottom: halfRow }} />
      {members.map(({ id }) => (
        <i
          key={id}
          className="etcd-wire"
          data-end={getEndShape(id)}
          style={{ top: toPercent(rowCenterOf(id)) }}
        />
      ))}
      {messages.map((message) => (
        <i key={message.seq} className="etcd-message" style={getMessageStyle(message)} />
      ))}
    </div>
  )
}

const toPercent = (fraction: number): string => `${100 * fraction}%`
