// The apiserver's in-memory state, which is plain data and is lost in a crash. All durable state is in etcd.

import type { CowMap } from '../../simulator/collections/cow-map.ts'
import { cowMap } from '../../simulator/collections/cow-map.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { ProcessId } from '../../simulator/process.ts'
import type { TaskTable } from '../../simulator/task.ts'
import { createTaskTable } from '../../simulator/task.ts'
import type { ClusterProfile } from '../api/profile.ts'
import { DEFAULT_PROFILE } from '../api/profile.ts'
import { RELEASE } from '../api/release.ts'
import type { RelayedStream } from '../api/stream-relay.ts'
import type { EtcdWatchResponse } from '../etcd/messages.ts'
import type { PendingRequests } from '../network/pending-requests.ts'
import type { PendingNetworkCall } from './admission-attributes.ts'
import type { EtcdClientState } from './etcd/etcd-client.ts'
import { createEtcdClientState } from './etcd/etcd-client.ts'
import type { Seats } from './flow-control/seats.ts'
import { createSeats } from './flow-control/seats.ts'
import type { KubeletClientState } from './kubelets/kubelet-client.ts'
import { createKubeletClientState } from './kubelets/kubelet-client.ts'
import { getServedKind, SERVED_KINDS } from './served-kinds/served-kinds.ts'
import type { ServiceAddresses } from './services/service-addresses.ts'
import { createServiceAddresses } from './services/service-addresses.ts'
import type { WatchCache } from './watch-cache/watch-cache.ts'
import { createWatchCache } from './watch-cache/watch-cache.ts'
import type { WatchSchedule } from './watch-cache/watch-schedule.ts'
import { createWatchSchedule } from './watch-cache/watch-schedule.ts'
import type { WatchRef } from './watch-cache/watcher.ts'

export interface ServerConfig {
  readonly etcd: readonly ProcessId[]
  /** True if other apiservers serve the same cluster. */
  readonly hasPeers?: boolean
  /** Default: `DEFAULT_PROFILE`. */
  readonly profile?: ClusterProfile
}

/** A client watch that is served directly from etcd, without a watch cache. */
export interface DirectWatch {
  /** The key of the client's watch in `watchLocations`. */
  readonly watchKey: string
  readonly kind: string
  readonly watcher: string
  /** The last revision whose events were received. */
  readonly revision: number
  /** The etcd member that serves the watch, or null while none is reachable. */
  readonly member: ProcessId | null
  /** Queued etcd responses with custom objects that need conversion. The first one is being converted. */
  readonly unconverted?: readonly EtcdWatchResponse[]
}

/** An etcd lease that several Events share. */
export interface EventLease {
  readonly lease: number
  readonly reusableUntil: Micros
  /** The number of keys attached to the lease. */
  keys: number
  /** When a replacement lease was requested from etcd, or 0 if none has been requested. */
  nextRequestedAt: number
}

export interface ServerState {
  /** Survives restarts and the loss of etcd's data, so that one-time setup isn't repeated. */
  readonly disk: { hasFinishedSetup: boolean }
  /** The version of this apiserver, such as `v1.35.0`. */
  release: string
  /** True if other apiservers serve the same cluster. */
  readonly hasPeers: boolean
  readonly profile: ClusterProfile
  /** The ID of the etcd lease that marks this apiserver as alive, or 0 if there is none. */
  endpointLease: number
  readonly etcd: EtcdClientState
  readonly kubelets: KubeletClientState
  /** In-flight webhook calls and proxied requests. */
  readonly webhooks: PendingRequests<PendingNetworkCall>
  /** Streams relayed between clients and programs on nodes. */
  streams: readonly RelayedStream[]
  readonly tasks: TaskTable
  /** The watch caches by kind ID. An uncached kind also has an entry, which only holds its watchers. */
  readonly caches: Record<string, WatchCache>
  /** The number of cached kinds that haven't loaded their initial list. */
  unreadyCacheCount: number
  /** The ID of the kind that each of this process's etcd watches covers, keyed by etcd watch ID. */
  readonly watchKinds: Record<number, string>
  /** Client watches that are served directly from etcd, keyed by etcd watch ID. */
  readonly directWatches: Record<number, DirectWatch>
  readonly watchSchedule: WatchSchedule
  readonly addresses: ServiceAddresses
  /** Open client watches, keyed by `clientWatchKey`. */
  readonly watchLocations: CowMap<WatchRef>
  /** The API Priority and Fairness state: the concurrency slots (seats) in use and the queued requests. */
  readonly seats: Seats
  /** The number of requests by verb, kind, subresource and code, for the metrics. */
  readonly requestCounts: CowMap<number>
  /** The time at which the process started, by this machine's clock. */
  startedAt: number
  /** The time of the next sweep for timed-out requests, or 0 if none is scheduled. */
  sweepAt: number
  eventLease: EventLease | null
  /** The number of etcd compactions so far, and the revision up to which the next one will compact. */
  compaction: { readonly count: number; readonly revision: number }
}

export function createServerState(
  config: ServerConfig,
  isRestart = false,
  disk?: ServerState['disk'],
): ServerState {
  const caches: Record<string, WatchCache> = {}
  for (const { id, prefix } of SERVED_KINDS) caches[id] = createWatchCache(id, prefix)
  return {
    release: RELEASE,
    hasPeers: config.hasPeers === true,
    profile: config.profile ?? DEFAULT_PROFILE,
    endpointLease: 0,
    disk: { hasFinishedSetup: false, ...disk },
    etcd: createEtcdClientState(config.etcd, !isRestart),
    kubelets: createKubeletClientState(),
    webhooks: { nextId: 1, pending: {} },
    streams: [],
    tasks: createTaskTable(),
    caches,
    unreadyCacheCount: SERVED_KINDS.filter(({ cached }) => cached).length,
    watchKinds: {},
    directWatches: {},
    watchSchedule: createWatchSchedule(),
    addresses: createServiceAddresses(),
    watchLocations: cowMap<WatchRef>(),
    seats: createSeats(),
    requestCounts: cowMap<number>(),
    startedAt: 0,
    sweepAt: 0,
    eventLease: null,
    compaction: { count: 0, revision: 0 },
  }
}

/** Returns the watch cache of a kind. If there is no entry, creates one to hold the kind's watchers. */
export function cacheOf(state: ServerState, kind: string): WatchCache {
  const existing = state.caches[kind]
  if (existing !== undefined) return existing
  const cache = createWatchCache(kind, getServedKind(kind).prefix)
  state.caches[kind] = cache
  return cache
}

const SEPARATOR = '\u0001'

export const requestCountKey = (verb: string, kind: string, subresource: string, code: number): string =>
  [verb, kind, subresource, code].join(SEPARATOR)

export const parseRequestCountKey = (key: string): readonly string[] => key.split(SEPARATOR)

export const clientWatchKey = (client: ProcessId, id: number): string => `${client}${SEPARATOR}${id}`

/** The keys of all watches that a client has open. */
export function listClientWatchKeys(state: ServerState, client: ProcessId): string[] {
  const keys: string[] = []
  // `\u0002` is the character after `SEPARATOR`, so the range covers exactly the keys with this client's
  // prefix.
  state.watchLocations.forRange(
    `${client}${SEPARATOR}`,
    `${client}\u0002`,
    false,
    (key) => void keys.push(key),
  )
  return keys
}
