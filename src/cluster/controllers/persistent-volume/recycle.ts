// Implements the Recycle reclaim policy: a Pod empties the volume's directory, and the volume is then
// unbound. Models recycleVolumeOperation in pv_controller.go and the hostpath plugin's recycler. The policy
// is deprecated, but many tutorials still use it.

import type { Task } from '../../../simulator/task.ts'
import type { Draft, Pod } from '../../api/objects.ts'
import { PODS } from '../../api/resources.ts'
import type { PersistentVolume } from '../../api/volumes/objects.ts'
import { BOUND_BY_CONTROLLER, PERSISTENT_VOLUMES } from '../../api/volumes/objects.ts'
import { api, failedWith, recordEvent } from '../../client/index.ts'
import type { SyncResult } from '../shared/controller.ts'
import { explain } from '../shared/effects.ts'
import { setVolumePhase, toSyncResult } from './writes.ts'

const NAMESPACE = 'default'
const POLL_AGAIN: SyncResult = { requeueAfterMicros: 1_000_000 }
const SCRUB_COMMAND =
  'test -e /scrub && rm -rf /scrub/..?* /scrub/.[!.]* /scrub/*  && test -z "$(ls -A /scrub)" || exit 1'

const buildRecyclerPod = (name: string, path: string): Draft<Pod> => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { namespace: NAMESPACE, name },
  spec: {
    activeDeadlineSeconds: 60,
    restartPolicy: 'Never',
    volumes: [{ name: 'vol', hostPath: { path } }],
    containers: [
      {
        name: 'pv-recycler',
        image: 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6',
        command: ['/bin/sh'],
        args: ['-c', SCRUB_COMMAND],
        volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
      },
    ],
  },
})

/** Advances recycling by one step. Call it on each sync of a released volume until the volume is unbound. */
export function* recycle(volume: PersistentVolume): Task<SyncResult> {
  const { hostPath } = volume.spec
  if (volume.status.phase === 'Failed') return undefined
  if (hostPath === undefined)
    return yield* markRecycleFailed(volume, 'No recycler plugin found for the volume!')
  const name = `recycler-for-${volume.metadata.name}`
  const podResult = yield* api.get(PODS, NAMESPACE, name)
  if (failedWith(podResult, 'NotFound')) {
    yield* explain({ action: 'recycle-volume', volume: volume.metadata.name })
    const created = yield* api.create(PODS, buildRecyclerPod(name, hostPath.path))
    return created.ok ? POLL_AGAIN : toSyncResult(created)
  }
  if (!podResult.ok) return toSyncResult(podResult)
  const { phase, message = 'Pod failed, pod.Status.Message unknown.' } = podResult.object.status
  if (phase !== 'Succeeded' && phase !== 'Failed') return POLL_AGAIN
  yield* api.delete(PODS, NAMESPACE, name)
  if (phase === 'Failed') return yield* markRecycleFailed(volume, `Recycle failed: ${message}`)
  yield* recordEvent({
    object: volume,
    type: 'Normal',
    reason: 'VolumeRecycled',
    message: 'Volume recycled',
  })
  const { [BOUND_BY_CONTROLLER]: _bound, ...annotations } = volume.metadata.annotations ?? {}
  const { claimRef: _claim, ...spec } = volume.spec
  const unboundVolume = { ...volume, metadata: { ...volume.metadata, annotations }, spec }
  return toSyncResult(yield* api.update(PERSISTENT_VOLUMES, unboundVolume))
}

function* markRecycleFailed(volume: PersistentVolume, message: string): Task<SyncResult> {
  yield* recordEvent({ object: volume, type: 'Warning', reason: 'VolumeFailedRecycle', message })
  return toSyncResult(yield* setVolumePhase(volume, 'Failed', message))
}
