// Pure functions that compute a node's rules for one Service: virtual servers and the real servers behind
// them. Models the IPVS proxier in pkg/proxy/ipvs and the endpoint categories in pkg/proxy/topology.go. Omits
// source ranges, health check ports and dual stack.
import type { Endpoint, EndpointSlice, Service, ServicePort } from '../../api/objects.ts'
import type { RealServer, VirtualServer } from '../../network/datapath/virtual-servers.ts'

export interface ProxyNode {
  readonly name: string
  readonly ip: string
  /** Empty if the node has no zone. */
  readonly zone: string
}

const DEFAULT_AFFINITY_SECONDS = 10_800

export function buildServiceRules(
  service: Service,
  slices: readonly EndpointSlice[],
  node: ProxyNode,
  scheduler: VirtualServer['scheduler'],
): readonly VirtualServer[] {
  const { spec } = service
  const clusterIP = spec.clusterIP ?? ''
  // A headless Service has no virtual IP, and an ExternalName Service is handled by DNS.
  if (spec.type === 'ExternalName' || clusterIP === '' || clusterIP === 'None') return []
  return (spec.ports ?? []).flatMap((port) => {
    const endpoints = collectEndpoints(slices, port)
    const internalPolicyLocal = spec.internalTrafficPolicy === 'Local'
    const internalServers = chooseEndpoints(endpoints, internalPolicyLocal, node)
    const externalPolicyLocal = spec.externalTrafficPolicy === 'Local'
    const externalServers = chooseEndpoints(endpoints, externalPolicyLocal, node)
    // With a `Local` traffic policy, `everywhere` also lists the endpoints that the `Cluster` policy would
    // select.
    const buildVirtualServer = (
      kind: VirtualServer['kind'],
      address: string,
      portNumber: number,
      realServers: readonly RealServer[],
    ): VirtualServer => ({
      name: formatServicePortName(service, port),
      kind,
      address,
      port: portNumber,
      protocol: port.protocol ?? 'TCP',
      scheduler,
      affinitySeconds: getAffinitySeconds(service),
      realServers,
      ...((kind === 'ClusterIP' ? internalPolicyLocal : externalPolicyLocal)
        ? { everywhere: chooseEndpoints(endpoints, false, node) }
        : {}),
    })
    const rules = [buildVirtualServer('ClusterIP', clusterIP, port.port, internalServers)]
    for (const ip of spec.externalIPs ?? [])
      rules.push(buildVirtualServer('ExternalIP', ip, port.port, externalServers))
    // With `ipMode: Proxy`, the load balancer forwards to nodes itself, and a rule for its IP would bypass
    // it.
    for (const { ip, ipMode } of service.status.loadBalancer?.ingress ?? [])
      if (ip !== undefined && ipMode !== 'Proxy')
        rules.push(buildVirtualServer('LoadBalancer', ip, port.port, externalServers))
    if ((port.nodePort ?? 0) > 0)
      rules.push(buildVirtualServer('NodePort', node.ip, port.nodePort ?? 0, externalServers))
    return rules
  })
}

function formatServicePortName({ metadata }: Service, port: ServicePort): string {
  const suffix = port.name === undefined || port.name === '' ? '' : `:${port.name}`
  return `${metadata.namespace}/${metadata.name}${suffix}`
}

function getAffinitySeconds({ spec }: Service): number | null {
  if (spec.sessionAffinity !== 'ClientIP') return null
  return spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS
}

interface EndpointInfo {
  readonly server: RealServer
  readonly ready: boolean
  /** True if the Pod is terminating but still serving. */
  readonly servingTerminating: boolean
  readonly hints: Endpoint['hints']
}

/** Lists the ready endpoints, for proxies that connect to Pods directly. */
export const listReadyServers = (
  slices: readonly EndpointSlice[],
  port: ServicePort,
): readonly RealServer[] =>
  collectEndpoints(slices, port).flatMap(({ ready, server }) => (ready ? [server] : []))

/**
 * Returns the endpoints of a Service port, sorted lexicographically by `address:port` like upstream's rules.
 */
function collectEndpoints(slices: readonly EndpointSlice[], port: ServicePort): readonly EndpointInfo[] {
  const endpointsByAddress: Record<string, EndpointInfo> = {}
  for (const slice of slices) {
    if (slice.addressType !== 'IPv4') continue
    const target = slice.ports?.find(({ name }) => (name ?? '') === (port.name ?? ''))
    if (target?.port === undefined) continue
    for (const endpoint of slice.endpoints) {
      const address = endpoint.addresses[0]
      if (address !== undefined)
        endpointsByAddress[`${address}:${target.port}`] = toEndpointInfo(endpoint, address, target.port)
    }
  }
  const addresses = Object.keys(endpointsByAddress).sort((a, b) => (a < b ? -1 : 1))
  return addresses.flatMap((address) => endpointsByAddress[address] ?? [])
}

function toEndpointInfo(endpoint: Endpoint, address: string, port: number): EndpointInfo {
  const { ready, serving, terminating } = endpoint.conditions ?? {}
  const { targetRef } = endpoint
  const pod = targetRef?.kind === 'Pod' ? `${targetRef.namespace ?? ''}/${targetRef.name ?? ''}` : ''
  return {
    server: { address, port, node: endpoint.nodeName ?? '', pod },
    ready: ready !== false,
    servingTerminating: serving !== false && terminating === true,
    hints: endpoint.hints,
  }
}

/**
 * Selects the ready endpoints. If there are none, falls back to those that are terminating but still serving.
 */
function chooseEndpoints(
  endpoints: readonly EndpointInfo[],
  localOnly: boolean,
  node: ProxyNode,
): readonly RealServer[] {
  const candidates = localOnly ? endpoints.filter(({ server }) => server.node === node.name) : endpoints
  const ready = candidates.filter((endpoint) => endpoint.ready)
  if (ready.length === 0)
    return candidates.filter((endpoint) => endpoint.servingTerminating).map(({ server }) => server)
  const hintedEndpoints = localOnly
    ? undefined
    : (filterByHint(ready, 'forNodes', node.name) ?? filterByHint(ready, 'forZones', node.zone))
  return (hintedEndpoints ?? ready).map(({ server }) => server)
}

/**
 * Returns the endpoints hinted for a node or zone, or undefined if any endpoint lacks a hint or none matches.
 */
function filterByHint(
  ready: readonly EndpointInfo[],
  hintField: 'forNodes' | 'forZones',
  nodeOrZone: string,
): readonly EndpointInfo[] | undefined {
  if (ready.some(({ hints }) => (hints?.[hintField]?.length ?? 0) === 0)) return undefined
  const matches = ready.filter(({ hints }) => hints?.[hintField]?.some(({ name }) => name === nodeOrZone))
  return matches.length > 0 ? matches : undefined
}

/** Formats a rule like `10.96.0.10:80 → 10.244.1.2:8080, 10.244.2.3:8080 (rr)`. */
export function formatRule(rule: VirtualServer): string {
  const servers = rule.realServers.map(({ address, port }) => `${address}:${port}`).join(', ')
  return `${rule.address}:${rule.port} → ${servers === '' ? 'nothing: no endpoints' : servers} (${rule.scheduler})`
}
