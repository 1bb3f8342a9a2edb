// The node's heartbeat Lease. Models the node lease controller of component-helpers, which renews every 10 s
// and refetches the Lease after a failure. Renewals almost always succeed and dominate the work of a large
// idle cluster, so the first attempt normally avoids the overhead of a task.

import { formatMicroTime } from '../../../../linux/encodings/time.ts'
import { shallowMerge } from '../../../../simulator/json.ts'
import { micros, seconds } from '../../../../simulator/micros.ts'
import type { Context, Message } from '../../../../simulator/process.ts'
import type { Task } from '../../../../simulator/task.ts'
import type { Draft, Lease, Node } from '../../../api/objects.ts'
import { LEASES, resourcePath } from '../../../api/resources.ts'
import type { ApiResult } from '../../../client/index.ts'
import { api, failedWith, requests } from '../../../client/index.ts'
import type { LeaseInputs } from '../effects.ts'
import { getLeaseInputs } from '../effects.ts'
import { writeJournal } from '../journal.ts'
import type { KubeletRunner } from '../kubelet-runner.ts'
import { LEASE_TOKEN } from '../kubelet-runner.ts'
import type { KubeletState } from '../kubelet-state.ts'

const API_VERSION = 'coordination.k8s.io/v1'
const LEASE_NAMESPACE = 'kube-node-lease'
const LEASE_DURATION_SECONDS = 40
const RENEW_INTERVAL = seconds(10)
/** Each interval is longer by up to this share. */
const LEASE_JITTER = 0.04
const RENEW_ATTEMPTS = 5
const TICK: Message = Object.freeze({ type: 'node-lease' })

/** Uses `join` because the path is long-lived, and V8 would store a concatenated string as a larger rope. */
export const leasePathOf = (node: string): string => [resourcePath(LEASES, LEASE_NAMESPACE), node].join('/')

/**
 * Renews the Lease now, and again after a random part of the interval. Real machines boot at different times,
 * which spreads their heartbeats, whereas ours all start together.
 */
export function startLeaseLoop(state: KubeletState, context: Context, runner: KubeletRunner): void {
  context.timer(micros(RENEW_INTERVAL * context.random()), TICK)
  sendRenewal(state, context, runner)
}

/** Runs one iteration of the renewal loop. */
export function handleLeaseTick(state: KubeletState, context: Context, runner: KubeletRunner): void {
  context.timer(micros(RENEW_INTERVAL * (1 + LEASE_JITTER * context.random())), TICK)
  sendRenewal(state, context, runner)
}

function sendRenewal(state: KubeletState, context: Context, runner: KubeletRunner): void {
  if (state.isRenewingLease || !state.registered) return
  state.isRenewingLease = true
  const { leaseMetadata: metadata, leaseSpec, leasePath, nodeName: holderIdentity } = state
  if (metadata === null || state.apiNode === null)
    return startRenewalTask(state, RENEW_ATTEMPTS, context, runner)
  const renewTime = formatMicroTime(context.clock)
  // For speed, build the default spec from a literal instead of copying a stored one.
  const spec =
    leaseSpec === null
      ? { holderIdentity, leaseDurationSeconds: LEASE_DURATION_SECONDS, renewTime }
      : shallowMerge(leaseSpec, { renewTime })
  const lease: Lease = { apiVersion: API_VERSION, kind: 'Lease', metadata, spec }
  runner.request(state, requests.put(leasePath, lease), LEASE_TOKEN, context)
}

/** Keeps the parts of the Lease that the next renewal needs. */
export function cacheLease(state: KubeletState, lease: Lease | null): void {
  state.leaseMetadata = lease === null ? null : lease.metadata
  state.leaseSpec = lease === null || isDefaultSpec(lease.spec, state.nodeName) ? null : lease.spec
}

function isDefaultSpec(spec: Lease['spec'], node: string): boolean {
  let fieldCount = 0
  for (const _field in spec) fieldCount++
  // The third field is `renewTime`.
  return (
    fieldCount === 3 && spec.holderIdentity === node && spec.leaseDurationSeconds === LEASE_DURATION_SECONDS
  )
}

/** Handles the response to the first renewal attempt. */
export function handleRenewalResponse(
  state: KubeletState,
  result: ApiResult<Lease>,
  context: Context,
  runner: KubeletRunner,
): void {
  // After a successful update, the stored spec equals the one that was sent, so only the metadata needs to be
  // cached again.
  state.leaseMetadata = result.ok ? result.object.metadata : null
  if (!result.ok) {
    const text = `"Failed to update lease" err=${JSON.stringify(result.status.message)}`
    writeJournal(state, { severity: 'E', sourceLocation: 'controller.go:195', text }, context)
  }
  // If there was no response, a retry helps only if another apiserver serves the same address.
  const { address } = state.client
  const hasSingleApiserver = typeof address === 'string' || address.servers.length === 1
  const isRetryFutile = !result.ok && result.status.code === 0 && hasSingleApiserver
  if (result.ok || isRetryFutile) state.isRenewingLease = false
  else startRenewalTask(state, RENEW_ATTEMPTS - 1, context, runner)
}

function startRenewalTask(
  state: KubeletState,
  attempts: number,
  context: Context,
  runner: KubeletRunner,
): void {
  runner.start(state, 'renewLease', [buildLeaseInputs(state, context), attempts], context)
}

export const buildLeaseInputs = ({ apiNode: node }: KubeletState, { clock: now }: Context): LeaseInputs =>
  Object.freeze({ node, now })

/** Renews or creates the Lease and returns it, or null on failure. The first attempt uses `initialInputs`. */
export function* renewLease(initialInputs: LeaseInputs, attempts: number): Task<Lease | null> {
  let inputs = initialInputs
  for (let attempt = 0; attempt < attempts; attempt++) {
    if (attempt > 0) inputs = yield* getLeaseInputs()
    const { node, now } = inputs
    if (node === null) return null
    const getResult = yield* api.get(LEASES, LEASE_NAMESPACE, node.metadata.name)
    if (failedWith(getResult, 'NotFound')) {
      const createResult = yield* api.create(LEASES, newLease(node, now))
      return createResult.ok ? createResult.object : null
    }
    if (!getResult.ok) return null
    const { object } = getResult
    const spec = shallowMerge(object.spec, { renewTime: formatMicroTime(now) })
    const updateResult = yield* api.update(LEASES, shallowMerge(object, { spec }))
    if (updateResult.ok) return updateResult.object
    if (updateResult.status.code === 0) return null
  }
  return null
}

function newLease(node: Node, now: number): Draft<Lease> {
  const { name, uid } = node.metadata
  return {
    apiVersion: API_VERSION,
    kind: 'Lease',
    metadata: {
      name,
      namespace: LEASE_NAMESPACE,
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }],
    },
    spec: {
      holderIdentity: name,
      leaseDurationSeconds: LEASE_DURATION_SECONDS,
      renewTime: formatMicroTime(now),
    },
  }
}
