// Allocates cluster IPs and node ports. A value is in use if a Service in the watch cache has it or an
// in-flight request has claimed it. Models kubernetes/pkg/registry/core/service (alloc.go, ipallocator,
// portallocator) for IPv4, without IPAddress objects. `storage/allocations.ts` prevents two apiservers from
// allocating the same address.

import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import type { KubeObject, Service, ServicePort } from '../../api/objects.ts'
import type { PortRange } from '../../api/port-range.ts'
import { DEFAULT_NODE_PORT_RANGE } from '../../api/port-range.ts'
import { FieldPath, invalid } from '../../api/schema/field-errors.ts'
import type { Status } from '../../api/status.ts'
import { internalServerError, invalidObject } from '../../api/status.ts'
import { hasNodePorts, needsHealthCheck } from '../kinds/service/service-types.ts'

const packIPv4 = (a: number, b: number, c: number, d: number): number => ((a * 256 + b) * 256 + c) * 256 + d

/** The Service CIDR is 10.96.0.0/12. Its first usable address belongs to the `kubernetes` Service. */
const SERVICE_CIDR_BASE = packIPv4(10, 96, 0, 0)
const RANGE_SIZE = 1_048_576
/** The first addresses of the range are reserved for Services that request a specific cluster IP. */
const STATIC_BAND_SIZE = 256
/** The rest of the range, without the broadcast address. */
const DYNAMIC_BAND_SIZE = RANGE_SIZE - 1 - STATIC_BAND_SIZE
export const KUBERNETES_ADDRESS = addressAtOffset(1)

/**
 * The number of ports at the bottom of the node port range that are allocated only when the rest is full.
 * Models `calculateRangeOffset`.
 */
const countReservedPorts = (size: number): number =>
  size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 32)), 128)

export interface ServiceAddresses {
  /** Maps each allocated cluster IP to the `namespace/name` of its Service. */
  readonly addresses: CowMap<string>
  /** Maps each allocated node port, regardless of protocol, to the `namespace/name` of its Service. */
  readonly ports: CowMap<string>
}

export type AllocationResult =
  | { readonly ok: true; readonly service: Service }
  | { readonly ok: false; readonly status: Status }

export const createServiceAddresses = (): ServiceAddresses => ({
  addresses: cowMap<string>(),
  ports: cowMap<string>(),
})

const SPEC = FieldPath.root('spec')

const ownerOf = (service: KubeObject): string =>
  `${service.metadata.namespace ?? ''}/${service.metadata.name}`

/**
 * Allocates the cluster IP and node ports that a Service omits, and claims those that it specifies.
 * @param old the Service before an update, or null on create
 */
export function allocateServiceAddresses(
  state: ServiceAddresses,
  object: KubeObject,
  old: KubeObject | null,
  random: () => number,
  isDryRun = false,
  portRange = DEFAULT_NODE_PORT_RANGE,
): AllocationResult {
  const context: AllocationContext = {
    isDryRun,
    portRange,
    state,
    owner: ownerOf(object),
    isNew: old === null,
    random,
    randomPorts: [],
  }
  let result: AllocationResult = { ok: true, service: object as Service }
  for (const step of [allocateClusterIP, allocateNodePorts, allocateHealthCheckNodePort]) {
    const { service } = result
    result = step(context, service)
    if (result.ok) continue
    releaseServiceAddresses(state, service, old)
    for (const port of context.randomPorts) state.ports.delete(String(port))
    return result
  }
  return result
}

interface AllocationContext {
  readonly state: ServiceAddresses
  readonly owner: string
  readonly isNew: boolean
  readonly portRange: PortRange
  readonly isDryRun: boolean
  readonly random: () => number
  /** The ports picked so far. A step that fails returns no Service from which to release them. */
  readonly randomPorts: number[]
}

const successResult = (service: Service): AllocationResult => ({ ok: true, service })

const errorResult = (status: Status): AllocationResult => ({ ok: false, status })

const invalidResult = (
  { metadata }: Service,
  path: FieldPath,
  value: unknown,
  detail: string,
): AllocationResult =>
  errorResult(invalidObject({ group: '', kind: 'Service' }, metadata.name, [invalid(path, value, detail)]))

function allocateClusterIP({ state, owner, random }: AllocationContext, service: Service): AllocationResult {
  const { spec } = service
  const { clusterIP = '' } = spec
  if (spec.type === 'ExternalName' || clusterIP === 'None') return successResult(service)
  if (clusterIP !== '') {
    const error = claimAddress(state, clusterIP, owner)
    if (error === undefined) return successResult(service)
    const detail = `failed to allocate IP ${clusterIP}: ${error}`
    return invalidResult(service, SPEC.child('clusterIPs'), [clusterIP], detail)
  }
  const startIndex = Math.floor(random() * DYNAMIC_BAND_SIZE)
  for (let i = 0; i < RANGE_SIZE; i++) {
    const offset = STATIC_BAND_SIZE + ((startIndex + i) % DYNAMIC_BAND_SIZE)
    const address = addressAtOffset(offset)
    if (state.addresses.has(address)) continue
    state.addresses.set(address, owner)
    return successResult({ ...service, spec: { ...spec, clusterIP: address, clusterIPs: [address] } })
  }
  return errorResult(internalServerError('failed to allocate a serviceIP: range is full'))
}

/** Claims an address for a Service. Returns the error if that fails. */
function claimAddress(state: ServiceAddresses, address: string, owner: string): string | undefined {
  const holder = state.addresses.get(address)
  if (holder === owner) return undefined
  if (holder !== undefined) return 'provided IP is already allocated'
  if (!isInRange(address)) return 'the provided network does not match the current range'
  state.addresses.set(address, owner)
  return undefined
}

