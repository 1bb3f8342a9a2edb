// Elects a leader among replicas using a Lease, which the leader must keep renewing. Models
// client-go/tools/leaderelection with a LeaseLock. Coordinated leader election is not modeled.

import { formatMicroTime } from '../../linux/encodings/time.ts'
import { micros } from '../../simulator/micros.ts'
import type { Context, Delivery } from '../../simulator/process.ts'
import { exitCleanly } from '../../simulator/process.ts'
import type { Task, TaskState } from '../../simulator/task.ts'
import { logLeaseAcquired } from '../api/component-container.ts'
import { hashText } from '../api/formats/hash-text.ts'
import type { Draft, Lease } from '../api/objects.ts'
import { LEASES } from '../api/resources.ts'
import type { EventDraft } from './event-recorder.ts'
import type { ApiResult } from './requests.ts'
import { api, failedWith } from './requests.ts'

export interface LeaderElectionState {
  readonly namespace: string
  readonly name: string
  readonly identity: string
  leading: boolean
  /** True while an attempt to acquire or renew the Lease is in progress. */
  attempting: boolean
  /** Why the process is about to exit, or null if it isn't. */
  stopping: 'lease-lost' | 'terminated' | null
  /**
   * The last observed Lease. `observedAt` is the local time at which it was seen to change, because
   * timestamps from other hosts aren't trusted.
   */
  observed: Lease | null
  observedAt: number
  /** The leader steps down if it has not renewed the Lease by this time. */
  renewDeadline: number
}

export interface LeaderElectionDelegate<S> {
  /**
   * client-go's `ReleaseOnCancel`. If true, tries to release the Lease first, which can delay
   * `onStoppedLeading` until the request times out.
   */
  readonly releaseOnCancel?: boolean
  state(state: S): LeaderElectionState
  /** Starts one of `leaderElectionTasks` on the process's `TaskRunner`. */
  startTask(state: S, name: string, args: readonly unknown[], context: Context): void
  recordEvent(state: S, draft: EventDraft, context: Context): void
  onStartedLeading(state: S, context: Context): void
  onStoppedLeading(state: S, context: Context): void
}

type ElectionMessage = { readonly type: 'election-attempt' } | { readonly type: 'election-deadline' }

export const LEASE_SECONDS = 15
const RENEW_DEADLINE_MICROS = 10_000_000
const RETRY_MICROS = 2_000_000
const JITTER_FACTOR = 1.2
const REQUEST_TIMEOUT_MICROS = RENEW_DEADLINE_MICROS / 2
const ATTEMPT_TASK = 'leader-election/attempt'
const RELEASE_TASK = 'leader-election/release'

/**
 * Builds a Lease holder identity from the hostname and a UUID.
 * @param nonce a value that differs each time the process starts
 */
export function createHolderIdentity(host: string, nonce: string): string {
  const digits = hashText(`${host} ${nonce}`, 4)
  // Inserts the dashes of a UUID, and sets its version digit (4) and variant digit (a).
  return `${host}_${digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-')}`
}

export function createLeaderElectionState(
  namespace: string,
  name: string,
  identity: string,
): LeaderElectionState {
  const config = { namespace, name, identity }
  return {
    ...config,
    leading: false,
    attempting: false,
    stopping: null,
    observed: null,
    observedAt: 0,
    renewDeadline: 0,
  }
}

/**
 * `acquired` is true if the attempt acquired or renewed the Lease. `lease` is the current Lease, if known.
 */
interface AttemptResult {
  readonly acquired: boolean
  readonly lease: Lease | null
}

export class LeaderElection<S> {
  private readonly delegate: LeaderElectionDelegate<S>

  constructor(delegate: LeaderElectionDelegate<S>) {
    this.delegate = delegate
  }

  start(state: S, context: Context): void {
    this.attempt(state, context)
  }

  /** Handles SIGTERM: a leader releases its Lease, so that its successor doesn't wait for it to expire. Then exits. */
  terminate(state: S, context: Context): void {
    const election = this.delegate.state(state)
    if (!election.leading) return exitCleanly(context)
    this.stepDown(election, context)
    this.startRelease(state, 'terminated', context)
  }

