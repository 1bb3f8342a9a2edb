// A node's container runtime and its CRI service. Models containerd's CRI plugin: sandboxes and containers
// under shims that outlive the daemon, images with shared layers, CNI setup for each sandbox, and a container
// event stream. Omits snapshots, leases and image garbage collection (which is the kubelet's job).

import { parentOf } from '../../../linux/files/files.ts'
import { IdMap } from '../../../simulator/collections/id-map.ts'
import { micros } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, Delivery, Message, ProcessDefinition, ProcessId } from '../../../simulator/process.ts'
import type { TaskState } from '../../../simulator/task.ts'
import { createTaskTable, TaskRunner } from '../../../simulator/task.ts'
import type { ComponentOutputMessage } from '../../api/component-container.ts'
import type { CancelMessage, StreamMessage } from '../../api/messages.ts'
import { DEFAULT_PROFILE } from '../../api/profile.ts'
import { fullImageName } from '../../images/index.ts'
import { POD_NETWORK_START_MICROS } from '../boot.ts'
import type { CniResult, CniResultMessage } from '../cni/messages.ts'
import { getNodeModule } from '../lazy.ts'
import type { MachineResultMessage } from '../machine/machine-calls.ts'
import type { LogWrittenMessage } from '../network/access-log.ts'
import type { FileStoredMessage } from '../network/file-stored-message.ts'
import type { Caller } from './caller.ts'
import { createCaller, recordDisconnect, reply } from './callers.ts'
import { appendComponentLog, stopAllComponents, stopComponentProcess } from './components.ts'
import { updateResources } from './container-limits.ts'
import type { ContainerCreatedMessage, ContainerReadyMessage } from './container-start.ts'
import {
  createContainer,
  handleContainerCreated,
  handleContainerReady,
  startContainer,
} from './container-start.ts'
import { pullImage, removeContainer, stopContainer } from './container-tasks.ts'
import type { CriCall, CriRequestMessage, CriResult, PodSandboxConfig } from './cri.ts'
import { RUNTIME_NAME, RUNTIME_VERSION } from './cri.ts'
import { releaseDataLock } from './data-lock.ts'
import { deliverPendingSignals, detachedContainers } from './detached-containers.ts'
import type { ImageOutcome, RuntimeEffect } from './effects.ts'
import { EMPTY_RESULT, notFoundError } from './effects.ts'
import type { PulledMessage } from './image-pull.ts'
import { finishPull, removeImage } from './image-pull.ts'
import { syncBridgeImpairment } from './kernel-settings.ts'
import { updateRuntimeConfig } from './network-config.ts'
import type { WorkDoneMessage } from './perform.ts'
import { performEffect } from './perform.ts'
import { handlePodProcessDisconnect, stopAllPodProcesses, stopPodProcess } from './pod-processes.ts'
import { handleProgramRequests } from './program-requests.ts'
import { storeFile } from './programs/container-system.ts'
import type { SharedFilesMessage } from './programs/disk-operations.ts'
import { NODE_OWNER_UID, traceDiskUsage, updateDiskUsage } from './programs/disk-usage.ts'
import { ensurePrograms } from './programs/ensure-programs.ts'
import type { ExecTimeoutMessage } from './programs/exec.ts'
import {
  attach,
  closePeerStreams,
  closeStream,
  exec,
  execSync,
  handleExecTimeout,
  handleStdin,
  readContainerLog,
  toLogOptions,
  writeVolume,
} from './programs/exec.ts'
import { mountDirectory } from './programs/host-path.ts'
import type { NodeFilesMessage } from './programs/node-disk.ts'
import {
  diskOf,
  hasNetworkPlugin,
  makeDirectories,
  readNodeFiles,
  writeNodeFiles,
} from './programs/node-disk.ts'
import { writeLog } from './programs/output.ts'
import { emptyPrograms } from './programs/program-state.ts'
import type { SignalMessage } from './programs/runner.ts'
import {
  handleMachineResult,
  handleNetworkResponse,
  handleWakeup,
  killContainerPrograms,
  sendSignal,
} from './programs/runner.ts'
import { readTerminationMessage } from './programs/termination-message.ts'
import type { ProgramWakeupMessage } from './programs/waits.ts'
import { rearmPrograms } from './programs/waits.ts'
import { publish } from './publish.ts'
import { removePodVolumes } from './record-store.ts'
import type { ContainerdConfig, ContainerdState } from './runtime-state.ts'
import { checkNameConflict, loadSandboxNames, reserveSandboxName } from './sandbox-names.ts'
import type { PauseStartedMessage, SandboxCreatedMessage } from './sandbox-run.ts'
import {
  handlePauseImagePulled,
  handlePauseStarted,
  handleSandboxCniResult,
  handleSandboxCreated,
  hasPauseImage,
  pullPauseImage,
  resumeStartingSandboxes,
  runPodSandbox,
} from './sandbox-run.ts'
import { removePodSandbox, stopPodSandbox } from './sandbox-tasks.ts'
import type { ExitMessage, ProcessEndedMessage } from './shim.ts'
import { completeExit, rearmShims, recordUnexpectedExit, scheduleExit } from './shim.ts'
import type { ContainerdDisk } from './store.ts'
import { emptyDisk, getImageRecord, recoverFromPowerLoss } from './store.ts'

