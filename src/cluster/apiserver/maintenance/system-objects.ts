// Maintains system-managed objects such as FlowSchemas, IPAddresses and Endpoints. They are reconciled in
// etcd lazily, when a client requests their kind. Models kube-apiserver's flow control and ServiceCIDR
// bootstrap, its IP allocator, the kubelet's CSINode registration, and the endpoints controller.

import { formatTime } from '../../../linux/encodings/time.ts'
import { prefixEnd } from '../../../simulator/collections/cow-map.ts'
import { getOwn } from '../../../simulator/json.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Task } from '../../../simulator/task.ts'
import type { APIService } from '../../api/groups/apiregistration.ts'
import type { EndpointSlice, Endpoints, KubeObject, ObjectMeta, Pod, Service } from '../../api/objects.ts'
import { callEtcdStore, step } from '../effects.ts'
import { objectOf } from '../etcd/versioned.ts'
import type { CustomResourceDefinition } from '../kinds/custom-resource-definition/definition.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import { buildEtcdKey, getServedKind, toEtcdKey } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { EMPTY_SYSTEM_METADATA } from '../services/kubernetes-service.ts'
import { newUid } from '../storage/object-identity.ts'
import { commit, prepareForStorage } from '../storage/storage.ts'
import { forEachObjectWithPrefix, getCachedObject } from '../watch-cache/watch-cache.ts'
import { buildLocalApiServices, isAutoManagedApiService, withAvailability } from './api-services.ts'
import { buildManagedEndpoints, isControllerManaged, withDesiredEndpoints } from './managed-endpoints.ts'

type PriorityLevelRow = readonly [
  name: string,
  shares: number,
  lendablePercent: number,
  queues: number,
  handSize: number,
]
const QUEUED_PRIORITY_LEVELS: readonly PriorityLevelRow[] = [
  ['system', 30, 33, 64, 6],
  ['node-high', 40, 25, 64, 6],
  ['leader-election', 10, 0, 16, 4],
  ['workload-high', 40, 50, 128, 6],
  ['workload-low', 100, 90, 128, 6],
  ['global-default', 20, 50, 128, 6],
]

const KUBE_SYSTEM_ACCOUNTS = {
  kind: 'ServiceAccount',
  serviceAccount: { name: '*', namespace: 'kube-system' },
}
const groupSubject = (name: string) => ({ kind: 'Group', group: { name } })
const userSubject = (name: string) => ({ kind: 'User', user: { name } })
const ALL_USERS = [groupSubject('system:unauthenticated'), groupSubject('system:authenticated')]
const CONTROLLER_MANAGER = userSubject('system:kube-controller-manager')
const SCHEDULER = userSubject('system:kube-scheduler')

const resourceRule = (
  verbs: readonly string[],
  apiGroups: readonly string[],
  resources: readonly string[],
  namespace = '*',
) => ({
  verbs,
  apiGroups,
  resources,
  namespaces: [namespace],
})
const MATCH_ALL_RULES = {
  resourceRules: [{ ...resourceRule(['*'], ['*'], ['*']), clusterScope: true }],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
}
const LEADER_ELECTION_VERBS = ['get', 'create', 'update']
const LEASE_RULES = {
  resourceRules: [resourceRule(LEADER_ELECTION_VERBS, ['coordination.k8s.io'], ['leases'])],
}

