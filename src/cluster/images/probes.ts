// The answers of a process to probes through the network. Commands of probes run in the container.
import { formatDuration } from '../api/formats/duration.ts'
import type { Probe } from '../api/objects.ts'
import type { Behaviour, ContainerShape } from './behaviour.ts'
import { parseImage } from './image-reference.ts'

export type ProbeKind = 'startup' | 'liveness' | 'readiness'
export interface ProbeAnswer {
  readonly ok: boolean
  /** The prober's report, in the kubelet's words. */
  readonly output: string
  /** True if the probe couldn't be made. That counts neither as a success nor as a failure. */
  readonly isError?: true
}

/** The answer to a probe through the network by a process with this run time. */
export function answerProbe(
  behaviour: Behaviour,
  container: ContainerShape,
  kind: ProbeKind,
  probe: Probe,
  podIP: string,
  runSeconds: number,
): ProbeAnswer {
  const action = probe.httpGet ?? probe.tcpSocket ?? probe.grpc
  const port = portNumber(container, action?.port)
  const address = `${podIP}:${port}`
  const listens = behaviour.ports === undefined || behaviour.ports.includes(port)
  if (!listens || runSeconds < behaviour.startSeconds) return { ok: false, output: refusal(probe, address) }
  if (kind === 'readiness' && !behaviour.ready) return { ok: false, output: unreadiness(probe, address) }
  const pages = pagesOf(container)
  if (probe.httpGet === undefined || pages === undefined) return { ok: true, output: '' }
  const { scheme, path = '/' } = probe.httpGet
  if (scheme === 'HTTPS') {
    const cause = 'http: server gave HTTP response to HTTPS client'
    return { ok: false, output: `Get "https://${address}${path}": ${cause}` }
  }
  const ok = pages.includes(path.replace(/^\/+/, '').replace(/[?#].*$/, ''))
  return { ok, output: ok ? '' : 'HTTP probe failed with statuscode: 404' }
}

/** Web servers that have a single page and no certificate, until somebody mounts more. */
const PAGES: Readonly<Record<string, readonly string[]>> = {
  nginx: ['', 'index.html', '50x.html'],
  httpd: ['', 'index.html'],
}

function pagesOf({
  image = '',
  command,
  args,
  volumeMounts = [],
}: ContainerShape): readonly string[] | undefined {
  const { registry, name } = parseImage(image)
  const pages = registry === 'docker.io' && Object.hasOwn(PAGES, name) ? PAGES[name] : undefined
  const hasMore = volumeMounts.some(({ mountPath }) => !mountPath.startsWith('/var/run/secrets/'))
  return command !== undefined || args !== undefined || hasMore ? undefined : pages
}

/** The error of a probe when no program listens. A gRPC client keeps trying until its time-out. */
export function refusal({ httpGet, grpc, timeoutSeconds = 1 }: Probe, address: string): string {
  const refused = `dial tcp ${address}: connect: connection refused`
  if (httpGet !== undefined) {
    const { scheme = 'HTTP', path = '/' } = httpGet
    return `Get "${scheme.toLowerCase()}://${address}${path}": ${refused}`
  }
  if (grpc === undefined) return refused
  const within = formatDuration(timeoutSeconds * 1_000_000)
  return `timeout: failed to connect service "${address}" within ${within}: context deadline exceeded`
}

/** The error of an HTTP or gRPC probe whose answer comes too late. */
export function timeOut({ httpGet, timeoutSeconds = 1 }: Probe, address: string): string {
  if (httpGet === undefined)
    return `timeout: health rpc did not complete within ${formatDuration(timeoutSeconds * 1_000_000)}`
  const { scheme = 'HTTP', path = '/' } = httpGet
  return `Get "${scheme.toLowerCase()}://${address}${path}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`
}

/** The error of a readiness probe when the program says that it isn't ready. */
export function unreadiness(probe: Probe, address: string): string {
  if (probe.httpGet !== undefined) return 'HTTP probe failed with statuscode: 503'
  return probe.grpc === undefined
    ? refusal(probe, address)
    : 'service unhealthy (responded with "NOT_SERVING")'
}

export function portNumber(container: ContainerShape, port: string | number | undefined): number {
  if (typeof port === 'number') return port
  const named = container.ports?.find((candidate) => candidate.name === port)
  return named?.containerPort ?? Number(port ?? 0)
}