/** Imports an image directly onto the node, bypassing the registry (`ctr images import`). */
interface ImportImageMessage extends Message {
  readonly type: 'import-image'
  readonly image: string
}

type IncomingMessage =
  | ImportImageMessage
  | { readonly type: 'start' | 'pending-signals' }
  | { readonly type: 'reset'; readonly peer: ProcessId }
  | CriRequestMessage
  | CniResultMessage
  | SandboxCreatedMessage
  | PauseStartedMessage
  | ContainerCreatedMessage
  | ContainerReadyMessage
  | WorkDoneMessage
  | PulledMessage
  | ExitMessage
  | ProcessEndedMessage
  | ComponentOutputMessage
  | ProgramWakeupMessage
  | SignalMessage
  | MachineResultMessage
  | ExecTimeoutMessage
  | LogWrittenMessage
  | FileStoredMessage
  | NodeFilesMessage
  | SharedFilesMessage
  | StreamMessage
  | CancelMessage
  | { readonly type: 'impairments-changed' }

const runner = new TaskRunner<ContainerdState>({
  functions: {
    pullPauseImage,
    stopPodSandbox,
    removePodSandbox,
    stopContainer,
    removeContainer,
    pullImage,
    updateRuntimeConfig,
  },
  table: (state) => state.tasks,
  perform: (state, effect, token, context) => performEffect(state, effect as RuntimeEffect, token, context),
  finished: handleTaskFinished,
})

