// The owners in a lesson step with their Pods, as data for the page: see `features/lessons/model/owners.ts`.

/** A Pod that existed at some moment of a step. */
export interface OwnedPod {
  readonly uid: string
  readonly name: string
  /** Null: the Pod got no machine in this step. */
  readonly node: string | null
  /** True if the Pod was created in this step, or got its machine. */
  readonly isNew: boolean
  /** True if the Pod is gone at the end of the step. */
  readonly goes: boolean
}

export interface OwnedDisk {
  /** The record of its PersistentVolumeClaim: `persistentvolumeclaims/default/data-db-0`. */
  readonly key: string
  readonly name: string
  /** The uids of the Pods that use it, one after the other. */
  readonly pods: readonly string[]
}

/** An object that somebody created, with all Pods that belong to it. */
export interface OwnerView {
  readonly namespace: string
  /** Empty, like the name, for Pods that people created by hand. */
  readonly kind: string
  readonly name: string
  /** True if the object was created in this step. */
  readonly isNew: boolean
  readonly pods: readonly OwnedPod[]
  readonly disks: readonly OwnedDisk[]
}
