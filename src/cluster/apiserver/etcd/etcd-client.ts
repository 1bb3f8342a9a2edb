// The apiserver's client of etcd: one member at a time, and the next one when it is gone or silent.
// Models etcd's clientv3 as the apiserver uses it. Departures: it stays on one member instead of spreading its calls,
// gives up a silent member after 8 s instead of 40 s, and tells its caller when trying a transaction again is safe.

import { IdMap } from '../../../kernel/collections/id-map.ts'
import type { Micros } from '../../../kernel/micros.ts'
import { milliseconds } from '../../../kernel/micros.ts'
import { deepFreeze } from '../../../kernel/plain-data.ts'
import type { Context, ProcessId } from '../../../kernel/process.ts'
import type { Outcome, Token } from '../../../kernel/task.ts'
import type { EtcdOp, EtcdRequest, EtcdResponse, OpResult } from '../../etcd/messages.ts'

/** A member answers within 7 s, if only to say that it timed out; one that is silent for longer is gone. */
const SILENCE_MICROS = milliseconds(8_000)
/** `--etcd-healthcheck-timeout` */
const HEALTH_MICROS = milliseconds(2_000)
const FIRST_BACKOFF_MICROS = milliseconds(1_000)
const LONGEST_BACKOFF_MICROS = milliseconds(16_000)
const MAX_ATTEMPTS = 6
/** The time for which a read is asked again, `--request-timeout`. Nobody waits for its answer any longer. */
const READ_MICROS = milliseconds(60_000)

const NO_MEMBER =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: connect: connection refused"'
const BROKEN = 'rpc error: code = Unavailable desc = error reading from server: EOF'

interface PendingCall {
  readonly op: EtcdOp
  readonly token: Token
  readonly member: ProcessId
  readonly sentSeq: number
  readonly sentAt: Micros
  /** The time of its first attempt. */
  readonly askedAt: Micros
  readonly cause: number
  readonly attempt: number
  /** The newest Raft term known when it was sent. */
  readonly term: number
}

/** A member on which the apiserver no longer counts, for all messages up to `upTo`. */
export interface LostMember {
  readonly member: ProcessId
  /** The number of a message. */
  readonly upTo: number
  /** The member may still run, so it is notified that the watches have ended. */
  readonly silent: boolean
}

interface Outage {
  readonly until: number
  readonly backoff: number
}

export interface EtcdClientState {
  readonly members: readonly ProcessId[]
  current: number
  nextId: number
  /** The newest Raft term that a member has mentioned. */
  term: number
  /** The id of the cluster that has answered; null: none has. */
  cluster: string | null
  /** Keyed by id, oldest first. */
  readonly calls: IdMap<PendingCall>
  readonly outages: Record<string, Outage>
  silenceArmed: boolean
}

/** `ambiguous`: the transaction may have been applied, or may yet be. */
export type EtcdAnswer =
  | { readonly ok: true; readonly revision: number; readonly result: OpResult }
  | { readonly ok: false; readonly error: string; readonly ambiguous: boolean }

export interface EtcdSilenceTimer {
  readonly type: 'etcd-silence'
}

/** The process that this is part of. */
interface Owner {
  readonly etcd: EtcdClientState
}

/** The callback that hands an answer to the process that made the call. */
export type Resolve<S extends Owner> = (state: S, token: Token, answer: EtcdAnswer, context: Context) => void

export function etcdClientState(members: readonly ProcessId[]): EtcdClientState {
  return {
    members,
    current: 0,
    nextId: 1,
    term: 0,
    cluster: null,
    calls: new IdMap(),
    outages: {},
    silenceArmed: false,
  }
}

/** Sends a call; its answer comes later, unless no member can be reached. */
export function callEtcd(
  etcd: EtcdClientState,
  op: EtcdOp,
  token: Token,
  context: Context,
  within?: number,
): Outcome {
  const failure = send(etcd, op, token, context, 0, context.now, within)
  return failure === null ? 'pending' : { value: failure }
}

function send(
  etcd: EtcdClientState,
  op: EtcdOp,
  token: Token,
  context: Context,
  attempt: number,
  askedAt: Micros,
  within?: number,
): EtcdAnswer | null {
  const member = availableMember(etcd, context.now)
  if (member === undefined || attempt >= MAX_ATTEMPTS) {
    return {
      ok: false,
      error: member === undefined ? NO_MEMBER : BROKEN,
      ambiguous: attempt > 0 && op.op !== 'range',
    }
  }
  const id = etcd.nextId++
  const { cause, now } = context
  // Frozen part by part, as is all that is sent often: the kernel would have to look at each member for that.
  const bare: EtcdRequest = { type: 'etcd-request', id, request: deepFreeze(op) }
  const request = Object.freeze(within === undefined ? bare : { ...bare, within })
  const sentSeq = context.send(member, request)
  etcd.calls.set(id, { op, token, member, sentSeq, sentAt: now, askedAt, cause, attempt, term: etcd.term })
  watchForSilence(etcd, SILENCE_MICROS, context)
  return null
}

/** The member in use, or the next in order that is not known to be away. */
export function availableMember(etcd: EtcdClientState, now: Micros): ProcessId | undefined {
  for (let i = 0; i < etcd.members.length; i++) {
    const index = (etcd.current + i) % etcd.members.length
    const member = etcd.members[index]
    if (member === undefined) continue
    const outage = etcd.outages[member]
    if (outage !== undefined && outage.until > now) continue
    etcd.current = index
    return member
  }
  return undefined
}

