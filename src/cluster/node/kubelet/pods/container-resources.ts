// Helpers for container resources and in-place Pod resizing.

import { deepEqual, shallowCopyWithout, shallowMerge } from '../../../../simulator/json.ts'
import { deepFreeze } from '../../../../simulator/plain-data.ts'
import { milliValue, unitValue } from '../../../api/formats/quantity.ts'
import { findByName } from '../../../api/frozen-lists.ts'
import type { Container, Pod, PodCondition, PodSpec, ResourceRequirements } from '../../../api/objects.ts'
import { isSameAmount } from '../../../api/schema/typed-equality.ts'

/** The state of an unfinished in-place resize. Frozen. */
export interface ResizeState {
  /**
   * The desired Pod and the `PodResizePending` condition that explains why its resources aren't allocated.
   * Null once the desired resources are allocated.
   */
  readonly pending: { readonly desiredPod: Pod; readonly condition: PodCondition } | null
  /** The `PodResizeInProgress` condition, or null if no container is being resized. */
  readonly inProgress: PodCondition | null
  /** The actual resources of the containers that haven't been resized yet, keyed by container name. */
  readonly actual: Readonly<Record<string, ResourceRequirements>>
}

export const NO_RESOURCES: ResourceRequirements = Object.freeze({})

export const getContainerResources = (spec: PodSpec, name: string): ResourceRequirements =>
  (findByName(spec.containers, name) ?? findByName(spec.initContainers ?? [], name))?.resources ??
  NO_RESOURCES

/** Returns true if each container has the same resources in both specs. */
export function haveSameResources(a: PodSpec, b: PodSpec): boolean {
  if (a === b) return true
  const isSame = ({ name, resources }: Container): boolean =>
    deepEqual(resources ?? NO_RESOURCES, getContainerResources(b, name))
  return a.containers.every(isSame) && (a.initContainers ?? []).every(isSame)
}

export function withResources(pod: Pod, resourcesOf: (name: string) => ResourceRequirements): Pod {
  const updateContainer = (container: Container): Container => {
    const resources = resourcesOf(container.name)
    if (deepEqual(container.resources ?? NO_RESOURCES, resources)) return container
    return shallowMerge(
      shallowCopyWithout(container, 'resources'),
      resources === NO_RESOURCES ? {} : { resources },
    )
  }
  const { containers, initContainers } = pod.spec
  const initFields =
    initContainers === undefined ? {} : { initContainers: initContainers.map(updateContainer) }
  return deepFreeze(
    shallowMerge(pod, {
      spec: shallowMerge(pod.spec, { containers: containers.map(updateContainer), ...initFields }),
    }),
  )
}

/**
 * Returns the Pod with the resources from its container statuses, because the kubelet may have restarted in
 * the middle of a resize.
 */
export function withReportedResources(pod: Pod): Pod {
  // A Pod whose spec has never changed can't be in the middle of a resize.
  if ((pod.metadata.generation ?? 1) < 2) return pod
  const statuses = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])]
  const getRunningResources = (name: string): ResourceRequirements | undefined => {
    const status = findByName(statuses, name)
    return status?.state?.running === undefined ? undefined : status.resources
  }
  const reportedPod = withResources(
    pod,
    (name) => getRunningResources(name) ?? getContainerResources(pod.spec, name),
  )
  return haveSameResources(pod.spec, reportedPod.spec) ? pod : reportedPod
}

/** True if a container has to restart to get its new resources. */
export function requiresRestartToResize(
  { resizePolicy = [], resources = NO_RESOURCES }: Container,
  actual: ResourceRequirements,
): boolean {
  const isUnchanged = (name: string): boolean =>
    isSameAmount(resources.limits?.[name], actual.limits?.[name]) &&
    isSameAmount(resources.requests?.[name], actual.requests?.[name])
  return resizePolicy.some(
    ({ resourceName, restartPolicy }) => restartPolicy === 'RestartContainer' && !isUnchanged(resourceName),
  )
}

/**
 * Returns the container's cgroup limits in bytes and millicores. A limit of 0 means unlimited and is omitted.
 */
export function getCgroupLimits({ resources }: Container): {
  readonly memoryLimit?: number
  readonly cpuLimit?: number
} {
  const memoryLimit = unitValue(resources?.limits?.memory ?? '0')
  const cpuLimit = milliValue(resources?.limits?.cpu ?? '0')
  return { ...(memoryLimit > 0 ? { memoryLimit } : {}), ...(cpuLimit > 0 ? { cpuLimit } : {}) }
}
