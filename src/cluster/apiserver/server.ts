// The kube-apiserver process. It runs each request as a task, maintains the watch caches, and is the only
// component that connects to etcd. See `server-state.ts` for its state and `handlers/serve.ts` for the
// request flow. TLS, auditing and aggregation are not modeled.

import type { NetworkResponse } from '../../linux/sockets/requests.ts'
import type { Micros } from '../../simulator/micros.ts'
import { minutes } from '../../simulator/micros.ts'
import type {
  Context,
  Delivery,
  ProcessDefinition,
  ProcessId,
  Reset,
  SimulatorMessage,
  Terminate,
} from '../../simulator/process.ts'
import { exitCleanly } from '../../simulator/process.ts'
import type { TaskState, Token } from '../../simulator/task.ts'
import { TaskRunner } from '../../simulator/task.ts'
import type { HttpResponse } from '../api/http.ts'
import { getMachineAddress } from '../api/machine-names.ts'
import type { CancelMessage, RequestMessage, ResponseMessage, StreamMessage } from '../api/messages.ts'
import { RELEASE } from '../api/release.ts'
import { cancelStream, relayStreamMessage } from '../api/stream-relay.ts'
import type { EtcdConnected, EtcdEvent, EtcdResponse, EtcdWatchResponse } from '../etcd/messages.ts'
import { isNetworkResponse, matchResponse } from '../network/pending-requests.ts'
import { resolveRoute } from './custom-objects/custom-routes.ts'
import type { EtcdCallResult, EtcdDeadlineTimer } from './etcd/etcd-client.ts'
import { abortCalls, expireCalls, handleEtcdResponse, sendWaitingCalls } from './etcd/etcd-client.ts'
import type { EtcdConnectionTimer } from './etcd/etcd-connections.ts'
import {
  completeHandshake,
  connectAll,
  ETCD_KEEPALIVE,
  findConnection,
  handleConnectionTimer,
  handleReset,
} from './etcd/etcd-connections.ts'
import { classifyRequest } from './flow-control/priority-levels.ts'
import type { QueuedRequest, SeatTimer } from './flow-control/seats.ts'
import {
  dequeueRequest,
  enqueueRequest,
  releaseSeat,
  removeExpiredRequests,
  removeQueuedRequests,
  tryAcquireSeat,
} from './flow-control/seats.ts'
import { serveHealth } from './handlers/health.ts'
import { overloadedStatus } from './handlers/prechecks.ts'
import { routeOrRespond } from './handlers/route-or-respond.ts'
import { authorizeCall, serve } from './handlers/serve.ts'
import { Rejection } from './http/rejection.ts'
import { respondStatus, sendResponse } from './http/responses.ts'
import type { ResourceRoute, Route } from './http/router.ts'
import { WRITE_TIMEOUT_MICROS } from './http/timeouts.ts'
import type { KubeletTimeoutTimer } from './kubelets/kubelet-client.ts'
import {
  handleKubeletDisconnect,
  handleKubeletResponse,
  handleKubeletTimeout,
} from './kubelets/kubelet-client.ts'
import {
  handleStreamDisconnect,
  handleStreamRejection,
  handleStreamTimeout,
} from './kubelets/kubelet-streams.ts'
import { getApiserverModule } from './lazy.ts'
import type { CompactionResult } from './maintenance/background-tasks.ts'
import { bootstrap, compact, restoreKubernetesService, syncKind } from './maintenance/background-tasks.ts'
import {
  DEREGISTER_TIMEOUT_MICROS,
  deregisterApiserver,
  RECONCILE_INTERVAL_MICROS,
  reconcileApiservers,
} from './maintenance/endpoint-reconciler.ts'
import type { WakeMessage } from './perform.ts'
import { isReady, performEffect } from './perform.ts'
import { buildPanicRecovery, recoverFromPanic } from './requests/panic.ts'
import type { Call, ResourceCall } from './requests/request.ts'
import { respondTo } from './requests/request.ts'
import { buildTimeoutStatus, getRequestDeadline } from './requests/timeout.ts'
import { SERVED_KINDS } from './served-kinds/served-kinds.ts'
import type { ServerConfig, ServerState } from './server-state.ts'
import { cacheOf, clientWatchKey, createServerState, requestCountKey } from './server-state.ts'
import type { WatchScheduleTimer } from './watch-cache/watch-schedule.ts'
import { runWatchSchedule } from './watch-cache/watch-schedule.ts'
import type { SyncTimer } from './watches/cache-sync.ts'
import {
  checkFreshness,
  handleCacheWatchResponse,
  resumeCacheWatches,
  rewatch,
} from './watches/cache-sync.ts'
import type { DirectWatchCallbacks } from './watches/direct-watches.ts'
import {
  handleConvertedEvents,
  handleDirectWatchResponse,
  resumeDirectWatches,
} from './watches/direct-watches.ts'
import { endWatch, removeClientWatches, removeWatch } from './watches/open-watches.ts'
import { toWebhookResult } from './webhooks/webhook-client.ts'