type FlowSchemaRow = readonly [
  name: string,
  level: string,
  precedence: number,
  distinguisher: '' | 'ByUser' | 'ByNamespace',
  subjects: readonly object[],
  rules?: object,
]
const FLOW_SCHEMAS: readonly FlowSchemaRow[] = [
  ['exempt', 'exempt', 1, '', [groupSubject('system:masters')]],
  [
    'probes',
    'exempt',
    2,
    '',
    ALL_USERS,
    { nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }] },
  ],
  [
    'system-leader-election',
    'leader-election',
    100,
    'ByUser',
    [CONTROLLER_MANAGER, SCHEDULER, KUBE_SYSTEM_ACCOUNTS],
    LEASE_RULES,
  ],
  [
    'endpoint-controller',
    'workload-high',
    150,
    'ByUser',
    [CONTROLLER_MANAGER],
    { resourceRules: [resourceRule(LEADER_ELECTION_VERBS, [''], ['endpoints'])] },
  ],
  ['workload-leader-election', 'leader-election', 200, 'ByUser', [KUBE_SYSTEM_ACCOUNTS], LEASE_RULES],
  [
    'system-node-high',
    'node-high',
    400,
    'ByUser',
    [groupSubject('system:nodes')],
    {
      resourceRules: [
        { ...resourceRule(['*'], [''], ['nodes', 'nodes/status']), clusterScope: true },
        resourceRule(['*'], ['coordination.k8s.io'], ['leases']),
      ],
    },
  ],
  ['system-nodes', 'system', 500, 'ByUser', [groupSubject('system:nodes')]],
  ['kube-controller-manager', 'workload-high', 800, 'ByNamespace', [CONTROLLER_MANAGER]],
  ['kube-scheduler', 'workload-high', 800, 'ByNamespace', [SCHEDULER]],
  ['kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', [KUBE_SYSTEM_ACCOUNTS]],
  ['service-accounts', 'workload-low', 9_000, 'ByUser', [groupSubject('system:serviceaccounts')]],
  ['global-default', 'global-default', 9_900, 'ByUser', ALL_USERS],
  ['catch-all', 'catch-all', 10_000, 'ByUser', ALL_USERS],
]

const FLOW_CONTROL_API_VERSION = 'flowcontrol.apiserver.k8s.io/v1'
const AUTO_UPDATE_METADATA = { annotations: { 'apf.kubernetes.io/autoupdate-spec': 'true' } }
const IP_ALLOCATOR_LABELS = {
  'ipaddress.kubernetes.io/ip-family': 'IPv4',
  'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
}

const buildObject = (
  apiVersion: string,
  kind: string,
  metadata: Partial<ObjectMeta> & { readonly name: string },
  rest: object,
): KubeObject => ({ apiVersion, kind, metadata: { ...EMPTY_SYSTEM_METADATA, ...metadata }, ...rest })

const buildPriorityLevel = (name: string, spec: object, createdAt: string): KubeObject =>
  buildObject(
    FLOW_CONTROL_API_VERSION,
    'PriorityLevelConfiguration',
    { name, creationTimestamp: createdAt, ...AUTO_UPDATE_METADATA },
    { spec, status: {} },
  )

