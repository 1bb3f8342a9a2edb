// Checks that a ReadWriteOnce or ReadWriteOncePod volume is never attached to more than one node.
import type { VolumeAttachment } from '../cluster/api/volumes/disks.ts'
import type { PersistentVolume } from '../cluster/api/volumes/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { RecordedStore, StoreChange } from './recorded-store.ts'

const ATTACHMENTS = 'volumeattachments'

function checkMultiAttach(recorded: RecordedStore, { resource, object }: StoreChange): ViolationMessages {
  if (resource !== ATTACHMENTS || object === null) return NO_VIOLATIONS
  const name = (object as VolumeAttachment).spec.source.persistentVolumeName
  const volume = recorded.get(`/registry/persistentvolumes/${name}`)?.object as PersistentVolume | undefined
  const isSingleNodeVolume = volume?.spec.accessModes?.every((mode) => mode.startsWith('ReadWriteOnce'))
  if (isSingleNodeVolume !== true) return NO_VIOLATIONS
  const nodes = new Set<string>()
  // A terminating VolumeAttachment still counts, because the disk stays attached until the object is removed.
  for (const stored of recorded.getByResource(ATTACHMENTS).values()) {
    const { spec, status } = stored.object as VolumeAttachment
    if (spec.source.persistentVolumeName === name && status?.attached === true) nodes.add(spec.nodeName)
  }
  return nodes.size < 2
    ? NO_VIOLATIONS
    : [`the volume ${name} is attached to ${[...nodes].sort().join(' and ')}`]
}

export const disksAttachedOnce: Check = {
  name: 'disks-attached-once',
  title: { en: 'A disk is attached to at most one node', 'zh-CN': '一块磁盘只挂接一个节点' },
  description: {
    en: 'A ReadWriteOnce disk is never attached to two nodes: two kernels that write to one file system would corrupt it.',
    'zh-CN':
      'ReadWriteOnce 的磁盘不会同时挂接到两个节点，因为两个内核同时写一个文件系统，会导致文件系统损坏。',
  },
  start: (recorded) => ({ onChange: (change) => checkMultiAttach(recorded, change) }),
}
