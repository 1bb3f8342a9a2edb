// The effects that a request task can yield to the apiserver process. Their results are immutable plain data.

import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { Context, ProcessId } from '../../simulator/process.ts'
import type { Effect, Task } from '../../simulator/task.ts'
import { all, perform } from '../../simulator/task.ts'
import type { HttpRequest } from '../api/http.ts'
import type { KubeObject } from '../api/objects.ts'
import type { Status } from '../api/status.ts'
import type { EtcdOp, KeyValue } from '../etcd/messages.ts'
import type { Endpoint, WebhookResponse, WebhookTarget } from './admission-attributes.ts'
import type { EtcdCallResult } from './etcd/etcd-client.ts'
import { reject } from './http/rejection.ts'
import type { Selection } from './http/selection.ts'
import type { KubeletResult } from './kubelets/kubelet-client.ts'
import type { KubeletStreamRequest } from './kubelets/kubelet-streams.ts'
import type { ServerState } from './server-state.ts'
import type { ObjectForm } from './watch-cache/watcher.ts'

export interface ListedObjects {
  readonly items: readonly KubeObject[]
  readonly revision: number
  /**
   * The last key of this page and the number of remaining objects, or null if the limit didn't truncate the
   * list.
   */
  readonly continuation: { readonly lastKey: string; readonly remaining: number } | null
}

export interface WatchRequest {
  readonly client: ProcessId
  /** The client's ID for the request. */
  readonly id: number
  /** The `seq` of the request message. */
  readonly request: number
  readonly kind: string
  readonly selection: Selection
  /** The revision to watch from. If null, the watch starts with an ADDED event for each existing object. */
  readonly from: number | null
  /** The existing objects, for a kind without a watch cache. */
  readonly initialObjects: readonly KubeObject[]
  readonly bookmarks: boolean
  /** Whether to send a bookmark after the initial events. */
  readonly marksInitialEnd: boolean
  /** Defaults to a random timeout between 30 and 60 minutes. */
  readonly timeoutSeconds: number | undefined
  readonly form: ObjectForm
}

/** A part of request handling that runs synchronously, with access to the current server state. */
export type Step<R> = (state: ServerState, context: Context) => R

export type StepOutcome = { readonly value: unknown } | { readonly rejection: Status }

export type ServerEffect =
  | { readonly effect: 'step'; readonly run: Step<unknown> }
  | {
      readonly effect: 'etcd'
      readonly op: EtcdOp
      readonly timeoutMicros?: number
      readonly client?: string | undefined
    }
  | { readonly effect: 'kubelet'; readonly node: string; readonly request: HttpRequest }
  | ({ readonly effect: 'kubelet-stream' } & KubeletStreamRequest)
  | { readonly effect: 'webhook'; readonly call: WebhookTarget; readonly body: string }
  | { readonly effect: 'request-endpoint'; readonly endpoint: Endpoint; readonly request: NetworkRequest }
  | { readonly effect: 'sleep'; readonly micros: Micros }
  | { readonly effect: 'ready'; readonly kind: string }
  | { readonly effect: 'fresh'; readonly kind: string; readonly revision: number }
  | { readonly effect: 'lookup'; readonly kind: string; readonly key: string }
  | {
      readonly effect: 'cached-list'
      readonly kind: string
      readonly selection: Selection
      readonly limit: number
    }
  | { readonly effect: 'watch'; readonly watchRequest: WatchRequest }
  | { readonly effect: 'now' }
  | {
      readonly effect: 'install-list'
      readonly kind: string
      readonly kvs: readonly KeyValue[]
      readonly revision: number
    }
  | { readonly effect: 'release-addresses'; readonly service: KubeObject; readonly keep: KubeObject | null }

/** Runs a step synchronously. A `Rejection` thrown by the step is rethrown in the task. */
export function* step<R>(run: Step<R>): Task<R> {
  const effect: ServerEffect = { effect: 'step', run }
  const outcome = (yield effect as Effect) as { readonly value: R } | { readonly rejection: Status }
  return 'rejection' in outcome ? reject(outcome.rejection) : outcome.value
}

function performServerEffect<R>(effect: ServerEffect): Task<R> {
  return perform<R>(effect as Effect)
}

/**
 * Sends an operation to etcd.
 * @param timeoutMicros defaults to the timeout of an API request
 * @param client the etcd client to send it through, which affects the choice of member (see `pickMember`).
 * Ignored unless `timeoutMicros` is set.
 */
export const callEtcdStore = (op: EtcdOp, timeoutMicros?: number, client?: string): Task<EtcdCallResult> =>
  performServerEffect(
    timeoutMicros === undefined ? { effect: 'etcd', op } : { effect: 'etcd', op, timeoutMicros, client },
  )
export const requestKubelet = (node: string, request: HttpRequest): Task<KubeletResult> =>
  performServerEffect({ effect: 'kubelet', node, request })
/** Sends a request to several kubelets in parallel. The results are in the order of `nodes`. */
export const requestKubelets = (nodes: readonly string[], request: HttpRequest): Task<KubeletResult[]> =>
  all(nodes.map((node): ServerEffect & Effect => ({ effect: 'kubelet', node, request })))
/** Opens a stream to a kubelet and relays it to the client, so the request needs no separate response. */
export const openKubeletStream = (stream: KubeletStreamRequest): Task<void> =>
  performServerEffect({ effect: 'kubelet-stream', ...stream })
/** Calls webhooks in parallel. */
export const callWebhooks = (
  calls: readonly { readonly call: WebhookTarget; readonly body: string }[],
): Task<WebhookResponse[]> =>
  all(calls.map(({ call, body }): ServerEffect & Effect => ({ effect: 'webhook', call, body })))
/** Proxies a request to a Pod. */
export const requestEndpoint = (endpoint: Endpoint, request: NetworkRequest): Task<NetworkResponse> =>
  performServerEffect({ effect: 'request-endpoint', endpoint, request })
export const sleep = (micros: Micros): Task<void> => performServerEffect({ effect: 'sleep', micros })
/** Waits until the watch caches have loaded their initial lists. */
export const waitUntilReady = (kind: string): Task<void> => performServerEffect({ effect: 'ready', kind })
/**
 * Waits up to 3 s for the watch cache to reach `revision`. Returns the cache's revision, which is lower after
 * a timeout.
 */
export const waitUntilFresh = (kind: string, revision: number): Task<number> =>
  performServerEffect({ effect: 'fresh', kind, revision })
/** Looks up an object in the watch cache by its etcd key. */
export const lookup = (kind: string, key: string): Task<KubeObject | null> =>
  performServerEffect({ effect: 'lookup', kind, key })
export const listFromCache = (kind: string, selection: Selection, limit: number): Task<ListedObjects> =>
  performServerEffect({ effect: 'cached-list', kind, selection, limit })
/** Opens the watch and sends the response headers. */
export const openWatch = (watchRequest: WatchRequest): Task<void> =>
  performServerEffect({ effect: 'watch', watchRequest })
export const currentTime = (): Task<Micros> => performServerEffect({ effect: 'now' })
/**
 * Releases the IP addresses and node ports allocated for a Service that was not stored, except those that the
 * Service `keep` also uses.
 */
export const releaseAddresses = (service: KubeObject, keep: KubeObject | null): Task<void> =>
  performServerEffect({ effect: 'release-addresses', service, keep })
/** Fills a kind's watch cache with a list from etcd, and watches later changes. */
export const installList = (kind: string, kvs: readonly KeyValue[], revision: number): Task<void> =>
  performServerEffect({ effect: 'install-list', kind, kvs, revision })
