// Endpoints: the older form of EndpointSlices, one object a Service. Models registry/core/endpoint with its validation and printer, and what
// the endpoints controller writes for Services with a selector.

import { deepEqual, extended } from '../../../kernel/json.ts'
import { isDNS1123Label, isDNS1123Subdomain, isQualifiedName } from '../../api/formats/name-formats.ts'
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
import type { FieldError } from '../../api/schema/field-errors.ts'
import { FieldPath, invalid, required } from '../../api/schema/field-errors.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, text } from '../kinds/shared/columns.ts'
import { validateIP } from '../pod-spec/name-service-validation.ts'
import { validateDestination } from '../service-spec/validation.ts'
import { KUBERNETES_KEY, UNSTORED } from '../services/kubernetes-service.ts'
import { inFormatIfSet, oneOf, PROTOCOLS, portNumber } from '../strategy/choices.ts'
import { change, fill, mapShared } from '../strategy/fill.ts'
import type { KindSource } from '../strategy/kind-definition.ts'

const SHOWN = 3
const SUBSETS = FieldPath.root('subsets')

export const ENDPOINTS_SOURCE: KindSource<Endpoints> = {
  deprecated: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  allowCreateOnUpdate: true,
  columns: [NAME_COLUMN, text('Endpoints'), AGE_COLUMN],
  applyDefaults: (endpoints) =>
    endpoints.subsets === undefined
      ? endpoints
      : change(endpoints, 'subsets', mapShared(endpoints.subsets, withProtocols)),
  validate: subsetErrors,
  validateUpdate: subsetErrors,
  row: (endpoints, now) => [endpoints.metadata.name, placesText(endpoints), ageOf(endpoints, now)],
}

const withProtocols = (subset: EndpointSubset): EndpointSubset =>
  subset.ports === undefined
    ? subset
    : change(
        subset,
        'ports',
        mapShared(subset.ports, (port) => fill(port, { protocol: 'TCP' })),
      )

function placesText({ subsets = [] }: Endpoints): string {
  const places = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports.length === 0
      ? addresses.map(({ ip }) => ip)
      : ports.flatMap(({ port }) => addresses.map(({ ip }) => `${ip}:${port}`)),
  )
  if (places.length === 0) return '<none>'
  const rest = places.length > SHOWN ? ` + ${places.length - SHOWN} more...` : ''
  return `${places.slice(0, SHOWN).join(',')}${rest}`
}

function subsetErrors({ subsets = [] }: Endpoints): readonly FieldError[] {
  return subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }, index) => {
    const at = SUBSETS.index(index)
    const none = addresses.length + notReadyAddresses.length === 0
    return [
      ...(none ? [required(at, 'must specify `addresses` or `notReadyAddresses`')] : []),
      ...addresses.flatMap((one, place) => addressErrors(one, at.child('addresses').index(place))),
      ...notReadyAddresses.flatMap((one, place) =>
        addressErrors(one, at.child('notReadyAddresses').index(place)),
      ),
      ...ports.flatMap((port, place) => portErrors(port, ports.length > 1, at.child('ports').index(place))),
    ]
  })
}

function addressErrors({ ip = '', hostname = '', nodeName }: EndpointAddress, at: FieldPath): FieldError[] {
  const wrong = validateIP(ip, at.child('ip'))
  return [
    ...wrong,
    ...(hostname === '' ? [] : isDNS1123Label(hostname)).map((problem) =>
      invalid(at.child('hostname'), hostname, problem),
    ),
    ...(nodeName === undefined ? [] : isDNS1123Subdomain(nodeName)).map((problem) =>
      invalid(at.child('nodeName'), nodeName, problem),
    ),
    ...(wrong.length > 0
      ? [invalid(at.child('ip'), ip, 'must be a valid IP address')]
      : validateDestination(ip, at.child('ip'))),
  ]
}

function portErrors(
  { name = '', port = 0, protocol, appProtocol }: EndpointPort,
  isNamed: boolean,
  at: FieldPath,
): FieldError[] {
  return [
    ...(name === '' && isNamed ? [required(at.child('name'))] : []),
    ...(name === '' ? [] : isDNS1123Label(name)).map((problem) => invalid(at.child('name'), name, problem)),
    ...portNumber(port, at.child('port')),
    ...oneOf(protocol, PROTOCOLS, at.child('protocol')),
    ...inFormatIfSet(appProtocol, isQualifiedName, at.child('appProtocol')),
  ]
}

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by'
const CONTROLLER = 'endpoint-controller'

