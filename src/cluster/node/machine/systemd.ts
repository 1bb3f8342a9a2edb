// The systemd and SSH server of a machine, simulated as one process that starts at the first login. It starts
// and stops services, persists written files, and forwards calls to containerd and etcd. Unit dependencies,
// timer units and socket units are not modeled. `machine-calls.ts` documents the calls.

import type { FileTree } from '../../../linux/files/files.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, milliseconds, seconds } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, Delivery, Message, ProcessId } from '../../../simulator/process.ts'
import { processId } from '../../../simulator/process.ts'
import { HAS_NO_EFFECT } from '../../api/add-ons.ts'
import { VITRINE_WARNING_PREFIX } from '../../api/ignored-fields.ts'
import { getMachineAddress } from '../../api/machine-names.ts'
import { getMachineMemoryBytes } from '../../api/profile.ts'
import type { EtcdResponse } from '../../etcd/messages.ts'
import { DISK_BYTES } from '../disk.ts'
import { getNodeModule } from '../lazy.ts'
import { snapshotNetworkTables } from '../network/node-tables.ts'
import type { CriRequestMessage, CriResult, CriResultMessage } from '../runtime/cri.ts'
import { getDiskSpace } from '../runtime/programs/disk-usage.ts'
import type { NodeFilesMessage, NodeFilesWrittenMessage } from '../runtime/programs/node-disk.ts'
import { readNodeFiles } from '../runtime/programs/node-disk.ts'
import type { ContainerdDisk } from '../runtime/store.ts'
import { bufferCapturedPacket, flushCaptureReaders, readCapture } from './capture.ts'
import type { EtcdCallTimeout } from './etcd-calls.ts'
import { collectEtcdResponse, finishEtcdCall, startEtcdCall } from './etcd-calls.ts'
import { buildInstallationFiles } from './installation.ts'
import { buildJournal, RESTART_DELAY_MICROS } from './journal.ts'
import { findKubeletStartError, findKubeletWarnings } from './kubelet-start.ts'
import { listFiles } from './list-files.ts'
import type {
  CapturedTraversal,
  EtcdMember,
  MachineCall,
  MachineRequestMessage,
  MachineResult,
  MachineResultMessage,
  MachineSnapshot,
  UnitAction,
} from './machine-calls.ts'
import {
  generateMachineFiles,
  getMachineProfile,
  readMachineFiles,
  recordFileChanges,
} from './machine-files.ts'
import { listMachineProcesses, signalProcess } from './machine-processes.ts'
import type { SystemdState } from './machine-state.ts'
import { getContainerdDisk } from './machine-state.ts'
import { findUnitProcess, listUnits } from './units.ts'

/** The duration of a reboot, from the exit of the last process to the start of the first. */
const BOOT_MICROS = seconds(15)
const SAVE_RETRY_DELAY = seconds(1)
/** systemd's `DefaultTimeoutStopSec`, after which it sends SIGKILL. */
const STOP_TIMEOUT_MICROS = seconds(90)
const STOP_POLL_MICROS = milliseconds(10)

/** A `systemctl stop` or `restart` that waits for its service to exit. It is also the timer for the next check. */
interface StopJob extends Message {
  readonly type: 'stop-job'
  readonly client: ProcessId
  readonly id: number
  readonly call: Extract<MachineCall, { method: 'Manage' }>
  readonly deadline: number
}

/** A timer message that restarts a failed service. */
interface RestartMessage extends Message {
  readonly type: 'restart-unit'
  readonly unit: string
  readonly at: Micros
}

type IncomingMessage =
  | { readonly type: 'start' | 'save-files' | 'capture-idle' }
  | CapturedTraversal
  | { readonly type: 'reset'; readonly peer: ProcessId }
  | RestartMessage
  | StopJob
  | MachineRequestMessage
  | NodeFilesWrittenMessage
  | CriResultMessage
  | EtcdResponse
  | EtcdCallTimeout

