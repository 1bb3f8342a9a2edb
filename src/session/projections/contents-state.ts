// Defines the state of the projection in `contents.ts` and builds its view. A setting is an environment
// variable or file that a container gets from a source (a ConfigMap or Secret). The view pairs each setting
// with its source's current value, and shows where each volume is stored.

import { decodeConfigData } from '../../cluster/api/config-data.ts'
import type { ConfigMap, Container, KubeObject, Pod, Secret, Volume } from '../../cluster/api/objects.ts'
import { isServiceAccountVolume } from '../../cluster/api/service-account.ts'
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../cluster/api/volumes/objects.ts'
import { joinPath } from '../../linux/files/files.ts'
import type {
  ContainerContents,
  ContentsView,
  FileView,
  NodeVolumeView,
  PodContents,
  PodVolumeView,
  SettingView,
} from './contents-view.ts'
import type { Table } from './tables.ts'

/** File contents by path. */
export type Files = Readonly<Record<string, string>>

/** The fields of the kubelet's `CreateContainer` call that this projection reads. */
export interface ContainerConfig {
  readonly metadata: { readonly name: string }
  readonly env?: readonly { readonly name: string; readonly value: string }[]
  readonly mounts?: readonly { readonly path: string; readonly volume: string; readonly subPath: string }[]
}

export interface PodContentsState {
  /** Null if the Pod has no volumes and no environment variables from ConfigMaps or Secrets. */
  readonly pod: Pod | null
  /** The configuration of the latest instance of each container, by name. */
  readonly configs: ReadonlyMap<string, ContainerConfig>
  /** Files written outside any volume, by container name. */
  readonly containerFiles: ReadonlyMap<string, Files>
  /** The files in each volume, by volume name. */
  readonly volumes: ReadonlyMap<string, Files>
}

export interface Contents {
  readonly pods: Table<PodContentsState>
  /** By `resource/namespace/name`. */
  readonly objects: Table<KubeObject>
  /** By `node:path`. */
  readonly directories: Table<Files>
  readonly revision: number
}

/** The view truncates each value and limits the number of values per object. */
const MAX_TEXT_LENGTH = 80
const MAX_VALUES = 12

const truncate = (text: string): string => text.slice(0, MAX_TEXT_LENGTH)

const toFileViews = (files: Files = {}): readonly FileView[] =>
  Object.entries(files).map(([path, text]) => ({ path, text: truncate(text) }))

const keyOf = (resource: string, name: string | undefined): string | null =>
  name === undefined || name === '' ? null : `${resource}/${name}`

/** The status of a claim or a volume, as kubectl prints it. */
const formatPhase = ({ deletionTimestamp }: KubeObject['metadata'], phase = ''): string =>
  deletionTimestamp === undefined ? phase : 'Terminating'

export function buildContentsView(state: Contents): ContentsView {
  const listObjects = <T>(resource: string): (readonly [key: string, object: T])[] =>
    state.objects
      .entries()
      .flatMap(([key, object]) => (key.startsWith(`${resource}/`) ? [[key, object as T]] : []))
  const nodeVolumes = new Map<string, NodeVolumeView>()
  const registerNodeVolume: RegisterNodeVolume = (node, path, volume) => {
    if (node == null || path === undefined) return null
    const id = `${node}:${joinPath('/', path)}`
    if (!nodeVolumes.has(id))
      nodeVolumes.set(id, { id, node, path, volume, files: toFileViews(state.directories.get(id)) })
    return id
  }
  const volumes = listObjects<PersistentVolume>('persistentvolumes').map(([key, volume]) => {
    const { metadata, spec, status } = volume
    const node = findPinnedNode(volume)
    registerNodeVolume(node, pathOf(volume), key)
    const storageClass = keyOf('storageclasses', spec.storageClassName)
    return {
      key,
      name: metadata.name,
      size: spec.capacity?.storage ?? '',
      phase: formatPhase(metadata, status.phase),
      node,
      storageClass,
    }
  })
  const pods = Object.fromEntries(
    state.pods
      .entries()
      .map(([uid, podState]) => [uid, buildPodContents(state, podState, registerNodeVolume)]),
  )
  return {
    pods,
    volumes,
    nodeVolumes: [...nodeVolumes.values()],
    sources: [...listObjects<ConfigMap>('configmaps'), ...listObjects<Secret>('secrets')].map(
      ([key, { kind, metadata, data = {} }]) => ({
        key,
        kind,
        name: metadata.name,
        data: Object.entries(data)
          .slice(0, MAX_VALUES)
          .map(([name, value]) => [name, truncate(value)] as const),
      }),
    ),
    claims: listObjects<PersistentVolumeClaim>('persistentvolumeclaims').map(
      ([key, { metadata, spec, status }]) => ({
        key,
        name: metadata.name,
        namespace: metadata.namespace ?? '',
        size: spec.resources?.requests?.storage ?? '',
        phase: formatPhase(metadata, status.phase),
        volume: keyOf('persistentvolumes', spec.volumeName),
        storageClass: keyOf('storageclasses', spec.storageClassName),
      }),
    ),
    storageClasses: listObjects<StorageClass>('storageclasses').map(([key, { metadata, provisioner }]) => ({
      key,
      name: metadata.name,
      provisioner,
    })),
  }
}

