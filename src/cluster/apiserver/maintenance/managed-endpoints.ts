// Derives the Endpoints that the endpoints controller writes upstream for Services with a selector.

import { deepEqual, shallowMerge } from '../../../simulator/json.ts'
import { SERVICE_NAME_LABEL, SLICE_CONTROLLER, SLICE_MANAGER_LABEL } from '../../api/labels.ts'
import type {
  EndpointAddress,
  EndpointPort,
  EndpointSlice,
  EndpointSubset,
  Endpoints,
  Labels,
  Service,
} from '../../api/objects.ts'
import { EMPTY_SYSTEM_METADATA, KUBERNETES_SERVICE_KEY } from '../services/kubernetes-service.ts'

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by'
const CONTROLLER = 'endpoint-controller'

export const isControllerManaged = ({ metadata: { labels } }: Pick<Endpoints, 'metadata'>): boolean =>
  labels?.[MANAGED_BY] === CONTROLLER

/**
 * Builds the Endpoints of the `kubernetes` Service and of Services with a selector, skipping those that have
 * no EndpointSlice yet.
 */
export function buildManagedEndpoints(
  services: readonly Service[],
  slices: readonly EndpointSlice[],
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
    const subsets = buildSubsets(serviceSlices.filter(({ ports = [] }) => ports.length > 0 || !hasPorts))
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

function buildSubsets(slices: readonly EndpointSlice[]): readonly EndpointSubset[] {
  const groups: { readonly ports: readonly EndpointPort[]; readonly slices: EndpointSlice[] }[] = []
  for (const slice of slices) {
    const { ports = [] } = slice
    const group = groups.find((candidate) => deepEqual(candidate.ports, ports))
    if (group === undefined) groups.push({ ports, slices: [slice] })
    else group.slices.push(slice)
  }
  return groups.flatMap(({ ports, slices: groupSlices }) => {
    const [addresses, notReadyAddresses] = [
      collectAddresses(groupSlices, true),
      collectAddresses(groupSlices, false),
    ]
    if (addresses.length + notReadyAddresses.length === 0) return []
    return [
      {
        ...(addresses.length === 0 ? {} : { addresses }),
        ...(notReadyAddresses.length === 0 ? {} : { notReadyAddresses }),
        ...(ports.length === 0 ? {} : { ports: ports.map(omitEmptyPortName) }),
      } as EndpointSubset,
    ]
  })
}

function omitEmptyPortName({ name = '', ...port }: EndpointPort): EndpointPort {
  return name === '' ? port : { name, ...port }
}

const collectAddresses = (slices: readonly EndpointSlice[], isReady: boolean): readonly EndpointAddress[] =>
  slices
    .flatMap(({ endpoints }) => endpoints)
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
    .sort((a, b) => (a.ip < b.ip ? -1 : 1))

/** Applies the subsets and labels of `desired`. Returns `current` itself if they already match. */
export function withDesiredEndpoints(current: Endpoints, desired: Endpoints): Endpoints {
  const { labels = {} } = desired.metadata
  if (deepEqual(current.subsets, desired.subsets) && deepEqual(current.metadata.labels, labels))
    return current
  const { subsets: _subsets, ...rest } = current
  const metadata = shallowMerge(current.metadata, { labels })
  return { ...rest, metadata, ...(desired.subsets === undefined ? {} : { subsets: desired.subsets }) }
}
