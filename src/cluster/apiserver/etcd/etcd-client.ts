// The apiserver's calls to etcd. Models go.etcd.io/etcd/client/v3 (retry.go and retry_interceptor.go): a call waits until a
// connection is ready, a read is retried on the next member, and a write that may have been proposed is never sent again.
// Leaves out the 25 ms backoff between retries.

import { IdMap } from '../../../simulator/collections/id-map.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, ProcessId, Reset } from '../../../simulator/process.ts'
import type { TaskTable, Token } from '../../../simulator/task.ts'
import { getMachineAddress } from '../../api/machine-names.ts'
import type { EtcdOp, EtcdRequest, EtcdResponse, OpResult } from '../../etcd/messages.ts'
import { DEADLINE_EXCEEDED } from '../http/failures.ts'
import { REQUEST_TIMEOUT_MICROS, WRITE_TIMEOUT_MICROS } from '../http/timeouts.ts'
import type { EtcdBalancer } from './etcd-connections.ts'
import { createBalancer, pickMember } from './etcd-connections.ts'

/** `defaultUnaryMaxRetries` in etcd's client. */
const MAX_ATTEMPTS = 100
/**
 * Longer than the API request timeout, so that a stalled read is reported as a request timeout instead of an
 * etcd error.
 */
const READ_TIMEOUT_MICROS = REQUEST_TIMEOUT_MICROS + seconds(1)
/** Linux's default ephemeral port range, used for the local address in error messages. */
const FIRST_EPHEMERAL_PORT = 32_768
const EPHEMERAL_PORT_COUNT = 28_232

const TRANSPORT_ERROR = 'rpc error: code = Unavailable desc = '
/** The prefixes of the errors that have the gRPC code `Unavailable`. */
const UNAVAILABLE_ERRORS = [
  TRANSPORT_ERROR,
  'etcdserver: request timed out',
  'etcdserver: leader changed',
  'etcdserver: no leader',
]

interface PendingCall {
  readonly op: EtcdOp
  /** Names the round-robin rotation that picks the member. If undefined, the key's resource determines it. */
  readonly client: string | undefined
  /** Identifies the task to resume with the result. */
  readonly token: Token
  /** The `context.cause` at the start of the call, which links a retry to its origin in the trace. */
  readonly cause: number
  readonly deadline: number
  attempts: number
  /** Null while the call waits for a connection. */
  member: ProcessId | null
}

export interface EtcdClientState extends EtcdBalancer {
  nextId: number
  /** Keyed by request id, oldest first. */
  readonly calls: IdMap<PendingCall>
  /** When the next deadline timer fires, or null if none is set. */
  deadlineTimerAt: number | null
}

/** A write that failed may have been stored anyway. */
export type EtcdCallResult =
  | { readonly ok: true; readonly revision: number; readonly result: OpResult }
  | { readonly ok: false; readonly error: string }

export interface EtcdDeadlineTimer {
  readonly type: 'etcd-deadline'
}

/** The part of the apiserver's state that the etcd client uses. */
interface ClientOwner {
  readonly etcd: EtcdClientState
  readonly tasks: TaskTable
}

/** Resumes the task that made a call. */
type Resolve<S extends ClientOwner> = (
  state: S,
  token: Token,
  result: EtcdCallResult,
  context: Context,
) => void

export const createEtcdClientState = (
  members: readonly ProcessId[],
  isConnected: boolean,
): EtcdClientState => ({
  ...createBalancer(members, isConnected),
  nextId: 1,
  calls: new IdMap(),
  deadlineTimerAt: null,
})

export const nextEtcdId = (etcd: EtcdClientState): number => etcd.nextId++

/**
 * Starts a call, which fails with `DEADLINE_EXCEEDED` unless it completes within `timeoutMicros`.
 * @param client names the round-robin rotation that picks the member (see `pickMember`)
 */
export function callEtcd(
  etcd: EtcdClientState,
  op: EtcdOp,
  token: Token,
  context: Context,
  timeoutMicros = op.op === 'range' ? READ_TIMEOUT_MICROS : WRITE_TIMEOUT_MICROS,
  client?: string,
): void {
  const deadline = context.now + timeoutMicros
  send(
    etcd,
    { op: deepFreeze(op), client, token, cause: context.cause, deadline, attempts: 0, member: null },
    context,
  )
  armDeadlineTimer(etcd, deadline, context)
}

const isCallerRunning = (tasks: TaskTable, { token }: PendingCall): boolean =>
  tasks.running.get(token.task) !== undefined

function keyOf(op: EtcdOp): string {
  if (op.op === 'txn') return op.success[0]?.key ?? ''
  return 'key' in op ? op.key : ''
}

