// Garbage collection of dead sandboxes and containers. It runs once a minute, as upstream does, but only
// while there is something to remove. Images are handled in `image-gc.ts`.

import { getOwn } from '../../../../simulator/json.ts'
import { micros, seconds } from '../../../../simulator/micros.ts'
import type { Context, Message } from '../../../../simulator/process.ts'
import type { Garbage } from '../effects.ts'
import type { KubeletRunner } from '../kubelet-runner.ts'
import type { KubeletState, PodWorker } from '../kubelet-state.ts'

const CONTAINER_GC_PERIOD = seconds(60)
const KEPT_SANDBOXES = 1
/** A container's status needs its latest two instances, for `state` and `lastState`. */
const KEPT_INSTANCES = 2

export interface CollectGarbageMessage extends Message {
  readonly type: 'collect-garbage'
}

/** Returns a Pod's dead containers and sandboxes that have been replaced by newer ones. */
function findPodGarbage(worker: PodWorker): Garbage {
  const { sandboxes, containers } = worker.runtime
  if (sandboxes.length <= KEPT_SANDBOXES && containers.length <= KEPT_INSTANCES) return NO_GARBAGE
  const oldContainerIds = findOldContainers(worker)
  const usedSandboxIds = containers
    .filter(({ id }) => !oldContainerIds.includes(id))
    .map(({ sandboxId }) => sandboxId)
  const oldSandboxes = sandboxes
    .slice(KEPT_SANDBOXES)
    .filter(({ id, state }) => state === 'SANDBOX_NOTREADY' && !usedSandboxIds.includes(id))
  return { sandboxes: oldSandboxes.map(({ id }) => id), containers: oldContainerIds }
}

const NO_GARBAGE: Garbage = Object.freeze({ sandboxes: Object.freeze([]), containers: Object.freeze([]) })

function findOldContainers(worker: PodWorker): readonly string[] {
  const countsByName: Record<string, number> = {}
  const oldContainerIds: string[] = []
  for (const { id, metadata, state } of worker.runtime.containers) {
    const count = (getOwn(countsByName, metadata.name) ?? 0) + 1
    countsByName[metadata.name] = count
    if (count > KEPT_INSTANCES && state !== 'CONTAINER_RUNNING') oldContainerIds.push(id)
  }
  return oldContainerIds
}

/** Returns everything that can be removed now. Pods with a sync in progress are skipped. */
export function findGarbage(state: KubeletState): Garbage {
  const sandboxes = [...state.orphanedSandboxes.values()].flat()
  const containers: string[] = []
  for (const worker of state.workers.values()) {
    if (worker.isSyncing) continue
    const podGarbage = findPodGarbage(worker)
    sandboxes.push(...podGarbage.sandboxes)
    containers.push(...podGarbage.containers)
  }
  return { sandboxes, containers }
}

/** Schedules garbage collection if deleted Pods have left sandboxes behind. */
export function scheduleGcForOrphans(state: KubeletState, context: Context): void {
  if (state.orphanedSandboxes.size > 0) scheduleGc(state, context)
}

/** Schedules garbage collection if this Pod has containers or sandboxes to remove. */
export function scheduleGcForPod(state: KubeletState, worker: PodWorker, context: Context): void {
  const { sandboxes, containers } = findPodGarbage(worker)
  if (sandboxes.length + containers.length > 0) scheduleGc(state, context)
}

function scheduleGc(state: KubeletState, context: Context): void {
  if (state.nextGcAt !== 0) return
  const periods = Math.floor((context.now - state.startedAt) / CONTAINER_GC_PERIOD) + 1
  state.nextGcAt = state.startedAt + periods * CONTAINER_GC_PERIOD
  const message: CollectGarbageMessage = { type: 'collect-garbage' }
  context.timer(micros(state.nextGcAt - context.now), message)
}

/** True if a real kubelet would have tried to collect garbage in the last `withinMicros`, and failed without its runtime. */
export const hasContainerGcFailed = (state: KubeletState, withinMicros: number, { now }: Context): boolean =>
  state.runtimeLostAt !== null && (now - state.startedAt) % CONTAINER_GC_PERIOD < withinMicros

export function runContainerGc(state: KubeletState, context: Context, runner: KubeletRunner): void {
  state.nextGcAt = 0
  runner.start(state, 'collectGarbage', [], context)
  // The task removes all orphaned sandboxes. If it fails, the next runtime inventory rediscovers the
  // remaining ones.
  for (const uid of state.orphanedSandboxes.keys()) state.unclaimedPods.delete(uid)
  state.orphanedSandboxes.clear()
}
