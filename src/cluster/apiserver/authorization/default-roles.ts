// The default ClusterRoles and their bindings. Models plugin/pkg/auth/authorizer/rbac/bootstrappolicy, with
// `admin`, `edit` and `view` already aggregated. Component roles are omitted, because the simulated
// components are administrators.

import type { ClusterRole, PolicyRule } from '../../api/groups/rbac.ts'
import { aggregateRules, RBAC } from '../../api/groups/rbac.ts'
import type { KubeObject, Labels } from '../../api/objects.ts'
import { EMPTY_SYSTEM_METADATA } from '../services/kubernetes-service.ts'

const READ = ['get', 'list', 'watch']
const WRITE = ['create', 'delete', 'deletecollection', 'patch', 'update']

const rule = (verbs: readonly string[], group: string, ...resources: string[]): PolicyRule => ({
  verbs,
  apiGroups: [group],
  resources,
})
const nonResourceRule = (...nonResourceURLs: string[]): PolicyRule => ({ verbs: ['get'], nonResourceURLs })

const SCALABLE_WORKLOADS = [
  'deployments',
  'deployments/scale',
  'replicasets',
  'replicasets/scale',
  'statefulsets',
  'statefulsets/scale',
]
const WORKLOADS = ['daemonsets', ...SCALABLE_WORKLOADS]
const CORE_RESOURCES = [
  'configmaps',
  'endpoints',
  'persistentvolumeclaims',
  'pods',
  'serviceaccounts',
  'services',
]
const REPLICATION_CONTROLLER_RESOURCES = ['replicationcontrollers', 'replicationcontrollers/scale']
const STATUS_RESOURCES = [
  'bindings',
  'events',
  'limitranges',
  'namespaces/status',
  'pods/log',
  'pods/status',
  'resourcequotas',
  'resourcequotas/status',
]
const SENSITIVE_RESOURCES = [
  'pods/attach',
  'pods/exec',
  'pods/portforward',
  'pods/proxy',
  'secrets',
  'services/proxy',
]

const VIEW: readonly PolicyRule[] = [
  rule(READ, '', ...CORE_RESOURCES, ...REPLICATION_CONTROLLER_RESOURCES),
  rule(READ, '', ...STATUS_RESOURCES),
  rule(READ, '', 'namespaces'),
  rule(READ, 'discovery.k8s.io', 'endpointslices'),
  rule(READ, 'apps', 'controllerrevisions', ...WORKLOADS),
  rule(READ, 'autoscaling', 'horizontalpodautoscalers'),
  rule(READ, 'batch', 'cronjobs', 'jobs'),
  rule(READ, 'policy', 'poddisruptionbudgets'),
  rule(READ, 'networking.k8s.io', 'ingresses', 'networkpolicies'),
]
const EDIT: readonly PolicyRule[] = [
  rule(READ, '', ...SENSITIVE_RESOURCES),
  rule(['impersonate'], '', 'serviceaccounts'),
  rule(WRITE, '', ...CORE_RESOURCES, ...REPLICATION_CONTROLLER_RESOURCES, ...SENSITIVE_RESOURCES, 'events'),
  rule(['create'], '', 'pods/eviction', 'serviceaccounts/token'),
  rule(WRITE, 'apps', ...WORKLOADS),
  rule(WRITE, 'autoscaling', 'horizontalpodautoscalers'),
  rule(WRITE, 'batch', 'cronjobs', 'jobs'),
  rule(WRITE, 'policy', 'poddisruptionbudgets'),
  rule(WRITE, 'networking.k8s.io', 'ingresses', 'networkpolicies'),
  rule([...WRITE, ...READ], 'coordination.k8s.io', 'leases'),
]
const ADMIN: readonly PolicyRule[] = [
  rule(['create'], 'authorization.k8s.io', 'localsubjectaccessreviews'),
  rule([...WRITE, ...READ], RBAC, 'rolebindings', 'roles'),
]

const AUTHENTICATED_GROUPS = ['system:authenticated']

/** Each role with the groups that are bound to it. */
const ROLES: readonly (readonly [name: string, rules: readonly PolicyRule[], groups: readonly string[]])[] = [
  ['cluster-admin', [rule(['*'], '*', '*'), { verbs: ['*'], nonResourceURLs: ['*'] }], ['system:masters']],
  [
    'system:basic-user',
    [
      rule(['create'], 'authorization.k8s.io', 'selfsubjectaccessreviews', 'selfsubjectrulesreviews'),
      rule(['create'], 'authentication.k8s.io', 'selfsubjectreviews'),
    ],
    AUTHENTICATED_GROUPS,
  ],
  [
    'system:discovery',
    [
      nonResourceRule(
        '/api',
        '/api/*',
        '/apis',
        '/apis/*',
        '/healthz',
        '/livez',
        '/openapi',
        '/openapi/*',
        '/readyz',
        '/version',
        '/version/',
      ),
    ],
    AUTHENTICATED_GROUPS,
  ],
]

interface BootstrapObject {
  /** The ID of the object's kind, such as `clusterroles.rbac.authorization.k8s.io`. */
  readonly kind: string
  readonly object: KubeObject
}

const buildMetadata = (name: string, labels: Labels = {}) => ({
  name,
  ...EMPTY_SYSTEM_METADATA,
  labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
})
const RBAC_API_VERSION = { apiVersion: `${RBAC}/v1` } as const

const aggregateToLabel = (roleName: string): Labels => ({ [`${RBAC}/aggregate-to-${roleName}`]: 'true' })

/** Builds the aggregated roles. `view` aggregates into `edit`, which aggregates into `admin`. */
function buildAggregatedRoles(): readonly ClusterRole[] {
  const roles: ClusterRole[] = []
  const base = { ...RBAC_API_VERSION, kind: 'ClusterRole' } as const
  for (const [name, rules, labels] of [
    ['view', VIEW, aggregateToLabel('edit')],
    ['edit', EDIT, aggregateToLabel('admin')],
    ['admin', ADMIN, {}],
  ] as const) {
    roles.push({
      ...base,
      metadata: buildMetadata(`system:aggregate-to-${name}`, aggregateToLabel(name)),
      rules,
    })
    const metadata = buildMetadata(name, labels)
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: aggregateToLabel(name) }] }
    const aggregateRole = { ...base, metadata, aggregationRule }
    roles.push({ ...aggregateRole, rules: aggregateRules(aggregateRole, roles) })
  }
  return roles
}

export const BOOTSTRAP_RBAC_OBJECTS: readonly BootstrapObject[] = [
  ...buildAggregatedRoles().map((object) => ({ kind: `clusterroles.${RBAC}`, object })),
  ...ROLES.flatMap(([name, rules, groups]): readonly BootstrapObject[] => {
    const base = { ...RBAC_API_VERSION, metadata: buildMetadata(name) }
    const role = { ...base, kind: 'ClusterRole', rules }
    const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name }
    const subjects = groups.map((group) => ({ apiGroup: RBAC, kind: 'Group', name: group }))
    const binding = { ...base, kind: 'ClusterRoleBinding', roleRef, subjects }
    return [
      { kind: `clusterroles.${RBAC}`, object: role },
      { kind: `clusterrolebindings.${RBAC}`, object: binding },
    ]
  }),
]
