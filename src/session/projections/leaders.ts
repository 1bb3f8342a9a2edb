// Tracks the leader of each component that has a single active replica. etcd members elect a leader per term,
// and the other components compete for a Lease. A lost leader stays in the diagram state until its successor
// takes over.
import type { RecordedEvent } from '../../simulator/trace.ts'
import type { FaultView, MemberView } from './diagram-state.ts'
import type { DiagramTables, Leader } from './diagram-tables.ts'
import { withTable } from './diagram-tables.ts'

type RecordedEventOfType<Type extends RecordedEvent['type']> = RecordedEvent & { readonly type: Type }

/**
 * Returns the current etcd leader. During a partition two members may claim leadership, in which case this
 * returns the first.
 */
export const findEtcdLeader = ({ members }: DiagramTables): MemberView | undefined =>
  members.values().find(({ up, role }) => up && role === 'leader')

const setLeader = (diagram: DiagramTables, kind: string, leader: Leader): DiagramTables =>
  withTable(diagram, 'leaders', diagram.leaders.put(kind, leader))

export function trackEtcdElection(
  diagram: DiagramTables,
  { role, term, process: id, at }: RecordedEventOfType<'raft-state'>,
): DiagramTables {
  const previous = diagram.leaders.get('etcd')
  if (role === 'leader')
    return term > (previous?.term ?? 0) ? setLeader(diagram, 'etcd', { id, term, lostAt: null }) : diagram
  const stepsDown = id === previous?.id && previous.lostAt === null
  return stepsDown ? setLeader(diagram, 'etcd', { ...previous, lostAt: at }) : diagram
}

export function trackLeaseHolder(
  diagram: DiagramTables,
  { process: id, leader, at }: RecordedEventOfType<'leadership'>,
): DiagramTables {
  const kind = diagram.processes.get(id)?.kind
  if (kind === undefined) return diagram
  return setLeader(diagram, kind, {
    id,
    term: 0,
    lostAt: leader ? null : (diagram.leaders.get(kind)?.lostAt ?? at),
  })
}

/**
 * Marks a leader as lost when its process is down or frozen. A Lease holder also depends on the apiserver on
 * its host.
 */
export function trackLeaderProcess(
  diagram: DiagramTables,
  { target, step, at }: RecordedEventOfType<'process'>,
): DiagramTables {
  if (step === 'up') return diagram
  const affectedProcess = diagram.processes.get(target)
  return diagram.leaders.entries().reduce((next, [kind, leader]) => {
    const isLocalApiserver =
      kind !== 'etcd' &&
      affectedProcess?.kind === 'kube-apiserver' &&
      affectedProcess.host === diagram.processes.get(leader.id)?.host
    if (leader.id !== target && !isLocalApiserver) return next
    return setLeader(next, kind, { ...leader, lostAt: step === 'thawed' ? null : (leader.lostAt ?? at) })
  }, diagram)
}

/**
 * Marks a Lease holder as lost as soon as its host is partitioned, although the process takes ten seconds to
 * notice.
 */
export function trackLeaderPartition(
  diagram: DiagramTables,
  { isolatedHosts }: FaultView,
  { step, at }: RecordedEventOfType<'fault'>,
): DiagramTables {
  if (isolatedHosts === undefined) return diagram
  return diagram.leaders.entries().reduce((next, [kind, leader]) => {
    const process = diagram.processes.get(leader.id)
    if (kind === 'etcd' || process?.leader !== true || !isolatedHosts.includes(process.host)) return next
    return setLeader(next, kind, { ...leader, lostAt: step === 'healed' ? null : (leader.lostAt ?? at) })
  }, diagram)
}
