// View types for the actual contents of containers and volumes, and for the API objects they come from. The
// projection is in `contents.ts`.

export interface FileView {
  /** The absolute path in a container, or the path from the root of a volume. */
  readonly path: string
  /** The file's contents, truncated. */
  readonly text: string
}

/** One key of a ConfigMap or Secret, as seen by a container. */
export interface SettingView {
  readonly via: 'variable' | 'file' | 'subPath'
  /** The variable's name, or the file's path in the container. */
  readonly name: string
  /** The `key` of its `SourceView`. */
  readonly source: string
  /** The value in the container, or null if it has none. Volume files can exist before the container does. */
  readonly value: string | null
  /** The source's current, decoded value, or null if the source or key doesn't exist. */
  readonly sourceValue: string | null
  /** True if the container exists and its value differs from the source's. */
  readonly isStale: boolean
}

export interface ContainerContents {
  readonly settings: readonly SettingView[]
  /** The most recent files that the container wrote outside its volumes. */
  readonly files: readonly FileView[]
}

export interface PodVolumeView {
  readonly name: string
  /** The path of the volume's first mount, or empty if no container mounts it. */
  readonly path: string
  /** The files of an `emptyDir`, or null if the volume is stored outside the Pod. */
  readonly files: readonly FileView[] | null
  /** The `key` of its `ClaimView`, if it has a claim. */
  readonly claim: string | null
  /** The `id` of its `NodeVolumeView`, if the volume is stored on a node's disk. */
  readonly nodeVolumeId: string | null
}

export interface PodContents {
  /** Keyed by container name. Containers without settings or files may be omitted. */
  readonly containers: Readonly<Record<string, ContainerContents>>
  readonly volumes: readonly PodVolumeView[]
}

/** A directory on a node's disk that backs a volume. */
export interface NodeVolumeView {
  readonly id: string
  readonly node: string
  readonly path: string
  /**
   * The `key` of its `PersistentVolumeView`, or null if a Pod mounts the directory directly with `hostPath`.
   */
  readonly volume: string | null
  readonly files: readonly FileView[]
}

interface ObjectView {
  /** `resource/namespace/name`, or `resource/name`. */
  readonly key: string
  readonly name: string
}

export interface SourceView extends ObjectView {
  readonly kind: 'ConfigMap' | 'Secret'
  /** As stored: a Secret's values are in base64. */
  readonly data: readonly (readonly [key: string, value: string])[]
}

export interface ClaimView extends ObjectView {
  readonly namespace: string
  readonly size: string
  readonly phase: string
  /** The keys of its PersistentVolume and its StorageClass. */
  readonly volume: string | null
  readonly storageClass: string | null
}

export interface PersistentVolumeView extends ObjectView {
  readonly size: string
  readonly phase: string
  /** The only node that can access the volume, or null if it isn't pinned to a single node. */
  readonly node: string | null
  readonly storageClass: string | null
}

export interface StorageClassView extends ObjectView {
  readonly provisioner: string
}

export interface ContentsView {
  /** Keyed by Pod UID. Includes only Pods that have volumes, settings or container files. */
  readonly pods: Readonly<Record<string, PodContents>>
  readonly nodeVolumes: readonly NodeVolumeView[]
  readonly sources: readonly SourceView[]
  readonly claims: readonly ClaimView[]
  readonly volumes: readonly PersistentVolumeView[]
  readonly storageClasses: readonly StorageClassView[]
}
