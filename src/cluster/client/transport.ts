// The transport layer under a client's typed calls. It assigns request IDs, matches responses, fails requests
// on timeout or connection loss, applies rate limits, and honors Retry-After. Models client-go/rest and its
// flow control, except that GETs are not retried after a connection reset.

import type { Address } from '../../simulator/address.ts'
import { micros } from '../../simulator/micros.ts'
import { deepFreeze } from '../../simulator/plain-data.ts'
import type { Context, ProcessId, SimulatorMessage } from '../../simulator/process.ts'
import type { HttpRequest, HttpResponse } from '../api/http.ts'
import type { CancelMessage, RequestMessage, ResponseMessage } from '../api/messages.ts'
import { isStatus } from '../api/status.ts'
import { describeGenericFailure } from './generic-failure.ts'
import type { PendingRequestList, Waiter } from './pending-requests.ts'
import {
  addPending,
  earliestDeadline,
  findPending,
  hasInFlightRequests,
  hasNoPendingRequests,
  isReflectorWaiter,
  NO_DEADLINE,
  NOT_SENT,
  PendingRequest,
  removePending,
  takePending,
} from './pending-requests.ts'
import type { ApiResult, FailureStatus, RequestEffect, TransportReason } from './requests.ts'

/**
 * The sender of a request. A process can have several identities, because each controller has a separate
 * service account and rate limit.
 */
export interface Identity {
  readonly user: string
  readonly userAgent: string
  /** Multipliers for the default QPS and burst limits. */
  readonly rateLimitFactors?: { readonly qps: number; readonly burst: number }
}

/** Options that all instances of a component share as one object. */
export interface TransportOptions {
  readonly userAgent: string
  /** Headers added to every request, such as a bearer token. */
  readonly headers?: Readonly<Record<string, string>>
  /** The maximum requests per second for each identity. Unlimited if omitted. */
  readonly qps?: number
  readonly burst?: number
  /**
   * Dials a new connection whenever no request is pending. Models command-line programs, which reconnect on
   * each invocation.
   */
  readonly redials?: boolean
}

export interface TransportState extends PendingRequestList {
  address: Address
  /** The server of the current or most recent connection. */
  server: ProcessId
  /** True if a request was sent on a connection that isn't known to be lost. */
  dialed: boolean
  readonly user: string
  readonly options: TransportOptions
  nextId: number
  /** When the timeout sweep runs next, or 0 if none is scheduled. */
  sweepAt: number
  /**
   * When the token bucket of the default identity will be full. `fullAtByUserAgent` tracks the other
   * identities.
   */
  fullAt: number
  readonly fullAtByUserAgent: Map<string, number>
  /** True once the server has responded on the current connection. */
  connected: boolean
  /**
   * When dialing started: the time of the last request that needed a connection while no other request was
   * pending.
   */
  dialedAt: number
}

export type TransportMessage =
  | { readonly type: 'client-sweep' }
  | { readonly type: 'client-send'; readonly id: number }

/** A request that failed without a response. */
export interface RequestFailure {
  readonly id: number
  readonly waiter: Waiter
  readonly status: FailureStatus
}

/** How long a request takes to fail if there is no server behind the address. */
const CONNECTION_REFUSED_DELAY = micros(1_000)
/**
 * A dial that fails within this time was refused. A slower failure means that the host is down, and is
 * reported as a timeout.
 */
const DIAL_TIMEOUT_THRESHOLD_MICROS = 5_000_000
/** Slightly longer than the apiserver's 60 s request timeout, by which a live apiserver always responds. */
const DEFAULT_TIMEOUT_MICROS = 61_000_000
const MAX_RETRIES = 10

/**
 * Advances the next request ID past the current time, so that a response to a request made before a restart
 * cannot match a new request.
 */
export function startTransport(state: TransportState, context: Context): void {
  if (state.nextId <= context.now) state.nextId = context.now + 1
}

/** Sends a request, subject to the rate limit, and returns its ID. */
export function sendRequest(
  state: TransportState,
  waiter: Waiter,
  { method, path, query, headers, body, timeoutMicros = DEFAULT_TIMEOUT_MICROS }: RequestEffect,
  context: Context,
  identity?: Identity,
): number {
  const id = state.nextId++
  const { user } = identity ?? state
  const { userAgent } = identity ?? state.options
  // An established connection needs no dialing, so the check for pending requests is skipped.
  const redials = state.options.redials === true
  if ((redials || !state.connected) && hasNoPendingRequests(state)) {
    state.dialedAt = context.now
    if (redials) {
      state.connected = false
      state.dialed = false
    }
  }
  const mergedHeaders = Object.freeze({ 'user-agent': userAgent, ...state.options.headers, ...headers })
  // Freeze each part here, so that the simulator doesn't have to traverse the message generically.
  deepFreeze(query)
  const request: HttpRequest = Object.freeze(
    body === undefined
      ? { method, path, query, headers: mergedHeaders }
      : { method, path, query, headers: mergedHeaders, body: deepFreeze(body) },
  )
  const message: RequestMessage = Object.freeze({ type: 'request', id, user, request })
  const delayMicros = reserveToken(state, identity, context.now)
  const deadline = context.now + delayMicros + timeoutMicros
  const seq = delayMicros === 0 ? writeRequest(state, message, context) : NOT_SENT
  addPending(state, new PendingRequest(waiter, message, seq, deadline, timeoutMicros))
  if (delayMicros > 0) scheduleSend(id, delayMicros, context)
  scheduleSweep(state, deadline, context)
  return id
}