function buildPriorityLevels(createdAt: string): readonly KubeObject[] {
  const catchAllLimits = {
    nominalConcurrencyShares: 5,
    lendablePercent: 0,
    limitResponse: { type: 'Reject' },
  }
  return [
    buildPriorityLevel(
      'exempt',
      { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
      createdAt,
    ),
    buildPriorityLevel('catch-all', { type: 'Limited', limited: catchAllLimits }, createdAt),
    ...QUEUED_PRIORITY_LEVELS.map(([name, nominalConcurrencyShares, lendablePercent, queues, handSize]) => {
      const queuing = { queues, handSize, queueLengthLimit: 50 }
      const limited = { nominalConcurrencyShares, lendablePercent, limitResponse: { type: 'Queue', queuing } }
      return buildPriorityLevel(name, { type: 'Limited', limited }, createdAt)
    }),
  ]
}

function buildFlowSchemas(createdAt: string): readonly KubeObject[] {
  const notDangling = {
    type: 'Dangling',
    status: 'False',
    reason: 'Found',
    lastTransitionTime: createdAt,
    message: 'This FlowSchema references the PriorityLevelConfiguration object named',
  }
  return FLOW_SCHEMAS.map(
    ([name, levelName, matchingPrecedence, distinguisher, subjects, rules = MATCH_ALL_RULES]) => {
      const spec = {
        matchingPrecedence,
        priorityLevelConfiguration: { name: levelName },
        ...(distinguisher === '' ? {} : { distinguisherMethod: { type: distinguisher } }),
        rules: [{ subjects, ...rules }],
      }
      const conditions = [{ ...notDangling, message: `${notDangling.message} "${levelName}" and it exists` }]
      const metadata = { name, creationTimestamp: createdAt, ...AUTO_UPDATE_METADATA }
      return buildObject(FLOW_CONTROL_API_VERSION, 'FlowSchema', metadata, { spec, status: { conditions } })
    },
  )
}

function buildServiceCidrs(createdAt: string): readonly KubeObject[] {
  const ready = { type: 'Ready', status: 'True', reason: '', lastTransitionTime: createdAt }
  const conditions = [{ ...ready, message: 'Kubernetes Service CIDR is ready' }]
  const metadata = { name: 'kubernetes', creationTimestamp: createdAt }
  const content = { spec: { cidrs: ['10.96.0.0/12'] }, status: { conditions } }
  return [buildObject('networking.k8s.io/v1', 'ServiceCIDR', metadata, content)]
}

const buildIpAddresses = ({ metadata, spec }: Service): readonly KubeObject[] =>
  (spec.clusterIPs ?? []).flatMap((address) => {
    if (address === 'None' || address === '') return []
    const { name, namespace, creationTimestamp } = metadata
    const parentRef = { resource: 'services', namespace, name }
    const meta = { name: address, creationTimestamp, labels: IP_ALLOCATOR_LABELS }
    return [buildObject('networking.k8s.io/v1', 'IPAddress', meta, { spec: { parentRef } })]
  })

function buildCsiNode({ metadata: { name, uid, creationTimestamp } }: KubeObject): KubeObject {
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid }]
  const metadata = { name, creationTimestamp, ownerReferences }
  return buildObject('storage.k8s.io/v1', 'CSINode', metadata, { spec: { drivers: [] } })
}

interface DesiredObjects {
  readonly objects: readonly KubeObject[]
  /** Whether an object is deleted when it is no longer in `objects`. */
  readonly isPrunable?: (object: KubeObject) => boolean
  /** Computes the update of an existing object. If omitted, existing objects are left unchanged. */
  readonly reconcile?: (current: KubeObject, desired: KubeObject, now: string) => KubeObject
}

const DESIRED_BY_KIND: Readonly<Record<string, (state: ServerState) => DesiredObjects>> = {
  endpoints: (state) => ({
    objects: buildManagedEndpoints(
      listCached(state, 'services') as readonly Service[],
      listCached(state, 'endpointslices.discovery.k8s.io') as readonly EndpointSlice[],
      listNodelessPods(state),
    ),
    isPrunable: (object) => {
      const services = getServedKind('services')
      const { namespace = '', name } = object.metadata
      const service = getCachedObject(cacheOf(state, services.id), buildEtcdKey(services, namespace, name))
      return service === null && isControllerManaged(object as Endpoints)
    },
    reconcile: (current, desired) => withDesiredEndpoints(current as Endpoints, desired as Endpoints),
  }),
  'flowschemas.flowcontrol.apiserver.k8s.io': (state) => ({
    objects: buildFlowSchemas(getClusterCreationTime(state)),
  }),
  'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io': (state) => ({
    objects: buildPriorityLevels(getClusterCreationTime(state)),
  }),
  'apiservices.apiregistration.k8s.io': (state) => ({
    objects: [
      ...buildLocalApiServices(
        getClusterCreationTime(state),
        listCached(
          state,
          'customresourcedefinitions.apiextensions.k8s.io',
        ) as readonly CustomResourceDefinition[],
      ),
      ...(listCached(state, 'apiservices.apiregistration.k8s.io') as readonly APIService[]).filter(
        ({ spec }) => spec.service !== undefined,
      ),
    ],
    isPrunable: isAutoManagedApiService,
    reconcile: (current, _desired, now) =>
      (current as APIService).spec.service === undefined
        ? current
        : withAvailability(state, current as APIService, now),
  }),
  'servicecidrs.networking.k8s.io': (state) => ({
    objects: buildServiceCidrs(getClusterCreationTime(state)),
  }),
  'ipaddresses.networking.k8s.io': (state) => ({
    objects: listCached(state, 'services').flatMap((service) => buildIpAddresses(service as Service)),
    isPrunable: ({ metadata }) =>
      metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === 'ipallocator.k8s.io',
  }),
  'csinodes.storage.k8s.io': (state) => ({
    objects: listCached(state, 'nodes').map(buildCsiNode),
    isPrunable: ({ metadata }) => metadata.ownerReferences?.some((owner) => owner.kind === 'Node') === true,
  }),
}

