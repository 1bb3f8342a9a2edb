// Derives the Endpoints that the endpoints controller writes upstream for Services with a selector.

import { deepEqual, shallowMerge } from '../../../simulator/json.ts'
import { findCondition } from '../../api/conditions.ts'
import { getEndpointPorts } from '../../api/endpoints/ports.ts'
import { repackSubsets } from '../../api/endpoints/repack.ts'
import { SERVICE_NAME_LABEL, SLICE_CONTROLLER, SLICE_MANAGER_LABEL } from '../../api/labels.ts'
import type {
  EndpointAddress,
  EndpointPort,
  EndpointSlice,
  EndpointSubset,
  Endpoints,
  Labels,
  Pod,
  Service,
} from '../../api/objects.ts'
import { selectorFromMap, selectorMatches } from '../../api/selectors/label-selector.ts'
import { EMPTY_SYSTEM_METADATA, KUBERNETES_SERVICE_KEY } from '../services/kubernetes-service.ts'

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by'
const CONTROLLER = 'endpoint-controller'

export const isControllerManaged = ({ metadata: { labels } }: Pick<Endpoints, 'metadata'>): boolean =>
  labels?.[MANAGED_BY] === CONTROLLER

/**
 * Builds the Endpoints of the `kubernetes` Service and of Services with a selector, skipping those that have
 * no EndpointSlice yet.
 * @param nodelessPods the Pods that are bound to a Node that doesn't exist
 */
export function buildManagedEndpoints(
  services: readonly Service[],
  slices: readonly EndpointSlice[],
  nodelessPods: readonly Pod[],
): readonly Endpoints[] {
  const byService = new Map<string, EndpointSlice[]>()
  for (const slice of slices) {
    const { namespace, labels = {} } = slice.metadata
    const key = `${namespace}/${labels[SERVICE_NAME_LABEL]}`
    if (key !== KUBERNETES_SERVICE_KEY && labels[SLICE_MANAGER_LABEL] !== SLICE_CONTROLLER) continue
    byService.set(key, [...(byService.get(key) ?? []), slice])
  }
  return services.flatMap((service) => {
    const { namespace, name, creationTimestamp } = service.metadata
    const key = `${namespace}/${name}`
    const serviceSlices = byService.get(key)
    const isKubernetesService = key === KUBERNETES_SERVICE_KEY
    if (serviceSlices === undefined || (service.spec.selector === undefined && !isKubernetesService))
      return []
    const labels = isKubernetesService
      ? { 'endpointslice.kubernetes.io/skip-mirror': 'true' }
      : { ...extractServiceLabels(serviceSlices[0]?.metadata.labels), [MANAGED_BY]: CONTROLLER }
    // A Pod that has none of the Service's named ports is in a slice without ports, but not in the Endpoints.
    const hasPorts = (service.spec.ports ?? []).length > 0
    const subsets = repackSubsets(
      [...serviceSlices.map(sliceToSubset), ...buildNodelessSubsets(service, nodelessPods)].filter(
        ({ ports = [] }) => ports.length > 0 || !hasPorts,
      ),
    )
    const metadata = { ...EMPTY_SYSTEM_METADATA, name, namespace, creationTimestamp, labels }
    return [
      {
        apiVersion: 'v1',
        kind: 'Endpoints',
        metadata,
        ...(subsets.length === 0 ? {} : { subsets }),
      } as const,
    ]
  })
}

/** Returns the labels that an EndpointSlice inherited from its Service. */
function extractServiceLabels(labels: Labels = {}): Labels {
  const { [SERVICE_NAME_LABEL]: _service, [SLICE_MANAGER_LABEL]: _manager, ...rest } = labels
  return rest
}

const sliceToSubset = ({ endpoints, ports = [] }: EndpointSlice): EndpointSubset =>
  ({
    addresses: collectAddresses(endpoints, true),
    notReadyAddresses: collectAddresses(endpoints, false),
    ports: ports.map(omitEmptyPortName),
  }) as EndpointSubset

/** Only the EndpointSlice controller skips a Pod whose Node doesn't exist, so the slices lack these addresses. */
function buildNodelessSubsets(service: Service, nodelessPods: readonly Pod[]): readonly EndpointSubset[] {
  const { selector, publishNotReadyAddresses } = service.spec
  // With `publishNotReadyAddresses`, the slices keep such Pods too.
  if (selector === undefined || publishNotReadyAddresses === true) return []
  return nodelessPods.flatMap((pod) => {
    const { namespace, name, uid, labels, deletionTimestamp } = pod.metadata
    const { podIP: ip = '', phase, conditions } = pod.status
    const isServing =
      ip !== '' && deletionTimestamp === undefined && phase !== 'Succeeded' && phase !== 'Failed'
    if (
      !isServing ||
      namespace !== service.metadata.namespace ||
      !selectorMatches(selectorFromMap(selector), labels)
    )
      return []
    const { nodeName, hostname, subdomain } = pod.spec
    const address = {
      ip,
      ...(hostname !== undefined && subdomain === service.metadata.name ? { hostname } : {}),
      nodeName,
      targetRef: { kind: 'Pod', namespace, name, uid },
    }
    const field = findCondition(conditions, 'Ready')?.status === 'True' ? 'addresses' : 'notReadyAddresses'
    return [
      { [field]: [address], ports: getEndpointPorts(service, pod).map(omitEmptyPortName) } as EndpointSubset,
    ]
  })
}

function omitEmptyPortName({ name = '', ...port }: EndpointPort): EndpointPort {
  return name === '' ? port : { name, ...port }
}

const collectAddresses = (
  endpoints: EndpointSlice['endpoints'],
  isReady: boolean,
): readonly EndpointAddress[] =>
  endpoints
    .filter(({ conditions }) => (conditions?.ready !== false) === isReady)
    // Endpoints objects can't represent terminating Pods.
    .filter(({ conditions }) => isReady || conditions?.terminating !== true)
    .flatMap(({ addresses, hostname, nodeName, targetRef }) =>
      addresses.map((ip) => ({
        ip,
        ...(hostname === undefined ? {} : { hostname }),
        ...(nodeName === undefined ? {} : { nodeName }),
        ...(targetRef === undefined ? {} : { targetRef }),
      })),
    )

/** Applies the subsets and labels of `desired`. Returns `current` itself if they already match. */
export function withDesiredEndpoints(current: Endpoints, desired: Endpoints): Endpoints {
  const { labels = {} } = desired.metadata
  if (deepEqual(current.subsets, desired.subsets) && deepEqual(current.metadata.labels, labels))
    return current
  const { subsets: _subsets, ...rest } = current
  const metadata = shallowMerge(current.metadata, { labels })
  return { ...rest, metadata, ...(desired.subsets === undefined ? {} : { subsets: desired.subsets }) }
}
