// Starts and stops Pod processes. A Pod process simulates a container whose program watches the apiserver,
// such as the Gateway controller. When either the process or the container exits, so does the other.

import { assert } from '../../../simulator/assert.ts'
import { micros } from '../../../simulator/micros.ts'
import type { Context, ProcessId } from '../../../simulator/process.ts'
import { getMachineAddress } from '../../api/machine-names.ts'
import type { RunProgramMessage } from '../../api/pod-processes.ts'
import { isOperatorImage, isPodProcess, OPERATOR_KIND, podProcessId } from '../../api/pod-processes.ts'
import { SERVICE_ACCOUNT_PATH } from '../../api/service-account.ts'
import type { Behavior } from '../../images/index.ts'
import { parseImage } from '../../images/index.ts'
import { openContainerFiles } from './programs/container-system.ts'
import type { ContainerdState } from './runtime-state.ts'
import { KILLED_EXIT_CODE, scheduleExit } from './shim.ts'
import type { ContainerRecord } from './store.ts'
import { isProcessAlive } from './store.ts'

type DiskOwner = Pick<ContainerdState, 'disk'>

/**
 * A behavior's ports are cleared if the image's own program fails on startup, for example because of a port
 * conflict, or if an image override replaces it.
 */
const runsImageProgram = ({ ports }: Behavior): boolean => ports === undefined || ports.length > 0

/** Returns undefined if the container doesn't run an operator. */
function getPodProcessId(
  { disk }: DiskOwner,
  { status, behavior }: ContainerRecord,
  { host }: Context,
): ProcessId | undefined {
  if (!isOperatorImage(parseImage(status.image).name) || !runsImageProgram(behavior)) return undefined
  const pod = disk.sandboxes.get(status.sandboxId)?.config.metadata
  return pod && podProcessId(host, pod.namespace, pod.name)
}

const findRunningContainers = (
  state: DiskOwner,
  id: ProcessId,
  context: Context,
): readonly ContainerRecord[] =>
  [...state.disk.containers.values()].filter(
    (container) =>
      isProcessAlive(container, context.now) && getPodProcessId(state, container, context) === id,
  )

export function startPodProcess(state: ContainerdState, container: ContainerRecord, context: Context): void {
  const id = getPodProcessId(state, container, context)
  if (id === undefined) return
  // The process may still exist from an earlier container, or from an earlier Pod with the same name.
  if (context.listHostProcesses().some((hostProcess) => hostProcess.id === id)) {
    context.manage(id, 'stop')
    context.manage(id, 'start')
  } else context.activate(id, OPERATOR_KIND, context.host)
  const { apiserver } = state
  const { status } = container
  const image = parseImage(status.image).name
  const sandbox = state.disk.sandboxes.get(status.sandboxId)?.status
  assert(isOperatorImage(image) && sandbox !== undefined, 'a Pod process has an operator image and a sandbox')
  const token = openContainerFiles(state, container, context.clock).find(`${SERVICE_ACCOUNT_PATH}/token`)
  const runMessage: RunProgramMessage = {
    type: 'run-program',
    container: {
      id: status.id,
      name: status.metadata.name,
      image,
      podUid: status.podUid,
      namespace: sandbox.metadata.namespace,
      podIP: sandbox.ip || getMachineAddress(context.host),
    },
    access: token?.kind === 'file' && apiserver !== undefined ? { apiserver, token: token.text } : null,
  }
  context.send(id, runMessage)
}

/** Stops the process after its container exits, unless a new Pod with the same name is already running it. */
export function stopPodProcess(state: DiskOwner, containerId: string, context: Context): void {
  const container = state.disk.containers.get(containerId)
  const id = container && getPodProcessId(state, container, context)
  if (id !== undefined && findRunningContainers(state, id, context).length === 0) context.manage(id, 'stop')
}

/**
 * Stops all Pod processes after a reboot, which starts every process on the machine although no container is
 * running yet.
 */
export function stopAllPodProcesses(context: Context): void {
  for (const { id } of context.listHostProcesses()) if (isPodProcess(id)) context.manage(id, 'stop')
}

/** Handles a lost connection to a process. If the process was killed, its container exits. */
export function handlePodProcessDisconnect(state: ContainerdState, id: ProcessId, context: Context): void {
  if (!isPodProcess(id)) return
  const isStillUp = context.listHostProcesses().some((hostProcess) => hostProcess.id === id && hostProcess.up)
  if (isStillUp) return
  for (const { status } of findRunningContainers(state, id, context))
    scheduleExit(state, status.id, KILLED_EXIT_CODE, micros(0), context)
}