export function handleSystemd(state: SystemdState, delivery: Delivery, context: Context): void {
  const message = delivery.message as IncomingMessage
  switch (message.type) {
    case 'start':
      if (state.isBoot) handleBoot(state, context)
      return
    case 'machine':
      return handleRequest(state, message, delivery.from, context)
    case 'restart-unit':
      // A user may have started or stopped the service meanwhile.
      if (state.disk.failingUnits[message.unit]?.retryAt === message.at)
        manageUnit(state, message.unit, 'start', context)
      return
    case 'stop-job':
      return continueStopJob(state, message, context)
    case 'save-files':
      return saveFiles(state, context)
    case 'node-files-written':
      // A file that has been written again in the meantime stays in the buffer.
      for (const [path, entry] of message.changes)
        if (state.disk.files.get(path) === entry) state.disk.files.delete(path)
      return
    case 'captured':
      return bufferCapturedPacket(state.capture, message, context)
    case 'capture-idle':
      return flushCaptureReaders(state.capture, context)
    case 'cri-result':
      return completeForwardedCall(state, message.id, message.result, context)
    case 'etcd-response':
      return collectEtcdResponse(state.etcdCalls, delivery.from, message, context)
    case 'etcd-call-timeout':
      return finishEtcdCall(state.etcdCalls, message.id, context)
    case 'reset':
      return handlePeerReset(state, message.peer, context)
  }
}

function handleRequest(
  state: SystemdState,
  { id, call }: MachineRequestMessage,
  client: ProcessId,
  context: Context,
): void {
  switch (call.method) {
    case 'Cri': {
      const containerdId = processId(`${context.host}/containerd`)
      const buildRequest = (callId: number): CriRequestMessage => ({
        type: 'cri',
        id: callId,
        call: call.call,
      })
      return forwardCall(state, { to: containerdId, client, id }, buildRequest, context)
    }
    case 'Etcd':
      return startEtcdCall(state.etcdCalls, state.nextId++, { client, callId: id }, call, context)
    case 'Capture':
      return readCapture(state, client, id, call.from, context)
    case 'Manage':
      if (call.order !== 'stop' && call.order !== 'restart') break
      terminateUnit(call.unit, context)
      return continueStopJob(
        state,
        { type: 'stop-job', client, id, call, deadline: context.now + STOP_TIMEOUT_MICROS },
        context,
      )
  }
  sendResult(client, id, executeCall(state, call, context), context)
}

function continueStopJob(state: SystemdState, job: StopJob, context: Context): void {
  const { client, id, call, deadline } = job
  if (findUnitProcess(call.unit, context)?.isTerminating === true && context.now < deadline)
    context.timer(STOP_POLL_MICROS, job, { continues: true })
  else sendResult(client, id, executeCall(state, call, context), context)
}

function executeCall(
  state: SystemdState,
  call: Exclude<MachineCall, { method: 'Cri' | 'Etcd' | 'Capture' }>,
  context: Context,
): MachineResult {
  switch (call.method) {
    case 'GetSnapshot':
      return takeSnapshot(state, context)
    case 'Write':
      recordFileChanges(state.disk, call.changes)
      saveFiles(state, context)
      return takeSnapshot(state, context)
    case 'Manage': {
      const previousWarnings = state.disk.startWarnings
      manageUnit(state, call.unit, call.order, context)
      if (call.unit === 'etcd' && call.order.endsWith('start'))
        return { warnings: findEtcdWarnings(state, context) }
      const { startWarnings } = state.disk
      return { warnings: startWarnings === previousWarnings ? [] : (startWarnings?.texts ?? []) }
    }
    case 'Reboot':
    case 'PowerOff':
      context.reboot(call.method === 'Reboot' ? BOOT_MICROS : null)
      return {}
    case 'Signal': {
      const { processes } = takeSnapshot(state, context)
      const unit = signalProcess(processes, call, context)
      if (unit !== null) {
        if (call.signal === 'TERM' || call.signal === 'INT') terminateUnit(unit, context)
        else manageUnit(state, unit, 'stop', context)
        scheduleRestart(state, unit, `${unit}.service: Main process exited, code=killed`, context)
      }
      return { isThere: processes.some(({ pid }) => pid === call.pid) }
    }
    case 'Journal':
      return { entries: buildJournal(listUnits(state.disk, context), call.unit, context) }
    case 'Installation':
      return { files: buildInstallationFiles(call, getMachineProfile(context), context) }
    case 'Members':
      return { members: listEtcdMembers(context) }
    case 'Network':
      return { tables: snapshotNetworkTables(context) }
  }
}

