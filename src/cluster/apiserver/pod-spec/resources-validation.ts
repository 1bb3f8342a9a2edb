// Validates resource requests and limits. Models upstream's ValidateContainerResourceRequirements, and the
// rules for Pod-level resources and resource claims.

import { getOwn } from '../../../simulator/json.ts'
import { isDNS1123Label, isDNS1123Subdomain, isQualifiedName } from '../../api/formats/name-formats.ts'
import type { Quantity } from '../../api/formats/quantity.ts'
import {
  addQuantities,
  compareQuantities,
  formatQuantity,
  mustParseQuantity,
  parseQuantity,
} from '../../api/formats/quantity.ts'
import type { PodSpec, ResourceRequirements } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, notFound, required } from '../../api/schema/field-errors.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormatIfSet,
  validateFormatOrBlank,
  validateNoDuplicates,
  validateRequiredFormat,
} from '../strategy/field-validators.ts'
import { isBlank } from '../strategy/object-meta.ts'

const HUGE_PAGES_PREFIX = 'hugepages-'
const STANDARD_CONTAINER_RESOURCES: readonly string[] = ['cpu', 'memory', 'ephemeral-storage']

const QUOTA_RESOURCES: readonly string[] = [
  'configmaps',
  'persistentvolumeclaims',
  'pods',
  'replicationcontrollers',
  'requests.storage',
  'resourcequotas',
  'secrets',
  'services',
  'services.loadbalancers',
  'services.nodeports',
  'storage',
]

export function validateResources(
  resources: ResourceRequirements | undefined,
  path: FieldPath,
): FieldError[] {
  if (resources === undefined) return []
  const errors: FieldError[] = []
  const limits = resources.limits ?? {}
  const requests = resources.requests ?? {}
  for (const name of Object.keys(limits)) {
    addErrors(errors, validateResourceQuantity(name, limits[name] ?? '0', path.child('limits').key(name)))
  }
  for (const name of Object.keys(requests)) {
    const request = requests[name] ?? '0'
    addErrors(errors, validateResourceQuantity(name, request, path.child('requests').key(name)))
    addErrors(errors, validateAgainstLimit(name, request, getOwn(limits, name), path))
  }
  const names = [...Object.keys(limits), ...Object.keys(requests)]
  if (
    names.some((name) => name.startsWith(HUGE_PAGES_PREFIX)) &&
    !names.includes('cpu') &&
    !names.includes('memory')
  )
    errors.push(forbidden(path, 'HugePages require cpu or memory'))
  return errors
}

function validateAgainstLimit(
  name: string,
  request: string,
  limit: string | undefined,
  path: FieldPath,
): FieldError[] {
  const canOvercommit = isOvercommitAllowed(name)
  if (limit === undefined) {
    if (canOvercommit) return []
    return [required(path.child('limits'), 'Limit must be set for non overcommitable resources')]
  }
  const comparison =
    request === limit ? 0 : compareQuantities(mustParseQuantity(request), mustParseQuantity(limit))
  if (comparison !== 0 && !canOvercommit) {
    return [invalid(path.child('requests'), request, `must be equal to ${name} limit of ${limit}`)]
  }
  if (comparison > 0) {
    return [
      invalid(path.child('requests'), request, `must be less than or equal to ${name} limit of ${limit}`),
    ]
  }
  return []
}

function validateResourceQuantity(name: string, amount: string, path: FieldPath): FieldError[] {
  const errors = validateContainerResourceName(name, path)
  if (amount.startsWith('-')) errors.push(invalid(path, amount, 'must be greater than or equal to 0'))
  if (!isNativeResource(name) && mustParseQuantity(amount).nano % 1_000_000_000n !== 0n)
    errors.push(invalid(path, amount, 'must be an integer'))
  if (
    name.startsWith(HUGE_PAGES_PREFIX) &&
    !isMultipleOfPageSize(amount, name.slice(HUGE_PAGES_PREFIX.length))
  )
    errors.push(invalid(path, amount, `${amount} is not positive integer multiple of ${name}`))
  return errors
}

export function validateResourceName(name: string, path: FieldPath): FieldError[] {
  const errors: FieldError[] = isQualifiedName(name).map((message) => invalid(path, name, message))
  if (
    errors.length === 0 &&
    !name.includes('/') &&
    !isStandardContainerResource(name) &&
    !isStandardResource(name)
  )
    errors.push(invalid(path, name, 'must be a standard resource type or fully qualified'))
  return errors
}

export function validateContainerResourceName(name: string, path: FieldPath): FieldError[] {
  const errors = validateResourceName(name, path)
  if (!name.includes('/') && !isStandardContainerResource(name))
    errors.push(invalid(path, name, 'must be a standard resource for containers'))
  if (!isNativeResource(name) && !isExtendedResourceName(name))
    errors.push(invalid(path, name, "doesn't follow extended resource name standard"))
  return errors
}

function isStandardContainerResource(name: string): boolean {
  return STANDARD_CONTAINER_RESOURCES.includes(name) || name.startsWith(HUGE_PAGES_PREFIX)
}

/** Quota resource names also count as standard resources, although containers cannot request them. */
function isStandardResource(name: string): boolean {
  const isComputeQuota = /^(?:requests|limits)\.(cpu|memory|ephemeral-storage)$/.test(name)
  return isComputeQuota || name.startsWith('requests.hugepages-') || QUOTA_RESOURCES.includes(name)
}