/** Registers a node directory as a volume. Returns its ID, or null if the node or path is unknown. */
type RegisterNodeVolume = (
  node: string | null | undefined,
  path: string | undefined,
  volume: string | null,
) => string | null

const pathOf = ({ spec }: PersistentVolume): string | undefined => (spec.hostPath ?? spec.local)?.path

function findPinnedNode({ spec }: PersistentVolume): string | null {
  const nodes = (spec.nodeAffinity?.required?.nodeSelectorTerms ?? [])
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .flatMap(({ key, operator, values = [] }) =>
      key === 'kubernetes.io/hostname' && operator === 'In' ? values : [],
    )
  return nodes.length === 1 ? (nodes[0] ?? null) : null
}

function buildPodContents(
  state: Contents,
  podState: PodContentsState,
  registerNodeVolume: RegisterNodeVolume,
): PodContents {
  const containers = new Map<string, ContainerContents>()
  for (const [name, files] of podState.containerFiles)
    containers.set(name, { settings: [], files: toFileViews(files) })
  const { pod } = podState
  if (pod === null) return { containers: Object.fromEntries(containers), volumes: [] }
  for (const container of pod.spec.containers)
    containers.set(container.name, {
      settings: buildSettings(state, podState, pod, container),
      files: toFileViews(podState.containerFiles.get(container.name)),
    })
  const volumes = (pod.spec.volumes ?? []).flatMap((volume) =>
    buildVolumeViews(state, podState, pod, volume, registerNodeVolume),
  )
  return { containers: Object.fromEntries(containers), volumes }
}

/**
 * Returns an empty list for a volume that the kubelet populates, because its files are shown as container
 * settings.
 */
function buildVolumeViews(
  { objects }: Contents,
  podState: PodContentsState,
  { metadata, spec }: Pod,
  { name, emptyDir, hostPath, persistentVolumeClaim, ephemeral }: Volume,
  registerNodeVolume: RegisterNodeVolume,
): readonly PodVolumeView[] {
  const mount = spec.containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .find((volumeMount) => volumeMount.name === name)
  const baseView = {
    name,
    path: mount === undefined ? '' : joinPath('/', mount.mountPath),
    files: null,
    claim: null,
    nodeVolumeId: null,
  }
  if (emptyDir !== undefined) return [{ ...baseView, files: toFileViews(podState.volumes.get(name)) }]
  if (hostPath !== undefined)
    return [{ ...baseView, nodeVolumeId: registerNodeVolume(spec.nodeName, hostPath.path, null) }]
  if (persistentVolumeClaim === undefined && ephemeral === undefined) return []
  // An ephemeral volume's claim is named after the Pod and the volume.
  const claimName = persistentVolumeClaim?.claimName ?? `${metadata.name}-${name}`
  const claim = `persistentvolumeclaims/${metadata.namespace}/${claimName}`
  const key = keyOf(
    'persistentvolumes',
    (objects.get(claim) as PersistentVolumeClaim | undefined)?.spec.volumeName,
  )
  const volume = objects.get(key ?? '') as PersistentVolume | undefined
  const isReachable = volume !== undefined && (findPinnedNode(volume) ?? spec.nodeName) === spec.nodeName
  return [
    {
      ...baseView,
      claim,
      nodeVolumeId: isReachable ? registerNodeVolume(spec.nodeName, pathOf(volume), key) : null,
    },
  ]
}

