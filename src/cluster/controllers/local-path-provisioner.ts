// Provisions volumes for claims: directories on nodes. Models Rancher's local-path-provisioner, which kind installs, and
// minikube's provisioner, whose volumes belong to no node. Leaves out the helper Pods that make and remove a directory: the
// kubelet makes it, and its files stay on the node's disk.

import type { Task } from '../../kernel/task.ts'
import { objectKey } from '../api/objects.ts'
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../api/volumes/objects.ts'
import {
  classOf,
  MINIKUBE_PROVISIONED,
  PERSISTENT_VOLUME_CLAIMS,
  PERSISTENT_VOLUMES,
  PROVISIONED,
  PROVISIONED_BY,
  SELECTED_NODE,
  STORAGE_CLASSES,
  STORAGE_PROVISIONER,
} from '../api/volumes/objects.ts'
import { api, failedWith, recordEvent, sleep } from '../client/index.ts'
import type { Controller, SyncResult } from './shared/controller.ts'
import { cache, explain } from './shared/effects.ts'

const NAME = 'rancher.io/local-path'
const MINIKUBE = 'k8s.io/minikube-hostpath'
const NAMES: ReadonlySet<string | undefined> = new Set([NAME, MINIKUBE])
/** The time that the helper Pod takes. */
const WORK_MICROS = 2_500_000

export const localPathProvisioner: Controller = {
  name: 'local-path-provisioner',
  serviceAccount: 'local-path-provisioner-service-account',
  component: NAME,
  workers: 4,
  informers: [{ ref: PERSISTENT_VOLUME_CLAIMS }, { ref: PERSISTENT_VOLUMES }, { ref: STORAGE_CLASSES }],
  hears: [PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES],
  changed({ ref, type, object }, tools) {
    if (type === 'delete') return
    const isWanted =
      ref === PERSISTENT_VOLUMES
        ? isToDelete(object as PersistentVolume)
        : needsVolume(object as PersistentVolumeClaim)
    if (isWanted) tools.enqueue(objectKey(object))
  },
  sync: (key: string): Task<SyncResult> => (key.includes('/') ? provision(key) : remove(key)),
}

const needsVolume = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  NAMES.has(metadata.annotations?.[STORAGE_PROVISIONER]) && (spec.volumeName ?? '') === ''

const isToDelete = ({ metadata, spec, status }: PersistentVolume): boolean =>
  NAMES.has(metadata.annotations?.[PROVISIONED_BY]) &&
  metadata.deletionTimestamp === undefined &&
  spec.persistentVolumeReclaimPolicy === 'Delete' &&
  status.phase === 'Released'

function* provision(key: string): Task<SyncResult> {
  const claim = yield* cache.get(PERSISTENT_VOLUME_CLAIMS, key)
  if (claim === undefined || !needsVolume(claim)) return undefined
  const name = `pvc-${claim.metadata.uid}`
  const storageClass = yield* cache.get(STORAGE_CLASSES, classOf(claim))
  if (storageClass === undefined || (yield* cache.get(PERSISTENT_VOLUMES, name)) !== undefined)
    return undefined
  const node = claim.metadata.annotations?.[SELECTED_NODE] ?? ''
  yield* explain({ did: 'provision-volume', claim: key })
  const begun = `External provisioner is provisioning volume for claim "${key}"`
  yield* recordEvent({ object: claim, type: 'Normal', reason: 'Provisioning', message: begun })
  const isFree = storageClass.provisioner === MINIKUBE
  const why = isFree ? null : whyNot(claim, node)
  if (why !== null) {
    const message = `failed to provision volume with StorageClass "${classOf(claim)}": ${why}`
    yield* recordEvent({ object: claim, type: 'Warning', reason: 'ProvisioningFailed', message })
    return { error: why }
  }
  yield* sleep(WORK_MICROS)
  const created = yield* api.create(
    PERSISTENT_VOLUMES,
    isFree ? freeVolume(claim, storageClass, name) : volumeFor(claim, storageClass, name, node),
  )
  if (!created.ok && !failedWith(created, 'AlreadyExists'))
    return { error: created.status.message ?? 'create failed' }
  const message = `Successfully provisioned volume ${name}`
  yield* recordEvent({ object: claim, type: 'Normal', reason: 'ProvisioningSucceeded', message })
  return undefined
}

function whyNot({ spec }: PersistentVolumeClaim, node: string): string | null {
  if (spec.selector !== undefined) return 'claim.Spec.Selector is not supported'
  if (spec.accessModes?.some((mode) => !mode.startsWith('ReadWriteOnce')) === true)
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'
  return node === '' ? 'configuration error, no node was specified' : null
}

/** minikube has one node as a rule, and asks for none. */
function freeVolume(claim: PersistentVolumeClaim, storageClass: StorageClass, name: string) {
  const { metadata, spec } = volumeFor(claim, storageClass, name, '')
  const { nodeAffinity: _node, ...rest } = spec
  const path = `${MINIKUBE_PROVISIONED}/${claim.metadata.namespace}/${claim.metadata.name}`
  const annotations = { [PROVISIONED_BY]: MINIKUBE }
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { ...metadata, annotations },
    spec: { ...rest, hostPath: { path, type: 'DirectoryOrCreate' } },
  } as const
}

function volumeFor(
  { metadata, spec }: PersistentVolumeClaim,
  storageClass: StorageClass,
  name: string,
  node: string,
) {
  const { namespace, uid, resourceVersion } = metadata
  const isThere = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] }
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, annotations: { 'local.path.provisioner/selected-node': node, [PROVISIONED_BY]: NAME } },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: { storage: spec.resources?.requests?.storage ?? '0' },
      claimRef: {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        name: metadata.name,
        namespace,
        uid,
        resourceVersion,
      },
      hostPath: { path: `${PROVISIONED}/${name}_${namespace}_${metadata.name}`, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [isThere] }] } },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: spec.volumeMode ?? 'Filesystem',
    },
  } as const
}

function* remove(name: string): Task<SyncResult> {
  const volume = yield* cache.get(PERSISTENT_VOLUMES, name)
  if (volume === undefined || !isToDelete(volume)) return undefined
  yield* explain({ did: 'delete-volume', volume: name })
  yield* sleep(WORK_MICROS)
  const deleted = yield* api.delete(PERSISTENT_VOLUMES, null, name)
  if (deleted.ok || failedWith(deleted, 'NotFound')) return undefined
  return { error: deleted.status.message ?? 'delete failed' }
}
