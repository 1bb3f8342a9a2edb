// Computes an object's quota usage and determines which quotas apply to it. Models
// pkg/quota/v1/evaluator/core and the generic object count evaluator in apiserver/pkg/quota/v1. Pod-level
// resources and dynamic resource allocation are not modeled.

import { parseTime } from '../../../linux/encodings/time.ts'
import type { Quantity } from '../formats/quantity.ts'
import { mustParseQuantity } from '../formats/quantity.ts'
import type { KubeObject, Pod, Service } from '../objects.ts'
import type { Amounts } from './amounts.ts'
import { addAmounts, computePodResources, filterAmounts, NO_AMOUNTS, parseResourceList } from './amounts.ts'
import type { ResourceQuota, ScopeRequirement } from './resource-quota.ts'

const countToQuantity = (number: number): Quantity => mustParseQuantity(String(number))
const ONE = countToQuantity(1)

/** Resources that a quota can count by their plain name, a syntax that predates `count/<resource>`. */
const LEGACY_COUNTED_RESOURCES: readonly string[] = [
  'configmaps',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
]
const COMPUTE_RESOURCES = ['cpu', 'memory', 'ephemeral-storage']
const POD_RESOURCES: readonly string[] = [
  'pods',
  ...COMPUTE_RESOURCES,
  ...COMPUTE_RESOURCES.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
]
const SERVICE_RESOURCES: readonly string[] = ['services', 'services.nodeports', 'services.loadbalancers']
const STORAGE_CLASS_INFIX = '.storageclass.storage.k8s.io/'

/**
 * True if objects of `groupResource` (such as `pods` or `deployments.apps`) consume the quota resource
 * `name`.
 */
export function consumesQuotaResource(groupResource: string, name: string): boolean {
  if (name === `count/${groupResource}`) return true
  switch (groupResource) {
    case 'pods':
      return POD_RESOURCES.includes(name) || /^(requests\.)?hugepages-/.test(name) || isExtendedRequest(name)
    case 'services':
      return SERVICE_RESOURCES.includes(name)
    case 'persistentvolumeclaims':
      return name === groupResource || name === 'requests.storage' || name.includes(STORAGE_CLASS_INFIX)
    default:
      return name === groupResource && LEGACY_COUNTED_RESOURCES.includes(groupResource)
  }
}

const isExtendedRequest = (name: string): boolean =>
  name.startsWith('requests.') && name.includes('/') && !name.includes(STORAGE_CLASS_INFIX)

/** @param now the time on the caller's clock, in microseconds */
export function computeQuotaUsage(groupResource: string, object: KubeObject, now: number): Amounts {
  const objectCount = new Map([[`count/${groupResource}`, ONE]])
  switch (groupResource) {
    case 'pods':
      return isExemptFromQuota(object as Pod, now)
        ? objectCount
        : addAmounts(objectCount, computePodUsage(object as Pod))
    case 'services':
      return addAmounts(objectCount, computeServiceUsage(object as Service))
    case 'persistentvolumeclaims':
      return addAmounts(objectCount, computeClaimUsage(object as Claim))
    default:
      return LEGACY_COUNTED_RESOURCES.includes(groupResource)
        ? objectCount.set(groupResource, ONE)
        : objectCount
  }
}

export const isTerminalPod = ({ status }: Pod): boolean =>
  status.phase === 'Succeeded' || status.phase === 'Failed'

/**
 * True if the Pod is terminal or has exceeded its deletion grace period. Such a Pod counts only toward
 * `count/pods`, so a Pod on a lost node doesn't consume compute quota forever.
 */
export function isExemptFromQuota(pod: Pod, now: number): boolean {
  if (isTerminalPod(pod)) return true
  const { deletionTimestamp, deletionGracePeriodSeconds: graceSeconds } = pod.metadata
  if (deletionTimestamp === undefined || graceSeconds === undefined) return false
  return now > (parseTime(deletionTimestamp) ?? 0) + graceSeconds * 1_000_000
}

function computePodUsage({ spec }: Pod): Amounts {
  return new Map([
    ...toQuotaResources(computePodResources(spec, 'requests'), computePodResources(spec, 'limits')),
    ['pods', ONE],
  ])
}

/**
 * Maps requests and limits to quota resource names. A CPU request counts as both `cpu` and `requests.cpu`.
 */