export const containerd: ProcessDefinition<ContainerdState, ContainerdConfig, Message> = {
  kind: 'containerd',
  detached: detachedContainers,
  init(_id, config, start) {
    const disk = (start.disk as ContainerdDisk | undefined) ?? emptyDisk(config.profile ?? DEFAULT_PROFILE)
    for (const image of config.images ?? []) disk.images[fullImageName(image)] ??= getImageRecord(image)
    if (config.files !== undefined && disk.programs === null) {
      disk.programs = emptyPrograms()
      const files = diskOf(disk.programs)
      for (const [path, entry] of Object.entries(config.files)) {
        makeDirectories(files, parentOf(path))
        files.set(path, entry)
      }
    }
    if (start.boot) recoverFromPowerLoss(disk, start.now)
    return {
      cni: config.cni,
      apiserver: config.apiserver,
      imageOverrides: config.imageOverrides,
      isBoot: start.boot,
      podNetworkReadyAt: start.boot && start.isRestart ? start.now + POD_NETWORK_START_MICROS : 0,
      tasks: createTaskTable(),
      callers: new IdMap(),
      disconnectCount: 0,
      lastDisconnects: new Map(),
      sandboxNames: loadSandboxNames(disk),
      cniCalls: new IdMap(),
      // Start IDs at the current time, so that responses to calls from before a restart can't match new
      // calls.
      nextCniCallId: start.now + 1,
      pulls: {},
      stopWaiters: {},
      subscribers: [],
      programRequests: null,
      disk,
    }
  },
  handle(state, delivery, context) {
    const message = delivery.message as IncomingMessage
    switch (message.type) {
      case 'start':
        if (state.isBoot) {
          stopAllComponents(state.disk, context)
          stopAllPodProcesses(context)
        }
        resumeStartingSandboxes(state, context)
        rearmShims(state, context)
        syncBridgeImpairment(state, context)
        rearmPrograms(state, context)
        return deliverPendingSignals(state, context)
      case 'pending-signals':
        return deliverPendingSignals(state, context)
      case 'impairments-changed':
        return syncBridgeImpairment(state, context)
      case 'reset':
        return handlePeerDisconnect(state, message.peer, context)
      case 'cri':
        return handleCriRequest(state, message, delivery, context)
      case 'cni-result':
        return resolveCniCall(state, message.id, message.result, context)
      case 'sandbox-create-finished':
        return handleSandboxCreated(state, message, context)
      case 'pause-started':
        return handlePauseStarted(state, message, context)
      case 'container-create-finished':
        return handleContainerCreated(state, message, context)
      case 'container-ready':
        return handleContainerReady(state, message, context)
      case 'worked':
        return runner.resolve(state, message.token, undefined, context)
      case 'pulled':
        return handlePullFinished(state, message, context)
      case 'import-image':
        state.disk.images[fullImageName(message.image)] = getImageRecord(message.image)
        return
      case 'exit':
        return handleProcessExit(state, message, context)
      case 'component-output':
        appendComponentLog(state.disk, message, context)
        if (message.exitCode !== undefined)
          scheduleExit(state, message.container, message.exitCode, micros(0), context)
        return
      case 'process-ended': {
        const exit = recordUnexpectedExit(state, message, context)
        if (exit !== null) handleProcessExit(state, exit, context)
        return
      }
      case 'program-wakes':
        return handleWakeup(state, message, context)
      case 'machine-result':
        return handleMachineResult(state, message.id, message.result, context)
      case 'signal-program':
        return sendSignal(state, message.container, message.pid, message.signal, context)
      case 'exec-timeout':
        return handleExecTimeout(state, message, context)
      case 'stored':
        return storeFile(state, message, context)
      case 'node-files':
        writeNodeFiles(state, delivery as Delivery<NodeFilesMessage>, context)
        return updateDiskUsage(state, NODE_OWNER_UID, context)
      case 'shared-files':
        return getNodeModule(context).diskFiles.applyRemoteChanges(ensurePrograms(state), message, context)
      case 'written':
        return writeLog(state, message.container, message.text, context)
      case 'stream':
        return handleStdin(state, delivery as Delivery<StreamMessage>, context)
      case 'cancel':
        return closeStream(state, delivery as Delivery<CancelMessage>, context)
      default:
        handleProgramRequests(state, delivery, context, (token, response) =>
          handleNetworkResponse(state, token, response, context),
        )
    }
  },
}

