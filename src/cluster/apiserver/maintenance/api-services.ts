// Builds the APIServices for locally served groups, and computes the Available condition of remote ones.
// Models kube-aggregator's auto-registration and availability controllers. The metrics API is the only
// aggregated API that is simulated.

import type { APIService } from '../../api/groups/apiregistration.ts'
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { EndpointSlice, KubeObject, ObjectMeta, Service } from '../../api/objects.ts'
import type { GroupVersion } from '../kinds/api-service/definition.ts'
import type { CustomResourceDefinition } from '../kinds/custom-resource-definition/definition.ts'
import { buildEtcdKey, getServedKind } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { EMPTY_SYSTEM_METADATA } from '../services/kubernetes-service.ts'
import { forEachObjectWithPrefix, getCachedObject } from '../watch-cache/watch-cache.ts'

/** The group and version priorities by APIService name. The version priority defaults to 15. */
const PRIORITIES: Readonly<Record<string, readonly [group: number, version?: number]>> = {
  'v1.': [18_000, 1],
  'v1.admissionregistration.k8s.io': [16_700],
  'v1.apiextensions.k8s.io': [16_700],
  'v1.apps': [17_800],
  'v1.authentication.k8s.io': [17_700],
  'v1.authorization.k8s.io': [17_600],
  'v1.autoscaling': [17_500],
  'v1.batch': [17_400],
  'v1.certificates.k8s.io': [17_300],
  'v1.coordination.k8s.io': [16_500],
  'v1.discovery.k8s.io': [16_200],
  'v1.events.k8s.io': [17_750],
  'v1.flowcontrol.apiserver.k8s.io': [16_100, 21],
  'v1.networking.k8s.io': [17_200],
  'v1.node.k8s.io': [16_300],
  'v1.policy': [17_100],
  'v1.rbac.authorization.k8s.io': [17_000],
  'v1.resource.k8s.io': [15_900],
  'v1.scheduling.k8s.io': [16_600],
  'v1.storage.k8s.io': [16_800],
  'v2.autoscaling': [17_500, 30],
}
const CRD_PRIORITIES: readonly [group: number, version: number] = [1_000, 100]
const AUTOMANAGED_LABEL = 'kube-aggregator.kubernetes.io/automanaged'

const buildAvailableStatus = (
  lastTransitionTime: string,
  reason: string,
  message: string,
  status = 'True',
) => ({
  conditions: [{ type: 'Available', status, lastTransitionTime, reason, message }],
})

function buildLocalApiService(
  name: string,
  [groupPriorityMinimum, versionPriority = 15]: readonly [number, number?],
  { creationTimestamp = '' }: Partial<ObjectMeta>,
  automanagedValue: 'onstart' | 'true',
): KubeObject {
  const [version = '', ...group] = name.split('.')
  const metadata: ObjectMeta = {
    ...EMPTY_SYSTEM_METADATA,
    name,
    creationTimestamp,
    labels: { [AUTOMANAGED_LABEL]: automanagedValue },
  }
  return {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata,
    spec: { group: group.join('.'), version, groupPriorityMinimum, versionPriority },
    status: buildAvailableStatus(creationTimestamp, 'Local', 'Local APIServices are always available'),
  } as KubeObject
}

/** Builds an APIService for each built-in group version and each served CRD version. */
export const buildLocalApiServices = (
  clusterCreatedAt: string,
  definitions: readonly CustomResourceDefinition[],
): readonly KubeObject[] => [
  ...Object.entries(PRIORITIES).map(([name, priority]) =>
    buildLocalApiService(name, priority, { creationTimestamp: clusterCreatedAt }, 'onstart'),
  ),
  ...definitions.flatMap(({ metadata, spec }) =>
    spec.versions
      .filter(({ served }) => served)
      .map(({ name }) => buildLocalApiService(`${name}.${spec.group}`, CRD_PRIORITIES, metadata, 'true')),
  ),
]

export const isAutoManagedApiService = ({ metadata }: KubeObject): boolean =>
  metadata.labels?.[AUTOMANAGED_LABEL] !== undefined

const SERVICES = getServedKind('services')

/**
 * Returns null if the API is available: it is local, or its Service has a ready endpoint or is an
 * ExternalName.
 */
function findUnavailableReason(
  state: ServerState,
  { spec }: APIService,
): readonly [reason: string, message: string] | null {
  if (spec.service === undefined) return null
  const { namespace = '', name = '', port } = spec.service
  const serviceRef = `service/${name} in "${namespace}"`
  const service = getCachedObject(
    cacheOf(state, SERVICES.id),
    buildEtcdKey(SERVICES, namespace, name),
  ) as Service | null
  if (service === null) return ['ServiceNotFound', `${serviceRef} is not present`]
  if (service.spec.type === 'ExternalName') return null
  const servicePort = service.spec.ports?.find((candidate) => candidate.port === port)
  if (servicePort === undefined) return ['ServicePortError', `${serviceRef} is not listening on port ${port}`]
  let isReady = false
  forEachObjectWithPrefix(
    cacheOf(state, 'endpointslices.discovery.k8s.io'),
    `${namespace}/`,
    (_key, slice) => {
      isReady ||=
        slice.metadata.labels?.[SERVICE_NAME_LABEL] === name &&
        (slice as EndpointSlice).endpoints?.some(({ conditions }) => conditions?.ready !== false)
    },
  )
  return isReady
    ? null
    : [
        'MissingEndpoints',
        `endpoints for ${serviceRef} have no addresses with port name "${servicePort.name ?? ''}"`,
      ]
}

/**
 * Returns a remote APIService with a new Available condition, or unchanged if the condition's reason is still
 * the same.
 */
export function withAvailability(state: ServerState, apiService: APIService, now: string): APIService {
  const problem = findUnavailableReason(state, apiService)
  const status =
    problem === null
      ? buildAvailableStatus(now, 'Passed', 'all checks passed')
      : buildAvailableStatus(now, ...problem, 'False')
  return apiService.status?.conditions?.[0]?.reason === status.conditions[0]?.reason
    ? apiService
    : { ...apiService, status }
}

/** Lists the group versions whose APIService is currently unavailable. */
export function listUnavailableApis(state: ServerState): readonly GroupVersion[] {
  const unavailable: GroupVersion[] = []
  forEachObjectWithPrefix(cacheOf(state, 'apiservices.apiregistration.k8s.io'), '', (_key, object) => {
    const { group = '', version = '' } = (object as APIService).spec
    if (findUnavailableReason(state, object as APIService) !== null) unavailable.push({ group, version })
  })
  return unavailable
}
