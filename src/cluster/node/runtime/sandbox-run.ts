// Creates a pod sandbox. Models containerd's internal/cri/server/sandbox_run.go, which creates the network
// namespace, calls CNI ADD, and then starts the pause container. With Docker Engine the namespace belongs to
// pause, so dockershim starts pause before CNI ADD. Every Pod goes through these steps, so only pulling the
// pause image uses a task.

import { micros } from '../../../simulator/micros.ts'
import type { Context, Message } from '../../../simulator/process.ts'
import type { Task } from '../../../simulator/task.ts'
import { fullImageName } from '../../images/index.ts'
import type { CniCall, CniRequestMessage, CniResult } from '../cni/messages.ts'
import type { Caller } from './caller.ts'
import { reply } from './callers.ts'
import type { PodSandboxConfig } from './cri.ts'
import { PAUSE_IMAGE } from './cri.ts'
import type { ImageOutcome } from './effects.ts'
import { criFailure, ensureImage } from './effects.ts'
import { CONTINUES, putSandbox, randomId, sampleLatency, traceLazily } from './record-store.ts'
import {
  buildNetworkReadyEvent,
  buildPauseStartedEvent,
  buildSandboxCreatedEvent,
  newSandbox,
  podIdentityOf,
  withSandboxIP,
} from './records.ts'
import { formatRuncError, INIT_OOM_ERROR, isTooLowForInit } from './runc.ts'
import type { ContainerdState, PendingSandbox } from './runtime-state.ts'
import { releaseSandboxName, reserveSandboxName } from './sandbox-names.ts'
import type { SandboxRecord } from './store.ts'

/** Microseconds to create the network namespace, and the pause container's snapshot, spec and shim. */
const SANDBOX_LATENCY = { base: 60_000, spread: 60_000 }
/** The part of `SANDBOX_LATENCY` that containerd spends on the pause container, after CNI ADD. */
const START_PAUSE_LATENCY = micros(50_000)

/** A timer message that fires when the sandbox is ready for CNI ADD. */
export interface SandboxCreatedMessage extends Message {
  readonly type: 'sandbox-create-finished'
  readonly caller: Caller
  readonly id: string
  readonly config: PodSandboxConfig
}

/** A timer message that fires when `START_PAUSE_LATENCY` has elapsed. */
export interface PauseStartedMessage extends Message {
  readonly type: 'pause-started'
  readonly caller: Caller
  readonly id: string
}

function getPauseOrder(
  { isBare }: PodSandboxConfig,
  { from }: Caller,
): 'none' | 'before-network' | 'after-network' {
  if (isBare === true) return 'none'
  return from.endsWith('/dockerd') ? 'before-network' : 'after-network'
}

export const hasPauseImage = ({ disk }: ContainerdState): boolean =>
  disk.images[fullImageName(PAUSE_IMAGE)] !== undefined

export function* pullPauseImage(config: PodSandboxConfig): Task<ImageOutcome> {
  return yield* ensureImage(PAUSE_IMAGE, podIdentityOf(config))
}

export function handlePauseImagePulled(
  state: ContainerdState,
  config: PodSandboxConfig,
  image: ImageOutcome,
  caller: Caller,
  context: Context,
): void {
  if (image.ok) return runPodSandbox(state, config, caller, context)
  const message = `failed to get sandbox image "${PAUSE_IMAGE}": ${image.error.message}`
  failSandbox(state, config, message, caller, context)
}

/**
 * Starts creating a sandbox. The caller must have checked for a name conflict and pulled the pause image, if
 * one is needed.
 */
export function runPodSandbox(
  state: ContainerdState,
  config: PodSandboxConfig,
  caller: Caller,
  context: Context,
): void {
  const id = randomId(context)
  reserveSandboxName(state, config.metadata, id)
  const createdMessage: SandboxCreatedMessage = { type: 'sandbox-create-finished', caller, id, config }
  const deferredMicros = getPauseOrder(config, caller) === 'after-network' ? START_PAUSE_LATENCY : 0
  const joinsPodNetwork = !config.hostNetwork && config.isBare !== true
  const bootMicros = joinsPodNetwork ? Math.max(0, state.podNetworkReadyAt - context.now) : 0
  const latencyMicros = bootMicros + sampleLatency(SANDBOX_LATENCY, context) - deferredMicros
  context.timer(micros(latencyMicros), createdMessage, CONTINUES)
}

