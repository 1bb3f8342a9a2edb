// Storage as API objects: existing storage (PersistentVolume), requests for it (PersistentVolumeClaim), and the way in which
// new storage is made (StorageClass), with the annotations by which the components that bind them communicate.
import type * as coreV1 from 'kubernetes-types/core/v1'
import type * as storageV1 from 'kubernetes-types/storage/v1'
import type { Immutable, KubeObject, ObjectMeta, Pod, Stored } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export type VolumeSpec = Immutable<coreV1.PersistentVolumeSpec>
export interface PersistentVolume extends Stored<'v1', 'PersistentVolume', ObjectMeta> {
  readonly spec: VolumeSpec
  readonly status: Immutable<coreV1.PersistentVolumeStatus> & { readonly lastPhaseTransitionTime?: string }
}

export type ClaimSpec = Immutable<coreV1.PersistentVolumeClaimSpec>
export type ClaimStatus = Immutable<coreV1.PersistentVolumeClaimStatus>
export interface PersistentVolumeClaim extends Stored<'v1', 'PersistentVolumeClaim'> {
  readonly spec: ClaimSpec
  readonly status: ClaimStatus
}

export type StorageClass = KubeObject & Immutable<Omit<storageV1.StorageClass, 'metadata'>>

/** The part of a class that says how its volumes are made. */
export type ClassRules = Pick<
  StorageClass,
  'provisioner' | 'volumeBindingMode' | 'reclaimPolicy' | 'allowedTopologies'
>

export const PERSISTENT_VOLUMES = resourceRef<PersistentVolume>(
  '',
  'persistentvolumes',
  'PersistentVolume',
  false,
)
export const PERSISTENT_VOLUME_CLAIMS = resourceRef<PersistentVolumeClaim>(
  '',
  'persistentvolumeclaims',
  'PersistentVolumeClaim',
)
export const STORAGE_CLASSES = resourceRef<StorageClass>(
  'storage.k8s.io',
  'storageclasses',
  'StorageClass',
  false,
)

/** On a claim: it was bound before, so a missing volume is an error now. */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed'
/** On a claim or a volume: the controller chose the other one, not a user. */
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller'
/** On a volume: the provisioner that made it. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by'
/** On a claim: the provisioner that should make its volume. */
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner'
/** On a claim: the node on which the scheduler wants the volume. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node'
const IS_DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class'

export const CLAIM_PROTECTION = 'kubernetes.io/pvc-protection'
export const VOLUME_PROTECTION = 'kubernetes.io/pv-protection'

export const classOf = ({ spec }: PersistentVolume | PersistentVolumeClaim): string =>
  spec.storageClassName ?? ''

export const waitsForConsumer = (storageClass: ClassRules | undefined): boolean =>
  storageClass?.volumeBindingMode === 'WaitForFirstConsumer'

export const isDefaultClass = ({ metadata }: StorageClass): boolean =>
  metadata.annotations?.[IS_DEFAULT_CLASS] === 'true'

/** The default class. If there are several, the newest counts. */
export const defaultClass = (classes: readonly StorageClass[]): StorageClass | undefined =>
  classes.filter(isDefaultClass).sort(byAgeAndName)[0]

/** The order among several default classes: the newest first, and then by name. */
export function byAgeAndName(
  { metadata: a }: Pick<StorageClass, 'metadata'>,
  { metadata: b }: Pick<StorageClass, 'metadata'>,
): number {
  if (a.creationTimestamp !== b.creationTimestamp) return a.creationTimestamp > b.creationTimestamp ? -1 : 1
  return a.name < b.name ? -1 : 1
}

const NONE: readonly string[] = Object.freeze([])

/** The names of the claims that a Pod mounts. Most mount none. */
export function claimsOf({ metadata, spec: { volumes } }: Pod): readonly string[] {
  if (volumes === undefined) return NONE
  let names: string[] | undefined
  for (const { name, persistentVolumeClaim: claim, ephemeral } of volumes) {
    if (claim === undefined && ephemeral === undefined) continue
    names ??= []
    names.push(claim === undefined ? `${metadata.name}-${name}` : claim.claimName)
  }
  return names ?? NONE
}

/** True if the volume is bound to the claim, or reserved for it. */
export function isFor(
  { spec: { claimRef } }: PersistentVolume,
  { metadata }: PersistentVolumeClaim,
): boolean {
  if (claimRef?.name !== metadata.name || claimRef.namespace !== metadata.namespace) return false
  return claimRef.uid === undefined || claimRef.uid === '' || claimRef.uid === metadata.uid
}

export const LOCAL_PATH = 'rancher.io/local-path'
export const MINIKUBE_HOST_PATH = 'k8s.io/minikube-hostpath'

/** True for the provisioners whose volumes are directories of a node. */
export const isLocalProvisioner = (name: string): boolean =>
  name === LOCAL_PATH || name === MINIKUBE_HOST_PATH

/** The folder of a node in which the local-path-provisioner makes its volumes. */
export const PROVISIONED = '/var/local-path-provisioner'
/** The same for the provisioner of minikube. */
export const MINIKUBE_PROVISIONED = '/tmp/hostpath-provisioner'