/** True for Endpoints that the cluster wrote. */
export const isOfCluster = ({ metadata: { labels } }: Pick<Endpoints, 'metadata'>): boolean =>
  labels?.[MANAGED_BY] === CONTROLLER

/** The Endpoints that the cluster itself writes: those of Services with a selector, and of the API. */
export function endpointsOfCluster(
  services: readonly Service[],
  slices: readonly EndpointSlice[],
): readonly Endpoints[] {
  const byService = new Map<string, EndpointSlice[]>()
  for (const slice of slices) {
    const { namespace, labels = {} } = slice.metadata
    const key = `${namespace}/${labels[SERVICE_NAME_LABEL]}`
    if (key !== KUBERNETES_KEY && labels[SLICE_MANAGER_LABEL] !== SLICE_CONTROLLER) continue
    byService.set(key, [...(byService.get(key) ?? []), slice])
  }
  return services.flatMap((service) => {
    const { namespace, name, creationTimestamp } = service.metadata
    const key = `${namespace}/${name}`
    const own = byService.get(key)
    const isOfApi = key === KUBERNETES_KEY
    if (own === undefined || (service.spec.selector === undefined && !isOfApi)) return []
    const labels = isOfApi
      ? { 'endpointslice.kubernetes.io/skip-mirror': 'true' }
      : { ...ownLabels(own[0]?.metadata.labels), [MANAGED_BY]: CONTROLLER }
    // A Pod that has none of the Service's named ports is in a slice without ports, but not in the Endpoints.
    const hasPorts = (service.spec.ports ?? []).length > 0
    const subsets = subsetsOf(own.filter(({ ports = [] }) => ports.length > 0 || !hasPorts))
    const metadata = { ...UNSTORED, name, namespace, creationTimestamp, labels }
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

/** The labels that a slice has from its Service. */
function ownLabels(labels: Labels = {}): Labels {
  const { [SERVICE_NAME_LABEL]: _service, [SLICE_MANAGER_LABEL]: _manager, ...own } = labels
  return own
}

function subsetsOf(slices: readonly EndpointSlice[]): readonly EndpointSubset[] {
  const groups: { readonly ports: readonly EndpointPort[]; readonly slices: EndpointSlice[] }[] = []
  for (const slice of slices) {
    const { ports = [] } = slice
    const group = groups.find((one) => deepEqual(one.ports, ports))
    if (group === undefined) groups.push({ ports, slices: [slice] })
    else group.slices.push(slice)
  }
  return groups.flatMap(({ ports, slices: own }) => {
    const [addresses, notReadyAddresses] = [addressesIn(own, true), addressesIn(own, false)]
    if (addresses.length + notReadyAddresses.length === 0) return []
    return [
      {
        ...(addresses.length === 0 ? {} : { addresses }),
        ...(notReadyAddresses.length === 0 ? {} : { notReadyAddresses }),
        ...(ports.length === 0 ? {} : { ports: ports.map(portOf) }),
      } as EndpointSubset,
    ]
  })
}

function portOf({ name = '', ...port }: EndpointPort): EndpointPort {
  return name === '' ? port : { name, ...port }
}

const addressesIn = (slices: readonly EndpointSlice[], isReady: boolean): readonly EndpointAddress[] =>
  slices
    .flatMap(({ endpoints }) => endpoints)
    .filter(({ conditions }) => (conditions?.ready !== false) === isReady)
    // Endpoints have no place for a Pod that drains.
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

/** The present Endpoints with what the cluster wants in them; the same object if it has that. */
export function withOwnContent(present: Endpoints, wanted: Endpoints): Endpoints {
  const { labels = {} } = wanted.metadata
  if (deepEqual(present.subsets, wanted.subsets) && deepEqual(present.metadata.labels, labels)) return present
  const { subsets: _subsets, ...rest } = present
  const metadata = extended(present.metadata, { labels })
  return { ...rest, metadata, ...(wanted.subsets === undefined ? {} : { subsets: wanted.subsets }) }
}