  /** Returns true if the delivery was an election timer. */
  handle(state: S, delivery: Delivery, context: Context): boolean {
    const { type } = delivery.message as ElectionMessage
    if (type === 'election-attempt') this.attempt(state, context)
    else if (type === 'election-deadline') this.checkDeadline(state, context)
    else return false
    return true
  }

  /** Call this when any task finishes. Returns true if it was one of `leaderElectionTasks`. */
  handleTaskFinished(state: S, task: TaskState, result: unknown, context: Context): boolean {
    if (task.name === RELEASE_TASK) {
      if (this.delegate.state(state).stopping === 'terminated') exitCleanly(context)
      else this.delegate.onStoppedLeading(state, context)
      return true
    }
    if (task.name !== ATTEMPT_TASK) return false
    const { acquired, lease } = result as AttemptResult
    const election = this.delegate.state(state)
    if (election.stopping !== null) return true
    election.attempting = false
    if (lease !== null && lease.metadata.resourceVersion !== election.observed?.metadata.resourceVersion) {
      election.observed = lease
      election.observedAt = context.now
    }
    if (acquired && lease !== null) this.handleAcquired(state, election, lease, context)
    else this.checkDeadline(state, context)
    // Candidates add jitter so that they don't all compete at the same instant when the Lease expires.
    const delay = election.leading ? RETRY_MICROS : RETRY_MICROS * (1 + JITTER_FACTOR * context.random())
    context.timer(micros(delay), { type: 'election-attempt' })
    return true
  }

  private attempt(state: S, context: Context): void {
    const election = this.delegate.state(state)
    if (election.attempting || election.stopping !== null) return
    election.attempting = true
    const { namespace, name, identity, observed, observedAt } = election
    const snapshot: ElectionSnapshot = {
      namespace,
      name,
      identity,
      observed,
      observedAt,
      now: context.now,
      clock: context.clock,
    }
    this.delegate.startTask(state, ATTEMPT_TASK, [snapshot], context)
  }

  private handleAcquired(state: S, election: LeaderElectionState, lease: Lease, context: Context): void {
    election.renewDeadline = context.now + RETRY_MICROS + RENEW_DEADLINE_MICROS
    context.timer(micros(RETRY_MICROS + RENEW_DEADLINE_MICROS), { type: 'election-deadline' })
    if (election.leading) return
    election.leading = true
    const { name, identity } = election
    context.cause = context.trace({ type: 'leadership', lease: name, leader: true, holder: identity })
    logLeaseAcquired(name, context)
    // Upstream also records an Event for a cluster's first leader. That write would change the generated names and
    // the Pod placement in every history, and the commands in saved sessions refer to those names.
    if (lease.spec.leaseTransitions !== 0) {
      const message = `${identity} became leader`
      this.delegate.recordEvent(
        state,
        { object: lease, type: 'Normal', reason: 'LeaderElection', message },
        context,
      )
    }
    this.delegate.onStartedLeading(state, context)
  }

  private checkDeadline(state: S, context: Context): void {
    const election = this.delegate.state(state)
    if (!election.leading || context.now < election.renewDeadline) return
    this.stepDown(election, context)
    if (this.delegate.releaseOnCancel === true) this.startRelease(state, 'lease-lost', context)
    else this.delegate.onStoppedLeading(state, context)
  }

  private stepDown(election: LeaderElectionState, context: Context): void {
    election.leading = false
    const holder = election.observed?.spec.holderIdentity ?? ''
    context.cause = context.trace({ type: 'leadership', lease: election.name, leader: false, holder })
  }

  private startRelease(state: S, reason: LeaderElectionState['stopping'], context: Context): void {
    const election = this.delegate.state(state)
    election.stopping = reason
    this.delegate.startTask(
      state,
      RELEASE_TASK,
      [election.namespace, election.name, election.identity],
      context,
    )
  }
}