function scheduleSend(id: number, delayMicros: number, context: Context): void {
  const message: TransportMessage = { type: 'client-send', id }
  context.timer(micros(delayMicros), message, { continues: true })
}

const DEFAULT_RATE_LIMIT_FACTORS = Object.freeze({ qps: 1, burst: 1 })

/** Takes a token from the rate limiter's bucket. Returns how long the request must wait, in microseconds. */
function reserveToken(state: TransportState, identity: Identity | undefined, now: number): number {
  const { qps, burst = 1 } = state.options
  if (qps === undefined) return 0
  const { rateLimitFactors = DEFAULT_RATE_LIMIT_FACTORS } = identity ?? {}
  const interval = Math.round(1_000_000 / (qps * rateLimitFactors.qps))
  const previousFullAt =
    identity === undefined ? state.fullAt : (state.fullAtByUserAgent.get(identity.userAgent) ?? 0)
  const fullAt = Math.max(previousFullAt, now)
  if (identity === undefined) state.fullAt = fullAt + interval
  else state.fullAtByUserAgent.set(identity.userAgent, fullAt + interval)
  // The bucket gains a token per interval, so it has its first one `capacity - 1` intervals before `fullAt`.
  const capacity = burst * rateLimitFactors.burst
  return Math.max(0, fullAt - now - (capacity - 1) * interval)
}

/**
 * Sends a request that was delayed by the rate limit or by Retry-After. Does nothing if it was canceled or
 * already sent.
 */
export function transmit(state: TransportState, id: number, context: Context): void {
  const pending = findPending(state, id)
  if (pending === null || pending.seq !== NOT_SENT) return
  pending.seq = writeRequest(state, pending.message, context)
  if (pending.deadline !== NO_DEADLINE) return
  pending.deadline = context.now + pending.timeoutMicros
  scheduleSweep(state, pending.deadline, context)
}

/** Writes a request to the connection and returns its `seq`. */
function writeRequest(state: TransportState, message: RequestMessage, context: Context): number {
  if (typeof state.address === 'object' && state.address.servers.length === 0) {
    // No server exists to refuse the connection, so the client sends itself the reset.
    const reset: SimulatorMessage = { type: 'reset', peer: state.server, upTo: Number.MAX_SAFE_INTEGER }
    return context.timer(CONNECTION_REFUSED_DELAY, reset, { continues: true })
  }
  const expired = context.impairment('certificate-expired') !== undefined
  const outgoing: RequestMessage = expired ? { ...message, certificate: 'expired' } : message
  return context.send(ensureConnected(state, context), outgoing)
}

/** Dials if there is no connection, and returns the connected server. */
export function ensureConnected(state: TransportState, context: Context): ProcessId {
  if (!state.dialed) {
    state.server = context.dial(state.address)
    state.dialed = true
  }
  return state.server
}

/** Removes a pending request, and notifies the server if it was already sent. */
export function cancelRequest(state: TransportState, id: number, context: Context): void {
  const pending = forgetRequest(state, id)
  const message: CancelMessage = { type: 'cancel', id }
  if (pending !== null && pending.seq !== NOT_SENT) context.send(state.server, message)
}

/** Removes a pending request without notifying the server. Returns null if it is not pending. */
export function forgetRequest(state: TransportState, id: number): PendingRequest | null {
  const pending = findPending(state, id)
  if (pending !== null) removePending(state, pending)
  return pending
}

/** Returns the recipient of a response, or null if the request is no longer pending or will be retried. */
export function receiveResponse(
  state: TransportState,
  { id, response }: ResponseMessage,
  context: Context,
): Waiter | null {
  const pending = findPending(state, id)
  if (pending === null) return null
  state.connected = true
  const { status } = response
  const delay = retryDelay(pending, response)
  if (delay !== null) {
    pending.seq = NOT_SENT
    pending.attempt++
    pending.deadline = NO_DEADLINE
    scheduleSend(id, delay, context)
    return null
  }
  const { waiter } = pending
  // An established watch stays pending, without a deadline, so that its events can be routed.
  const isEstablishedWatch = status === 200 && isReflectorWaiter(waiter) && waiter.verb === 'watch'
  if (isEstablishedWatch) pending.deadline = NO_DEADLINE
  else removePending(state, pending)
  return waiter
}