function allocateNodePorts(context: AllocationContext, service: Service): AllocationResult {
  const { spec } = service
  if (!hasNodePorts(spec) || spec.ports === undefined) return successResult(service)
  // In a new Service, entries with the same port number but different protocols share one node port.
  const nodePortByPort = new Map<number, number>()
  const recordNodePort = ({ port, nodePort = 0 }: ServicePort): void => {
    if (context.isNew && nodePort !== 0 && !nodePortByPort.has(port)) nodePortByPort.set(port, nodePort)
  }
  spec.ports.forEach(recordNodePort)
  const ports: ServicePort[] = []
  for (const [index, port] of spec.ports.entries()) {
    let nodePort = port.nodePort || (nodePortByPort.get(port.port) ?? 0)
    if (nodePort !== 0) {
      const error = claimPort(context, nodePort)
      const path = SPEC.child('ports').index(index).child('nodePort')
      if (error !== undefined) return invalidResult(service, path, nodePort, error)
    } else if (spec.allocateLoadBalancerNodePorts !== false) {
      nodePort = claimFreePort(context)
      if (nodePort === 0)
        return errorResult(internalServerError('failed to allocate a nodePort: range is full'))
    }
    const allocatedPort = nodePort === (port.nodePort ?? 0) ? port : { ...port, nodePort }
    recordNodePort(allocatedPort)
    ports.push(allocatedPort)
  }
  return successResult({ ...service, spec: { ...spec, ports } })
}

function allocateHealthCheckNodePort(context: AllocationContext, service: Service): AllocationResult {
  const { spec } = service
  if (!needsHealthCheck(spec)) return successResult(service)
  const { healthCheckNodePort: requestedPort = 0 } = spec
  const error = requestedPort === 0 ? undefined : claimPort(context, requestedPort)
  if (error !== undefined)
    return errorResult(
      internalServerError(`failed to allocate requested HealthCheck NodePort ${requestedPort}: ${error}`),
    )
  const healthCheckNodePort = requestedPort === 0 ? claimFreePort(context) : requestedPort
  return successResult({ ...service, spec: { ...spec, healthCheckNodePort } })
}

/** Claims a node port for a Service. Returns the error if that fails. */
function claimPort(
  { state, owner, isDryRun, portRange: { base, size } }: AllocationContext,
  port: number,
): string | undefined {
  const holder = state.ports.get(String(port))
  if (holder !== undefined && holder !== owner) return 'provided port is already allocated'
  // In a dry run, upstream checks only whether the port is already allocated.
  if (!isDryRun && holder === undefined && (port < base || port >= base + size))
    return `provided port is not in the valid range. The range of valid ports is ${base}-${base + size - 1}`
  state.ports.set(String(port), owner)
  return undefined
}

/**
 * Claims a random free port, using the reserved ports at the bottom of the range only when the rest is full.
 * Returns 0 if no port is free.
 */
function claimFreePort({
  state,
  owner,
  random,
  randomPorts,
  portRange: { base, size },
}: AllocationContext): number {
  const reservedCount = countReservedPorts(size)
  const dynamicCount = size - reservedCount
  const startOffset = Math.floor(random() * dynamicCount)
  for (let i = 0; i < size; i++) {
    const offset = i < dynamicCount ? reservedCount + ((startOffset + i) % dynamicCount) : i - dynamicCount
    const port = base + offset
    if (state.ports.has(String(port))) continue
    state.ports.set(String(port), owner)
    randomPorts.push(port)
    return port
  }
  return 0
}

/** Releases a Service's addresses and ports, except those of `keep`. */
export function releaseServiceAddresses(
  state: ServiceAddresses,
  object: KubeObject,
  keep: KubeObject | null,
): void {
  const retained = keep === null ? NO_ALLOCATIONS : getAllocations(keep as Service)
  const allocations = getAllocations(object as Service)
  const owner = ownerOf(object)
  for (const address of allocations.addresses)
    if (!retained.addresses.includes(address) && state.addresses.get(address) === owner)
      state.addresses.delete(address)
  for (const port of allocations.ports)
    if (!retained.ports.includes(port) && state.ports.get(port) === owner) state.ports.delete(port)
}

/** Marks the cluster IP and node ports of a stored Service as allocated. */
export function claimServiceAddresses(state: ServiceAddresses, object: KubeObject): void {
  const { addresses, ports } = getAllocations(object as Service)
  const owner = ownerOf(object)
  for (const address of addresses) state.addresses.set(address, owner)
  for (const port of ports) state.ports.set(port, owner)
}

interface Allocations {
  readonly addresses: readonly string[]
  readonly ports: readonly string[]
}

const NO_ALLOCATIONS: Allocations = Object.freeze({ addresses: Object.freeze([]), ports: Object.freeze([]) })

function getAllocations({ spec }: Service): Allocations {
  const address = spec.clusterIP ?? ''
  const ports = [...(spec.ports ?? []).map(({ nodePort = 0 }) => nodePort), spec.healthCheckNodePort ?? 0]
  return {
    addresses: address === '' || address === 'None' ? [] : [address],
    ports: ports.filter((port) => port !== 0).map(String),
  }
}

function addressAtOffset(offset: number): string {
  const value = SERVICE_CIDR_BASE + offset
  return `${value >>> 24}.${(value >>> 16) & 0xff}.${(value >>> 8) & 0xff}.${value & 0xff}`
}

function isInRange(address: string): boolean {
  const parts = address.split('.').map(Number)
  const [a = 0, b = 0, c = 0, d = 0] = parts
  const offset = packIPv4(a, b, c, d) - SERVICE_CIDR_BASE
  return parts.length === 4 && offset > 0 && offset < RANGE_SIZE - 1
}