function getClusterCreationTime(state: ServerState): string {
  const namespaces = getServedKind('namespaces')
  const kubeSystem = getCachedObject(cacheOf(state, namespaces.id), toEtcdKey(namespaces, 'kube-system'))
  return kubeSystem?.metadata.creationTimestamp ?? ''
}

function listCached(state: ServerState, kind: string): readonly KubeObject[] {
  const objects: KubeObject[] = []
  forEachObjectWithPrefix(cacheOf(state, kind), '', (_key, item) => void objects.push(item))
  return objects
}

function listNodelessPods(state: ServerState): readonly Pod[] {
  const nodeNames = new Set(listCached(state, 'nodes').map(({ metadata }) => metadata.name))
  return (listCached(state, 'pods') as readonly Pod[]).filter(
    ({ spec: { nodeName } }) => nodeName !== undefined && !nodeNames.has(nodeName),
  )
}

const MAX_ATTEMPTS = 5

/** Reconciles the system-managed objects of a kind before a request accesses them. */
export function* syncSystemObjects(kind: string): Task<void> {
  const getDesired = getOwn(DESIRED_BY_KIND, kind)
  if (getDesired === undefined) return
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) if (yield* trySync(kind, getDesired)) return
}

/** Returns false if a write conflicted (outcome `'changed'`), in which case the caller retries. */
function* trySync(kind: string, getDesired: (state: ServerState) => DesiredObjects): Task<boolean> {
  const served = getServedKind(kind)
  const end = prefixEnd(served.prefix)
  const read = yield* callEtcdStore({
    op: 'range',
    key: served.prefix,
    ...(end === undefined ? {} : { end }),
  })
  // Don't retry: the client's request will report the same etcd error.
  if (!read.ok || read.result.op !== 'range') return true
  const current = new Map(read.result.kvs.map((kv) => [kv.key, objectOf(kv)]))
  // Read the watch caches after etcd, so that the desired objects aren't derived from older data than the
  // stored objects were.
  const changes = yield* step((state, context) => computeChanges(served, current, getDesired(state), context))
  let isConflictFree = true
  for (const { key, before, after } of changes) {
    const revision = Number(before?.metadata.resourceVersion ?? 0)
    const result = yield* commit(key, revision, after === null ? null : prepareForStorage(after))
    if (result.outcome === 'changed') isConflictFree = false
  }
  return isConflictFree
}

interface ObjectChange {
  readonly key: string
  readonly before: KubeObject | null
  readonly after: KubeObject | null
}

function computeChanges(
  served: ServedKind,
  current: ReadonlyMap<string, KubeObject>,
  { objects, isPrunable = () => false, reconcile = (before) => before }: DesiredObjects,
  context: Context,
): readonly ObjectChange[] {
  const changes: ObjectChange[] = []
  const desiredKeys = new Set<string>()
  for (const draft of objects) {
    const { namespace = '', name } = draft.metadata
    const key = buildEtcdKey(served, namespace, name)
    desiredKeys.add(key)
    const before = current.get(key) ?? null
    if (before === null) {
      const uid = newUid(() => context.random())
      changes.push({ key, before, after: { ...draft, metadata: { ...draft.metadata, uid } } })
      continue
    }
    const after = reconcile(before, draft, formatTime(context.clock))
    if (after !== before) changes.push({ key, before, after })
  }
  for (const [key, before] of current)
    if (!desiredKeys.has(key) && isPrunable(before)) changes.push({ key, before, after: null })
  return changes
}
