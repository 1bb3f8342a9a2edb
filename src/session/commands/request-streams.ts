// Starts and stops request streams (continuous test traffic to a Service), after validating their source and
// target against the current cluster.

import type { Ingress } from '../../cluster/api/groups/networking.ts'
import { DOCKER_HOST, getMachineAddress } from '../../cluster/api/machine-names.ts'
import type { Service } from '../../cluster/api/objects.ts'
import { addProber } from '../../cluster/build-cluster.ts'
import type { MemberState } from '../../cluster/etcd/member-state.ts'
import type { BalancerSpec } from '../../cluster/network/balancer.ts'
import type {
  ProbeServiceMessage,
  RequestStreams,
  SendRequestsMessage,
  StopRequestsMessage,
} from '../../cluster/network/request-streams.ts'
import type { DockerdState } from '../../cluster/node/docker/dockerd.ts'
import type { KubeProxyState } from '../../cluster/node/proxy/index.ts'
import { acceptsRequests } from '../../cluster/node/proxy/index.ts'
import { findPodClient, findWorkloadPod } from '../../cluster/node/runtime/program-requests.ts'
import { readNodeFiles } from '../../cluster/node/runtime/programs/node-disk.ts'
import type { ContainerdState } from '../../cluster/node/runtime/runtime-state.ts'
import type { ProberState } from '../../cluster/prober/process.ts'
import { PROBER, selectProbePort } from '../../cluster/prober/process.ts'
import type { NetworkRequest } from '../../linux/sockets/requests.ts'
import type { ProcessId } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import type { Simulator } from '../../simulator/simulator.ts'
import type { Slot } from '../../simulator/slot.ts'
import type { TerminalConfig, TerminalState } from '../../tools/terminal/terminal-state.ts'
import { CommandError } from '../input/command-error.ts'
import type { RequestStreamSpec } from '../protocol/page-api.ts'

const TERMINAL_PROCESS = processId('kubectl')
/** The source that sends requests from all nodes. */
const ALL_NODES = 'nodes'
/** The source that sends requests from one Pod on each node that runs workload Pods. */
const ALL_PODS = 'pods'
export const DEFAULT_REQUESTS_PER_SECOND = 5
const REQUEST_TIMEOUT_SECONDS = 1

/**
 * Starts a request stream and returns the `seq` of the command.
 * @throws CommandError if the Service or source does not exist, or the Service is not reachable from the
 * source.
 */
export function sendRequests(simulator: Simulator, spec: RequestStreamSpec): number {
  const { from, entry } = resolveRoute(simulator, spec)
  const { perSecond = DEFAULT_REQUESTS_PER_SECOND, path = entry.path ?? '/', https } = spec
  const isPod = from.includes('/')
  // The user's computer controls the clients on nodes. It tells each node when to send its next request.
  const process = isPod ? findPodRuntime(simulator, from) : TERMINAL_PROCESS
  const message: SendRequestsMessage = {
    type: 'send-requests',
    request: {
      ...entry,
      protocol: 'http',
      path,
      timeoutSeconds: REQUEST_TIMEOUT_SECONDS,
      ...(https === undefined ? {} : buildTlsOptions(simulator, https)),
    },
    perSecond,
    pod: isPod ? from : '',
    machines: isPod || from === 'outside' ? null : resolveSourceMachines(simulator, from),
    ...(from === ALL_PODS ? { inPods: true } : {}),
    service: spec.service,
    balancer: from === 'outside' && !targetsDocker(spec) ? buildBalancerSpec(simulator, spec) : null,
  }
  return simulator.command(process, message)
}

/**
 * Adds these Services to the targets of the prober, the process that measures their availability. A Service
 * that is already a target is briefly probed at a higher rate.
 */
export function probeServices(simulator: Simulator, names: readonly string[]): void {
  const services = names.map((name) => [name, findService(simulator, name).spec] as const)
  addProber(simulator)
  const existingTargets = Object.values((simulator.stateOf(PROBER) as ProberState | undefined)?.targets ?? {})
  for (const [service, spec] of services) {
    const { clusterIP = '' } = spec
    const { port = 80 } = selectProbePort(spec) ?? {}
    const message: ProbeServiceMessage = {
      type: existingTargets.some((target) => target.service === service)
        ? 'probe-service-now'
        : 'probe-service',
      service,
      request: {
        host: clusterIP,
        port,
        protocol: 'http',
        path: '/',
        timeoutSeconds: REQUEST_TIMEOUT_SECONDS,
      },
    }
    simulator.command(PROBER, message)
  }
}

/**
 * Builds the Host header and TLS settings of an HTTPS request. The trusted CA is read from the first control
 * plane node.
 */
