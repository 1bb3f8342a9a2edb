// What containers and volumes really hold, beside the records that it comes from. `contents.ts` has the projection.

export interface FileView {
  /** In a container, its whole path. In a volume, the path below the volume's root. */
  readonly path: string
  /** The beginning of its text. */
  readonly text: string
}

/** One key of a ConfigMap or a Secret, as a container has it. */
export interface SettingView {
  readonly via: 'variable' | 'file' | 'subPath'
  /** The variable's name, or the file's path in the container. */
  readonly name: string
  /** The `key` of its `SourceView`. */
  readonly source: string
  /** The container's value. Null: it has none. A volume has its files before the container exists. */
  readonly value: string | null
  /** The source's value now, decoded. Null: the source or the key is gone. */
  readonly wanted: string | null
  /** True if the container exists, and its value is not the source's. */
  readonly isStale: boolean
}

export interface ContainerContents {
  readonly settings: readonly SettingView[]
  /** The newest files that it has written outside its volumes. */
  readonly files: readonly FileView[]
}

export interface PodVolumeView {
  readonly name: string
  /** The path at which the first container mounts it; empty: none does. */
  readonly path: string
  /** The files of an `emptyDir`. Null: the volume lies outside the Pod. */
  readonly files: readonly FileView[] | null
  /** The `key` of its `ClaimView`, if it has a claim. */
  readonly claim: string | null
  /** The `id` of its `NodeVolumeView`, if it lies on a node's disk. */
  readonly onNode: string | null
}

export interface PodContents {
  /** By name. A container that has nothing to show may be absent. */
  readonly containers: Readonly<Record<string, ContainerContents>>
  readonly volumes: readonly PodVolumeView[]
}

/** A directory on a node's disk that is a volume. */
export interface NodeVolumeView {
  readonly id: string
  readonly node: string
  readonly path: string
  /** The `key` of its `PersistentVolumeView`. Null: a Pod names the directory itself, by `hostPath`. */
  readonly volume: string | null
  readonly files: readonly FileView[]
}

interface RecordView {
  /** `resource/namespace/name`, or `resource/name`. */
  readonly key: string
  readonly name: string
}

export interface SourceView extends RecordView {
  readonly kind: 'ConfigMap' | 'Secret'
  /** As stored: a Secret's values are in base64. */
  readonly data: readonly (readonly [key: string, value: string])[]
}

export interface ClaimView extends RecordView {
  readonly size: string
  readonly phase: string
  /** The keys of its PersistentVolume and its StorageClass. */
  readonly volume: string | null
  readonly storageClass: string | null
}

export interface PersistentVolumeView extends RecordView {
  readonly size: string
  readonly phase: string
  /** The only node that can reach it. Null: it names none. */
  readonly node: string | null
  readonly storageClass: string | null
}

export interface StorageClassView extends RecordView {
  readonly provisioner: string
}

export interface ContentsView {
  /** By uid. Only Pods with volumes, settings or files of their own. */
  readonly pods: Readonly<Record<string, PodContents>>
  readonly nodeVolumes: readonly NodeVolumeView[]
  readonly sources: readonly SourceView[]
  readonly claims: readonly ClaimView[]
  readonly volumes: readonly PersistentVolumeView[]
  readonly storageClasses: readonly StorageClassView[]
}