/** Returns the response's Retry-After in microseconds, or null if the request must not be retried. */
function retryDelay(pending: PendingRequest, response: HttpResponse): number | null {
  if (response.status !== 429 && response.status < 500) return null
  const header = response.headers['retry-after']
  if (header === undefined || pending.attempt > MAX_RETRIES) return null
  const seconds = Number(header)
  return Number.isInteger(seconds) && seconds >= 0 ? seconds * 1_000_000 : null
}

/**
 * Fails the requests that were sent on a lost connection, in order. `lastSentSeq` is the sequence number of
 * the last message sent on that connection.
 */
export function failInFlightRequests(
  state: TransportState,
  lastSentSeq: number,
  now: number,
): RequestFailure[] {
  const dialFailureReason =
    now - state.dialedAt > DIAL_TIMEOUT_THRESHOLD_MICROS ? 'DialTimeout' : 'ConnectionRefused'
  const reason = state.connected ? 'ConnectionReset' : dialFailureReason
  state.connected = false
  const failures = failRequests(state, reason, ({ seq }) => seq !== NOT_SENT && seq <= lastSentSeq)
  // Later requests are on a newer connection to the same server.
  state.dialed = hasInFlightRequests(state)
  return failures
}

const NO_FAILURES: readonly RequestFailure[] = Object.freeze([])

/**
 * Fails the requests that have timed out. Schedules another sweep only if a pending request has a deadline.
 */
export function expireRequests(state: TransportState, context: Context): readonly RequestFailure[] {
  if (state.sweepAt === 0 || context.now < state.sweepAt) return NO_FAILURES
  state.sweepAt = 0
  const earliest = earliestDeadline(state)
  if (earliest === NO_DEADLINE) return NO_FAILURES
  if (earliest > context.now) {
    scheduleSweep(state, earliest, context)
    return NO_FAILURES
  }
  const isTimedOut = ({ deadline }: PendingRequest): boolean =>
    deadline !== NO_DEADLINE && deadline <= context.now
  const failures = failRequests(state, 'ClientTimeout', isTimedOut)
  for (const { id } of failures) context.send(state.server, { type: 'cancel', id } as CancelMessage)
  const next = earliestDeadline(state)
  if (next !== NO_DEADLINE) scheduleSweep(state, next, context)
  return failures
}

function scheduleSweep(state: TransportState, deadline: number, context: Context): void {
  if (state.sweepAt !== 0 && state.sweepAt <= deadline) return
  state.sweepAt = deadline
  context.timer(micros(deadline - context.now), { type: 'client-sweep' })
}

function failRequests(
  state: TransportState,
  reason: TransportReason,
  predicate: (pending: PendingRequest) => boolean,
): RequestFailure[] {
  const { address, connected } = state
  const server = typeof address === 'string' ? address : address.name
  return takePending(state, predicate).map(({ id, waiter, message }) => {
    return { id, waiter, status: buildTransportFailure(reason, server, message.request, connected) }
  })
}

/** Uses the error messages of Go's net/http. */
function buildTransportFailure(
  reason: TransportReason,
  server: string,
  request: HttpRequest,
  connected: boolean,
): FailureStatus {
  const verb = request.method.charAt(0) + request.method.slice(1).toLowerCase()
  const address = /:\d+$/.test(server) ? server : `${server}:6443`
  const timeoutError = connected
    ? 'context deadline exceeded'
    : 'net/http: request canceled while waiting for connection'
  const errorMessages: Readonly<Record<TransportReason, string>> = {
    ConnectionRefused: `dial tcp ${address}: connect: connection refused`,
    ConnectionReset: 'http2: client connection lost',
    DialTimeout: `dial tcp ${address}: i/o timeout`,
    ClientTimeout: `${timeoutError} (Client.Timeout exceeded while awaiting headers)`,
  }
  const message = `${verb} "https://${address}${request.path}": ${errorMessages[reason]}`
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code: 0 }
}

/** Converts an HTTP response to the result that a task receives. */
export function toApiResult({ status: code, headers, body }: HttpResponse): ApiResult<unknown> {
  const result: ApiResult<unknown> =
    code < 400
      ? { ok: true, object: body }
      : { ok: false, status: isStatus(body) ? body : buildGenericFailure(code, body) }
  const { warning } = headers
  return warning === undefined ? result : { ...result, warnings: parseWarningHeader(warning) }
}

/** Extracts the messages from a `Warning` header of the form `299 - "text", 299 - "text"`. */
export const parseWarningHeader = (header: string): readonly string[] =>
  Array.from(header.matchAll(/299 - ("(?:[^"\\]|\\.)*")/g), ([, text = '""']) => JSON.parse(text) as string)

function buildGenericFailure(code: number, body: unknown): FailureStatus {
  const failure = describeGenericFailure(code, body)
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', ...failure, code }
}