function buildTlsOptions(
  simulator: Simulator,
  { host, authority }: NonNullable<RequestStreamSpec['https']>,
): Partial<NetworkRequest> {
  const controlPlaneHost = simulator.hosts().find(({ role }) => role === 'control-plane')?.name
  const containerd = simulator.stateOf(processId(`${controlPlaneHost}/containerd`)) as
    | ContainerdState
    | undefined
  const file = containerd === undefined ? undefined : readNodeFiles(containerd.disk).get(authority)
  return { headers: { host }, tls: { from: 1.2, to: 1.3, trusted: file?.kind === 'file' ? file.text : '' } }
}

const targetsDocker = ({ service }: RequestStreamSpec): boolean => service.startsWith(`${DOCKER_HOST}/`)

/**
 * Describes the load balancer in front of the cluster. `silent` lists the machines that are initially
 * unhealthy. If the stream names its entry nodes (`doors`), the load balancer uses them without health checks
 * (`isBlind`).
 */
function buildBalancerSpec(
  simulator: Simulator,
  { service, doors: entryNodes }: RequestStreamSpec,
): BalancerSpec {
  if (entryNodes !== undefined) return { machines: entryNodes, silent: [], isBlind: true }
  const { entryMachines = [] } = simulator.slotOf(TERMINAL_PROCESS).config as TerminalConfig
  const unhealthyHosts = simulator
    .slots()
    .filter(({ kind, up, frozen, state }) => {
      if (kind !== 'kube-proxy') return false
      return !up || frozen || !acceptsRequests(state as KubeProxyState, service)
    })
    .map(({ host }) => host)
  return { machines: entryMachines, silent: unhealthyHosts }
}

interface Route {
  readonly from: string
  readonly entry: Pick<NetworkRequest, 'host' | 'port' | 'headers' | 'path'>
}

function resolveRoute(simulator: Simulator, spec: RequestStreamSpec): Route {
  const { service: name, from: requestedSource } = spec
  if (targetsDocker(spec)) {
    const port = getPublishedPort(simulator, name)
    return { from: requestedSource ?? 'outside', entry: { host: getMachineAddress(DOCKER_HOST), port } }
  }
  const service = findService(simulator, name)
  const from = requestedSource ?? getDefaultSource(service)
  const viaIngress =
    from === 'outside' && spec.doors === undefined ? findIngressEntry(simulator, service) : undefined
  return { from, entry: viaIngress ?? resolveServiceEntry(service, from) }
}

/** Returns the first port that a Docker container publishes. */
function getPublishedPort(simulator: Simulator, name: string): number {
  const daemon = simulator.stateOf(processId(`${DOCKER_HOST}/dockerd`)) as DockerdState | undefined
  const containers = [...(daemon?.disk.containers.values() ?? [])]
  const container = containers.find((candidate) => `${DOCKER_HOST}/${candidate.name}` === name)
  const port = container?.config.ports[0]?.hostPort
  if (port !== undefined) return port
  throw new CommandError('NoSuchService', {
    en: `Docker publishes no ports for ${name}`,
    'zh-CN': `Docker 没有发布 ${name} 的端口`,
  })
}

/**
 * Stops all request streams to a Service and returns the `seq` of the last stop command.
 * @throws CommandError if the Service has no request stream.
 */
export function stopRequests(simulator: Simulator, service: string): number {
  let lastSeq = 0
  for (const slot of simulator.slots()) {
    if (!Object.values(streamsOf(slot)).some((stream) => stream.service === service)) continue
    const message: StopRequestsMessage = { type: 'stop-requests', service }
    lastSeq = simulator.command(slot.id, message)
  }
  if (lastSeq === 0)
    throw new CommandError('NobodyThere', {
      en: `there are no requests to ${service}`,
      'zh-CN': `现在没有发往 ${service} 的请求`,
    })
  return lastSeq
}

/**
 * Returns the URL that a Service's request stream calls, or an empty string if there is no stream.
 * @param entryNode the host for a node port. Defaults to the first node behind the load balancer.
 */
export function findStreamUrl(simulator: Simulator, service: string, entryNode?: string): string {
  const stream = simulator
    .slots()
    .flatMap((slot) => Object.values(streamsOf(slot)))
    .find((candidate) => candidate.service === service)
  if (stream === undefined) return ''
  const { host, port, path = '/', headers, tls } = stream.request
  const [scheme, defaultPort] = tls === undefined ? ['http', 80] : ['https', 443]
  const [firstNode] = Object.keys(stream.balancer?.machines ?? {})
  const hostname = headers?.host || host || entryNode || firstNode
  return `${scheme}://${hostname}${port === defaultPort ? '' : `:${port}`}${path}`
}

function streamsOf({ kind, state }: Slot): RequestStreams {
  if (state === undefined) return {}
  if (kind === 'kubectl') return (state as TerminalState).streams
  return kind === 'containerd' ? ((state as ContainerdState).programRequests?.streams ?? {}) : {}
}

/** Returns the live keys of the etcd member with the highest revision. */
function getLatestStore(simulator: Simulator): MemberState['store']['live'] | undefined {
  const members = simulator
    .slots()
    .flatMap(({ kind, state }) => (kind === 'etcd' && state !== undefined ? [state as MemberState] : []))
  return members.sort((a, b) => b.store.revision - a.store.revision)[0]?.store.live
}

