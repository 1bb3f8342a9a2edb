// Binds claims to volumes, requests provisioning if no volume matches, and reclaims released volumes. Models
// pkg/controller/volume/persistentvolume, which resyncs every 15 seconds, so a claim may wait that long to be
// bound.

import type { Task } from '../../../simulator/task.ts'
import { objectKey } from '../../api/objects.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/volumes/objects.ts'
import { PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES, STORAGE_CLASSES } from '../../api/volumes/objects.ts'
import type { ChangeTools, Controller, SyncResult } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'

const syncClaim = lazySync('syncClaim')
const syncVolume = lazySync('syncVolume')

/** The default of `--pvclaimbinder-sync-period`. */
const RESYNC_MICROS = 15_000_000

export const persistentVolumeController: Controller = {
  name: 'persistentvolume-binder-controller',
  serviceAccount: 'persistent-volume-binder',
  component: 'persistentvolume-controller',
  // Concurrent workers could bind two claims to the same volume.
  workers: 1,
  informers: [
    { ref: PERSISTENT_VOLUME_CLAIMS },
    { ref: PERSISTENT_VOLUMES },
    { ref: STORAGE_CLASSES },
    podInformer,
  ],
  subscribesTo: [PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES],
  onChange({ ref, type, object }, tools) {
    if (type !== 'delete') tools.enqueue(objectKey(object))
    if (ref === PERSISTENT_VOLUME_CLAIMS) {
      const { volumeName = '' } = (object as PersistentVolumeClaim).spec
      // Release the volume without waiting for a resync.
      if (type === 'delete' && volumeName !== '') tools.enqueue(volumeName)
    } else {
      const { claimRef } = (object as PersistentVolume).spec
      // Bind a newly provisioned volume, or mark the claim as Lost, without waiting for a resync.
      if (claimRef !== undefined) tools.enqueue(`${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`)
    }
  },
  // Only claim keys contain a slash, because volumes are cluster-scoped.
  sync: (key: string): Task<SyncResult> => (key.includes('/') ? syncClaim(key) : syncVolume(key)),
  tick: { everyMicros: RESYNC_MICROS, scan },
}

/**
 * Enqueues the objects that may still need work. Upstream resyncs all of them, but the rest need a sync only
 * when they are modified.
 */
function scan(tools: ChangeTools): void {
  for (const claim of tools.list(PERSISTENT_VOLUME_CLAIMS)) {
    // Check both sides of the binding, because a user can remove or change the volume's `claimRef`.
    const volume = tools.get(PERSISTENT_VOLUMES, claim.spec.volumeName ?? '')
    const isFullyBound = claim.status.phase === 'Bound' && volume?.spec.claimRef?.uid === claim.metadata.uid
    if (!isFullyBound) tools.enqueue(objectKey(claim))
  }
  for (const volume of tools.list(PERSISTENT_VOLUMES))
    if (volume.status.phase === 'Released' || volume.status.phase === 'Failed')
      tools.enqueue(objectKey(volume))
}
