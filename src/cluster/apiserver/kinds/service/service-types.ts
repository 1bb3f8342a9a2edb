// Properties that follow from a Service's type. Models the predicates of kubernetes/pkg/api/service and of its strategy.
import type { ServiceSpec } from '../../../api/objects.ts'

export const hasClusterIP = ({ type }: ServiceSpec): boolean => type !== 'ExternalName'

export const isHeadless = ({ clusterIPs = [] }: ServiceSpec): boolean =>
  clusterIPs.length === 1 && clusterIPs[0] === 'None'

export const hasNodePorts = ({ type }: ServiceSpec): boolean => type === 'NodePort' || type === 'LoadBalancer'

/** True if traffic from outside the cluster can reach the Service. */
export const isExternallyAccessible = (spec: ServiceSpec): boolean =>
  hasNodePorts(spec) || (spec.type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0)

/** With `externalTrafficPolicy: Local`, a load balancer has to check which nodes have endpoints. */
export const needsHealthCheck = ({ type, externalTrafficPolicy }: ServiceSpec): boolean =>
  type === 'LoadBalancer' && externalTrafficPolicy === 'Local'
