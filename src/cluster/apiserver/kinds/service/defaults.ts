// Defaults of Services in a cluster with one address family. Models SetDefaults_Service of kubernetes/pkg/apis/core/v1, and
// the address families that the allocator of kubernetes/pkg/registry/core/service chooses.
import { isIPv6 } from '../../../api/formats/ip-formats.ts'
import type { Service, ServicePort, ServiceSpec } from '../../../api/objects.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { hasClusterIP, isExternallyAccessible } from './service-types.ts'

const CLIENT_IP_TIMEOUT_SECONDS = 10_800

export function defaultService(service: Service): Service {
  return withField(service, 'spec', defaultSpec(service.spec ?? {}))
}

function defaultSpec(input: ServiceSpec): ServiceSpec {
  let spec = fillDefaults(input, { type: 'ClusterIP', sessionAffinity: 'None' })
  if (spec.sessionAffinity === 'ClientIP') {
    if (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined)
      spec = { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: CLIENT_IP_TIMEOUT_SECONDS } } }
  } else if (spec.sessionAffinity === 'None' && spec.sessionAffinityConfig !== undefined) {
    const { sessionAffinityConfig: _config, ...rest } = spec
    spec = rest
  }
  if (spec.ports !== undefined) spec = withField(spec, 'ports', mapCopyOnWrite(spec.ports, defaultPort))
  if (isExternallyAccessible(spec)) spec = fillDefaults(spec, { externalTrafficPolicy: 'Cluster' })
  if (spec.type === 'LoadBalancer') spec = fillDefaults(spec, { allocateLoadBalancerNodePorts: true })
  if (!isBlank(spec.clusterIP)) spec = fillDefaults(spec, { clusterIPs: [spec.clusterIP] })
  return hasClusterIP(spec)
    ? fillDefaults(spec, { internalTrafficPolicy: 'Cluster', ...defaultIPFamilies(spec) })
    : spec
}

/**
 * A headless Service without a selector can have endpoints of both IP families, because the user manages
 * them.
 */
function defaultIPFamilies({ clusterIP, selector = {}, ipFamilyPolicy }: ServiceSpec): Partial<ServiceSpec> {
  const isHeadlessSelectorless = clusterIP === 'None' && Object.keys(selector).length === 0
  if (isHeadlessSelectorless && ipFamilyPolicy !== 'SingleStack')
    return { ipFamilies: ['IPv4', 'IPv6'], ipFamilyPolicy: 'RequireDualStack' }
  const family = clusterIP !== undefined && isIPv6(clusterIP) ? 'IPv6' : 'IPv4'
  return { ipFamilies: [family], ipFamilyPolicy: 'SingleStack' }
}

function defaultPort(port: ServicePort): ServicePort {
  const defaulted = fillDefaults(port, { protocol: 'TCP' })
  const { targetPort } = defaulted
  return targetPort === undefined || targetPort === 0 || targetPort === ''
    ? { ...defaulted, targetPort: port.port }
    : defaulted
}
