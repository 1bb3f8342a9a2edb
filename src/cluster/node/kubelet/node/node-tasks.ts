// The kubelet's node-level tasks: registering the Node, reporting its status, connecting to the runtime and
// configuring the Pod CIDR. Models kubelet_node_status.go and updateRuntimeUp.

import type { Task } from '../../../../simulator/task.ts'
import type { Draft, Node } from '../../../api/objects.ts'
import { NODES } from '../../../api/resources.ts'
import type { ApiResult } from '../../../client/index.ts'
import { api, failedWith, sleep } from '../../../client/index.ts'
import type { ContainerStatus, PodSandboxStatus, RuntimeImage, RuntimeStatus } from '../../runtime/cri.ts'
import { cri, getNodeReport, listGarbage } from '../effects.ts'
import { buildNodeStatusPatch } from './node-status.ts'

const REPORT_ATTEMPTS = 5
const INITIAL_RETRY_MICROS = 100_000
const MAX_RETRY_MICROS = 7_000_000
const RUNTIME_RETRY_MICROS = 5_000_000

/** Creates the Node or adopts an existing one. Retries with exponential back-off until it succeeds. */
export function* registerNode(): Task<Node> {
  let retryDelay = INITIAL_RETRY_MICROS
  for (;;) {
    const { draft } = yield* getNodeReport(null)
    const createResult = yield* api.create(NODES, draft)
    if (createResult.ok) return createResult.object
    if (failedWith(createResult, 'AlreadyExists')) {
      const existing = yield* reconcileExistingNode(draft)
      if (existing !== null) return existing
    }
    yield* sleep(retryDelay)
    retryDelay = Math.min(retryDelay * 2, MAX_RETRY_MICROS)
  }
}

/** Restores the kubelet's labels on a Node that was registered before. Returns null on failure. */
function* reconcileExistingNode(draft: Draft<Node>): Task<Node | null> {
  const existing = yield* api.get(NODES, null, draft.metadata.name ?? '')
  if (!existing.ok) return null
  const { object } = existing
  const labelsToPatch = Object.entries(draft.metadata.labels ?? {}).filter(
    ([label, value]) => object.metadata.labels?.[label] !== value,
  )
  if (labelsToPatch.length === 0) return object
  const body = { metadata: { labels: Object.fromEntries(labelsToPatch) } }
  const patchResult = yield* api.patch<Node>(NODES, null, object.metadata.name, 'strategic', body)
  return patchResult.ok ? patchResult.object : null
}

/** Fetches the Node from the apiserver. Returns null on failure. */
export function* readNode(name: string): Task<Node | null> {
  const result = yield* api.get(NODES, null, name)
  return result.ok ? result.object : null
}

/** Patches the Node's status, with retries. Returns false on failure. */
export function* reportNodeStatus(): Task<boolean> {
  const { current, draft } = yield* getNodeReport(null)
  if (current === null) return false
  const firstResult = yield* patchStatus(current, draft)
  if (firstResult.ok) return true
  for (let attempt = 1; attempt < REPORT_ATTEMPTS; attempt++) {
    const getResult = yield* api.get(NODES, null, current.metadata.name)
    if (!getResult.ok) {
      // Code 0 means that no response arrived, so an immediate retry would fail too.
      if (getResult.status.code === 0) return false
      continue
    }
    const report = yield* getNodeReport(getResult.object)
    const patchResult = yield* patchStatus(getResult.object, report.draft)
    if (patchResult.ok) return true
  }
  return false
}

function* patchStatus(current: Node, draft: Draft<Node>): Task<ApiResult<Node>> {
  const patch = buildNodeStatusPatch(current.status, { ...current.status, ...draft.status })
  return yield* api.patch<Node>(NODES, null, current.metadata.name, 'strategic', patch, 'status')
}

/** A snapshot of the runtime's state, taken when the kubelet connects. */
export interface RuntimeInventory {
  readonly status: RuntimeStatus
  readonly sandboxes: readonly PodSandboxStatus[]
  readonly containers: readonly ContainerStatus[]
  readonly images: readonly RuntimeImage[]
}

export function* connectRuntime(): Task<RuntimeInventory> {
  for (;;) {
    const inventory = yield* takeInventory()
    if (inventory !== null) return inventory
    yield* sleep(RUNTIME_RETRY_MICROS)
  }
}

function* takeInventory(): Task<RuntimeInventory | null> {
  const version = yield* cri('', { method: 'Version' })
  if (!version.ok) return null
  // Subscribe to events before listing, so that no change is missed.
  const stream = yield* cri('', { method: 'GetContainerEvents' })
  const status = yield* cri('', { method: 'Status' })
  const sandboxes = yield* cri('', { method: 'ListPodSandbox' })
  const containers = yield* cri('', { method: 'ListContainers' })
  const images = yield* cri('', { method: 'ListImages' })
  if (!stream.ok || !status.ok || !sandboxes.ok || !containers.ok || !images.ok) return null
  return {
    status: status.value,
    sandboxes: sandboxes.value.sandboxes,
    containers: containers.value.containers,
    images: images.value.images,
  }
}

/** Passes the Pod CIDR to the runtime. Returns the resulting runtime status, or null on failure. */
export function* configureNetwork(podCIDR: string): Task<RuntimeStatus | null> {
  const updateResult = yield* cri('', { method: 'UpdateRuntimeConfig', podCIDR })
  if (!updateResult.ok) return null
  const status = yield* cri('', { method: 'Status' })
  return status.ok ? status.value : null
}

export function* listImages(): Task<readonly RuntimeImage[] | null> {
  const images = yield* cri('', { method: 'ListImages' })
  return images.ok ? images.value.images : null
}

export function* removeImages(names: readonly string[]): Task<void> {
  for (const image of names) yield* cri('', { method: 'RemoveImage', image })
}

/** Removes the data of a finished Pod's volumes, except those that outlive Pods. */
export function* removeVolumes(podUid: string): Task<void> {
  yield* cri('', { method: 'RemoveVolumes', podUid })
}

export function* removeContainers(ids: readonly string[]): Task<void> {
  for (const containerId of ids) yield* cri('', { method: 'RemoveContainer', containerId })
}

/** Removes the sandboxes of deleted Pods, and dead containers that have been replaced. */
export function* collectGarbage(): Task<void> {
  const { sandboxes, containers } = yield* listGarbage()
  yield* removeContainers(containers)
  for (const sandboxId of sandboxes) yield* cri('', { method: 'RemovePodSandbox', sandboxId })
}