/** True if the health check of etcd fails: no member can be reached, or an answer takes too long. */
export function isEtcdSilent(etcd: EtcdClientState, now: Micros): boolean {
  const [oldest] = etcd.calls.values()
  const isLate = oldest !== undefined && now - oldest.sentAt > HEALTH_MICROS
  return isLate || availableMember(etcd, now) === undefined
}

export function nextEtcdId(etcd: EtcdClientState): number {
  return etcd.nextId++
}

/** False: this is not the cluster that has answered before, so somebody has restored a backup. */
export function isSameCluster(etcd: EtcdClientState, { cluster = '' }: EtcdResponse): boolean {
  etcd.cluster ??= cluster
  return etcd.cluster === cluster
}

export function etcdAnswered<S extends Owner>(
  state: S,
  from: ProcessId,
  message: EtcdResponse,
  context: Context,
  resolve: Resolve<S>,
): void {
  const { etcd } = state
  if (etcd.outages[from] !== undefined) delete etcd.outages[from]
  if (message.raftTerm > etcd.term) etcd.term = message.raftTerm
  const call = etcd.calls.get(message.id)
  if (call === undefined) return
  etcd.calls.delete(message.id)
  if (message.error === null && message.result !== null) {
    resolve(state, call.token, { ok: true, revision: message.revision, result: message.result }, context)
    return
  }
  const error = message.error ?? 'etcdserver: empty answer'
  if (isLeaderLoss(error) || (isTimeout(error) && call.term > 0 && message.raftTerm > call.term)) {
    tryAgain(state, call, error, context, resolve)
    return
  }
  if (isTimeout(error)) preferAnother(etcd, from)
  if (isTimeout(error) && call.op.op === 'range' && context.now - call.askedAt < READ_MICROS) {
    tryAgain(state, { ...call, attempt: 0 }, error, context, resolve)
    return
  }
  resolve(state, call.token, { ok: false, error, ambiguous: false }, context)
}

const isTimeout = (error: string): boolean => error.startsWith('etcdserver: request timed out')

/**
 * A new leader exists, or soon will: the same call will succeed. etcd has these two errors for it; a time-out during which
 * the term has grown means the same, and has the text "possibly due to previous leader failure".
 */
const isLeaderLoss = (error: string): boolean =>
  error === 'etcdserver: leader changed' ||
  error === 'etcdserver: request timed out, possibly due to previous leader failure'

/**
 * Reads are simply sent again, as clientv3 does with all that is safe to repeat. The storage layer has to find out if a
 * transaction was applied.
 */
function tryAgain<S extends Owner>(
  state: S,
  call: PendingCall,
  error: string,
  context: Context,
  resolve: Resolve<S>,
): void {
  const { cause } = context
  context.cause = call.cause
  const failure: EtcdAnswer | null =
    call.op.op === 'range'
      ? send(state.etcd, call.op, call.token, context, call.attempt + 1, call.askedAt)
      : { ok: false, error, ambiguous: true }
  if (failure !== null) resolve(state, call.token, failure, context)
  context.cause = cause
}

/** New calls go to the next member, if this one is in use. */
export function preferAnother(etcd: EtcdClientState, member: ProcessId): void {
  if (etcd.members[etcd.current] === member) etcd.current = (etcd.current + 1) % etcd.members.length
}

/** Ends all calls to a lost member: they get no answer. */
export function etcdMemberLost<S extends Owner>(
  state: S,
  { member, upTo }: LostMember,
  context: Context,
  resolve: Resolve<S>,
): void {
  const { etcd } = state
  const outage = etcd.outages[member]
  // Several refused messages from the same moment count as one failure.
  if (outage === undefined || outage.until <= context.now) {
    const backoff = Math.min(LONGEST_BACKOFF_MICROS, (outage?.backoff ?? FIRST_BACKOFF_MICROS / 2) * 2)
    etcd.outages[member] = { until: context.now + backoff, backoff }
  }
  preferAnother(etcd, member)
  for (const [id, call] of etcd.calls) {
    if (call.member !== member || call.sentSeq > upTo) continue
    etcd.calls.delete(id)
    tryAgain(state, call, BROKEN, context, resolve)
  }
}

/** Finds a member that has been silent for too long. Checks again later while calls are open. */
export function silentMember(etcd: EtcdClientState, context: Context): ProcessId | undefined {
  etcd.silenceArmed = false
  const oldest = oldestCall(etcd)
  if (oldest === undefined) return undefined
  const age = context.now - oldest.sentAt
  if (age >= SILENCE_MICROS) {
    watchForSilence(etcd, SILENCE_MICROS, context)
    // Without another member, the client can only wait.
    return hasAlternative(etcd, oldest.member, context.now) ? oldest.member : undefined
  }
  watchForSilence(etcd, SILENCE_MICROS - age, context)
  return undefined
}

function hasAlternative(etcd: EtcdClientState, silent: ProcessId, now: Micros): boolean {
  return etcd.members.some((member) => member !== silent && (etcd.outages[member]?.until ?? 0) <= now)
}

function oldestCall(etcd: EtcdClientState): PendingCall | undefined {
  for (const call of etcd.calls.values()) return call
  return undefined
}

function watchForSilence(etcd: EtcdClientState, after: number, context: Context): void {
  if (etcd.silenceArmed) return
  etcd.silenceArmed = true
  const timer: EtcdSilenceTimer = { type: 'etcd-silence' }
  context.timer(after as Micros, timer)
}
