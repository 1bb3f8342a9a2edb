// Detects control plane outages. Every write needs an apiserver and an etcd quorum. In a leader-elected
// component only the leader is active, so nothing is active for a while after the leader is lost.

import type { ProcessView } from './diagram-state.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { withTable } from './diagram-tables.ts'
import { createPartitionCheck } from './partitions.ts'

/** Components that may run several replicas, of which only the Lease holder is active. */
export const LEADER_ELECTED_KINDS: ReadonlySet<string> = new Set([
  'kube-controller-manager',
  'kube-scheduler',
])

type Processes = Pick<DiagramTables, 'processes'>
type ProcessesAndFaults = Pick<DiagramTables, 'processes' | 'faults'>

export const isOperational = ({ up, frozen }: ProcessView): boolean => up && !frozen

export const getProcessesOfKind = ({ processes }: Processes, kind: string): readonly ProcessView[] =>
  processes.values().filter((process) => process.kind === kind)

interface EtcdMemberCounts {
  readonly total: number
  readonly running: number
  /** The number of members that must run for reads and writes. */
  readonly quorum: number
}

export function countEtcdMembers(diagram: Processes): EtcdMemberCounts {
  const members = getProcessesOfKind(diagram, 'etcd')
  return {
    total: members.length,
    running: members.filter(isOperational).length,
    quorum: Math.floor(members.length / 2) + 1,
  }
}

/** True if a running member can reach a majority of the members, including itself. */
export function hasEtcdQuorum(diagram: ProcessesAndFaults): boolean {
  const { quorum } = countEtcdMembers(diagram)
  const members = getProcessesOfKind(diagram, 'etcd').filter(isOperational)
  const isPartitioned = createPartitionCheck(diagram)
  const countReachable = (member: ProcessView): number =>
    members.filter((peer) => !isPartitioned(member.id, peer.id)).length
  return members.some((member) => countReachable(member) >= quorum)
}

/** Returns the component whose outage blocks writes, or null if the cluster is writable. */
export function findUnavailableComponent(diagram: ProcessesAndFaults): 'kube-apiserver' | 'etcd' | null {
  const apiservers = getProcessesOfKind(diagram, 'kube-apiserver')
  if (apiservers.length > 0 && !apiservers.some(isOperational)) return 'kube-apiserver'
  return hasEtcdQuorum(diagram) || countEtcdMembers(diagram).total === 0 ? null : 'etcd'
}

/** Updates `waitsFor` after a change in the control plane. */
export function updateWaitsFor(diagram: DiagramTables): DiagramTables {
  const allProcesses = diagram.processes.values()
  const unavailable = findUnavailableComponent(diagram)
  const kindsWithLeader = new Set(allProcesses.flatMap(({ kind, leader }) => (leader === true ? [kind] : [])))
  const candidates = allProcesses.filter(({ kind }) => LEADER_ELECTED_KINDS.has(kind))
  const processes = candidates.reduce((table, process) => {
    const isAwaitingLease = process.leader === false && !kindsWithLeader.has(process.kind)
    const blocker = unavailable ?? (isAwaitingLease ? 'lease' : null)
    const waitsFor = isOperational(process) ? blocker : null
    return waitsFor === process.waitsFor ? table : table.put(process.id, { ...process, waitsFor })
  }, diagram.processes)
  return withTable(diagram, 'processes', processes)
}
