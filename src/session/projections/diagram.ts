// The diagram's root reducer. States are immutable and share their unchanged parts, so they are cheap to
// retain and can be compared by identity.

import type { AddNodeCommand } from '../../cluster/api/added-node.ts'
import { isAddNodeCommand } from '../../cluster/api/added-node.ts'
import type { ApiMessage, StreamMessage } from '../../cluster/api/messages.ts'
import { getProcessPodKey, isPodProcess } from '../../cluster/api/pod-processes.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { reduceProbe } from './diagram-probes.ts'
import { clearNodeRuntime, reduceRuntime } from './diagram-runtime.ts'
import type { FaultView, OpenRequestView, ProcessView } from './diagram-state.ts'
import { reduceStorage } from './diagram-storage.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { withTable } from './diagram-tables.ts'
import { reduceCommand, reduceOutput } from './diagram-terminal.ts'
import { reduceNodeMemory, reduceUsage } from './diagram-usage.ts'
import { reduceAppend, reduceEntry } from './diagram-writes.ts'
import { parseApiPath, processKind } from './facts.ts'
import { trackEtcdElection, trackLeaderPartition, trackLeaderProcess, trackLeaseHolder } from './leaders.ts'
import { LEADER_ELECTED_KINDS, updateWaitsFor } from './outage.ts'
import { describeFact } from './phrases/index.ts'
import { untranslated } from './phrases/phrase.ts'
import { refreshNodeStaleness } from './pod-state.ts'
import { Table } from './tables.ts'

/** The hosts and processes from which the initial diagram is built. */
export interface DiagramSeed {
  readonly hosts: readonly { readonly name: string; readonly role: string }[]
  readonly processes: readonly { readonly id: string; readonly kind: string; readonly host: string }[]
}

/** Activity in kube-system is hidden because it would distract a user who has just opened the cluster. */
const isSystemKey = (key: string): boolean => key.startsWith('kube-system/')

/**
 * Creates the state before the first event, with every host and process in the topology but no API objects.
 */
export function createEmptyDiagram(seed: DiagramSeed): DiagramTables {
  const byId = <T extends { readonly id: string }>(items: readonly T[]): Table<T> =>
    Table.of(items.map((item) => [item.id, item]))
  const isHighlyAvailable = seed.processes.filter(({ kind }) => kind === 'kube-apiserver').length > 1
  const processes = seed.processes
    .filter(({ id }) => !isPodProcess(id))
    .map((process) => ({
      ...createProcessView(process),
      leader: isHighlyAvailable && LEADER_ELECTED_KINDS.has(process.kind) ? false : null,
    }))
  const members = seed.processes
    .filter((process) => process.kind === 'etcd')
    .map(({ id }) => ({
      id,
      up: true,
      role: 'follower' as const,
      term: 0,
      vote: '',
      leader: '',
      lastIndex: 0,
      commit: 0,
      applied: 0,
    }))
  return {
    hosts: Table.of(seed.hosts.map(({ name, role }) => [name, { name, role, up: true }])),
    processes: byId(processes),
    members: byId(members),
    nodes: Table.of(),
    pods: Table.of(),
    workloads: Table.of(),
    watches: Table.of(),
    requests: Table.of(),
    proposals: Table.of(),
    faults: Table.of(),
    terminal: Table.of(),
    counters: Table.of(),
    podSlots: Table.of(),
    unscheduledPods: Table.of(),
    leaders: Table.of(),
  }
}

const createProcessView = ({ id, kind, host }: DiagramSeed['processes'][number]): ProcessView => ({
  id,
  kind,
  host,
  up: true,
  frozen: false,
  leader: null,
  waitsFor: null,
  activity: null,
  activitySeq: 0,
  activityAt: 0,
})

export function reduceDiagram(diagram: DiagramTables, event: TraceEvent): DiagramTables {
  return isMessage(event) ? reduceMessage(diagram, event) : reduceRecorded(diagram, event)
}

function reduceMessage(diagram: DiagramTables, event: Delivery): DiagramTables {
  const message = event.message as ApiMessage | StreamMessage
  switch (message.type) {
    case 'stream': {
      // A request that was upgraded to a stream, such as `exec`, stays open until the program exits.
      const key = `${event.to}/${message.id}`
      const hasEnded = (message.exitCode ?? message.error) !== undefined
      return hasEnded && diagram.requests.get(key)?.server === event.from
        ? closeConnection(diagram, key)
        : diagram
    }
    case 'request':
      return openRequest(
        isPodProcess(event.from) ? withPodProcess(diagram, event.from) : diagram,
        event,
        message,
      )
    case 'response': {
      const key = `${event.to}/${message.id}`
      const request = diagram.requests.get(key)
      if (request === undefined) return diagram
      const next = withTable(diagram, 'requests', diagram.requests.remove(key))
      return request.method === 'WATCH' && message.response.status === 200
        ? openWatch(next, key, request)
        : next
    }
    case 'watch-end':
      return withTable(diagram, 'watches', diagram.watches.remove(`${event.to}/${message.id}`))
    case 'cancel':
      return closeConnection(diagram, `${event.from}/${message.id}`)
    default:
      if (event.type === 'raft') return reduceAppend(diagram, event)
      return event.type === 'reset' ? closeConnections(diagram, event.to, event.from) : diagram
  }
}

