// Prepares a Service update. Preserves allocated values that the client omitted, and drops fields that do not
// apply to the new type unless the client also changed them. Models the strategy and storage of
// kubernetes/pkg/registry/core/service.
import type { Mutable } from '../../../../simulator/json.ts'
import { semanticEqual } from '../../../../simulator/json.ts'
import type { Service, ServicePort, ServiceSpec } from '../../../api/objects.ts'
import { mapCopyOnWrite } from '../../strategy/defaulting.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { hasClusterIP, hasNodePorts, isExternallyAccessible, needsHealthCheck } from './service-types.ts'

export function prepareServiceForUpdate(service: Service, old: Service): Service {
  const spec: Mutable<ServiceSpec> = { ...service.spec }
  patchAllocatedValues(spec, old.spec)
  normalizeClusterIPs(spec, old.spec)
  dropTypeDependentFields(spec, old.spec)
  const status = spec.type === 'LoadBalancer' ? old.status : { ...old.status, loadBalancer: {} }
  return { ...service, spec, status }
}

function patchAllocatedValues(spec: Mutable<ServiceSpec>, old: ServiceSpec): void {
  if (hasClusterIP(spec) && hasClusterIP(old) && !isBlank(old.clusterIP)) {
    if (isBlank(spec.clusterIP)) spec.clusterIP = old.clusterIP
    if ((spec.clusterIPs ?? []).length === 0) spec.clusterIPs = old.clusterIPs ?? [old.clusterIP]
  }
  if (hasNodePorts(spec) && hasNodePorts(old) && spec.ports !== undefined)
    spec.ports = preserveNodePorts(spec.ports, old.ports ?? [])
  if (needsHealthCheck(spec) && needsHealthCheck(old) && (spec.healthCheckNodePort ?? 0) === 0)
    setIfDefined(spec, 'healthCheckNodePort', old.healthCheckNodePort)
}

/**
 * Restores the node ports that an update omits, unless another port now uses them. Old and new ports are
 * matched by name alone.
 */
function preserveNodePorts(
  ports: readonly ServicePort[],
  old: readonly ServicePort[],
): readonly ServicePort[] {
  const usedNodePorts = ports.map(({ nodePort }) => nodePort)
  return mapCopyOnWrite(ports, (port) => {
    if ((port.nodePort ?? 0) !== 0) return port
    const nodePort = old.findLast(({ name = '' }) => name === (port.name ?? ''))?.nodePort ?? 0
    return nodePort === 0 || usedNodePorts.includes(nodePort) ? port : { ...port, nodePort }
  })
}

/** Updates `clusterIPs` to match if the client changed only `clusterIP`. */
function normalizeClusterIPs(spec: Mutable<ServiceSpec>, old: ServiceSpec): void {
  const { clusterIP } = spec
  if (clusterIP === old.clusterIP || !semanticEqual(spec.clusterIPs, old.clusterIPs)) return
  if (isBlank(clusterIP)) delete spec.clusterIPs
  else spec.clusterIPs = [clusterIP]
}

function dropTypeDependentFields(spec: Mutable<ServiceSpec>, old: ServiceSpec): void {
  const dropIfUnchanged = (...fields: readonly (keyof ServiceSpec)[]): void => {
    if (fields.every((field) => semanticEqual(spec[field], old[field])))
      for (const field of fields) delete spec[field]
  }
  if (!hasClusterIP(spec) && hasClusterIP(old)) {
    dropIfUnchanged('clusterIP', 'clusterIPs')
    dropIfUnchanged('ipFamilies')
    dropIfUnchanged('ipFamilyPolicy')
  }
  const oldNodePorts = (old.ports ?? []).map(({ nodePort = 0 }) => nodePort)
  const hasNewNodePort = ({ nodePort = 0 }: ServicePort): boolean =>
    nodePort !== 0 && !oldNodePorts.includes(nodePort)
  // If the client also requested a new node port, the node ports are kept for validation.
  if (!hasNodePorts(spec) && hasNodePorts(old) && spec.ports?.some(hasNewNodePort) === false)
    spec.ports = mapCopyOnWrite(spec.ports, ({ nodePort: _nodePort, ...port }) => port)
  if (!needsHealthCheck(spec) && needsHealthCheck(old)) dropIfUnchanged('healthCheckNodePort')
  if (spec.type !== 'LoadBalancer' && old.type === 'LoadBalancer') {
    dropIfUnchanged('allocateLoadBalancerNodePorts')
    dropIfUnchanged('loadBalancerClass')
  }
  if (!isExternallyAccessible(spec) && isExternallyAccessible(old)) dropIfUnchanged('externalTrafficPolicy')
}

function setIfDefined<K extends keyof ServiceSpec>(
  spec: Mutable<ServiceSpec>,
  field: K,
  value: ServiceSpec[K] | undefined,
): void {
  if (value !== undefined) spec[field] = value
}
