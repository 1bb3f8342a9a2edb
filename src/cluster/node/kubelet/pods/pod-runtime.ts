// `PodRuntime` is an entry in the kubelet's Pod cache. It lists one Pod's sandboxes and containers, newest
// first. Entries are immutable, so each CRI event produces a new one.
import type { Container, Pod } from '../../../api/objects.ts'
import { shouldRestartContainer } from '../../../api/restart-policy.ts'
import { fullImageName } from '../../../images/index.ts'
import type { ContainerStatus, CriEvent, PodSandboxStatus } from '../../runtime/cri.ts'

export interface PodRuntime {
  readonly sandboxes: readonly PodSandboxStatus[]
  readonly containers: readonly ContainerStatus[]
}

export const EMPTY_RUNTIME: PodRuntime = Object.freeze({
  sandboxes: Object.freeze([]),
  containers: Object.freeze([]),
})

export function applyCriEvent(runtime: PodRuntime, event: CriEvent): PodRuntime {
  switch (event.kind) {
    case 'sandbox':
      return { sandboxes: upsertById(runtime.sandboxes, event.sandbox), containers: runtime.containers }
    case 'container':
      return { sandboxes: runtime.sandboxes, containers: upsertById(runtime.containers, event.container) }
    case 'removed':
      return {
        sandboxes: runtime.sandboxes.filter(({ id }) => id !== event.id),
        containers: runtime.containers.filter(({ id }) => id !== event.id),
      }
  }
}

/** Freezes the lists. The sandboxes and containers themselves arrive frozen from the runtime. */
export function freezeRuntime({ sandboxes, containers }: PodRuntime): PodRuntime {
  return Object.freeze({ sandboxes: Object.freeze(sandboxes), containers: Object.freeze(containers) })
}

/**
 * Returns a copy of the list in which `item` replaces the element with the same ID, or is prepended if there
 * is none.
 */
function upsertById<T extends { readonly id: string }>(list: readonly T[], item: T): readonly T[] {
  if (list.length === 0) return [item]
  for (let index = 0; index < list.length; index++) {
    if (list[index]?.id !== item.id) continue
    if (list.length === 1) return [item]
    const copy = [...list]
    copy[index] = item
    return copy
  }
  return [item, ...list]
}

/** Builds a cache entry from the runtime's unordered lists of a Pod's sandboxes and containers. */
export function buildPodRuntime(
  sandboxes: readonly PodSandboxStatus[],
  containers: readonly ContainerStatus[],
): PodRuntime {
  const newestFirst = <T extends { readonly createdAt: number; readonly id: string }>(
    list: readonly T[],
  ): T[] => [...list].sort((a, b) => b.createdAt - a.createdAt || (a.id < b.id ? -1 : 1))
  return { sandboxes: newestFirst(sandboxes), containers: newestFirst(containers) }
}

export const latestContainer = (runtime: PodRuntime, name: string): ContainerStatus | undefined =>
  findInstance(runtime, name, 0)

/** Returns the container's instance from before its latest restart. */
export const previousContainer = (runtime: PodRuntime, name: string): ContainerStatus | undefined =>
  findInstance(runtime, name, 1)

function findInstance(
  { containers }: PodRuntime,
  name: string,
  skipCount: number,
): ContainerStatus | undefined {
  let remaining = skipCount
  for (let index = 0; index < containers.length; index++) {
    const container = containers[index]
    if (container?.metadata.name === name && remaining-- === 0) return container
  }
  return undefined
}

const findReadySandbox = (runtime: PodRuntime): PodSandboxStatus | undefined =>
  runtime.sandboxes.find(({ state }) => state === 'SANDBOX_READY')

export const isRunning = (status: ContainerStatus | undefined): boolean =>
  status?.state === 'CONTAINER_RUNNING'

/** True while a sandbox or container of the Pod runs. */
export const isAnythingRunning = (runtime: PodRuntime): boolean =>
  findReadySandbox(runtime) !== undefined || runtime.containers.some(isRunning)

/** Returns true if the image in the spec differs from the one that the container was created from. */
export const hasImageChanged = (container: Container, status: ContainerStatus): boolean =>
  status.image !== fullImageName(container.image ?? '')

export const allContainers = ({ spec: { initContainers, containers } }: Pod): readonly Container[] =>
  initContainers === undefined ? containers : [...initContainers, ...containers]

/**
 * Returns true if the container isn't running and should be started or restarted. Models
 * kubecontainer.ShouldContainerBeRestarted.
 */
export function shouldBeRestarted(container: Container, pod: Pod, runtime: PodRuntime): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false
  const status = latestContainer(runtime, container.name)
  if (status === undefined) return true
  if (status.state === 'CONTAINER_RUNNING') return false
  return status.state === 'CONTAINER_CREATED' || shouldRestartContainer(container, pod.spec, status.exitCode)
}