const COMPACTION_MICROS = minutes(5)

type ServerMessage =
  | SimulatorMessage
  | Terminate
  | { readonly type: 'shutdown-timeout' }
  | RequestMessage
  | CancelMessage
  | EtcdResponse
  | EtcdWatchResponse
  | WakeMessage
  | WatchScheduleTimer
  | SyncTimer
  | EtcdConnected
  | EtcdConnectionTimer
  | EtcdDeadlineTimer
  | ResponseMessage
  | StreamMessage
  | KubeletTimeoutTimer
  | SeatTimer
  | { readonly type: 'sweep' }
  | { readonly type: 'compact' }
  | { readonly type: 'reconcile-apiservers' }

const runner = new TaskRunner<ServerState>({
  functions: {
    serve,
    serveHealth,
    syncKind,
    bootstrap,
    compact,
    reconcileApiservers,
    deregisterApiserver,
    restoreKubernetesService,
    /** Reconciles the objects of a kind that the apiserver manages itself. */
    *keepOwnObjects(kind: string) {
      const lazyModule = yield* getApiserverModule()
      return yield* lazyModule.syncSystemObjects(kind)
    },
    *convertEvents(kind: string, { events }: EtcdWatchResponse) {
      const lazyModule = yield* getApiserverModule()
      return yield* lazyModule.convertEvents(kind, events)
    },
  },
  table: (state) => state.tasks,
  perform: (state, effect, token, context) =>
    performEffect(state, effect, token, context, (waitingToken, value) =>
      resume(state, waitingToken, value, context),
    ),
  finished: onTaskFinished,
  recovery(task) {
    const call = callOf(task)
    return call && buildPanicRecovery(call.request)
  },
})

export const apiserver: ProcessDefinition<ServerState, ServerConfig, ServerMessage> = {
  kind: 'kube-apiserver',
  keepalive: ETCD_KEEPALIVE,
  handlesTermination: true,
  echoMessageTypes: ['watch'],
  init: (_id, config, { isRestart, disk }) =>
    createServerState(config, isRestart, disk as ServerState['disk'] | undefined),
  handle(state, delivery, context) {
    handle(state, delivery, context)
    dispatchQueuedRequests(state, context)
  },
}

function handle(state: ServerState, delivery: Delivery<ServerMessage>, context: Context): void {
  const { message } = delivery
  if (isNetworkResponse(delivery)) return onNetworkResponse(state, delivery, context)
  switch (message.type) {
    case 'request':
      return acceptRequest(state, delivery.seq, delivery.from, message, context)
    case 'etcd-response':
      return handleEtcdResponse(state, message, context, resumeWithEtcdResult)
    case 'etcd-watch':
      return onEtcdWatchResponse(state, message, context)
    case 'cancel':
      return cancelRequest(state, delivery.from, message.id, context)
    case 'wake':
      return runner.resolve(state, message.token, null, context)
    case 'agenda':
      // `agenda` is the timer for the bookmarks and timeouts of client watches.
      return processWatchSchedule(state, context)
    case 'rewatch':
      return rewatch(state, message.kind, context)
    case 'freshness':
      return onFreshnessTimer(state, message.kind, context)
    case 'etcd-connected':
      if (completeHandshake(state.etcd, delivery.from, message.generation)) onEtcdConnected(state, context)
      return
    case 'etcd-connection-timer':
      return handleConnectionTimer(state.etcd, message, context)
    case 'etcd-deadline':
      return expireCalls(state, context, resumeWithEtcdResult)
    case 'response':
      return onKubeletResponse(state, delivery.from, message, context)
    case 'stream':
      relayStreamMessage(state, delivery as Delivery<StreamMessage>, context)
      return
    case 'kubelet-silence':
      return onKubeletTimeout(state, message, context)
    case 'seat-timeout':
      return rejectExpiredRequests(state, context)
    case 'sweep':
      return sweepTimedOutRequests(state, context)
    case 'compact':
      return startCompaction(state, context)
    case 'reconcile-apiservers':
      return startReconcilingApiservers(state, context)
    case 'start':
      return start(state, context)
    case 'terminate':
      runner.start(state, 'deregisterApiserver', [state.endpointLease], context)
      context.timer(DEREGISTER_TIMEOUT_MICROS, { type: 'shutdown-timeout' }, { continues: true })
      return
    case 'shutdown-timeout':
      return exitCleanly(context)
    case 'reset':
      return onConnectionReset(state, message, context)
  }
}