/** Adds a program in a Pod to the processes on its first request to kube-apiserver. */
function withPodProcess(diagram: DiagramTables, id: string): DiagramTables {
  if (diagram.processes.has(id)) return diagram
  const [host = ''] = id.split('/')
  const pod = diagram.podSlots.get(host)?.findLast((uid) => {
    const candidate = diagram.pods.get(uid)
    return `${candidate?.namespace}/${candidate?.name}` === getProcessPodKey(id)
  })
  if (pod === undefined) return diagram
  const process = { ...createProcessView({ id, kind: processKind(id), host }), pod }
  return withTable(diagram, 'processes', diagram.processes.put(id, process))
}

function openRequest(
  diagram: DiagramTables,
  event: Delivery,
  message: ApiMessage & { type: 'request' },
): DiagramTables {
  const { method, path, query } = message.request
  const verb = query.watch === 'true' || query.watch === '1' ? 'WATCH' : method
  const request = { seq: event.seq, client: event.from, server: event.to, method: verb, path }
  return withTable(diagram, 'requests', diagram.requests.put(`${event.from}/${message.id}`, request))
}

function openWatch(diagram: DiagramTables, key: string, request: OpenRequestView): DiagramTables {
  const { resource } = parseApiPath(request.path)
  const watch = { key, client: request.client, server: request.server, resource, requestSeq: request.seq }
  return withTable(diagram, 'watches', diagram.watches.put(key, watch))
}

const closeConnection = (diagram: DiagramTables, key: string): DiagramTables =>
  withTable(
    withTable(diagram, 'watches', diagram.watches.remove(key)),
    'requests',
    diagram.requests.remove(key),
  )

function closeConnections(diagram: DiagramTables, client: string, server: string): DiagramTables {
  let next = diagram
  for (const table of ['watches', 'requests'] as const) {
    for (const [key, connection] of next[table].entries()) {
      const isBetweenPeers =
        (connection.client === client && connection.server === server) ||
        (connection.client === server && connection.server === client)
      if (isBetweenPeers) next = closeConnection(next, key)
    }
  }
  return next
}

/** Closes the connections that a stopped process had opened, even if its peers haven't noticed yet. */
function closeClientConnections(diagram: DiagramTables, process: string): DiagramTables {
  let next = diagram
  for (const table of ['watches', 'requests'] as const) {
    for (const [key, connection] of next[table].entries()) {
      if (connection.client === process) next = closeConnection(next, key)
    }
  }
  return next
}

function reduceRecorded(diagram: DiagramTables, event: RecordedEvent): DiagramTables {
  switch (event.type) {
    case 'storage':
      return reduceStorage(diagram, event)
    case 'restored':
      return reduceRestore(diagram, event.revision)
    case 'runtime':
      return reduceRuntime(diagram, event)
    case 'probe':
      return reduceProbe(diagram, event)
    case 'usage':
      return reduceUsage(diagram, event)
    case 'node-memory':
      return reduceNodeMemory(diagram, event)
    case 'raft-state': {
      const member = diagram.members.get(event.process)
      if (member === undefined) return diagram
      const { role, term, vote, leader, lastIndex, commit, applied } = event
      const updatedMember = { ...member, role, term, vote, leader, lastIndex, commit, applied }
      return trackEtcdElection(
        withTable(diagram, 'members', diagram.members.put(event.process, updatedMember)),
        event,
      )
    }
    case 'raft-entry':
      return reduceEntry(diagram, event)
    case 'reconcile':
      return event.step === 'start' && !isSystemKey(event.key)
        ? setActivity(diagram, event, describeFact(event.fact))
        : diagram
    case 'schedule':
      return isSystemKey(event.pod)
        ? diagram
        : setActivity(
            diagram,
            event,
            untranslated(event.node === null ? event.message : `${event.pod} → ${event.node}`),
          )
    case 'leadership':
      return trackLeaseHolder(
        updateWaitsFor(updateProcess(diagram, event.process, { leader: event.leader })),
        event,
      )
    case 'process': {
      const next = reduceProcess(diagram, event)
      // An ID with a slash, such as `node-1/kubelet`, belongs to a node's process. Skip leader tracking for
      // these processes, because they are numerous and can't block the control plane.
      return event.target.includes('/')
        ? refreshNodeStaleness(next, event.target)
        : trackLeaderProcess(updateWaitsFor(next), event)
    }
    case 'host': {
      const host = diagram.hosts.get(event.target)
      if (host === undefined) return diagram
      const next = withTable(
        diagram,
        'hosts',
        diagram.hosts.put(event.target, { ...host, up: event.step === 'up' }),
      )
      return host.up && event.step === 'up' ? next : clearNodeRuntime(next, event.target)
    }
    case 'command':
      return isAddNodeCommand(event.command)
        ? addMachine(diagram, event.command)
        : reduceCommand(diagram, event)
    case 'output':
      return reduceOutput(diagram, event)
    case 'fault': {
      const fault = toFaultView(diagram, event)
      const faults =
        event.step === 'healed' ? diagram.faults.remove(event.id) : diagram.faults.put(event.id, fault)
      const next = trackLeaderPartition(withTable(diagram, 'faults', faults), fault, event)
      return event.fault === 'partition' ? updateWaitsFor(next) : next
    }
    default:
      return diagram
  }
}