function getMachineIdentity(context: Context): Pick<MachineSnapshot, 'hostname' | 'address' | 'role'> {
  const kinds = context.listHostProcesses().map(({ kind }) => kind)
  let role = 'node'
  if (kinds.includes('kube-apiserver')) role = 'control-plane'
  else if (kinds.includes('etcd')) role = 'etcd'
  return { hostname: context.host, address: getMachineAddress(context.host), role }
}

/**
 * Returns the preinstalled and generated files, which a logged-in user sees in addition to those on the
 * node's disk.
 */
export function buildBaseFiles(containerdDisk: ContainerdDisk, context: Context): FileTree {
  const machine = getMachineIdentity(context)
  const view = { role: machine.role, files: [...readNodeFiles(containerdDisk)] }
  const installedFiles = getNodeModule(context).getInstalledFiles(
    context.lazyCode,
    view,
    containerdDisk.profile,
  )
  return new Map([...installedFiles, ...generateMachineFiles(machine, containerdDisk, context, [])])
}

// cache: the file lists of each machine's latest snapshot. They affect only the identity of the next lists.
const latestFileLists = new WeakMap<SystemdState['disk'], Pick<MachineSnapshot, 'given' | 'files'>>()

function takeSnapshot({ disk }: SystemdState, context: Context): MachineSnapshot {
  const containerdDisk = getContainerdDisk(context)
  const units = listUnits(disk, context)
  const machine = getMachineIdentity(context)
  const files = readMachineFiles(disk, containerdDisk)
  const generatedFiles = generateMachineFiles(
    machine,
    containerdDisk,
    context,
    buildJournal(units, '', context),
  )
  const previous = latestFileLists.get(disk)
  const fileLists = {
    given: listFiles(generatedFiles, previous?.given),
    files: listFiles(files, previous?.files),
  }
  latestFileLists.set(disk, fileLists)
  return {
    ...machine,
    memory: getMachineMemoryBytes(getMachineProfile(context)),
    units,
    disk:
      containerdDisk === null
        ? { bytes: DISK_BYTES, free: DISK_BYTES * 0.9 }
        : getDiskSpace({ disk: containerdDisk }, context, files),
    processes: listMachineProcesses(units, containerdDisk, context),
    ...fileLists,
  }
}

// ── services ────────────────────────────────────────────────────────────────────────────────────────────────────────

function terminateUnit(unit: string, context: Context): void {
  const process = findUnitProcess(unit, context)
  if (process !== undefined) context.manage(process.id, 'terminate')
}

function manageUnit(state: SystemdState, unit: string, action: UnitAction, context: Context): void {
  const { disk } = state
  const process = findUnitProcess(unit, context)
  if (process === undefined) return
  if (action === 'enable' || action === 'disable') {
    const otherUnits = disk.disabledUnits.filter((name) => name !== unit)
    disk.disabledUnits = action === 'enable' ? otherUnits : [...otherUnits, unit]
    return
  }
  if (action !== 'start') context.manage(process.id, 'stop')
  delete disk.failingUnits[unit]
  if (action === 'stop') return
  const error =
    unit === 'kubelet' ? findKubeletStartError(readMachineFiles(disk, getContainerdDisk(context))) : ''
  const isRunning = process.up && action === 'start'
  if (error === '') {
    if (unit === 'kubelet' && !isRunning) recordKubeletWarnings(state, context)
    context.manage(process.id, 'start')
  } else if (!isRunning) scheduleRestart(state, unit, error, context)
}

function recordKubeletWarnings({ disk }: SystemdState, context: Context): void {
  const texts = findKubeletWarnings(readMachineFiles(disk, getContainerdDisk(context)))
  disk.startWarnings = deepFreeze({ at: context.now, texts })
}

