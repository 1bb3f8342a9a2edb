// HTTP probes of a server that proxies the request. The result depends on the backend, so the kubelet sends a
// request through the simulated network and waits for the response.

import type { NetworkRequest, NetworkResponse } from '../../../../linux/sockets/requests.ts'
import type { Context, Delivery } from '../../../../simulator/process.ts'
import { PROBE_STREAM } from '../../../api/probe-stream.ts'
import type { ProbeResponse } from '../../../images/index.ts'
import { networkProcessOf } from '../../../network/addresses.ts'
import {
  createPendingRequests,
  matchResponse,
  sendNetworkRequest,
} from '../../../network/pending-requests.ts'
import type { KubeletState, PendingProbe } from '../kubelet-state.ts'
import { probeResultFromStatus } from './network-probe.ts'
import type { ProbeMessage } from './prober.ts'

export function sendProbe(
  state: KubeletState,
  { uid, container, kind, containerId }: ProbeMessage,
  request: NetworkRequest,
  context: Context,
): void {
  state.pendingProbes ??= createPendingRequests(context.now)
  const url = `http://${request.host}:${request.port}${request.path}`
  const pendingProbe: PendingProbe = { uid, container, kind, containerId, url, cause: context.cause }
  const kubelet = { address: state.ip, pod: '' }
  sendNetworkRequest(
    state.pendingProbes,
    kubelet,
    networkProcessOf(context.host),
    request,
    pendingProbe,
    context,
    PROBE_STREAM,
  )
}

/** Matches a response to its pending probe. Returns null if the probe has already completed or timed out. */
export function matchProbeResponse(
  { pendingProbes }: KubeletState,
  delivery: Delivery,
  context: Context,
): { readonly message: ProbeMessage; readonly result: ProbeResponse } | null {
  const match = pendingProbes === null ? null : matchResponse(pendingProbes, delivery, context)
  if (match === null) return null
  const { url, cause, ...probe } = match.waiter
  // Restore the probe's cause, so that the result is traced to the probe rather than to its network request.
  context.cause = cause
  return {
    message: { type: 'probe', ...probe },
    result: toProbeResult(url, match.response as NetworkResponse),
  }
}

function toProbeResult(url: string, response: NetworkResponse): ProbeResponse {
  if (response.kind === 'answered') return probeResultFromStatus(response.status)
  const [, , hostPort] = url.split('/')
  const error =
    response.kind === 'refused'
      ? `dial tcp ${hostPort}: connect: connection refused`
      : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
  return { ok: false, output: `Get "${url}": ${error}` }
}
