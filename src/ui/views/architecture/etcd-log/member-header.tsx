// The header of a member's row in the etcd log: its name, role, power switch, current activity, and election
// timer or heartbeat.

import type { EtcdLogView, LogMember } from '../../../../session/protocol/views.ts'
import { Pin } from '../../../drawing/diagram/diagnosis-pins/pin.tsx'
import { DiagramItem } from '../../../drawing/diagram/diagram-item.tsx'
import { PowerSwitch } from '../../../drawing/diagram/power-switch.tsx'
import { useTexts } from '../../../i18n/use-texts.ts'
import type { EtcdLogTexts } from './texts.ts'
import { etcdLogTexts } from './texts.ts'

interface Props {
  readonly member: LogMember
  readonly log: EtcdLogView
}

export const isDown = ({ state }: LogMember): boolean => state === 'off' || state === 'stopped'

const canReachLeader = ({ leader, reachablePeers }: LogMember): boolean =>
  leader !== null && reachablePeers.includes(leader)

/** Returns true if a network partition separates the member from a quorum. */
const isIsolated = (member: LogMember): boolean => member.isPartitioned && !member.canReachQuorum

const isCandidateOrLeader = ({ role }: LogMember): boolean => role === 'candidate' || role === 'leader'

/** Describes the activity of a non-candidate member between messages, and whether it is an error state. */
function describeActivity(
  { member, log }: Props,
  { activity }: EtcdLogTexts,
): readonly [text: string, isError: boolean] {
  const { id, state, role, leader, vote, matchIndex } = member
  const isElection = log.availability === 'electing' || log.availability === 'no-majority'
  if (isDown(member) && member.lastIndex === 0) return [activity.logLost, false]
  if (isDown(member)) return [isElection ? activity.cannotVote : activity.down, false]
  if (state === 'frozen' || state === 'joining') return [activity[state], true]
  if (isIsolated(member)) return [role === 'leader' ? activity.partitionedLeader : activity.partitioned, true]
  if (role === 'leader' && !member.canReachQuorum) return [activity.lostQuorum, true]
  if (role === 'leader')
    return [log.members.length === 1 ? activity.singleMember : activity.replicating, false]
  if (leader === null) {
    const votedForPeer = log.members.some(
      (other) => other.id === vote && other.id !== id && isCandidateOrLeader(other),
    )
    return votedForPeer && vote !== null ? [activity.voted(vote), false] : [activity.leaderless, true]
  }
  if (!canReachLeader(member)) return [activity.noHeartbeat(leader), true]
  return [matchIndex === null ? activity.follows(leader) : activity.acked(matchIndex), false]
}

export function MemberHeader({ member, log }: Props) {
  const texts = useTexts(etcdLogTexts)
  const { term } = useTexts().diagram
  const { id, host, state, role } = member
  const status = state === 'running' ? texts.roles[role] : texts.states[state]
  const gauge = role === 'leader' ? <Heartbeat log={log} /> : <ElectionTimer member={member} />
  return (
    <th scope="row" className="etcd-member-header">
      <DiagramItem
        subject={{ kind: 'member', id }}
        name={`${id}, ${status}`}
        className="etcd-name"
        hasPin={false}
      >
        {id}
      </DiagramItem>
      <span className="etcd-member-status">
        <b className="etcd-role">{status}</b> <span>{term(member.term)}</span>
      </span>
      <PowerSwitch host={host} className="etcd-switch" />
      <MemberActivity member={member} log={log} />
      {state !== 'running' ? null : gauge}
      <Pin subject={id} />
    </th>
  )
}

function MemberActivity({ member, log }: Props) {
  const texts = useTexts(etcdLogTexts)
  const lastMessage = log.messages.findLast(({ from }) => from === member.id)
  const messageText =
    lastMessage === undefined ? null : texts.messages[lastMessage.messageKind](lastMessage.index)
  if (member.votes.length === 0 || member.state !== 'running') {
    const [activity, isError] = describeActivity({ member, log }, texts)
    // A message can still be in flight after its sender has stopped.
    const text = member.state === 'running' ? (messageText ?? activity) : activity
    const activityTone = isError ? 'bad' : 'calm'
    return (
      <span className="etcd-activity" data-tone={text !== activity ? 'now' : activityTone}>
        {text}
      </span>
    )
  }
  const electionPhase = member.role === 'candidate' ? 'vote' : 'preVote'
  const voteLabelKey = isIsolated(member) ? 'cutOff' : electionPhase
  const grantedCount = member.votes.filter((vote) => vote === 'granted').length
  return (
    <span className="etcd-activity" data-tone="now">
      <span className="etcd-votes" aria-hidden="true">
        {log.members.map(({ id }, index) => (
          <svg key={id} viewBox="0 0 16 16" data-vote={member.votes[index]} aria-hidden="true">
            <circle cx="8" cy="8" r="7" />
            <path d={member.votes[index] === 'refused' ? 'M5 5l6 6M11 5l-6 6' : 'M4.5 8.3 7 10.8l4.5-5'} />
          </svg>
        ))}
      </span>
      {messageText ?? texts.votes[voteLabelKey](grantedCount, log.quorum)}
    </span>
  )
}

function Heartbeat({ log }: Pick<Props, 'log'>) {
  const texts = useTexts(etcdLogTexts)
  if (log.members.length === 1) return null
  return (
    <span className="etcd-gauge">
      <svg viewBox="0 0 32 32" className="etcd-pulse" aria-hidden="true">
        <path d="M1 17h8l4-11 6 21 4-10h8" />
      </svg>
      <b>
        <span className="etcd-gauge-name">{texts.heartbeat} </span>
        <span className="etcd-gauge-rate">{texts.every(log.heartbeatMillis)}</span>
      </b>
    </span>
  )
}

function ElectionTimer({ member }: Pick<Props, 'member'>) {
  const texts = useTexts(etcdLogTexts)
  const { timer, role } = member
  const isResetByHeartbeats = canReachLeader(member)
  const followerNote = isResetByHeartbeats ? 'refilled' : 'runsOut'
  const electionNote = role === 'pre-candidate' ? 'preVote' : 'vote'
  const note = role === 'pre-candidate' || role === 'candidate' ? electionNote : followerNote
  const remainingFraction = timer === null ? 1 : timer.remainingMillis / timer.timeoutMillis
  return (
    <span className="etcd-gauge" data-runs-out={!isResetByHeartbeats}>
      <svg viewBox="0 0 32 32" className="etcd-ring" aria-hidden="true">
        <circle cx="16" cy="16" r="12.5" />
        <circle
          cx="16"
          cy="16"
          r="12.5"
          pathLength="1"
          strokeDasharray={`${remainingFraction} 1`}
          transform="rotate(-90 16 16)"
        />
      </svg>
      <b>
        <span className="etcd-gauge-name">{texts.timer} </span>
        {timer === null ? null : texts.seconds((timer.remainingMillis / 1_000).toFixed(1))}
      </b>
      <span className="etcd-gauge-note">{texts.timerNotes[note]}</span>
    </span>
  )
}