/** Only etcd in a static Pod reads its data directory, so a restore or damage would go unnoticed here. */
function findEtcdWarnings({ disk }: SystemdState, context: Context): readonly string[] {
  return [...readMachineFiles(disk, getContainerdDisk(context)).keys()]
    .filter((path) => path.endsWith('/member/snap/db'))
    .map(
      (path) =>
        `${VITRINE_WARNING_PREFIX}${path} ${HAS_NO_EFFECT}: etcd keeps its data unless it runs as a static Pod`,
    )
}

function scheduleRestart({ disk }: SystemdState, unit: string, error: string, context: Context): void {
  const at = micros(context.now + RESTART_DELAY_MICROS)
  disk.failingUnits[unit] = Object.freeze({ message: error, retryAt: at })
  const restart: RestartMessage = { type: 'restart-unit', unit, at }
  context.timer(micros(RESTART_DELAY_MICROS), restart)
}

/**
 * The simulator starts every process at boot, so this function stops the disabled services again. It also
 * stops the kubelet if the kubelet's configuration is invalid.
 */
function handleBoot(state: SystemdState, context: Context): void {
  const { disk } = state
  if (findKubeletStartError(readMachineFiles(disk, getContainerdDisk(context))) !== '')
    manageUnit(state, 'kubelet', 'restart', context)
  else recordKubeletWarnings(state, context)
  for (const unit of disk.disabledUnits) manageUnit(state, unit, 'stop', context)
}

// ── files ───────────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Sends the buffered writes to containerd. On a machine without a container runtime, they stay on systemd's
 * disk.
 */
function saveFiles({ disk }: SystemdState, context: Context): void {
  if (getContainerdDisk(context) === null || disk.files.size === 0) return
  const changes = [...disk.files]
  const message: NodeFilesMessage = { type: 'node-files', changes }
  context.send(processId(`${context.host}/containerd`), message)
}

// ── forwarded calls ──

function forwardCall(
  state: SystemdState,
  forwardedCall: SystemdState['forwardedCalls'][number],
  buildRequest: (id: number) => Message,
  context: Context,
): void {
  if (!context.hasProcess(forwardedCall.to))
    return sendResult(forwardedCall.client, forwardedCall.id, CONNECTION_REFUSED, context)
  const id = state.nextId++
  state.forwardedCalls[id] = forwardedCall
  context.send(forwardedCall.to, buildRequest(id))
}

const CONNECTION_REFUSED: CriResult = Object.freeze({
  ok: false,
  error: Object.freeze({
    code: 'Unavailable',
    message:
      'connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"',
  }),
})

function completeForwardedCall(
  state: SystemdState,
  id: number,
  result: MachineResult,
  context: Context,
): void {
  const forwardedCall = state.forwardedCalls[id]
  delete state.forwardedCalls[id]
  if (forwardedCall !== undefined) sendResult(forwardedCall.client, forwardedCall.id, result, context)
}

function handlePeerReset(state: SystemdState, peer: ProcessId, context: Context): void {
  for (const [id, { to }] of Object.entries(state.forwardedCalls))
    if (to === peer) completeForwardedCall(state, Number(id), CONNECTION_REFUSED, context)
  if (state.disk.files.size > 0 && peer === processId(`${context.host}/containerd`))
    context.timer(SAVE_RETRY_DELAY, { type: 'save-files' })
}

function sendResult(client: ProcessId, id: number, result: MachineResult, context: Context): void {
  const message: MachineResultMessage = { type: 'machine-result', id, result }
  context.send(client, message)
}

const MAX_MEMBERS = 9

function listEtcdMembers(context: Context): readonly EtcdMember[] {
  const localProcessIds = new Set<string>(context.listHostProcesses().map(({ id }) => id))
  // Checks `remoteDisk` instead of calling etcd's MemberList RPC. This omits a stopped member that has lost
  // its disk, even across a partition, whereas real etcd lists that member until it is removed.
  return Array.from({ length: MAX_MEMBERS }, (_, i) => `etcd-${i + 1}`)
    .filter((id) => context.remoteDisk('etcd', processId(id)) !== undefined)
    .map((id) => ({ id, name: localProcessIds.has(id) ? context.host : id, isHere: localProcessIds.has(id) }))
}
