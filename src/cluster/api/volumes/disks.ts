// Network disks as API objects: the class that gives one, a disk's name in a Node's status, and the VolumeAttachment that says
// which node has it. Only a cluster whose profile has `hasNetworkDisks` acts on these.

import type * as storageV1 from 'kubernetes-types/storage/v1'
import type { Immutable, ObjectMeta, Stored } from '../objects.ts'
import { resourceRef } from '../resources.ts'
import type { ClassRules, PersistentVolume, PersistentVolumeClaim } from './objects.ts'
import { classOf } from './objects.ts'

type Model<T> = Immutable<Omit<T, 'apiVersion' | 'kind' | 'metadata'>>

export interface CSIDriver
  extends Stored<'storage.k8s.io/v1', 'CSIDriver', ObjectMeta>,
    Model<storageV1.CSIDriver> {}
export interface VolumeAttachment
  extends Stored<'storage.k8s.io/v1', 'VolumeAttachment', ObjectMeta>,
    Model<storageV1.VolumeAttachment> {}

const STORAGE = 'storage.k8s.io'
export const CSI_DRIVERS = resourceRef<CSIDriver>(STORAGE, 'csidrivers', 'CSIDriver', false)
export const VOLUME_ATTACHMENTS = resourceRef<VolumeAttachment>(
  STORAGE,
  'volumeattachments',
  'VolumeAttachment',
  false,
)

/** The rules of the default class, and of every class that nobody has defined. */
export const DISK_CLASS: ClassRules = Object.freeze({
  provisioner: 'disk.csi.vitrine.sim',
  volumeBindingMode: 'WaitForFirstConsumer',
})

/** The rules for a claim whose class is not defined. The empty name asks for no class. */
export const impliedClass = (
  claim: PersistentVolumeClaim,
  hasNetworkDisks: boolean,
): ClassRules | undefined => (hasNetworkDisks && classOf(claim) !== '' ? DISK_CLASS : undefined)

export const CSI_PLUGIN = 'kubernetes.io/csi/'

/** The name in a Node's `volumesAttached` and `volumesInUse`. Undefined: the volume has no CSI driver. */
export const diskNameOf = ({ spec: { csi } }: PersistentVolume): string | undefined =>
  csi && `${CSI_PLUGIN}${csi.driver}^${csi.volumeHandle}`

/** True if several nodes may have the volume at once. */
export const isShared = ({ spec }: PersistentVolume | PersistentVolumeClaim): boolean =>
  spec.accessModes?.some((mode) => mode.endsWith('Many')) === true

/** The drivers of the large clouds, and common others, by what they give. Any other driver gives what its claim asks for. */
const FILE_SYSTEMS = /\b(?:efs|fsx|s3|filestore|gcsfuse|file|blob|nfs|smb|cephfs)\b/
const BLOCK_DEVICES = /^(?:ebs\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com)$/

/** True if the driver's volumes are in no zone and attached to no node, whatever their access modes. */
export const givesFileSystems = (driver: string): boolean => FILE_SYSTEMS.test(driver)

/** True if the driver's volumes can't hold one file system for several nodes. */
export const givesBlockDevices = (driver: string): boolean => BLOCK_DEVICES.test(driver)

/** A driver without an object needs attachments, too, unless its real object would say otherwise. */
export const needsAttachment = (name: string, driver: CSIDriver | undefined): boolean =>
  driver === undefined ? !givesFileSystems(name) : driver.spec.attachRequired !== false

/** An administrator's word that a node is off. Its Pods are deleted and its disks detached without waiting for its kubelet. */
export const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service'

/** The folder in which a node mounts a disk. */
export const diskFolderOf = ({ driver, volumeHandle }: { driver: string; volumeHandle: string }): string =>
  `/var/lib/kubelet/plugins/${CSI_PLUGIN}${driver}/${volumeHandle.replaceAll('/', '~')}/globalmount`
