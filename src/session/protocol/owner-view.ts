// The owners of a beat with their Pods, as data for the page: see `owners.ts`.

/** A Pod that was there at some moment of a beat. */
export interface OwnedPod {
  readonly uid: string
  readonly name: string
  /** Null: it found no machine in this beat. */
  readonly node: string | null
  /** It came in this beat, or found its machine. */
  readonly isNew: boolean
  /** It is gone at the end of the beat. */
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
  /** Empty, like the name: Pods that people created by hand. */
  readonly kind: string
  readonly name: string
  /** It came in this beat. */
  readonly isNew: boolean
  readonly pods: readonly OwnedPod[]
  readonly disks: readonly OwnedDisk[]
}
