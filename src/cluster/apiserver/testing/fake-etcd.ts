// A fake single-member etcd without Raft, for the apiserver's tests. It supports revisions, transactions,
// watches from a revision, compaction and fault injection. It responds from memory, and its disk survives a
// crash.

import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import type {
  Context,
  Delivery,
  ProcessDefinition,
  ProcessId,
  SimulatorMessage,
} from '../../../simulator/process.ts'
import type {
  EtcdConnect,
  EtcdConnected,
  EtcdEvent,
  EtcdOp,
  EtcdRequest,
  EtcdResponse,
  EtcdWatchCreate,
  EtcdWatchResponse,
  KeyValue,
  OpResult,
  OptimisticPutOp,
  TxnOp,
} from '../../etcd/messages.ts'

interface Watch {
  readonly client: ProcessId
  readonly id: number
  readonly key: string
  readonly end: string
}

interface FakeDisk {
  revision: number
  /** The revision of the last compaction. */
  compacted: number
  keys: CowMap<KeyValue>
  history: CowMap<EtcdEvent>
}

export interface FakeEtcdState {
  disk: FakeDisk
  watches: Watch[]
  /** The errors to return for the next requests, in order. */
  errors: string[]
  /** The number of upcoming requests that are executed without sending a response. */
  responsesToDrop: number
  /** True while requests are ignored: they are neither executed nor responded to. */
  mute: boolean
  /** True while watches get no events, so that the apiserver's caches grow stale. */
  withheld: boolean
}

export type FakeEtcdCommand =
  | { readonly type: 'fail'; readonly errors: readonly string[] }
  /** Executes the next `count` requests, but drops their responses. */
  | { readonly type: 'swallow'; readonly count: number }
  | { readonly type: 'mute'; readonly mute: boolean }
  | { readonly type: 'compact-now'; readonly revision: number }
  | { readonly type: 'withhold'; readonly withheld: boolean }
  /** Resends the last event to all of its watchers. */
  | { readonly type: 'repeat' }

type FakeMessage =
  | SimulatorMessage
  | EtcdConnect
  | EtcdRequest
  | EtcdWatchCreate
  | { readonly type: 'etcd-watch-cancel'; readonly id: number }
  | { readonly type: 'etcd-progress' }
  | FakeEtcdCommand

const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'

export const fakeEtcd: ProcessDefinition<FakeEtcdState, unknown, FakeMessage> = {
  kind: 'fake-etcd',
  init: (_id, _config, start) => ({
    disk: (start.disk as FakeDisk | undefined) ?? {
      revision: 1,
      compacted: 0,
      keys: cowMap<KeyValue>(),
      history: cowMap<EtcdEvent>(),
    },
    watches: [],
    errors: [],
    responsesToDrop: 0,
    mute: false,
    withheld: false,
  }),
  handle(state, delivery, context) {
    const { message } = delivery
    switch (message.type) {
      case 'etcd-connect': {
        const response: EtcdConnected = { type: 'etcd-connected', generation: message.generation }
        context.send(delivery.from, response)
        return
      }
      case 'etcd-request':
        return handleRequest(state, delivery.from, message, context)
      case 'etcd-watch-create':
        return openWatch(state, delivery.from, message, context)
      case 'etcd-watch-cancel':
        state.watches = state.watches.filter(
          (watch) => watch.client !== delivery.from || watch.id !== message.id,
        )
        return
      case 'etcd-progress':
        for (const watch of state.watches) {
          if (watch.client === delivery.from) notifyWatch(watch, state.disk.revision, [], context)
        }
        return
      default:
        return handleCommand(state, delivery, context)
    }
  },
}

function handleCommand(state: FakeEtcdState, { message }: Delivery<FakeMessage>, context: Context): void {
  if (message.type === 'fail') state.errors.push(...message.errors)
  if (message.type === 'swallow') state.responsesToDrop = message.count
  if (message.type === 'mute') state.mute = message.mute
  if (message.type === 'withhold') state.withheld = message.withheld
  if (message.type === 'compact-now') state.disk.compacted = message.revision
  if (message.type === 'repeat') resendLastEvent(state, context)
  if (message.type === 'reset') state.watches = state.watches.filter((watch) => watch.client !== message.peer)
}

const isInWatchRange = (watch: Watch, { key }: KeyValue): boolean => key >= watch.key && key < watch.end

function resendLastEvent({ disk, watches }: FakeEtcdState, context: Context): void {
  const last = disk.history.get(disk.history.maxKey() ?? '')
  if (last === undefined) return
  for (const watch of watches) {
    if (isInWatchRange(watch, last.kv)) notifyWatch(watch, disk.revision, [last], context)
  }
}

function handleRequest(
  state: FakeEtcdState,
  client: ProcessId,
  { id, request }: EtcdRequest,
  context: Context,
): void {
  if (state.mute) return
  const error = state.errors.shift()
  const events: EtcdEvent[] = []
  const outcome = error === undefined ? executeOp(state.disk, request, events) : error
  const failed = typeof outcome === 'string'
  const response: EtcdResponse = {
    type: 'etcd-response',
    id,
    revision: state.disk.revision,
    raftTerm: 1,
    result: failed ? null : outcome,
    error: failed ? outcome : null,
  }
  if (state.responsesToDrop > 0) state.responsesToDrop--
  else context.send(client, response)
  if (events.length === 0 || state.withheld) return
  for (const watch of state.watches) {
    const matchingEvents = events.filter(({ kv }) => isInWatchRange(watch, kv))
    if (matchingEvents.length > 0) notifyWatch(watch, state.disk.revision, matchingEvents, context)
  }
}