function handleCriRequest(
  state: ContainerdState,
  message: CriRequestMessage,
  delivery: Delivery,
  context: Context,
): void {
  const caller = createCaller(state, message, delivery)
  const { call } = message
  switch (call.method) {
    case 'RunPodSandbox': {
      const { metadata } = call.config
      const nameConflict = checkNameConflict(state, metadata)
      if (nameConflict !== null) return reply(state, caller, nameConflict, context)
      if (call.config.isBare === true || hasPauseImage(state))
        return runPodSandbox(state, call.config, caller, context)
      reserveSandboxName(state, metadata, '')
      return startTask(state, 'pullPauseImage', [call.config], caller, context)
    }
    case 'StopPodSandbox':
      return startTask(state, 'stopPodSandbox', [call.sandboxId], caller, context)
    case 'RemovePodSandbox':
      return startTask(state, 'removePodSandbox', [call.sandboxId], caller, context)
    case 'CreateContainer':
      return createContainer(state, call, caller, context)
    case 'StartContainer':
      return startContainer(state, call.containerId, caller, context)
    case 'StopContainer':
      return startTask(state, 'stopContainer', [call.containerId, call.timeoutSeconds], caller, context)
    case 'UpdateContainerResources':
      return reply(state, caller, updateResources(state, call, context), context)
    case 'RemoveContainer':
      return startTask(state, 'removeContainer', [call.containerId], caller, context)
    case 'PullImage':
      return startTask(state, 'pullImage', [call.image, call.sandboxConfig], caller, context)
    case 'UpdateRuntimeConfig':
      return startTask(state, 'updateRuntimeConfig', [call.podCIDR], caller, context)
    case 'ExecSync':
      return execSync(state, call, caller, context)
    case 'Exec':
      return exec(state, call, caller, context)
    case 'Attach':
      return attach(state, call, caller, context)
    case 'WriteVolume':
      return writeVolume(state, call, caller, context)
    case 'RemoveVolumes':
      removePodVolumes(state, call.podUid, context)
      return reply(state, caller, EMPTY_RESULT, context)
    case 'PushImage': {
      const pushedEntry = { [fullImageName(call.image)]: { image: call.built, at: context.now } }
      state.disk.pushedImages = deepFreeze({ ...state.disk.pushedImages, ...pushedEntry })
      return reply(state, caller, EMPTY_RESULT, context)
    }
    case 'MountDirectory':
      return reply(state, caller, mountDirectory(state, call, context), context)
    case 'MountDisk':
      getNodeModule(context).diskFiles.mountDisk(ensurePrograms(state), call, context)
      return reply(state, caller, EMPTY_RESULT, context)
    case 'GetContainerEvents':
      if (!state.subscribers.includes(caller.from)) state.subscribers = [...state.subscribers, caller.from]
      return reply(state, caller, EMPTY_RESULT, context)
    default:
      return reply(state, caller, handleImmediateCall(state, call, context), context)
  }
}

/** Handles the read-only CRI calls and `RemoveImage`. */
function handleImmediateCall(state: ContainerdState, call: CriCall, context: Context): CriResult {
  const { disk } = state
  switch (call.method) {
    case 'Version':
      return { ok: true, value: { name: RUNTIME_NAME, version: RUNTIME_VERSION } }
    case 'Status': {
      const networkReady = disk.podCIDR !== '' && hasNetworkPlugin(readNodeFiles(disk))
      const value = {
        runtimeReady: true,
        networkReady,
        networkReason: networkReady ? '' : 'NetworkPluginNotReady',
        networkMessage: networkReady ? '' : 'Network plugin returns error: cni plugin not initialized',
      }
      return { ok: true, value }
    }
    case 'PodSandboxStatus': {
      const record = disk.sandboxes.get(call.sandboxId)
      if (record === undefined) return { ok: false, error: notFoundError(`sandbox "${call.sandboxId}"`) }
      return { ok: true, value: record.status }
    }
    case 'ListPodSandbox':
      return { ok: true, value: { sandboxes: [...disk.sandboxes.values()].map(({ status }) => status) } }
    case 'ContainerStatus': {
      const record = disk.containers.get(call.containerId)
      if (record === undefined) return { ok: false, error: notFoundError(`container "${call.containerId}"`) }
      return { ok: true, value: record.status }
    }
    case 'ContainerLog': {
      const record = disk.containers.get(call.containerId)
      if (record === undefined) return { ok: false, error: notFoundError(`container "${call.containerId}"`) }
      const log = readContainerLog(state, record, context, toLogOptions(call, context.now))
      // A line is written to the log file when it is complete or when the container exits.
      const text = record.status.state === 'CONTAINER_RUNNING' ? log.slice(0, log.lastIndexOf('\n') + 1) : log
      return { ok: true, value: { text } }
    }
    case 'ListContainers':
      return { ok: true, value: { containers: [...disk.containers.values()].map(({ status }) => status) } }
    case 'ImageStatus':
      return { ok: true, value: { image: disk.images[fullImageName(call.image)] ?? null } }
    case 'ListImages':
      return { ok: true, value: { images: Object.values(disk.images) } }
    case 'RemoveImage':
      removeImage(disk, fullImageName(call.image), context)
      traceDiskUsage(state, context)
      return { ok: true, value: {} }
    default:
      return { ok: false, error: { code: 'Unknown', message: `unknown method ${call.method}` } }
  }
}