export function handleSandboxCreated(
  state: ContainerdState,
  { caller, id, config }: SandboxCreatedMessage,
  context: Context,
): void {
  if (isTooLowForInit(config.memoryLimit))
    return failSandbox(state, config, formatRuncError(INIT_OOM_ERROR), caller, context)
  // A host-network sandbox uses the node's hostname.
  const effectiveConfig = config.hostNetwork ? Object.freeze({ ...config, hostname: context.host }) : config
  const sandbox = newSandbox(effectiveConfig, id, context.now)
  traceLazily(context, () => buildSandboxCreatedEvent(sandbox))
  if (getPauseOrder(config, caller) === 'before-network')
    traceLazily(context, () => buildPauseStartedEvent(sandbox))
  if (config.hostNetwork) return handleNetworkReady(state, sandbox, caller, context)
  callCni(state, 'ADD', { sandbox, caller, setupError: null }, context)
}

function handleNetworkReady(
  state: ContainerdState,
  sandbox: SandboxRecord,
  caller: Caller,
  context: Context,
): void {
  if (getPauseOrder(sandbox.config, caller) !== 'after-network')
    return finishSandbox(state, sandbox, caller, context)
  const { id } = sandbox.status
  state.disk.startingSandboxes.set(id, sandbox)
  const startedMessage: PauseStartedMessage = { type: 'pause-started', caller, id }
  context.timer(START_PAUSE_LATENCY, startedMessage, CONTINUES)
}

export function handlePauseStarted(
  state: ContainerdState,
  { caller, id }: PauseStartedMessage,
  context: Context,
): void {
  const sandbox = state.disk.startingSandboxes.get(id)
  if (sandbox === undefined) return
  state.disk.startingSandboxes.delete(id)
  traceLazily(context, () => buildPauseStartedEvent(sandbox))
  finishSandbox(state, sandbox, caller, context)
}

/** A shim outlives containerd, so a pause container that was starting during a crash is running afterward. */
export function resumeStartingSandboxes(state: ContainerdState, context: Context): void {
  for (const [id, sandbox] of state.disk.startingSandboxes) {
    reserveSandboxName(state, sandbox.status.metadata, id)
    traceLazily(context, () => buildPauseStartedEvent(sandbox))
    putSandbox(state, sandbox, context)
  }
  state.disk.startingSandboxes.clear()
}

function finishSandbox(
  state: ContainerdState,
  sandbox: SandboxRecord,
  caller: Caller,
  context: Context,
): void {
  putSandbox(state, sandbox, context)
  reply(state, caller, { ok: true, value: { sandboxId: sandbox.status.id } }, context)
}

function callCni(
  state: ContainerdState,
  command: 'ADD' | 'DEL',
  pendingSandbox: PendingSandbox,
  context: Context,
): void {
  const id = state.nextCniCallId++
  const { status, netns, config } = pendingSandbox.sandbox
  const call: CniCall = { command, sandboxId: status.id, netns, pod: podIdentityOf(config).pod }
  state.cniCalls.set(id, Object.freeze(pendingSandbox))
  const request: CniRequestMessage = { type: 'cni', id, call }
  context.send(state.cni, request)
}

/** Handles the result of CNI ADD, or of the DEL that rolls back a failed ADD. */
export function handleSandboxCniResult(
  state: ContainerdState,
  { sandbox, caller, setupError }: PendingSandbox,
  result: CniResult,
  context: Context,
): void {
  if (setupError !== null) return failSandbox(state, sandbox.config, setupError, caller, context)
  if (!result.ok || result.add === undefined) {
    // Roll back the partial network setup before releasing the sandbox name.
    const reason = result.ok ? 'no result' : result.message
    const message = `failed to setup network for sandbox "${sandbox.status.id}": ${reason}`
    return callCni(state, 'DEL', { sandbox, caller, setupError: message }, context)
  }
  const { add } = result
  traceLazily(context, () => buildNetworkReadyEvent(sandbox, add))
  handleNetworkReady(state, withSandboxIP(sandbox, add.ip), caller, context)
}

function failSandbox(
  state: ContainerdState,
  { metadata }: PodSandboxConfig,
  message: string,
  caller: Caller,
  context: Context,
): void {
  releaseSandboxName(state, metadata)
  reply(state, caller, criFailure('Unknown', message), context)
}