export function toQuotaResources(requests: Amounts, limits: Amounts): Amounts {
  const usage = new Map<string, Quantity>()
  for (const [name, amount] of requests) {
    if (!name.includes('/')) usage.set(name, amount)
    usage.set(`requests.${name}`, amount)
  }
  for (const [name, amount] of limits)
    if (COMPUTE_RESOURCES.includes(name)) usage.set(`limits.${name}`, amount)
  return usage
}

function computeServiceUsage({ spec }: Service): Amounts {
  const { type, ports = [], allocateLoadBalancerNodePorts: allocatesNodePorts = true } = spec
  const isLoadBalancer = type === 'LoadBalancer'
  const nodePorts =
    isLoadBalancer && !allocatesNodePorts ? ports.filter(({ nodePort = 0 }) => nodePort !== 0) : ports
  return new Map([
    ['services', ONE],
    ['services.nodeports', countToQuantity(isLoadBalancer || type === 'NodePort' ? nodePorts.length : 0)],
    ['services.loadbalancers', countToQuantity(isLoadBalancer ? 1 : 0)],
  ])
}

interface Claim extends KubeObject {
  readonly spec: {
    readonly storageClassName?: string
    readonly resources?: { readonly requests?: Readonly<Record<string, string>> }
  }
}

function computeClaimUsage({ spec }: Claim): Amounts {
  const storage = parseResourceList(spec.resources?.requests).get('storage') ?? countToQuantity(0)
  const names = ['persistentvolumeclaims', 'requests.storage']
  const { storageClassName: className = '' } = spec
  const allNames =
    className === '' ? names : [...names, ...names.map((name) => className + STORAGE_CLASS_INFIX + name)]
  return new Map(allNames.map((name) => [name, name.endsWith('storage') ? storage : ONE]))
}

/**
 * True if the quota limits a resource that the object consumes, and the object matches the quota's scopes.
 */
export function matchesQuota(
  { spec, status }: ResourceQuota,
  groupResource: string,
  object: KubeObject,
): boolean {
  if (!Object.keys(status.hard ?? {}).some((name) => consumesQuotaResource(groupResource, name))) return false
  return isInScopes(spec, groupResource, object)
}

function isInScopes(
  { scopes = [], scopeSelector }: ResourceQuota['spec'],
  groupResource: string,
  object: KubeObject,
): boolean {
  const requirements: readonly ScopeRequirement[] = [
    ...scopes.map((scopeName) => ({ scopeName, operator: 'Exists' as const })),
    ...(scopeSelector?.matchExpressions ?? []),
  ]
  // Scopes are only modeled for Pods.
  return requirements.every((scope) => groupResource === 'pods' && isInScope(scope, object as Pod))
}

function isInScope({ scopeName, operator, values = [] }: ScopeRequirement, { spec, status }: Pod): boolean {
  switch (scopeName) {
    case 'Terminating':
      return spec.activeDeadlineSeconds !== undefined
    case 'NotTerminating':
      return spec.activeDeadlineSeconds === undefined
    case 'BestEffort':
      return status.qosClass === 'BestEffort'
    case 'NotBestEffort':
      return status.qosClass !== 'BestEffort'
    case 'PriorityClass': {
      const { priorityClassName: name = '' } = spec
      if (operator === 'Exists') return name !== ''
      if (operator === 'DoesNotExist') return name === ''
      const isListed = name !== '' && values.includes(name)
      return operator === 'In' ? isListed : !isListed
    }
    case 'CrossNamespacePodAffinity':
      return [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity].some((affinity) => {
        const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []
        const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
        const terms = [...required, ...preferred.map((term) => term.podAffinityTerm)]
        return terms.some(
          ({ namespaces = [], namespaceSelector }) =>
            namespaces.length > 0 || namespaceSelector !== undefined,
        )
      })
    default:
      return false
  }
}

/**
 * Returns the total usage of the objects that match the quota's scopes, restricted to the resources that the
 * quota limits.
 */
export function sumQuotaUsage(
  quota: ResourceQuota,
  groupResource: string,
  objects: readonly KubeObject[],
  now: number,
): Amounts {
  const { hard = {} } = quota.spec
  const limitedResources = Object.keys(hard).filter((name) => consumesQuotaResource(groupResource, name))
  let used: Amounts = new Map(limitedResources.map((name) => [name, countToQuantity(0)]))
  if (limitedResources.length === 0) return NO_AMOUNTS
  for (const object of objects)
    if (isInScopes(quota.spec, groupResource, object))
      used = addAmounts(
        used,
        filterAmounts(computeQuotaUsage(groupResource, object, now), (name) =>
          limitedResources.includes(name),
        ),
      )
  return used
}