function startTask(
  state: ContainerdState,
  name: string,
  args: readonly unknown[],
  caller: Caller,
  context: Context,
): void {
  // Register the caller first, because the task may finish before `start` returns.
  state.callers.set(state.tasks.nextId, caller)
  runner.start(state, name, args, context)
}

function handleTaskFinished(
  state: ContainerdState,
  task: TaskState,
  result: unknown,
  context: Context,
): void {
  const caller = state.callers.get(task.id)
  state.callers.delete(task.id)
  if (caller === undefined) return
  if (task.name !== 'pullPauseImage') return reply(state, caller, result as CriResult, context)
  const [config] = task.args as readonly [PodSandboxConfig]
  handlePauseImagePulled(state, config, result as ImageOutcome, caller, context)
}

function handlePeerDisconnect(state: ContainerdState, peer: ProcessId, context: Context): void {
  state.subscribers = state.subscribers.filter((subscriber) => subscriber !== peer)
  closePeerStreams(state, peer, context)
  handlePodProcessDisconnect(state, peer, context)
  if (peer !== state.cni) return recordDisconnect(state, peer)
  const failure: CniResult = { ok: false, message: 'the network plugin was killed' }
  for (const id of state.cniCalls.keys()) resolveCniCall(state, id, failure, context)
}

function resolveCniCall(state: ContainerdState, id: number, result: CniResult, context: Context): void {
  const waiter = state.cniCalls.get(id)
  state.cniCalls.delete(id)
  if (waiter === undefined) return
  if ('sandbox' in waiter) handleSandboxCniResult(state, waiter, result, context)
  else runner.resolve(state, waiter, result, context)
}

function handlePullFinished(state: ContainerdState, message: PulledMessage, context: Context): void {
  const pull = finishPull(state, message.name, context)
  if (pull === null) return
  if (pull.outcome.ok) traceDiskUsage(state, context)
  const { cause } = context
  const outcome = deepFreeze(pull.outcome)
  pull.waiters.forEach(({ token, cause: waiterCause }, index) => {
    // The first waiter requested the pull. The others only joined it, so they resume with their original
    // causes.
    context.cause = index === 0 ? cause : waiterCause
    runner.resolve(state, token, outcome, context)
  })
}

function handleProcessExit(state: ContainerdState, message: ExitMessage, context: Context): void {
  const exit = completeExit(
    state,
    message,
    (record) => readTerminationMessage(state, record, context),
    context,
  )
  if (exit === null) return
  killContainerPrograms(state, message.container, context)
  stopComponentProcess(exit.status, state.disk, context)
  stopPodProcess(state, message.container, context)
  releaseDataLock(state.disk, message.container)
  publish(state, exit.podUid, { kind: 'container', container: exit.status }, context)
  for (const token of exit.waiters) runner.resolve(state, token, undefined, context)
}
