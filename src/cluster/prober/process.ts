// The prober measures the availability of Services during a rehearsal (a simulated disruption of the user's
// workloads) by sending them requests. Its machine has a Pod CIDR and kube-proxy but no kubelet or Node
// object, so it runs no Pods and doesn't affect topology spreading. The prober's code (`requests.ts`) is
// loaded lazily.

import type { NetworkRequest } from '../../linux/sockets/requests.ts'
import type { Address } from '../../simulator/address.ts'
import type { ProcessDefinition } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import { PROBER_HOST } from '../api/machine-names.ts'
import type { Service } from '../api/objects.ts'
import type { ClientState } from '../client/index.ts'
import { LAZY_CONTROLLERS } from '../controllers/shared/lazy.ts'
import type { PendingRequests } from '../network/pending-requests.ts'
import { createPendingRequests } from '../network/pending-requests.ts'

export const PROBER = processId(`${PROBER_HOST}/prober`)
/** This CIDR isn't allocated until the 32,768th node. */
export const PROBER_POD_CIDR = '10.255.255.0/24'

export interface ProbedService {
  /** `namespace/name`. */
  readonly service: string
  readonly request: NetworkRequest
  /**
   * New endpoints that haven't responded yet, each with the time until which the prober keeps trying to reach
   * it.
   */
  readonly unconfirmedEndpoints: Map<string, number>
  /** Until this time, requests are sent at the highest rate. */
  burstUntil: number
  /** Until this time, requests are sent at an elevated rate. */
  alertUntil: number
  /** The time of the next request. Timers that fire at any other time are stale. */
  dueAt: number
}

export interface ProberState {
  readonly apiserver: Address
  /** Null until the process has started. */
  client: ClientState | null
  /** False until the initial list of EndpointSlices is complete. */
  isSynced: boolean
  /** Requests in flight, each with the stream ID of its Service in `targets`. */
  readonly pendingRequests: PendingRequests<number>
  /**
   * The probed Services, keyed by the ID of their request stream. That ID is the trace sequence number of the
   * command that started the probing.
   */
  readonly targets: Record<number, ProbedService>
}

/**
 * Selects the first TCP port whose name doesn't suggest metrics, health checks or administration. Falls back
 * to the first TCP port.
 */
export function selectProbePort({ ports = [] }: Service['spec']) {
  const tcpPorts = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  return tcpPorts.find(({ name = '' }) => !/metrics|prom|health|admin|status/.test(name)) ?? tcpPorts[0]
}

export type ProberDefinition = ProcessDefinition<ProberState, Pick<ProberState, 'apiserver'>>

export const prober: ProberDefinition = {
  kind: 'prober',
  pingedServerKinds: ['kube-apiserver'],
  init: (_id, { apiserver }, { now }) => ({
    apiserver,
    client: null,
    isSynced: false,
    pendingRequests: createPendingRequests(now),
    targets: {},
  }),
  handle: (state, delivery, context) =>
    context.lazyCode.get(LAZY_CONTROLLERS).handleProber(state, delivery, context),
}
