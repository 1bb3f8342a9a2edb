// Declares the lazy module `node`. It is needed only for logins, kubeadm clusters, Docker hosts, databases,
// direct requests to a kubelet, and Pods that are resized or use a hostPath or network disk.

import type { FileTree } from '../../linux/files/files.ts'
import type { Address } from '../../simulator/address.ts'
import type { LazyCode } from '../../simulator/lazy-code.ts'
import { createLazyModuleKey } from '../../simulator/lazy-code.ts'
import type { Context, Delivery, Message, ProcessDefinition } from '../../simulator/process.ts'
import type { ClusterProfile } from '../api/profile.ts'
import type { findComponentFailure, withComponentFailure } from '../images/component-failure.ts'
import type { handleDatabaseRequest } from '../images/databases/server.ts'
import type { Behavior } from '../images/index.ts'
import type { probeComponent } from './kubelet/containers/component-probe.ts'
import type { KubeletState } from './kubelet/kubelet-state.ts'
import type { serveNodeRequest } from './kubelet/node/node-api.ts'
import type * as resizing from './kubelet/pods/pod-resize.ts'
import type * as networkDisks from './kubelet/volumes/network-disks.ts'
import type { buildInitialFiles } from './machine/installation.ts'
import type { buildControlPlaneManifests } from './machine/kubeadm-manifests.ts'
import type { MachineSnapshot } from './machine/machine-calls.ts'
import type { SystemdState } from './machine/machine-state.ts'
import { createSystemdState } from './machine/machine-state.ts'
import type { DiskFiles } from './runtime/programs/disk-operations.ts'
import type { ContainerdState } from './runtime/runtime-state.ts'
import type { ContainerdDisk, ContainerRecord } from './runtime/store.ts'

type Systemd = ProcessDefinition<SystemdState, object, Message>

export type InstalledFiles = (
  view: Pick<MachineSnapshot, 'role' | 'files'>,
  profile: ClusterProfile,
) => FileTree

export interface NodeModule {
  readonly handleSystemd: Systemd['handle']
  /** Takes the state of `docker/dockerd.ts`, which imports this file. */
  handleEngineMessage(state: object, delivery: Delivery, context: Context): void
  readonly handleDatabaseRequest: typeof handleDatabaseRequest
  readonly diskFiles: DiskFiles
  /** The list of preinstalled files comes from the command-line tools, which implement the binaries. */
  getInstalledFiles(code: LazyCode, ...args: Parameters<InstalledFiles>): FileTree
  buildBaseFiles(disk: ContainerdDisk, context: Context): FileTree
  readonly buildInitialFiles: typeof buildInitialFiles
  readonly buildControlPlaneManifests: typeof buildControlPlaneManifests
  validateComponent(
    state: ContainerdState,
    container: ContainerRecord,
    context: Context,
  ): ReturnType<typeof findComponentFailure>
  readonly withComponentFailure: typeof withComponentFailure
  withFlagWarnings(behavior: Behavior, container: ContainerRecord, context: Context): Behavior
  startComponent(state: ContainerdState, container: ContainerRecord, context: Context): void
  readonly probeComponent: typeof probeComponent
  readApiserverAddress(state: KubeletState, context: Context): Address
  readonly serveNodeRequest: typeof serveNodeRequest
  readonly resizing: typeof resizing
  readonly networkDisks: typeof networkDisks
}

export const LAZY_NODE = createLazyModuleKey<NodeModule>('node')

/**
 * Returns the loaded module.
 * @param source A process context or the simulator.
 */
export const getNodeModule = (source: { readonly lazyCode: LazyCode }): NodeModule =>
  source.lazyCode.get(LAZY_NODE)

/** The systemd process, which starts at the first login to its machine. */
export const systemd: Systemd = {
  kind: 'systemd',
  init: (_id, _config, start) => createSystemdState(start),
  handle: (state, delivery, context) => getNodeModule(context).handleSystemd(state, delivery, context),
}
