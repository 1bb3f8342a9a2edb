// Declares the lazy module `controllers`. The controllers of less common kinds always run and watch, but
// enqueue nothing until there is an object to reconcile, so their sync functions can be loaded on demand.

import { createLazyModuleKey } from '../../../simulator/lazy-code.ts'
import type { Context, Delivery } from '../../../simulator/process.ts'
import { getLazyCode } from '../../../simulator/task.ts'
import type { Controller } from './controller.ts'

type SyncName =
  | 'coredns-addon'
  | 'kubeadm-addons'
  | 'syncAutoscaler'
  | 'syncBudget'
  | 'syncClaim'
  | 'syncCronJob'
  | 'syncDaemonSet'
  | 'syncJob'
  | 'syncNamespace'
  | 'syncSigningRequest'
  | 'syncStatefulSet'
  | 'syncVolume'

export type DiskControllerName =
  | 'persistentvolume-attach-detach-controller'
  | 'csi-provisioner'
  | 'csi-attacher'
  | 'csi-resizer'
export type DiskControllerCode = Readonly<Record<DiskControllerName, Pick<Controller, 'onChange' | 'sync'>>>

export interface ControllersModule {
  readonly syncs: Readonly<Record<SyncName, Controller['sync']>>
  readonly disks: DiskControllerCode
  // These API clients run as separate processes. Their state types belong to higher layers.
  handleOperator(state: object, delivery: Delivery, context: Context): void
  handleProber(state: object, delivery: Delivery, context: Context): void
}

export const LAZY_CONTROLLERS = createLazyModuleKey<ControllersModule>('controllers')

export const lazySync = (name: SyncName): Controller['sync'] =>
  function* (key) {
    const lazyCode = yield* getLazyCode()
    return yield* lazyCode.get(LAZY_CONTROLLERS).syncs[name](key)
  }