function send(etcd: EtcdClientState, call: PendingCall, context: Context): void {
  const id = nextEtcdId(etcd)
  call.member = pickMember(etcd, keyOf(call.op), call.client) ?? null
  etcd.calls.set(id, call)
  if (call.member === null) return
  call.attempts++
  const request: EtcdRequest = { type: 'etcd-request', id, request: call.op }
  const timeoutMicros = call.deadline - context.now
  context.send(
    call.member,
    Object.freeze(timeoutMicros < WRITE_TIMEOUT_MICROS ? { ...request, within: timeoutMicros } : request),
  )
}

/**
 * Removes the matching calls. Passes each one whose task is still running to `visit`, with `context.cause`
 * set to the call's original cause.
 */
function takeCalls(
  { etcd, tasks }: ClientOwner,
  matches: (call: PendingCall) => boolean,
  context: Context,
  visit: (call: PendingCall) => void,
): void {
  const { cause } = context
  for (const [id, call] of [...etcd.calls]) {
    if (!matches(call)) continue
    etcd.calls.delete(id)
    context.cause = call.cause
    if (isCallerRunning(tasks, call)) visit(call)
  }
  context.cause = cause
}

/** Sends the calls that were waiting for a connection. */
export function sendWaitingCalls(state: ClientOwner, context: Context): void {
  takeCalls(
    state,
    (call) => call.member === null,
    context,
    (call) => send(state.etcd, call, context),
  )
}

export function handleEtcdResponse<S extends ClientOwner>(
  state: S,
  { id, revision, result, error }: EtcdResponse,
  context: Context,
  resolve: Resolve<S>,
): void {
  const call = state.etcd.calls.get(id)
  if (call === undefined) return
  state.etcd.calls.delete(id)
  if (result !== null) resolve(state, call.token, { ok: true, revision, result }, context)
  else if (isCallerRunning(state.tasks, call))
    retryOrFail(state, call, error ?? 'etcdserver: empty response', context, resolve)
}

function isSafeToRetry({ op }: EtcdOp, error: string): boolean {
  // A member returns this error only if it had no leader to propose the write to.
  if (error === DEADLINE_EXCEEDED) return true
  const isRepeatable = op === 'range' || op === 'lease-grant' || op === 'lease-keepalive'
  return isRepeatable && UNAVAILABLE_ERRORS.some((prefix) => error.startsWith(prefix))
}

function retryOrFail<S extends ClientOwner>(
  state: S,
  call: PendingCall,
  error: string,
  context: Context,
  resolve: Resolve<S>,
): void {
  const canRetry = call.attempts < MAX_ATTEMPTS && context.now < call.deadline
  if (canRetry && isSafeToRetry(call.op, error)) send(state.etcd, call, context)
  else resolve(state, call.token, { ok: false, error }, context)
}

/**
 * Builds gRPC's error for a lost connection. `silent` means that the peer vanished without closing it.
 * `upTo`, a message sequence number, serves only to vary the local port.
 */
function describeReset({ peer, upTo, silent, unresponsive }: Reset, context: Context): string {
  if (unresponsive === true) return 'keepalive ping failed to receive ACK within timeout'
  if (silent !== true) return 'error reading from server: EOF'
  const localAddress = `${getMachineAddress(context.host)}:${FIRST_EPHEMERAL_PORT + (upTo % EPHEMERAL_PORT_COUNT)}`
  return `error reading from server: read tcp ${localAddress}->${getMachineAddress(peer)}:2379: read: connection timed out`
}

/** Retries or fails the calls on a connection that has closed. */
export function abortCalls<S extends ClientOwner>(
  state: S,
  reset: Reset,
  context: Context,
  resolve: Resolve<S>,
): void {
  const error = TRANSPORT_ERROR + describeReset(reset, context)
  takeCalls(
    state,
    (call) => call.member === reset.peer,
    context,
    (call) => retryOrFail(state, call, error, context, resolve),
  )
}

function armDeadlineTimer(etcd: EtcdClientState, deadline: number, context: Context): void {
  if (etcd.deadlineTimerAt !== null && etcd.deadlineTimerAt <= deadline) return
  etcd.deadlineTimerAt = deadline
  const timer: EtcdDeadlineTimer = { type: 'etcd-deadline' }
  context.timer(micros(deadline - context.now), timer)
}

/** Fails the calls whose deadline has passed. */
export function expireCalls<S extends ClientOwner>(state: S, context: Context, resolve: Resolve<S>): void {
  const { etcd } = state
  if (etcd.deadlineTimerAt === null || context.now < etcd.deadlineTimerAt) return
  etcd.deadlineTimerAt = null
  takeCalls(
    state,
    (call) => call.deadline <= context.now,
    context,
    (call) => resolve(state, call.token, { ok: false, error: DEADLINE_EXCEEDED }, context),
  )
  for (const call of etcd.calls.values()) armDeadlineTimer(etcd, call.deadline, context)
}