/**
 * Returns the Ingress entry point of a ClusterIP Service. Returns undefined for other Service types, or if no
 * Ingress with an address routes to it.
 */
function findIngressEntry(simulator: Simulator, { metadata, spec }: Service): Route['entry'] | undefined {
  if (spec.type !== 'ClusterIP') return undefined
  const prefix = `/registry/ingresses/${metadata.namespace}/`
  const ingresses: Ingress[] = []
  // `~` sorts after every character of an Ingress name, so the range covers the whole prefix.
  getLatestStore(simulator)?.forRange(
    prefix,
    `${prefix}~`,
    false,
    (_key, { value }) => void ingresses.push(value as Ingress),
  )
  for (const { spec: routes, status } of ingresses) {
    const address = status.loadBalancer?.ingress?.[0]?.ip
    for (const { host = address, http } of routes.rules ?? []) {
      const rule = http?.paths.find(({ backend }) => backend.service?.name === metadata.name)
      if (rule === undefined || address === undefined || host === undefined) continue
      // For a regex path such as `/api(/|$)(.*)`, request its literal prefix, which matches the pattern.
      const [path = '/'] = /^\/[\w/-]*/.exec(rule.path ?? '') ?? []
      return { host: address, port: 80, headers: { host: host.replace('*', 'www') }, path }
    }
  }
  return undefined
}

function findService(simulator: Simulator, name: string): Service {
  const kv = getLatestStore(simulator)?.get(`/registry/services/specs/${name}`)
  if (kv !== undefined) return kv.value as Service
  throw new CommandError('NoSuchService', {
    en: `there is no Service ${name}`,
    'zh-CN': `没有 Service ${name}`,
  })
}

/**
 * Returns the default source of requests: outside the cluster for a NodePort or LoadBalancer Service, and
 * otherwise the nodes. A Service without a cluster IP is reachable only by its DNS name, so its requests come
 * from Pods.
 */
function getDefaultSource({ spec }: Service): string {
  if (spec.type === 'NodePort' || spec.type === 'LoadBalancer') return 'outside'
  return hasClusterIP(spec) ? ALL_NODES : ALL_PODS
}

const hasClusterIP = ({ clusterIP = '' }: Service['spec']): boolean =>
  clusterIP !== '' && clusterIP !== 'None'

function machinesWithPods(simulator: Simulator): readonly string[] {
  const machines = simulator
    .slots()
    .filter(
      ({ kind, up, state }) =>
        kind === 'containerd' && up && findWorkloadPod(state as ContainerdState) !== null,
    )
    .map(({ host }) => host)
  if (machines.length > 0) return machines
  throw new CommandError('NobodyThere', {
    en: 'only Pods can reach this Service, and none is running',
    'zh-CN': '只有 Pod 能访问这个 Service，而现在没有 Pod 在运行',
  })
}

/** Returns the machines that send the requests. An empty list means all nodes. */
function resolveSourceMachines(simulator: Simulator, source: string): readonly string[] {
  if (source === ALL_NODES) return []
  if (source === ALL_PODS) return machinesWithPods(simulator)
  if (simulator.slots().some(({ kind, host }) => kind === 'containerd' && host === source)) return [source]
  throw unknownSourceError(source)
}

/** Returns the container runtime that runs a Pod. */
function findPodRuntime(simulator: Simulator, pod: string): ProcessId {
  for (const { id, kind, host, state } of simulator.slots()) {
    if (kind !== 'containerd' || state === undefined) continue
    if (findPodClient(state as ContainerdState, pod, host) !== null) return id
  }
  throw unknownSourceError(pod)
}

const unknownSourceError = (source: string): CommandError =>
  new CommandError('NobodyThere', {
    en: `there is no node or running Pod "${source}"; use "outside" for an external client`,
    'zh-CN': `没有节点或运行中的 Pod "${source}"；集群外部请使用 "outside"`,
  })

/** The address and port of the Service as seen from `from`. */
function resolveServiceEntry(service: Service, from: string): Route['entry'] {
  const { metadata, spec, status } = service
  const { port = 80, nodePort = 0 } = spec.ports?.[0] ?? {}
  if (from.includes('/') || from === ALL_PODS) return { host: `${metadata.name}.${metadata.namespace}`, port }
  if (from !== 'outside') return { host: spec.clusterIP ?? '', port }
  const balancerIP = status.loadBalancer?.ingress?.[0]?.ip
  if (balancerIP !== undefined) return { host: balancerIP, port }
  // The load balancer replaces the empty host with the address of a machine.
  if (nodePort > 0) return { host: '', port: nodePort }
  const name = `${metadata.namespace}/${metadata.name}`
  throw new CommandError('OnlyWithin', {
    en: `${name} is of type ${spec.type}: it can’t be reached from outside the cluster`,
    'zh-CN': `${name} 的类型是 ${spec.type}，无法从集群外部访问`,
  })
}