function notifyWatch(watch: Watch, revision: number, events: readonly EtcdEvent[], context: Context): void {
  const message: EtcdWatchResponse = {
    type: 'etcd-watch',
    id: watch.id,
    revision,
    events,
    cancelled: null,
    compactRevision: 0,
  }
  context.send(watch.client, message)
}

function openWatch(
  state: FakeEtcdState,
  client: ProcessId,
  request: EtcdWatchCreate,
  context: Context,
): void {
  const watch: Watch = {
    client,
    id: request.id,
    key: request.key,
    end: request.end ?? `${request.key}\u0000`,
  }
  const { disk } = state
  if (request.startRevision > 0 && request.startRevision <= disk.compacted) {
    const message: EtcdWatchResponse = {
      type: 'etcd-watch',
      id: request.id,
      revision: disk.revision,
      events: [],
      cancelled: COMPACTED,
      compactRevision: disk.compacted,
    }
    context.send(client, message)
    return
  }
  state.watches.push(watch)
  const missedEvents: EtcdEvent[] = []
  disk.history.forEachPair((_key, event) => {
    const { kv } = event
    if (kv.modRevision >= request.startRevision && isInWatchRange(watch, kv)) missedEvents.push(event)
  })
  if (missedEvents.length > 0) notifyWatch(watch, disk.revision, missedEvents, context)
}

function executeOp(disk: FakeDisk, op: EtcdOp, events: EtcdEvent[]): OpResult | string {
  switch (op.op) {
    case 'range': {
      if ((op.revision ?? 0) > 0 && (op.revision ?? 0) < disk.compacted) return COMPACTED
      return range(disk, op.key, op.end, op.limit ?? 0, op.countOnly ?? false, op.revision ?? 0)
    }
    case 'txn':
      return transact(disk, op, events)
    case 'optimistic-put':
      return optimisticPut(disk, op, events)
    case 'compact':
      disk.compacted = op.revision
      return { op: 'compact' }
    case 'lease-grant':
      return { op: 'lease-grant', lease: 7, ttlSeconds: op.ttlSeconds }
    case 'lease-revoke':
      return { op: 'lease-revoke' }
    case 'lease-keepalive':
      return { op: 'lease-keepalive', ttlSeconds: 1 }
    case 'status':
    case 'defragment':
    case 'disarm':
      return 'an apiserver does no maintenance'
  }
}

/** A read at a past revision replays the full history, which is slow. */
function range(
  disk: FakeDisk,
  key: string,
  end: string | undefined,
  limit: number,
  countOnly: boolean,
  revision: number,
): OpResult {
  let keys = disk.keys
  if (revision > 0) {
    keys = cowMap<KeyValue>()
    disk.history.forEachPair((_key, { type, kv }) => {
      if (kv.modRevision > revision) return
      if (type === 'put') keys.set(kv.key, kv)
      else keys.delete(kv.key)
    })
  }
  const matches: KeyValue[] = []
  if (end === undefined) {
    const kv = keys.get(key)
    if (kv !== undefined) matches.push(kv)
  } else keys.forRange(key, end, false, (_key, kv) => void matches.push(kv))
  const kvs = countOnly ? [] : limit > 0 ? matches.slice(0, limit) : matches
  return { op: 'range', kvs, count: matches.length, more: !countOnly && kvs.length < matches.length }
}

function transact(disk: FakeDisk, op: TxnOp, events: EtcdEvent[]): OpResult & { readonly op: 'txn' } {
  const succeeded = op.compare.every(({ key, target, value }) => {
    const kv = disk.keys.get(key)
    const actual = target === 'mod' ? kv?.modRevision : target === 'create' ? kv?.createRevision : kv?.version
    return (actual ?? 0) === value
  })
  const responses = (succeeded ? op.success : op.failure).map((step): OpResult => {
    if (step.op === 'range') return range(disk, step.key, step.end, step.limit ?? 0, false, 0)
    const previous = disk.keys.get(step.key) ?? null
    const modRevision = ++disk.revision
    if (step.op === 'delete') {
      disk.keys.delete(step.key)
      const kv = { key: step.key, value: null, createRevision: 0, modRevision, version: 0, lease: 0 }
      recordEvent(disk, { type: 'delete', kv, previous }, events)
      return { op: 'delete', deleted: previous === null ? 0 : 1, previous: [] }
    }
    const kv: KeyValue = Object.freeze({
      key: step.key,
      value: step.value,
      createRevision: previous?.createRevision ?? modRevision,
      modRevision,
      version: (previous?.version ?? 0) + 1,
      lease: step.lease ?? 0,
    })
    disk.keys.set(step.key, kv)
    recordEvent(disk, { type: 'put', kv, previous }, events)
    return { op: 'put', previous: null }
  })
  return { op: 'txn', succeeded, responses }
}

function optimisticPut(disk: FakeDisk, op: OptimisticPutOp, events: EtcdEvent[]): OpResult {
  const { key, value, expectedRevision, lease = 0 } = op
  const { succeeded } = transact(
    disk,
    {
      op: 'txn',
      compare: [{ key, target: 'mod', result: '=', value: expectedRevision }],
      success: [{ op: 'put', key, value, lease }],
      failure: [],
    },
    events,
  )
  return { op: 'optimistic-put', succeeded, kv: succeeded ? null : (disk.keys.get(key) ?? null) }
}

function recordEvent(disk: FakeDisk, event: EtcdEvent, events: EtcdEvent[]): void {
  Object.freeze(event)
  events.push(event)
  disk.history.set(String(disk.revision).padStart(12, '0'), event)
}