const STOPPING_FAULTS: ReadonlySet<string> = new Set([
  'container-crash',
  'disk-lost',
  'host-down',
  'process-crash',
  'process-down',
  'process-frozen',
])

function toFaultView(
  { hosts, processes }: DiagramTables,
  { id, fault, target, at, until }: RecordedEvent & { readonly type: 'fault' },
): FaultView {
  const sides = target.split('~').map((side) => side.split(','))
  const targetHosts = sides.flat().flatMap((name) => hosts.get(name)?.name ?? processes.get(name)?.host ?? [])
  const view = { id, fault, target, sides, since: at, until, ...(targetHosts.length > 0 && { targetHosts }) }
  if (STOPPING_FAULTS.has(fault)) return { ...view, stopsTarget: true }
  if (fault !== 'partition') return view
  // `a~*` means the same as `a`.
  const partitionSides = sides.filter((side) => side.some((name) => name !== '*'))
  return { ...view, partitionSides, ...(partitionSides.length === 1 && { isolatedHosts: targetHosts }) }
}

function addMachine(diagram: DiagramTables, { node, processes }: AddNodeCommand): DiagramTables {
  const hosts = diagram.hosts.put(node, { name: node, role: 'node', up: true })
  const allProcesses = processes.reduce(
    (table, process) => table.put(process.id, createProcessView({ ...process, host: node })),
    diagram.processes,
  )
  return withTable(withTable(diagram, 'hosts', hosts), 'processes', allProcesses)
}

const setActivity = (diagram: DiagramTables, event: RecordedEvent, text: LocalizedText): DiagramTables =>
  updateProcess(diagram, event.process, { activity: text, activitySeq: event.seq, activityAt: event.at })

function updateProcess(diagram: DiagramTables, id: string, fields: Partial<ProcessView>): DiagramTables {
  const process = diagram.processes.get(id)
  return process === undefined
    ? diagram
    : withTable(diagram, 'processes', diagram.processes.put(id, { ...process, ...fields }))
}

function reduceRestore(diagram: DiagramTables, revision: number): DiagramTables {
  let next = withTable(diagram, 'counters', diagram.counters.put('revision', revision))
  if (revision >= (diagram.counters.get('revision') ?? 0)) return next
  for (const { id, kind, up } of diagram.processes.values())
    if (up && kind !== 'etcd') next = updateProcess(next, id, { predatesRestore: true })
  return next
}

/** A stopped member keeps its term, its vote and its log on its disk. */
const STOPPED_MEMBER = { role: 'follower', leader: '' } as const

function reduceProcess(diagram: DiagramTables, event: RecordedEvent & { type: 'process' }): DiagramTables {
  const { target, step } = event
  if (step === 'frozen' || step === 'thawed')
    return updateProcess(diagram, target, { frozen: step === 'frozen' })
  const up = step === 'up'
  if (!up && isPodProcess(target))
    return closeClientConnections(withTable(diagram, 'processes', diagram.processes.remove(target)), target)
  const exitFields = up ? {} : { lastExit: { reason: event.reason, at: event.at }, predatesRestore: false }
  let next = updateProcess(diagram, target, { up, frozen: false, activity: null, ...exitFields })
  const usesLeaderElection = next.processes.get(target)?.leader !== null
  if (!up && usesLeaderElection && processKind(target) !== 'etcd')
    next = updateProcess(next, target, { leader: false })
  const member = next.members.get(target)
  if (member !== undefined)
    next = withTable(
      next,
      'members',
      next.members.put(target, { ...member, up, ...(up ? {} : STOPPED_MEMBER) }),
    )
  return up ? next : closeClientConnections(next, target)
}
