// Special cases of network probes. A container with custom programs, files or configuration serves a probe
// like any other request. A stub (a generic process that replaces the real program) passes probes by default
// once it has started, and an overloaded server can time out. `respondToProbe` handles the common case of a
// container that runs its image unmodified.

import type { NetworkRequest } from '../../../../linux/sockets/requests.ts'
import { seconds } from '../../../../simulator/micros.ts'
import type { Context } from '../../../../simulator/process.ts'
import { requireLocalDisk } from '../../../../simulator/process.ts'
import type { Container, Probe } from '../../../api/objects.ts'
import type { ProbeKind, ProbeResponse } from '../../../images/index.ts'
import {
  formatProbeNotReady,
  formatProbeRefused,
  formatProbeTimeout,
  portNumber,
  respondToProbe,
} from '../../../images/index.ts'
import { probesPodLoopback } from '../../../images/probes.ts'
import { servePodRequest } from '../../network/pod-server.ts'
import { getQueueWaitMicros } from '../../network/server-load.ts'
import { isProcessAlive } from '../../runtime/store.ts'
import type { HttpHook } from '../effects.ts'
import type { PodWorker } from '../kubelet-state.ts'

const KUBELET_SENDER = Object.freeze({ address: '', pod: '' })

export function probeResultFromStatus(status: number): ProbeResponse {
  const ok = status >= 200 && status < 400
  return { ok, output: ok ? '' : `HTTP probe failed with statuscode: ${status}` }
}

const formatProbeAddress = (container: Container, { httpGet, tcpSocket, grpc }: Probe, ip: string): string =>
  `${ip}:${portNumber(container, (httpGet ?? tcpSocket ?? grpc)?.port)}`

/**
 * Returns a failure if the probe would time out while queued behind client requests, or null otherwise. TCP
 * probes are unaffected, because the kernel accepts the connection.
 */
export function checkQueueTimeout(
  containerId: string,
  container: Container,
  probe: Probe,
  ip: string,
  context: Context,
): ProbeResponse | null {
  const { httpGet, grpc, timeoutSeconds = 1 } = probe
  if (httpGet === undefined && grpc === undefined) return null
  if (getQueueWaitMicros(containerId, context) <= seconds(timeoutSeconds)) return null
  return { ok: false, output: formatProbeTimeout(probe, formatProbeAddress(container, probe, ip)) }
}

/** Fails a network probe if the container's process has ended before containerd could report it. */
export function checkProcessEnded(
  containerId: string,
  container: Container,
  probe: Probe,
  ip: string,
  context: Context,
): ProbeResponse | null {
  const record = requireLocalDisk('containerd', context).containers.get(containerId)
  if (probe.exec !== undefined || record?.status.state !== 'CONTAINER_RUNNING') return null
  if (isProcessAlive(record, context.now)) return null
  return { ok: false, output: formatProbeRefused(probe, formatProbeAddress(container, probe, ip)) }
}

/** Probes a stub container. Returns null if the container is not a stub. */
export function probeStub(
  containerId: string,
  container: Container,
  kind: ProbeKind,
  probe: Probe,
  ip: string,
  context: Context,
): ProbeResponse | null {
  const { behavior, status } = requireLocalDisk('containerd', context).containers.get(containerId) ?? {}
  if (behavior?.stub === undefined || status === undefined) return null
  const { startSeconds, ports } = behavior.stub
  const { exec, httpGet, tcpSocket, grpc } = probe
  const hasStarted = context.now >= status.startedAt + seconds(startSeconds)
  const isHealthy = kind !== 'readiness' || behavior.ready
  if (exec !== undefined)
    return { ok: hasStarted && isHealthy, output: hasStarted ? '' : 'the stub is still starting' }
  const address = formatProbeAddress(container, probe, ip)
  const isListening = ports?.includes(portNumber(container, (httpGet ?? tcpSocket ?? grpc)?.port)) !== false
  if (!hasStarted || !isListening) return { ok: false, output: formatProbeRefused(probe, address) }
  return { ok: isHealthy, output: isHealthy ? '' : formatProbeNotReady(probe, address) }
}

/**
 * Probes a container that has custom configuration or files. Returns null if the caller should fall back to
 * `respondToProbe`, for example because the container is unmodified or the probe is neither HTTP nor TCP.
 * Returns a `NetworkRequest` for the caller to send if the server would proxy the probe to a backend.
 */
export function probeCustomContainer(
  containerId: string,
  container: Container,
  probe: Probe,
  ip: string,
  context: Context,
): ProbeResponse | NetworkRequest | null {
  const { httpGet, tcpSocket, timeoutSeconds = 1 } = probe
  const action = httpGet ?? tcpSocket
  if (action === undefined) return null
  const disk = requireLocalDisk('containerd', context)
  const { config = null, behavior } = disk.containers.get(containerId) ?? {}
  // Leave a container that is annotated as not ready to `respondToProbe`, which fails only its readiness
  // probe.
  if (behavior?.ready !== true) return null
  if (config === null && disk.programs?.files.has(containerId) !== true) return null
  // Fall back if the Pod uses host networking and its ports are unknown, as for an image that is not in the
  // catalog.
  if (ip === '' && behavior.ports === undefined) return null
  const port = portNumber(container, action.port)
  const headers = Object.fromEntries(
    (httpGet?.httpHeaders ?? []).map(({ name, value }) => [name.toLowerCase(), value]),
  )
  const target = { address: ip, port, isLoopback: probesPodLoopback(probe, ip) }
  const protocol = httpGet === undefined ? 'tcp' : 'http'
  const path = httpGet?.path ?? '/'
  const request: NetworkRequest = { host: ip, port, protocol, path, headers, timeoutSeconds }
  const serveResult = servePodRequest(target, { sender: KUBELET_SENDER, request }, context)
  if (serveResult?.response.kind !== 'answered')
    return { ok: false, output: formatProbeRefused(probe, `${ip}:${port}`) }
  if (httpGet === undefined) return { ok: true, output: '' }
  const needsBackend = serveResult.proxy?.by === 'nginx.conf' || serveResult.proxy?.by === 'wp-config.php'
  return needsBackend ? request : probeResultFromStatus(serveResult.response.status)
}

/**
 * Simulates an HTTP lifecycle hook and returns an error message, or an empty string on success. Any response
 * counts as success, so only a closed port fails. Hooks that target a stub, an unlisted image or another host
 * always succeed, because their behavior is unknown.
 */
export function runHttpHook(
  worker: PodWorker,
  { container, containerId, httpGet }: HttpHook,
  context: Context,
): string {
  const { behavior } = requireLocalDisk('containerd', context).containers.get(containerId) ?? {}
  if (behavior?.ports === undefined || behavior.stub !== undefined || httpGet.host !== undefined) return ''
  const ip = (worker.pendingRuntime ?? worker.runtime).sandboxes[0]?.ip ?? ''
  const tcpProbe = { tcpSocket: { port: httpGet.port } }
  const result =
    probeCustomContainer(containerId, container, tcpProbe, ip, context) ??
    respondToProbe(behavior, container, 'liveness', tcpProbe, ip, behavior.startSeconds)
  return 'ok' in result && !result.ok
    ? formatProbeRefused({ httpGet }, formatProbeAddress(container, tcpProbe, ip))
    : ''
}
