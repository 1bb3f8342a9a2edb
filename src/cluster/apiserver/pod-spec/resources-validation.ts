// Validation of resource requests and limits. Models ValidateContainerResourceRequirements upstream; leaves
// out claims (dynamic resource allocation).

import { own } from '../../../linux/encodings/json.ts'
import { isQualifiedName } from '../../api/formats/name-formats.ts'
import { compareQuantities, quantity } from '../../api/formats/quantity.ts'
import type { ResourceRequirements } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, required } from '../../api/schema/field-errors.ts'

const HUGE_PAGES = 'hugepages-'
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
    addErrors(errors, validateAmount(name, limits[name] ?? '0', path.child('limits').key(name)))
  }
  for (const name of Object.keys(requests)) {
    const request = requests[name] ?? '0'
    addErrors(errors, validateAmount(name, request, path.child('requests').key(name)))
    addErrors(errors, validateAgainstLimit(name, request, own(limits, name), path))
  }
  const names = [...Object.keys(limits), ...Object.keys(requests)]
  if (
    names.some((name) => name.startsWith(HUGE_PAGES)) &&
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
  const overcommit = isOvercommitAllowed(name)
  if (limit === undefined) {
    if (overcommit) return []
    return [required(path.child('limits'), 'Limit must be set for non overcommitable resources')]
  }
  const order = request === limit ? 0 : compareQuantities(quantity(request), quantity(limit))
  if (order !== 0 && !overcommit) {
    return [invalid(path.child('requests'), request, `must be equal to ${name} limit of ${limit}`)]
  }
  if (order > 0) {
    return [
      invalid(path.child('requests'), request, `must be less than or equal to ${name} limit of ${limit}`),
    ]
  }
  return []
}

function validateAmount(name: string, amount: string, path: FieldPath): FieldError[] {
  const errors = validateContainerResourceName(name, path)
  if (amount.startsWith('-')) errors.push(invalid(path, amount, 'must be greater than or equal to 0'))
  if (!isNative(name) && quantity(amount).nano % 1_000_000_000n !== 0n)
    errors.push(invalid(path, amount, 'must be an integer'))
  return errors
}

export function validateResourceName(name: string, path: FieldPath): FieldError[] {
  const errors: FieldError[] = isQualifiedName(name).map((message) => invalid(path, name, message))
  if (
    errors.length === 0 &&
    !name.includes('/') &&
    !isResourceOfContainers(name) &&
    !isStandardResource(name)
  )
    errors.push(invalid(path, name, 'must be a standard resource type or fully qualified'))
  return errors
}

export function validateContainerResourceName(name: string, path: FieldPath): FieldError[] {
  const errors = validateResourceName(name, path)
  if (!name.includes('/') && !isResourceOfContainers(name))
    errors.push(invalid(path, name, 'must be a standard resource for containers'))
  if (!isNative(name) && !isExtended(name))
    errors.push(invalid(path, name, "doesn't follow extended resource name standard"))
  return errors
}

function isResourceOfContainers(name: string): boolean {
  return STANDARD_CONTAINER_RESOURCES.includes(name) || name.startsWith(HUGE_PAGES)
}

/** The names that a quota can limit are standard resources, too, though no container has them. */
function isStandardResource(name: string): boolean {
  const ofQuota = /^(?:requests|limits)\.(cpu|memory|ephemeral-storage)$/.test(name)
  return ofQuota || name.startsWith('requests.hugepages-') || QUOTA_RESOURCES.includes(name)
}

/** Limits above requests are allowed for Kubernetes' own resources, but not for extended ones and huge pages. */
export function isOvercommitAllowed(name: string): boolean {
  return isNative(name) && !name.startsWith(HUGE_PAGES)
}

const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/')

/** A quota must be able to name it, too. */
const isExtended = (name: string): boolean =>
  !name.startsWith('requests.') && isQualifiedName(`requests.${name}`).length === 0