// The following handlers are kept out of `handle`, because a function that contains closures allocates their
// captured variables on every call.

function processWatchSchedule(state: ServerState, context: Context): void {
  runWatchSchedule(
    state.watchSchedule,
    (kind) => cacheOf(state, kind),
    (watcher) => endWatch(state, watcher, context),
    context,
  )
}

function onFreshnessTimer(state: ServerState, kind: string, context: Context): void {
  checkFreshness(state, kind, context, (token, value) => resume(state, token, value, context))
}

function onKubeletResponse(
  state: ServerState,
  from: ProcessId,
  message: ResponseMessage,
  context: Context,
): void {
  if (handleStreamRejection(state, from, message, context)) return
  handleKubeletResponse(state.kubelets, message, (token, value) =>
    runner.resolve(state, token, value, context),
  )
}

function onNetworkResponse(state: ServerState, delivery: Delivery, context: Context): void {
  const match = matchResponse(state.webhooks, delivery, context)
  if (match === null) return
  const { waiter } = match
  const response = match.response as NetworkResponse
  runner.resolve(
    state,
    waiter.token,
    waiter.isProxied === true ? response : toWebhookResult(waiter, response),
    context,
  )
}

function onKubeletTimeout(state: ServerState, timer: KubeletTimeoutTimer, context: Context): void {
  handleStreamTimeout(state, timer, context)
  handleKubeletTimeout(state.kubelets, timer, (token, value) => runner.resolve(state, token, value, context))
}

const createDirectWatchCallbacks = (state: ServerState, context: Context): DirectWatchCallbacks => ({
  end: (watcher) => endWatch(state, watcher, context),
  convert: (kind, message) => void runner.start(state, 'convertEvents', [kind, message], context),
})

function onEtcdWatchResponse(state: ServerState, message: EtcdWatchResponse, context: Context): void {
  if (handleDirectWatchResponse(state, message, createDirectWatchCallbacks(state, context), context)) return
  handleCacheWatchResponse(
    state,
    message,
    context,
    (token, value) => resume(state, token, value, context),
    (kind) => void runner.start(state, 'syncKind', [kind], context),
  )
  const hasSliceEvents = state.watchKinds[message.id] === ENDPOINT_SLICES && message.events.length > 0
  if (hasSliceEvents && isWatched(state, ENDPOINTS))
    runner.start(state, 'keepOwnObjects', [ENDPOINTS], context)
}

/** Endpoints objects are kept in sync with EndpointSlices while a client watches them. */
const ENDPOINTS = 'endpoints'
const ENDPOINT_SLICES = 'endpointslices.discovery.k8s.io'

function isWatched({ caches }: ServerState, kind: string): boolean {
  const watchers = caches[kind]?.watchers
  return watchers !== undefined && watchers.unindexed.size + watchers.byObject.size > 0
}

function resumeWithEtcdResult(
  state: ServerState,
  token: Token,
  response: EtcdCallResult,
  context: Context,
): void {
  runner.resolve(state, token, response, context)
}

/**
 * Resumes a task that was unblocked by an unrelated event. The trace attributes the resumed work to the
 * task's original cause.
 */
function resume(state: ServerState, token: Token, value: unknown, context: Context): void {
  const { cause } = context
  context.cause = state.tasks.running.get(token.task)?.cause ?? cause
  runner.resolve(state, token, value, context)
  context.cause = cause
}

/** The disk state of the container runtime that runs the apiserver. */
interface RuntimeDisk {
  readonly apiserverRelease?: string
}

function start(state: ServerState, context: Context): void {
  const runtimeDisk: RuntimeDisk | undefined = context.localDisk('containerd')
  state.release = runtimeDisk?.apiserverRelease ?? RELEASE
  state.startedAt = context.clock
  connectAll(state.etcd, context)
  for (const { id, cached } of SERVED_KINDS) if (cached) runner.start(state, 'syncKind', [id], context)
  runner.start(
    state,
    'bootstrap',
    [
      getMachineAddress(context.host),
      state.disk.hasFinishedSetup ? null : state.profile.defaultStorageClass,
      state.profile.hasNetworkDisks === true,
    ],
    context,
  )
  startCompaction(state, context)
  if (state.hasPeers) startReconcilingApiservers(state, context)
}

