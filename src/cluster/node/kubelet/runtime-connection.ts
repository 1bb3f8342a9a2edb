// Manages the kubelet's connection to the container runtime: CRI responses, disconnects, reconnects and
// network readiness. Models updateRuntimeUp and updatePodCIDR of pkg/kubelet.

import { micros } from '../../../simulator/micros.ts'
import type { Context, Keepalive, Reset } from '../../../simulator/process.ts'
import type { Pod } from '../../api/objects.ts'
import type { CriResult, RuntimeStatus } from '../runtime/cri.ts'
import {
  DEADLINE_EXCEEDED,
  formatOutageError,
  RUNTIME_REQUEST_TIMEOUT,
  takePendingCalls,
  UNAVAILABLE,
} from './cri-client.ts'
import { detectImages } from './images/image-gc.ts'
import { handlePullResult } from './images/image-puller.ts'
import { writeJournal } from './journal.ts'
import type { KubeletRunner } from './kubelet-runner.ts'
import type { KubeletState, PendingCriCall } from './kubelet-state.ts'
import { scheduleGcForOrphans } from './node/container-gc.ts'
import { syncNodeStatus } from './node/node-reports.ts'
import type { RuntimeInventory } from './node/node-tasks.ts'
import { applyRuntimeInventory, startSyncLoop } from './pods/pod-sources.ts'
import { syncManifests } from './pods/static-pods.ts'

/** The dependencies that all kubelet modules share: the task runner and the Pod informer's cache. */
export interface KubeletDeps {
  readonly runner: KubeletRunner
  listPods(state: KubeletState): readonly Pod[]
}

/** Passes the Pod CIDR to the runtime once the Node has one and the runtime is connected. */
export function updatePodCIDR(state: KubeletState, context: Context, deps: KubeletDeps): void {
  const podCIDR = state.apiNode?.spec.podCIDR ?? ''
  if (podCIDR === '' || podCIDR === state.podCIDR || !state.runtimeListed) return
  state.podCIDR = podCIDR
  deps.runner.start(state, 'configureNetwork', [podCIDR], context)
}

export function handleCriResult(
  state: KubeletState,
  pending: PendingCriCall | undefined,
  result: CriResult,
  context: Context,
  { runner }: KubeletDeps,
): void {
  if (pending === undefined) return
  if (pending.method === 'PullImage')
    handlePullResult(state, result as CriResult<'PullImage'>, context, runner)
  else runner.resolve(state, pending.token, result, context)
}

/**
 * A real kubelet asks for the runtime's status every 5 s, so it notices a hang one request timeout after it
 * began. This keepalive has the same effect without any messages.
 */
export const RUNTIME_KEEPALIVE: Keepalive = {
  serverKind: 'containerd',
  unresponsiveMicros: RUNTIME_REQUEST_TIMEOUT,
}

/**
 * Starts reconnecting after the runtime has exited or hung. Containers keep running under their shims. The calls
 * to a hung runtime stay pending until they time out.
 */
export function handleRuntimeDisconnect(
  state: KubeletState,
  { peer, upTo, unresponsive: isHung = false }: Reset,
  context: Context,
  deps: KubeletDeps,
): void {
  if (peer !== state.runtime) return
  const lostCalls = isHung ? [] : takePendingCalls(state, ({ seq }) => seq <= upTo)
  // Discard the buffered events, because the next connection starts with a fresh list.
  state.bufferedCriEvents = []
  state.isRuntimeHung = isHung
  const wasConnected = state.runtimeListed && state.runtimeLostAt === null
  if (wasConnected) {
    state.runtimeLostAt = micros(context.now - (isHung ? RUNTIME_REQUEST_TIMEOUT : 0))
    state.comparedNode = null
    const text = `"Container runtime sanity check failed" err=${JSON.stringify(formatOutageError(state))}`
    writeJournal(state, { severity: 'E', sourceLocation: 'kubelet.go:3004', text }, context)
  }
  for (const pending of lostCalls) handleCriResult(state, pending, UNAVAILABLE, context, deps)
  if (wasConnected) deps.runner.start(state, 'connectRuntime', [], context)
  if (isHung) syncNodeStatus(state, context, deps.runner)
}

/** Fails the calls whose deadline has passed. The status loop calls this, which saves a timer for each call. */
export function expireCriCalls(state: KubeletState, context: Context, deps: KubeletDeps): void {
  if (state.criCalls.size === 0) return
  const { cause, now } = context
  for (const pending of takePendingCalls(state, ({ deadline }) => deadline !== null && deadline <= now)) {
    context.cause = pending.seq
    handleCriResult(state, pending, DEADLINE_EXCEEDED, context, deps)
  }
  context.cause = cause
}

export function handleRuntimeConnect(
  state: KubeletState,
  inventory: RuntimeInventory,
  context: Context,
  deps: KubeletDeps,
): void {
  state.runtimeListed = true
  state.runtimeLostAt = null
  state.isRuntimeHung = false
  state.comparedNode = null
  state.images = inventory.images
  // The runtime may have lost its configuration, so `updatePodCIDR` must send it again.
  state.podCIDR = ''
  updateNetworkStatus(state, inventory.status, context, deps)
  detectImages(state, context.now)
  applyRuntimeInventory(state, inventory, context, deps.runner)
  updatePodCIDR(state, context, deps)
  const pods = deps.listPods(state)
  // Sync static Pods first, or their containers would be mistaken for those of deleted Pods.
  syncManifests(state, pods, context, deps.runner)
  startSyncLoop(state, pods, context, deps.runner)
  scheduleGcForOrphans(state, context)
}

export function updateNetworkStatus(
  state: KubeletState,
  status: RuntimeStatus,
  context: Context,
  deps: KubeletDeps,
): void {
  state.networkReady = status.networkReady
  const { networkReason: reason, networkMessage: message } = status
  state.networkMessage = status.networkReady ? '' : `NetworkReady=false reason:${reason} message:${message}`
  syncNodeStatus(state, context, deps.runner)
}