/** A limit can exceed the request for native resources, but not for extended resources or huge pages. */
export function isOvercommitAllowed(name: string): boolean {
  return isNativeResource(name) && !name.startsWith(HUGE_PAGES_PREFIX)
}

const isNativeResource = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/')

/** An extended resource name must still be valid with the `requests.` prefix that quotas add. */
const isExtendedResourceName = (name: string): boolean =>
  !name.startsWith('requests.') && isQualifiedName(`requests.${name}`).length === 0

function isMultipleOfPageSize(amount: string, pageSize: string): boolean {
  const page = parseQuantity(pageSize)
  return 'nano' in page && page.nano > 0n && mustParseQuantity(amount).nano % page.nano === 0n
}

/** @param podClaimNames the names in the Pod's `resourceClaims` */
export function validateResourceClaimNames(
  claims: readonly { readonly name: string; readonly request?: string }[],
  podClaimNames: readonly string[],
  path: FieldPath,
): FieldError[] {
  const errors = validateEach(claims, path, ({ name, request }, claimPath) => {
    if (isBlank(name)) return [required(claimPath)]
    return podClaimNames.includes(name)
      ? validateFormatOrBlank(request, isDNS1123Label, claimPath.child('request'))
      : [notFound(claimPath, name)]
  })
  return [
    ...errors,
    ...validateNoDuplicates(
      claims.map(({ name, request }) => (isBlank(request) ? name : `${name}/${request}`)),
      path,
    ),
  ]
}

interface PodClaim {
  readonly name: string
  readonly resourceClaimName?: string
  readonly resourceClaimTemplateName?: string
}

export function validatePodClaims(claims: readonly PodClaim[], path: FieldPath): FieldError[] {
  const errors = validateEach(
    claims,
    path,
    ({ name, resourceClaimName: claim, resourceClaimTemplateName: template }, claimPath) => {
      const hasBothOrNeither = (claim === undefined) === (template === undefined)
      const detail =
        claim === undefined
          ? 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'
          : 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified'
      return [
        ...validateRequiredFormat(name, isDNS1123Label, claimPath.child('name')),
        ...(hasBothOrNeither ? [invalid(claimPath, name, detail)] : []),
        ...validateFormatIfSet(claim, isDNS1123Subdomain, claimPath.child('resourceClaimName')),
        ...validateFormatIfSet(template, isDNS1123Subdomain, claimPath.child('resourceClaimTemplateName')),
      ]
    },
  )
  return [
    ...errors,
    ...validateNoDuplicates(
      claims.map(({ name }) => name),
      path,
      'name',
    ),
  ]
}

/** Adds Pod-level `resources`, which is missing from the Kubernetes model types. */
export type SpecWithResources = PodSpec & { readonly resources?: ResourceRequirements }

/**
 * Returns the highest total request of the containers that run at the same time, or undefined if no container
 * requests the resource.
 */
export function aggregateContainerRequests(
  { containers, initContainers = [] }: PodSpec,
  name: string,
): Quantity | undefined {
  const allContainers = [...initContainers, ...containers]
  if (allContainers.every(({ resources }) => resources?.requests?.[name] === undefined)) return undefined
  let longRunningTotal = mustParseQuantity('0')
  let peak = longRunningTotal
  for (const [index, { resources, restartPolicy }] of allContainers.entries()) {
    const sum = addQuantities(longRunningTotal, mustParseQuantity(resources?.requests?.[name] ?? '0'))
    const isRegularOrSidecar = index >= initContainers.length || restartPolicy === 'Always'
    if (isRegularOrSidecar) longRunningTotal = sum
    if (compareQuantities(sum, peak) > 0) peak = sum
  }
  return peak
}

/**
 * Validates Pod-level resources. Requests must cover the containers' total, and limits must cover each
 * regular container's limit.
 */
export function validatePodResources(spec: SpecWithResources, specPath: FieldPath): FieldError[] {
  if (spec.resources === undefined) return []
  const { requests = {}, limits = {}, claims } = spec.resources
  const path = specPath.child('resources')
  const errors = validateResources(spec.resources, path)
  if (claims !== undefined)
    errors.push(forbidden(path.child('claims'), 'claims may not be set for Resources at pod-level'))
  for (const [field, list] of Object.entries({ limits, requests }))
    for (const name of Object.keys(list))
      if (!name.startsWith(HUGE_PAGES_PREFIX))
        addErrors(
          errors,
          validateEnumIfSet(name, ['cpu', HUGE_PAGES_PREFIX, 'memory'], path.child(field).key(name)),
        )
  for (const [name, amount] of Object.entries(requests)) {
    const containerTotal = aggregateContainerRequests(spec, name)
    if (containerTotal !== undefined && compareQuantities(containerTotal, mustParseQuantity(amount)) > 0)
      errors.push(
        invalid(
          path.child('requests').key(name),
          amount,
          `must be greater than or equal to aggregate container requests of ${formatQuantity(containerTotal)}`,
        ),
      )
  }
  for (const [index, { resources }] of spec.containers.entries())
    for (const [name, amount] of Object.entries(resources?.limits ?? {})) {
      const limit = getOwn(limits, name)
      if (limit !== undefined && compareQuantities(mustParseQuantity(amount), mustParseQuantity(limit)) > 0)
        errors.push(
          invalid(
            path.child('containers').index(index).key(name).child('limits'),
            amount,
            `must be less than or equal to pod limits of ${limit}`,
          ),
        )
    }
  return errors
}