type Reference = { readonly name?: string | undefined } | undefined

/**
 * Lists the values that a container gets from ConfigMaps and Secrets: environment variables first, then files
 * in mount order.
 */
function buildSettings(
  { objects }: Contents,
  podState: PodContentsState,
  pod: Pod,
  container: Container,
): readonly SettingView[] {
  const config = podState.configs.get(container.name)
  const settings: SettingView[] = []
  const getSourceKey = (configMap: Reference, secret: Reference): string =>
    `${configMap === undefined ? 'secrets' : 'configmaps'}/${pod.metadata.namespace}/${(configMap ?? secret)?.name}`
  const getSourceValues = (source: string, via: SettingView['via']): ReadonlyMap<string, string> => {
    const object = objects.get(source) as ConfigMap | Secret | undefined
    return new Map(Object.entries(object === undefined ? {} : decodeConfigData(object, via !== 'variable')))
  }
  const addSetting = (
    via: SettingView['via'],
    name: string,
    source: string,
    key: string,
    value: string | undefined,
  ): void => {
    const sourceValue = getSourceValues(source, via).get(key)
    settings.push({
      via,
      name,
      source,
      isStale: config !== undefined && value !== sourceValue,
      value: value === undefined ? null : truncate(value),
      sourceValue: sourceValue === undefined ? null : truncate(sourceValue),
    })
  }
  const addVariable = (name: string, source: string, key: string): void =>
    addSetting('variable', name, source, key, config?.env?.findLast((envVar) => envVar.name === name)?.value)
  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const source = getSourceKey(configMapRef, secretRef)
    for (const key of [...getSourceValues(source, 'variable').keys()].slice(0, MAX_VALUES))
      addVariable(prefix + key, source, key)
  }
  for (const { name, valueFrom: { configMapKeyRef, secretKeyRef } = {} } of container.env ?? []) {
    const { key } = configMapKeyRef ?? secretKeyRef ?? {}
    if (key !== undefined) addVariable(name, getSourceKey(configMapKeyRef, secretKeyRef), key)
  }
  for (const { name, mountPath, subPath = '' } of container.volumeMounts ?? []) {
    const volume = pod.spec.volumes?.find((candidate) => candidate.name === name)
    if (volume === undefined || isServiceAccountVolume(volume)) continue
    const runtimeMount = config?.mounts?.find(({ path }) => path === joinPath('/', mountPath))
    const mountedVolumeName = runtimeMount?.volume.split('/')[1]
    const fallbackVolumeName = subPath === '' ? name : ''
    const files = podState.volumes.get(mountedVolumeName ?? fallbackVolumeName) ?? {}
    const effectiveSubPath = runtimeMount?.subPath ?? subPath
    const directSource = {
      configMap: volume.configMap,
      secret: volume.secret && { ...volume.secret, name: volume.secret.secretName },
    }
    for (const { configMap, secret } of volume.projected?.sources ?? [directSource]) {
      if (configMap === undefined && secret === undefined) continue
      const source = getSourceKey(configMap, secret)
      const items =
        (configMap ?? secret)?.items ??
        [...getSourceValues(source, 'file').keys()].map((key) => ({ key, path: key }))
      const mountedItems = items.filter(
        ({ path }) => effectiveSubPath === '' || `${path}/`.startsWith(`${effectiveSubPath}/`),
      )
      for (const { key, path } of mountedItems.slice(0, MAX_VALUES))
        addSetting(
          effectiveSubPath === '' ? 'file' : 'subPath',
          joinPath(mountPath, `./${path.slice(effectiveSubPath.length)}`),
          source,
          key,
          files[`/${path}`],
        )
    }
  }
  return settings
}