function startReconcilingApiservers(state: ServerState, context: Context): void {
  runner.start(state, 'reconcileApiservers', [getMachineAddress(context.host), state.endpointLease], context)
}

function startCompaction(state: ServerState, context: Context): void {
  const { count, revision } = state.compaction
  runner.start(state, 'compact', [count, revision], context)
  context.timer(COMPACTION_MICROS, { type: 'compact' })
}

// ── requests ────────────────────────────────────────────────────────────────────────────────────────────────────────

function acceptRequest(
  state: ServerState,
  seq: number,
  client: ProcessId,
  message: RequestMessage,
  context: Context,
): void {
  const route = routeOrRespond(state, message, seq, context)
  if (route === 'health') {
    runner.start(state, 'serveHealth', [createCall(seq, client, message, null, context)], context)
    return
  }
  // A result with a `status` is an immediate response rather than a route.
  if ('status' in route) return sendResponse(client, message.id, route, context)
  const priorityLevel = classifyRequest(message)
  if (priorityLevel === null || tryAcquireSeat(state.seats, priorityLevel)) {
    beginRequest(state, createCall(seq, client, message, priorityLevel, context), route, context)
    return
  }
  const queuedRequest: QueuedRequest = { seq, client, message, receivedAt: context.now, level: priorityLevel }
  if (!enqueueRequest(state.seats, queuedRequest, context)) rejectAsOverloaded(queuedRequest, context)
}

/** Starts queued requests while API Priority and Fairness has free seats (concurrency slots). */
function dispatchQueuedRequests(state: ServerState, context: Context): void {
  for (;;) {
    const next = dequeueRequest(state.seats)
    if (next === undefined) return
    const { seq, client, message, level: priorityLevel } = next
    context.cause = seq
    beginRequest(
      state,
      createCall(seq, client, message, priorityLevel, context),
      resolveRoute(state, message.request),
      context,
    )
  }
}

function rejectExpiredRequests(state: ServerState, context: Context): void {
  for (const expired of removeExpiredRequests(state.seats, context)) {
    context.cause = expired.seq
    rejectAsOverloaded(expired, context)
  }
}

function rejectAsOverloaded({ client, message }: QueuedRequest, context: Context): void {
  sendResponse(client, message.id, respondStatus(overloadedStatus(message)), context)
}

function createCall(
  seq: number,
  client: ProcessId,
  { id, user, request }: RequestMessage,
  priorityLevel: Call['level'],
  { now: startedAt, clock }: Context,
): Call {
  return { seq, client, id, user, request, startedAt, clock, level: priorityLevel }
}

function beginRequest(state: ServerState, call: Call, route: Route, context: Context): void {
  const resourceCall = tryAuthorizeCall(state, call, route, context)
  if (resourceCall !== null) startServing(state, call, resourceCall, context)
  scheduleSweep(state, call.startedAt + WRITE_TIMEOUT_MICROS, context)
}

function startServing(state: ServerState, call: Call, resourceCall: ResourceCall, context: Context): void {
  runner.start(state, 'serve', [call, resourceCall.route, isReady(state)], context)
}

/** Returns null if the request was rejected, in which case the error response has been sent. */
function tryAuthorizeCall(
  state: ServerState,
  call: Call,
  route: Route,
  context: Context,
): ResourceCall | null {
  try {
    return authorizeCall(state, call, route, context)
  } catch (error) {
    const response =
      error instanceof Rejection
        ? respondStatus(error.status)
        : recoverFromPanic(error, call.request, context)
    finishRequest(state, call, response, context)
    return null
  }
}

function onTaskFinished(state: ServerState, task: TaskState, result: unknown, context: Context): void {
  const call = callOf(task)
  if (call !== undefined) {
    const response = result as HttpResponse | null
    if (task.name === 'serve')
      recordRequestMetric(state, task.args[1] as ResourceRoute, response?.status ?? 200)
    finishRequest(state, call, response, context)
  } else if (task.name === 'compact' && result !== null) state.compaction = result as CompactionResult
  else if (task.name === 'deregisterApiserver') exitCleanly(context)
  else if (task.name === 'reconcileApiservers') {
    state.endpointLease = result as number
    context.timer(RECONCILE_INTERVAL_MICROS, { type: 'reconcile-apiservers' })
  } else if (task.name === 'convertEvents') {
    const { id } = task.args[1] as EtcdWatchResponse
    handleConvertedEvents(
      state,
      id,
      result as readonly EtcdEvent[] | string,
      createDirectWatchCallbacks(state, context),
      context,
    )
  }
}