interface ElectionSnapshot {
  readonly namespace: string
  readonly name: string
  readonly identity: string
  readonly observed: Lease | null
  readonly observedAt: number
  readonly now: number
  /** This machine's wall clock, used only for the timestamps written to the Lease. */
  readonly clock: number
}

/** Spread these into the process's task functions. */
export const leaderElectionTasks = { [ATTEMPT_TASK]: tryAcquireOrRenew, [RELEASE_TASK]: release } as const

const REQUEST_OPTIONS = { timeoutMicros: REQUEST_TIMEOUT_MICROS } as const

function* tryAcquireOrRenew(snapshot: ElectionSnapshot): Task<AttemptResult> {
  const { observed } = snapshot
  // Fast path: a leader with a valid Lease updates its cached copy, which takes one request unless there is a
  // conflict.
  if (
    observed !== null &&
    holderOf(observed) === snapshot.identity &&
    !isExpired(observed, snapshot, observed)
  ) {
    const renewed = yield* api.update(LEASES, buildRenewedLease(observed, snapshot), REQUEST_OPTIONS)
    if (renewed.ok) return { acquired: true, lease: renewed.object }
  }
  const result = yield* api.get(LEASES, snapshot.namespace, snapshot.name, REQUEST_OPTIONS)
  if (!result.ok) {
    if (!failedWith(result, 'NotFound')) return { acquired: false, lease: null }
    return toAttemptResult(yield* api.create(LEASES, buildInitialLease(snapshot), REQUEST_OPTIONS), null)
  }
  const lease = result.object
  const holder = holderOf(lease)
  if (holder !== '' && holder !== snapshot.identity && !isExpired(lease, snapshot, observed))
    return { acquired: false, lease }
  return toAttemptResult(
    yield* api.update(LEASES, buildRenewedLease(lease, snapshot), REQUEST_OPTIONS),
    lease,
  )
}

/** Clears the holder, so that the next candidate doesn't have to wait for the Lease to expire. */
function* release(namespace: string, name: string, identity: string): Task<null> {
  const current = yield* api.get(LEASES, namespace, name, REQUEST_OPTIONS)
  if (!current.ok || holderOf(current.object) !== identity) return null
  const spec = { ...current.object.spec, holderIdentity: '', leaseDurationSeconds: 1 }
  yield* api.update(LEASES, { ...current.object, spec }, REQUEST_OPTIONS)
  return null
}

function toAttemptResult(result: ApiResult<Lease>, previousLease: Lease | null): AttemptResult {
  return result.ok ? { acquired: true, lease: result.object } : { acquired: false, lease: previousLease }
}

const holderOf = (lease: Lease): string => lease.spec.holderIdentity ?? ''

/** A Lease is valid for its full duration from the time it was last observed to change. */
function isExpired(lease: Lease, snapshot: ElectionSnapshot, observed: Lease | null): boolean {
  const unchanged = lease.metadata.resourceVersion === observed?.metadata.resourceVersion
  const durationMicros = (lease.spec.leaseDurationSeconds ?? LEASE_SECONDS) * 1_000_000
  return unchanged && snapshot.observedAt + durationMicros < snapshot.now
}

function buildInitialLease(snapshot: ElectionSnapshot): Draft<Lease> {
  const time = formatMicroTime(snapshot.clock)
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { namespace: snapshot.namespace, name: snapshot.name },
    spec: {
      holderIdentity: snapshot.identity,
      leaseDurationSeconds: LEASE_SECONDS,
      acquireTime: time,
      renewTime: time,
      leaseTransitions: 0,
    },
  }
}

function buildRenewedLease(lease: Lease, snapshot: ElectionSnapshot): Lease {
  const time = formatMicroTime(snapshot.clock)
  const isHolder = holderOf(lease) === snapshot.identity
  const transitions = lease.spec.leaseTransitions ?? 0
  return {
    ...lease,
    spec: {
      holderIdentity: snapshot.identity,
      leaseDurationSeconds: LEASE_SECONDS,
      acquireTime: isHolder ? (lease.spec.acquireTime ?? time) : time,
      renewTime: time,
      leaseTransitions: isHolder ? transitions : transitions + 1,
    },
  }
}
