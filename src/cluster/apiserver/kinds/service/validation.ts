// Validation of Services. Models ValidateServiceCreate and ValidateServiceUpdate of kubernetes/pkg/apis/core/validation for
// a cluster of one address family.

import { isIPv6, isValidCIDR } from '../../../api/formats/ip-formats.ts'
import {
  isDNS1123Label,
  isDNS1123Subdomain,
  isQualifiedName,
  isValidPortNumber,
} from '../../../api/formats/name-formats.ts'
import type { Service, ServicePort, ServiceSpec } from '../../../api/objects.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/schema/field-errors.ts'
import { validateLabels } from '../../../api/selectors/label-selector.ts'
import { validateIP } from '../../pod-spec/dns-validation.ts'
import {
  PROTOCOLS,
  validateEach,
  validateEnum,
  validateEnumIfSet,
  validateFormat,
  validateFormatIfSet,
  validatePortNumber,
  validatePortReference,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { validateEndpointIP } from '../shared/endpoint-ip.ts'
import { hasClusterIP, isExternallyAccessible, isHeadless, needsHealthCheck } from './service-types.ts'

const SERVICE_TYPES: readonly string[] = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort']
const TRAFFIC_POLICIES: readonly string[] = ['Cluster', 'Local']
const DISTRIBUTIONS: readonly string[] = ['PreferClose', 'PreferSameZone', 'PreferSameNode']
const MAX_CLIENT_IP_TIMEOUT_SECONDS = 86_400
const PORTS = SPEC.child('ports')

function validateServiceUpdate(service: Service, old: Service): readonly FieldError[] {
  const { spec } = service
  const oldSpec = old.spec
  const errors = validateClusterIPUpdate(spec, oldSpec)
  if (
    spec.type === 'LoadBalancer' &&
    oldSpec.type === spec.type &&
    spec.loadBalancerClass !== oldSpec.loadBalancerClass
  )
    errors.push(invalid(SPEC.child('loadBalancerClass'), spec.loadBalancerClass, 'may not change once set'))
  if (
    needsHealthCheck(spec) &&
    needsHealthCheck(oldSpec) &&
    spec.healthCheckNodePort !== oldSpec.healthCheckNodePort
  )
    errors.push(forbidden(SPEC.child('healthCheckNodePort'), 'field is immutable'))
  return [...errors, ...validateService(service)]
}

function validateService({ spec }: Service): readonly FieldError[] {
  const errors: FieldError[] = []
  const ports = spec.ports ?? []
  if (ports.length === 0 && !isHeadless(spec) && hasClusterIP(spec)) errors.push(required(PORTS))
  addErrors(errors, validateByType(spec), validatePorts(ports))
  if (spec.selector !== undefined) addErrors(errors, validateLabels(spec.selector, SPEC.child('selector')))
  addErrors(errors, validateSessionAffinity(spec))
  if (hasClusterIP(spec)) addErrors(errors, validateClusterIPs(spec))
  spec.externalIPs?.forEach((address, index) => {
    addErrors(errors, validateEndpointIP(address, SPEC.child('externalIPs').index(index)))
  })
  addErrors(
    errors,
    validateEnum(spec.type, SERVICE_TYPES, SPEC.child('type')),
    validateUniquePorts(spec, ports),
  )
  addErrors(errors, validateLoadBalancer(spec), validateTrafficPolicies(spec))
  return errors
}

function validateByType(spec: ServiceSpec): FieldError[] {
  const { type } = spec
  if (type === 'LoadBalancer' || type === 'NodePort') {
    const detail = `may not be set to 'None' for ${type} services`
    return isHeadless(spec) ? [invalid(SPEC.child('clusterIPs').index(0), 'None', detail)] : []
  }
  if (type !== 'ExternalName') return []
  const errors: FieldError[] = []
  for (const field of ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const) {
    if ((spec[field] ?? []).length > 0)
      errors.push(forbidden(SPEC.child(field), 'may not be set for ExternalName services'))
  }
  const namePath = SPEC.child('externalName')
  // A trailing dot is allowed, and marks the name as fully qualified.
  const name = (spec.externalName ?? '').replace(/\.$/, '')
  if (name === '') errors.push(required(namePath))
  else for (const message of isDNS1123Subdomain(name)) errors.push(invalid(namePath, name, message))
  return errors
}

function validatePorts(ports: readonly ServicePort[]): FieldError[] {
  const errors: FieldError[] = []
  const names = new Set<string>()
  ports.forEach((port, index) => {
    const portPath = PORTS.index(index)
    addErrors(errors, validatePortName(port, ports.length > 1, names, portPath.child('name')))
    const number = port.port ?? 0
    for (const message of isValidPortNumber(number))
      errors.push(invalid(portPath.child('port'), number, message))
    addErrors(errors, validateEnum(port.protocol, PROTOCOLS, portPath.child('protocol')))
    addErrors(errors, validatePortReference(port.targetPort, portPath.child('targetPort')))
    const { appProtocol } = port
    if (appProtocol === undefined) return
    for (const message of isQualifiedName(appProtocol))
      errors.push(invalid(portPath.child('appProtocol'), appProtocol, message))
  })
  return errors
}

function validatePortName(
  { name }: ServicePort,
  isRequired: boolean,
  names: Set<string>,
  path: FieldPath,
): FieldError[] {
  if (isBlank(name)) return isRequired ? [required(path)] : []
  const errors = isDNS1123Label(name).map((message) => invalid(path, name, message))
  if (names.has(name)) errors.push(duplicate(path, name))
  names.add(name)
  return errors
}

function validateSessionAffinity({ sessionAffinity, sessionAffinityConfig }: ServiceSpec): FieldError[] {
  const errors = validateEnum(sessionAffinity, ['ClientIP', 'None'], SPEC.child('sessionAffinity'))
  const timeout = sessionAffinityConfig?.clientIP?.timeoutSeconds
  if (timeout !== undefined && (timeout <= 0 || timeout > MAX_CLIENT_IP_TIMEOUT_SECONDS)) {
    const timeoutPath = SPEC.child('sessionAffinityConfig', 'clientIP', 'timeoutSeconds')
    errors.push(
      invalid(timeoutPath, timeout, `must be greater than 0 and less than ${MAX_CLIENT_IP_TIMEOUT_SECONDS}`),
    )
  }
  return errors
}

function validateClusterIPs(spec: ServiceSpec): FieldError[] {
  const { clusterIP, clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = spec
  const path = SPEC.child('clusterIPs')
  const errors: FieldError[] = []
  if (isBlank(clusterIP)) {
    if (clusterIPs.length > 0)
      errors.push(invalid(path, clusterIPs, 'must be empty when `clusterIP` is not specified'))
  } else if (clusterIPs[0] !== clusterIP)
    errors.push(invalid(path, clusterIPs, 'first value must match `clusterIP`'))
  const isHeadlessSelectorless = isHeadless(spec) && Object.keys(spec.selector ?? {}).length === 0
  ipFamilies.forEach((family, index) => {
    const familyPath = SPEC.child('ipFamilies').index(index)
    if (family !== 'IPv4' && family !== 'IPv6')
      errors.push(notSupported(familyPath, family, ['IPv4', 'IPv6']))
    else if (ipFamilies.indexOf(family) < index) errors.push(duplicate(familyPath, family))
    else if (family === 'IPv6' && !isHeadlessSelectorless)
      errors.push(invalid(familyPath, family, 'not configured on this cluster'))
  })
  addErrors(
    errors,
    validateEnumIfSet(
      ipFamilyPolicy,
      ['PreferDualStack', 'RequireDualStack', 'SingleStack'],
      SPEC.child('ipFamilyPolicy'),
    ),
  )
  if (ipFamilyPolicy === 'RequireDualStack' && !isHeadlessSelectorless) {
    const detail = 'this cluster is not configured for dual-stack services'
    errors.push(invalid(SPEC.child('ipFamilyPolicy'), ipFamilyPolicy, detail))
  }
  const familyCount = new Set(clusterIPs.map(isIPv6)).size
  if (familyCount < clusterIPs.length)
    errors.push(invalid(path, clusterIPs, 'may specify no more than one IP for each IP family'))
  clusterIPs.forEach((address, index) => {
    if (index > 0 || address !== 'None') addErrors(errors, validateIP(address, path.index(index)))
  })
  return errors
}

function validateUniquePorts({ type }: ServiceSpec, ports: readonly ServicePort[]): FieldError[] {
  const errors: FieldError[] = []
  if (type === 'ClusterIP')
    ports.forEach(({ nodePort = 0 }, index) => {
      const portPath = PORTS.index(index).child('nodePort')
      if (nodePort !== 0) errors.push(forbidden(portPath, "may not be used when `type` is 'ClusterIP'"))
    })
  const seenPorts = new Set<string>()
  // Records the port, and returns true if it was already recorded.
  const checkDuplicate = (
    field: 'port' | 'nodePort',
    { protocol = '', [field]: number = 0 }: ServicePort,
  ): boolean => {
    const key = [field, protocol, number].join()
    if (seenPorts.has(key)) return true
    seenPorts.add(key)
    return false
  }
  ports.forEach((port, index) => {
    if ((port.nodePort ?? 0) !== 0 && checkDuplicate('nodePort', port))
      errors.push(duplicate(PORTS.index(index).child('nodePort'), port.nodePort))
  })
  ports.forEach((port, index) => {
    if (checkDuplicate('port', port)) errors.push(duplicate(PORTS.index(index), internalPort(port)))
  })
  return errors
}

/** Upstream prints its internal type here, so the fields have their Go names. */
const internalPort = ({ protocol = '', port = 0 }: ServicePort): object => ({
  Name: '',
  Protocol: protocol,
  AppProtocol: null,
  Port: port,
  TargetPort: 0,
  NodePort: 0,
})

function validateLoadBalancer(spec: ServiceSpec): FieldError[] {
  if (spec.type === 'LoadBalancer')
    return [
      ...validateFormatIfSet(spec.loadBalancerClass, isQualifiedName, SPEC.child('loadBalancerClass')),
      ...validateEach(
        spec.loadBalancerSourceRanges,
        SPEC.child('LoadBalancerSourceRanges'),
        (range, rangePath) => validateFormat(range.trim(), isValidCIDR, rangePath),
      ),
    ]
  return (['allocateLoadBalancerNodePorts', 'loadBalancerClass', 'loadBalancerSourceRanges'] as const)
    .filter((field) => spec[field] !== undefined)
    .map((field) =>
      forbidden(
        SPEC.child(field === 'loadBalancerSourceRanges' ? 'LoadBalancerSourceRanges' : field),
        "may only be used when `type` is 'LoadBalancer'",
      ),
    )
}

function validateTrafficPolicies(spec: ServiceSpec): FieldError[] {
  const { externalTrafficPolicy, internalTrafficPolicy, healthCheckNodePort = 0, trafficDistribution } = spec
  const errors: FieldError[] = []
  const externalPolicyPath = SPEC.child('externalTrafficPolicy')
  if (isExternallyAccessible(spec))
    addErrors(errors, validateEnum(externalTrafficPolicy, TRAFFIC_POLICIES, externalPolicyPath))
  else if (!isBlank(externalTrafficPolicy)) {
    const detail = 'may only be set for externally-accessible services'
    errors.push(invalid(externalPolicyPath, externalTrafficPolicy, detail))
  }
  if (healthCheckNodePort !== 0 && !needsHealthCheck(spec)) {
    const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
    errors.push(invalid(SPEC.child('healthCheckNodePort'), healthCheckNodePort, detail))
  }
  if (healthCheckNodePort !== 0 && needsHealthCheck(spec))
    addErrors(errors, validatePortNumber(healthCheckNodePort, SPEC.child('healthCheckNodePort')))
  if (internalTrafficPolicy !== undefined && !TRAFFIC_POLICIES.includes(internalTrafficPolicy))
    errors.push(notSupported(SPEC.child('internalTrafficPolicy'), internalTrafficPolicy, TRAFFIC_POLICIES))
  if (trafficDistribution !== undefined && !DISTRIBUTIONS.includes(trafficDistribution))
    errors.push(notSupported(SPEC.child('trafficDistribution'), trafficDistribution, DISTRIBUTIONS))
  return errors
}

function validateClusterIPUpdate(spec: ServiceSpec, old: ServiceSpec): FieldError[] {
  if (!hasClusterIP(spec) || !hasClusterIP(old)) return []
  const oldClusterIP = old.clusterIP
  if (isBlank(oldClusterIP) || oldClusterIP === spec.clusterIP) return []
  return [invalid(SPEC.child('clusterIPs').index(0), spec.clusterIPs ?? [], 'may not change once set')]
}

export const serviceValidation: Partial<KindValidation<Service>> = {
  validate: validateService,
  validateUpdate: validateServiceUpdate,
}