function recordRequestMetric(
  { requestCounts }: ServerState,
  { verb, kind, subresource }: ResourceRoute,
  code: number,
): void {
  const key = requestCountKey(verb, kind, subresource, code)
  requestCounts.set(key, (requestCounts.get(key) ?? 0) + 1)
}

/** Releases the request's seat and sends `response`, which is null if a response was already sent. */
function finishRequest(
  state: ServerState,
  call: Call,
  response: HttpResponse | null,
  context: Context,
): void {
  if (call.level !== null) releaseSeat(state.seats, call.level)
  if (response !== null) respondTo(call, response, context)
  if (
    call.request.method === 'DELETE' &&
    call.request.path === KUBERNETES_SERVICE_PATH &&
    response?.status === 200
  )
    runner.start(state, 'restoreKubernetesService', [], context)
}

const KUBERNETES_SERVICE_PATH = '/api/v1/namespaces/default/services/kubernetes'

function callOf(task: TaskState): Call | undefined {
  return task.name === 'serve' || task.name === 'serveHealth' ? (task.args[0] as Call) : undefined
}

/** Cancels a request without sending a response. */
function abortRequest(state: ServerState, task: TaskState, call: Call): void {
  runner.cancel(state, task.id)
  if (call.level !== null) releaseSeat(state.seats, call.level)
}

function cancelRequest(state: ServerState, client: ProcessId, id: number, context: Context): void {
  cancelStream(state, { peer: client, id }, context)
  removeWatch(state, clientWatchKey(client, id), context)
  removeQueuedRequests(state.seats, (queued) => queued.client === client && queued.message.id === id)
  for (const task of state.tasks.running.values()) {
    const call = callOf(task)
    if (call?.client === client && call.id === id) abortRequest(state, task, call)
  }
}

function scheduleSweep(state: ServerState, at: number, context: Context): void {
  const isScheduled = state.sweepAt !== 0
  if (isScheduled) return
  state.sweepAt = at
  context.timer((at - context.now) as Micros, { type: 'sweep' })
}

/** Fails the requests that have exceeded their deadline. */
function sweepTimedOutRequests(state: ServerState, context: Context): void {
  state.sweepAt = 0
  let nextDeadline = Number.POSITIVE_INFINITY
  for (const task of state.tasks.running.values()) {
    const call = callOf(task)
    if (call === undefined || task.name !== 'serve') continue
    const route = task.args[1] as ResourceRoute
    const deadline = getRequestDeadline(call, route)
    if (deadline > context.now) {
      nextDeadline = Math.min(nextDeadline, deadline)
      continue
    }
    abortRequest(state, task, call)
    context.cause = task.cause
    respondTo(call, respondStatus(buildTimeoutStatus(call, route)), context)
  }
  // Sweep again within `WRITE_TIMEOUT_MICROS` at the latest, because the pending timer can't be rescheduled for a new
  // write with an earlier deadline.
  if (Number.isFinite(nextDeadline))
    scheduleSweep(state, Math.min(nextDeadline, context.now + WRITE_TIMEOUT_MICROS), context)
}

// ── connections ─────────────────────────────────────────────────────────────────────────────────────────────────────

function onConnectionReset(state: ServerState, reset: Reset, context: Context): void {
  // The reset covers the messages whose sequence number is at most `upTo`.
  const { peer, upTo } = reset
  const connection = findConnection(state.etcd, peer)
  if (connection !== undefined) {
    if (handleReset(connection, upTo, context)) onEtcdDisconnected(state, reset, context)
    return
  }
  handleStreamDisconnect(state, reset, context)
  handleKubeletDisconnect(state.kubelets, reset, (token, value) =>
    runner.resolve(state, token, value, context),
  )
  removeClientWatches(state, peer, upTo, context)
  removeQueuedRequests(state.seats, ({ client, seq }) => client === peer && seq <= upTo)
  for (const task of state.tasks.running.values()) {
    const call = callOf(task)
    if (call?.client === peer && call.seq <= upTo) abortRequest(state, task, call)
  }
}

function onEtcdConnected(state: ServerState, context: Context): void {
  resumeCacheWatches(state, null, context)
  resumeDirectWatches(state, null, context)
  sendWaitingCalls(state, context)
}

function onEtcdDisconnected(state: ServerState, reset: Reset, context: Context): void {
  resumeCacheWatches(state, reset.peer, context)
  resumeDirectWatches(state, reset.peer, context)
  abortCalls(state, reset, context, resumeWithEtcdResult)
}
