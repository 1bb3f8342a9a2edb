// Tracks the live apiservers. Each apiserver holds an etcd key that expires unless its lease is renewed, and
// sets the endpoints of the `kubernetes` Service to the addresses in all such keys. Models
// controlplane/reconcilers/lease.go. A cluster with a single apiserver writes no key.

import { prefixEnd } from '../../../simulator/collections/cow-map.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import type { EndpointSlice, KubeObject } from '../../api/objects.ts'
import { notFound } from '../../api/status.ts'
import { callEtcdStore, waitUntilReady } from '../effects.ts'
import { getServedKind, toEtcdKey } from '../served-kinds/served-kinds.ts'
import { KUBERNETES_SERVICE_KEY, withApiservers } from '../services/kubernetes-service.ts'
import type { AttemptResult } from '../storage/guaranteed-update.ts'
import { guaranteedUpdate } from '../storage/guaranteed-update.ts'

export const RECONCILE_INTERVAL_MICROS = seconds(10)
/** How long a shutdown waits for `deregisterApiserver`: two intervals, as in controller/kubernetesservice. */
export const DEREGISTER_TIMEOUT_MICROS = seconds(20)
const NO_LEASE = 0
const LEASE_SECONDS = 15
const LEASE_KEY_PREFIX = '/registry/masterleases/'
const SLICES = 'endpointslices.discovery.k8s.io'

/**
 * Runs one reconciliation. Failures are retried by the next one.
 * @param previousLease the lease ID from the previous run, or 0 if there is none
 * @returns the current lease ID, or 0 if none could be obtained
 */
export function* reconcileApiservers(address: string, previousLease: number): Task<number> {
  yield* waitUntilReady(SLICES)
  const isRenewed =
    previousLease !== NO_LEASE && (yield* callEtcdStore({ op: 'lease-keepalive', lease: previousLease })).ok
  const lease = isRenewed ? previousLease : yield* register(address)
  if (lease !== NO_LEASE) yield* syncEndpoints()
  return lease
}

/** Removes an apiserver that is shutting down from the endpoints, without waiting for its key to expire. */
export function* deregisterApiserver(lease: number): Task<null> {
  if (lease !== NO_LEASE && (yield* callEtcdStore({ op: 'lease-revoke', lease })).ok) yield* syncEndpoints()
  return null
}

function* syncEndpoints(): Task<void> {
  const end = prefixEnd(LEASE_KEY_PREFIX)
  const listResponse = yield* callEtcdStore({
    op: 'range',
    key: LEASE_KEY_PREFIX,
    ...(end === undefined ? {} : { end }),
  })
  if (!listResponse.ok || listResponse.result.op !== 'range') return
  const addresses = listResponse.result.kvs.map(({ key }) => key.slice(LEASE_KEY_PREFIX.length))
  const served = getServedKind(SLICES)
  const location = { served, etcdKey: toEtcdKey(served, KUBERNETES_SERVICE_KEY) }
  yield* guaranteedUpdate(location, null, (_state, _context, current) => setEndpoints(current, addresses))
}

/** Writes this apiserver's key with a new lease. Returns the lease ID, or 0 on failure. */
function* register(address: string): Task<number> {
  const grantResponse = yield* callEtcdStore({ op: 'lease-grant', ttlSeconds: LEASE_SECONDS })
  if (!grantResponse.ok || grantResponse.result.op !== 'lease-grant') return NO_LEASE
  const { lease } = grantResponse.result
  const value = {
    kind: 'Endpoints',
    apiVersion: 'v1',
    metadata: {},
    subsets: [{ addresses: [{ ip: address }] }],
  }
  const put = { op: 'put', key: LEASE_KEY_PREFIX + address, value, lease } as const
  const putResponse = yield* callEtcdStore({ op: 'txn', compare: [], success: [put], failure: [] })
  return putResponse.ok ? lease : NO_LEASE
}

function setEndpoints(current: KubeObject | null, addresses: readonly string[]): AttemptResult {
  if (current === null)
    return { next: 'fail', status: notFound(getServedKind(SLICES).definition, KUBERNETES_SERVICE_KEY) }
  return { next: 'put', object: withApiservers(current as EndpointSlice, addresses) }
}
