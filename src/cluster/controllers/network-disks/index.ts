// The controllers for network disks: the Kubernetes attach/detach controller, and the sidecars of a generic
// cloud CSI driver that represents every driver. Only clusters with network disks run them, so the backend
// loads their code (`code.ts`) lazily.

import { getLazyCode } from '../../../simulator/task.ts'
import { NODES, PODS } from '../../api/resources.ts'
import { CSI_DRIVERS, DISK_CLASS, VOLUME_ATTACHMENTS } from '../../api/volumes/disks.ts'
import { PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES } from '../../api/volumes/objects.ts'
import type { Controller } from '../shared/controller.ts'
import type { DiskControllerName } from '../shared/lazy.ts'
import { LAZY_CONTROLLERS } from '../shared/lazy.ts'

/** The kinds that these controllers need in addition to those that every cluster watches. */
export const DISK_KINDS = [VOLUME_ATTACHMENTS, CSI_DRIVERS]

const createLazyController = (
  name: DiskControllerName,
  options: Pick<Controller, 'serviceAccount' | 'component' | 'workers' | 'subscribesTo' | 'baseRetryMicros'>,
): Controller => ({
  name,
  ...options,
  isOptional: true,
  informers: [],
  onChange: (change, tools) => tools.lazyCode.get(LAZY_CONTROLLERS).disks[name].onChange(change, tools),
  *sync(key) {
    const lazyCode = yield* getLazyCode()
    return yield* lazyCode.get(LAZY_CONTROLLERS).disks[name].sync(key)
  },
})

const SIDECAR_OPTIONS = {
  serviceAccount: 'csi-controller',
  component: DISK_CLASS.provisioner,
  workers: 10,
  // The default of the sidecars' `--retry-interval-start` flag.
  baseRetryMicros: 1_000_000,
}

export const diskControllers: readonly Controller[] = [
  createLazyController('persistentvolume-attach-detach-controller', {
    serviceAccount: 'attachdetach-controller',
    component: 'attachdetach-controller',
    // Use one worker, because all disks of a node share one list in its status.
    workers: 1,
    subscribesTo: [PODS, NODES, PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES, ...DISK_KINDS],
  }),
  createLazyController('csi-provisioner', {
    ...SIDECAR_OPTIONS,
    subscribesTo: [PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES],
  }),
  createLazyController('csi-attacher', {
    ...SIDECAR_OPTIONS,
    subscribesTo: [VOLUME_ATTACHMENTS],
  }),
  createLazyController('csi-resizer', {
    ...SIDECAR_OPTIONS,
    subscribesTo: [PERSISTENT_VOLUME_CLAIMS],
  }),
]
