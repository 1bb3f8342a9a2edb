// kubeadm runs the control plane and kube-proxy in containers. Here, each of these containers represents a
// simulated process on the same machine, which starts and stops with the container. In a new cluster, the
// processes start before their containers.

import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context } from '../../../simulator/process.ts'
import type { HostProcessInfo } from '../../../simulator/slot.ts'
import type { ComponentOutputMessage } from '../../api/component-container.ts'
import { LEADER_ELECTION_LOST } from '../../api/component-container.ts'
import { componentImage } from '../../api/release.ts'
import { parseImage } from '../../images/index.ts'
import type { ContainerStatus } from './cri.ts'
import type { ContainerdDisk } from './store.ts'
import { isProcessAlive } from './store.ts'

const REGISTRY = 'registry.k8s.io'

/**
 * Returns the process that a container with this image represents, or undefined if the image is not a cluster
 * component.
 */
export function findComponent(image: string, context: Context): HostProcessInfo | undefined {
  const { registry, name } = parseImage(image)
  return registry === REGISTRY ? context.listHostProcesses().find(({ kind }) => kind === name) : undefined
}

/**
 * Starts the component's process, unless a fault is keeping it down. In that case the container runs but
 * never becomes ready.
 */
export function startComponentProcess(image: string, disk: ContainerdDisk, context: Context): void {
  const component = findComponent(image, context)
  if (component?.kind === 'kube-apiserver') disk.apiserverRelease = parseImage(image).tag
  if (component === undefined || (component.up && !component.isTerminating)) return
  const reason = component.isTerminating ? 'stopped' : component.changes.at(-1)?.reason
  if (reason === 'stopped' || reason === LEADER_ELECTION_LOST) context.manage(component.id, 'start')
}

export function appendComponentLog(
  disk: ContainerdDisk,
  { container, lines }: ComponentOutputMessage,
  { now }: Context,
): void {
  const record = disk.containers.get(container)
  if (record === undefined) return
  const { behavior, status } = record
  // Round down to milliseconds, so that no rounding error places a line after the container's exit.
  const afterSeconds = Math.floor((now - status.startedAt - 1) / 1_000) / 1_000
  const log = [...behavior.log, ...lines.map((line) => ({ afterSeconds, line }))]
  disk.containers.set(container, deepFreeze({ ...record, behavior: { ...behavior, log } }))
}

/**
 * Stops the component's process after its container exits, unless another container of the same component is
 * running. Exit code 0 means that the container got SIGTERM, so the process does its shutdown work first.
 */
export function stopComponentProcess(
  { image, exitCode }: ContainerStatus,
  { containers }: ContainerdDisk,
  context: Context,
): void {
  const component = findComponent(image, context)
  if (component?.up !== true) return
  for (const record of containers.values())
    if (isProcessAlive(record, context.now) && findComponent(record.status.image, context) === component)
      return
  context.manage(component.id, exitCode === 0 ? 'terminate' : 'stop')
}

/** Stops all component processes after a reboot, because they must wait for their containers to restart. */
export function stopAllComponents({ images }: ContainerdDisk, context: Context): void {
  for (const { id, kind, up } of context.listHostProcesses())
    if (up && Object.hasOwn(images, componentImage(kind))) context.manage(id, 'stop')
}
