// The implementations of the controllers declared in `index.ts`.
import type { DiskControllerCode } from '../shared/lazy.ts'
import { attachDetach } from './attach-detach.ts'
import { csiAttacher } from './csi-attacher.ts'
import { csiProvisioner } from './csi-provisioner.ts'
import { csiResizer } from './csi-resizer.ts'
import { enqueueDisks } from './desired-state.ts'

export const DISK_CONTROLLER_CODE: DiskControllerCode = {
  'persistentvolume-attach-detach-controller': { onChange: enqueueDisks, sync: attachDetach },
  'csi-provisioner': csiProvisioner,
  'csi-attacher': csiAttacher,
  'csi-resizer': csiResizer,
}
