// Creates the PersistentVolumeClaims of generic ephemeral volumes, which share their Pod's lifetime. Models
// pkg/controller/volume/ephemeral.

import type { Task } from '../../simulator/task.ts'
import type { Pod } from '../api/objects.ts'
import { buildObjectKey, objectKey } from '../api/objects.ts'
import { isControlledBy, newControllerRef } from '../api/owner-references.ts'
import { PODS } from '../api/resources.ts'
import { PERSISTENT_VOLUME_CLAIMS } from '../api/volumes/objects.ts'
import { api, failedWith } from '../client/index.ts'
import type { Controller, SyncResult } from './shared/controller.ts'
import { cache, explain } from './shared/effects.ts'
import { podInformer } from './shared/informers.ts'

export const ephemeralVolumeController: Controller = {
  name: 'ephemeral-volume-controller',
  serviceAccount: 'ephemeral-volume-controller',
  component: 'ephemeral_volume',
  workers: 1,
  informers: [podInformer, { ref: PERSISTENT_VOLUME_CLAIMS }],
  subscribesTo: [PODS],
  onChange({ type, object }, tools) {
    if (type === 'add' && (object as Pod).spec.volumes?.some(({ ephemeral }) => ephemeral !== undefined))
      tools.enqueue(objectKey(object))
  },
  sync,
}

function* sync(key: string): Task<SyncResult> {
  const pod = yield* cache.get(PODS, key)
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return undefined
  const { namespace } = pod.metadata
  for (const { name: volume, ephemeral } of pod.spec.volumes ?? []) {
    const template = ephemeral?.volumeClaimTemplate
    if (template === undefined) continue
    const name = `${pod.metadata.name}-${volume}`
    const existing = yield* cache.get(PERSISTENT_VOLUME_CLAIMS, buildObjectKey(namespace, name))
    if (existing !== undefined) {
      if (isControlledBy(existing, pod)) continue
      return { error: `PVC ${namespace}/${name} was not created for pod ${key} (pod is not owner)` }
    }
    yield* explain({ action: 'create-claim', claim: name, pod: key })
    const { labels, annotations } = template.metadata ?? {}
    const created = yield* api.create(PERSISTENT_VOLUME_CLAIMS, {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        namespace,
        name,
        ownerReferences: [newControllerRef(pod)],
        ...(labels === undefined ? {} : { labels }),
        ...(annotations === undefined ? {} : { annotations }),
      },
      spec: template.spec,
    })
    if (!created.ok && !failedWith(created, 'AlreadyExists'))
      return { error: created.status.message ?? 'create failed' }
  }
  return undefined
}
