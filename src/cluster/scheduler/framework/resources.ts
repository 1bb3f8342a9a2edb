// Resource amounts as plain integers: CPU in millicores, everything else in base units. Models
// framework.Resource and k8s.io/component-helpers/resource.PodRequests. Omits Pod-level resources.

import { shallowMerge } from '../../../simulator/json.ts'
import { milliValue, unitValue } from '../../api/formats/quantity.ts'
import { findByName } from '../../api/frozen-lists.ts'
import type { Container, Pod, PodSpec } from '../../api/objects.ts'

export interface Resources {
  readonly milliCpu: number
  readonly memory: number
  readonly ephemeralStorage: number
  /** Extended resources and huge pages, keyed by name. Null in the common case that there are none. */
  readonly scalar: Readonly<Record<string, number>> | null
}

/**
 * The requests that LeastAllocated assumes for a container that sets none, so that Pods without requests are
 * also spread across nodes.
 */
const DEFAULT_MILLI_CPU = 100
const DEFAULT_MEMORY = 200 * 1024 * 1024

export const ZERO_RESOURCES: Resources = Object.freeze({
  milliCpu: 0,
  memory: 0,
  ephemeralStorage: 0,
  scalar: null,
})
const NON_ZERO_DEFAULTS: Resources = Object.freeze({
  milliCpu: DEFAULT_MILLI_CPU,
  memory: DEFAULT_MEMORY,
  ephemeralStorage: 0,
  scalar: null,
})

type ResourceList = Readonly<Record<string, string>> | undefined

export function parseResources(amounts: ResourceList, defaults: Resources = ZERO_RESOURCES): Resources {
  if (amounts === undefined) return defaults
  let { milliCpu, memory } = defaults
  let ephemeralStorage = 0
  let scalar: Record<string, number> | null = null
  for (const name of Object.keys(amounts)) {
    const quantity = amounts[name] ?? '0'
    if (name === 'cpu') milliCpu = milliValue(quantity)
    else if (name === 'memory') memory = unitValue(quantity)
    else if (name === 'ephemeral-storage') ephemeralStorage = unitValue(quantity)
    else if (isScalar(name)) {
      scalar ??= {}
      scalar[name] = unitValue(quantity)
    }
  }
  return { milliCpu, memory, ephemeralStorage, scalar }
}

/** Extended resources have a domain; huge pages and attachable volumes have a prefix. */
const isScalar = (name: string): boolean =>
  name.includes('/') || name.startsWith('hugepages-') || name.startsWith('attachable-volumes-')

/** Returns `a + b` if `sign` is 1, or `a - b` if it is -1. */
export function addResources(a: Resources, b: Resources, sign: 1 | -1): Resources {
  if (b === ZERO_RESOURCES) return a
  return Object.freeze({
    milliCpu: a.milliCpu + sign * b.milliCpu,
    memory: a.memory + sign * b.memory,
    ephemeralStorage: a.ephemeralStorage + sign * b.ephemeralStorage,
    scalar: b.scalar === null ? a.scalar : mergeScalars(a.scalar, b.scalar, (x, y) => x + sign * y),
  })
}

function maxResources(a: Resources, b: Resources): Resources {
  return {
    milliCpu: Math.max(a.milliCpu, b.milliCpu),
    memory: Math.max(a.memory, b.memory),
    ephemeralStorage: Math.max(a.ephemeralStorage, b.ephemeralStorage),
    scalar: mergeScalars(a.scalar, b.scalar, Math.max),
  }
}

function mergeScalars(
  a: Resources['scalar'],
  b: Resources['scalar'],
  merge: (x: number, y: number) => number,
): Resources['scalar'] {
  if (b === null) return a
  const merged: Record<string, number> = { ...a }
  for (const name of Object.keys(b)) merged[name] = merge(merged[name] ?? 0, b[name] ?? 0)
  return Object.freeze(merged)
}

export interface PodRequests {
  readonly requested: Resources
  /** Like `requested`, but with default amounts for containers that request no CPU or memory. */
  readonly nonZero: Resources
}

export function computePodRequests(spec: PodSpec): PodRequests {
  const requested = sumRequests(spec, ZERO_RESOURCES)
  return { requested, nonZero: sumRequests(spec, NON_ZERO_DEFAULTS) }
}

/**
 * Returns the larger of the Pod's steady-state and startup requests, plus its overhead. App containers and
 * sidecars run together, whereas each regular init container runs only with the sidecars started before it.
 */
function sumRequests(spec: PodSpec, defaults: Resources): Resources {
  const first = spec.containers[0]
  const initContainers = spec.initContainers
  // Most Pods have a single container and need no arithmetic.
  if (
    spec.containers.length === 1 &&
    first !== undefined &&
    initContainers === undefined &&
    spec.overhead === undefined
  )
    return getContainerRequests(first, defaults)
  let total = spec.containers.reduce(
    (sum, container) => addResources(sum, getContainerRequests(container, defaults), 1),
    ZERO_RESOURCES,
  )
  let sidecarRequests = ZERO_RESOURCES
  let initPeak = ZERO_RESOURCES
  for (const init of initContainers ?? []) {
    const request = getContainerRequests(init, defaults)
    if (init.restartPolicy === 'Always') {
      total = addResources(total, request, 1)
      sidecarRequests = addResources(sidecarRequests, request, 1)
      initPeak = maxResources(initPeak, sidecarRequests)
    } else initPeak = maxResources(initPeak, addResources(request, sidecarRequests, 1))
  }
  return addResources(maxResources(total, initPeak), parseResources(spec.overhead), 1)
}

const getContainerRequests = (container: Container, defaults: Resources): Resources =>
  parseResources(container.resources?.requests, defaults)

/** Returns false if the Pod's spec hasn't changed since creation, which rules out a resize. */
export const mayBeResized = ({ metadata }: Pod): boolean => (metadata.generation ?? 1) > 1

/**
 * Returns the spec with the requests that count against the node. During a resize, these are the maximum of
 * the old and new requests, because the Pod may hold either. An infeasible resize is never applied, so its
 * new requests don't count.
 */
export function getEffectiveSpec(pod: Pod): PodSpec {
  const { spec, status } = pod
  if (!mayBeResized(pod)) return spec
  const isInfeasible = (status.conditions ?? []).some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  )
  const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])]
  const withEffectiveRequests = (container: Container): Container => {
    const containerStatus = findByName(statuses, container.name)
    if (containerStatus?.resources === undefined) return container
    const { requests } = container.resources ?? {}
    const maxRequests = maxResourceList([
      containerStatus.allocatedResources,
      containerStatus.resources.requests,
      isInfeasible ? undefined : requests,
    ])
    return shallowMerge(container, {
      resources: shallowMerge(container.resources ?? {}, { requests: maxRequests }),
    })
  }
  const { containers, initContainers } = spec
  return shallowMerge(spec, {
    containers: containers.map(withEffectiveRequests),
    ...(initContainers === undefined ? {} : { initContainers: initContainers.map(withEffectiveRequests) }),
  })
}

function maxResourceList(lists: readonly ResourceList[]): Record<string, string> {
  const max: Record<string, string> = {}
  for (const list of lists)
    for (const [name, amount] of Object.entries(list ?? {}))
      if (max[name] === undefined || milliValue(amount) > milliValue(max[name])) max[name] = amount
  return max
}
