// Projects the contents of containers and volumes. The actual state comes from the nodes: each container's
// environment at creation and the runtime's file reports. The API state (ConfigMaps, Secrets, PVCs and PVs)
// comes from etcd.

import type { KubeObject, Pod } from '../../cluster/api/objects.ts'
import { isServiceAccountVolume } from '../../cluster/api/service-account.ts'
import { getKubeletPodUid } from '../../cluster/api/static-pods.ts'
import type { Message } from '../../simulator/process.ts'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { ContainerConfig, Contents, Files, PodContentsState } from './contents-state.ts'
import { buildContentsView } from './contents-state.ts'
import type { ContentsView } from './contents-view.ts'
import { parseRegistryKey } from './facts.ts'
import { Table } from './tables.ts'
import type { View } from './view.ts'

export const contentsView: View<Contents, ContentsView> = {
  initial: { pods: Table.of(), objects: Table.of(), directories: Table.of(), revision: 0 },
  reduce,
  show: buildContentsView,
}

/** The CRI calls that this projection handles. */
type RuntimeCall =
  | { readonly method: 'RemoveVolumes'; readonly podUid: string }
  | {
      readonly method: 'CreateContainer'
      readonly config: ContainerConfig
      readonly sandboxConfig: { readonly metadata: { readonly uid: string } }
    }

function reduce(state: Contents, event: TraceEvent): Contents {
  if (isMessage(event))
    return event.type === 'cri'
      ? reduceCall(state, (event.message as Message & { readonly call: RuntimeCall }).call)
      : state
  switch (event.type) {
    case 'storage':
      return reduceStorage(state, event)
    case 'restored':
      return { ...state, revision: 0 }
    case 'files':
      return reduceFiles(state, event)
    case 'runtime':
      return event.step === 'pod-removed' ? withoutPod(state, event.uid) : state
    default:
      return state
  }
}

const EMPTY_MAP: ReadonlyMap<string, never> = new Map<string, never>()
const EMPTY_POD_STATE: PodContentsState = {
  pod: null,
  configs: EMPTY_MAP,
  containerFiles: EMPTY_MAP,
  volumes: EMPTY_MAP,
}

const withPod = (state: Contents, uid: string, changes: Partial<PodContentsState>): Contents => ({
  ...state,
  pods: state.pods.put(uid, { ...(state.pods.get(uid) ?? EMPTY_POD_STATE), ...changes }),
})

const withoutPod = (state: Contents, uid: string): Contents =>
  state.pods.has(uid) ? { ...state, pods: state.pods.remove(uid) } : state

const withEntry = <T>(map: ReadonlyMap<string, T>, key: string, value: T): ReadonlyMap<string, T> =>
  new Map(map).set(key, value)

const NO_FILES: Files = {}

function reduceCall(state: Contents, call: RuntimeCall): Contents {
  if (call.method === 'RemoveVolumes')
    return state.pods.has(call.podUid) ? withPod(state, call.podUid, { volumes: EMPTY_MAP }) : state
  if (call.method !== 'CreateContainer') return state
  const { uid } = call.sandboxConfig.metadata
  const existing = state.pods.get(uid)
  if (existing === undefined) return state
  // A new container starts with only the files from its image.
  const { name } = call.config.metadata
  const configs = withEntry<ContainerConfig>(existing.configs, name, call.config)
  return withPod(state, uid, { configs, containerFiles: withEntry(existing.containerFiles, name, NO_FILES) })
}

function reduceFiles(state: Contents, event: RecordedEvent & { readonly type: 'files' }): Contents {
  const { uid, place, name, files, process } = event
  if (place === 'directory')
    return { ...state, directories: state.directories.put(`${process.split('/')[0]}:${name}`, files) }
  const { containerFiles, volumes } = state.pods.get(uid) ?? EMPTY_POD_STATE
  return withPod(
    state,
    uid,
    place === 'container'
      ? { containerFiles: withEntry(containerFiles, name, files) }
      : { volumes: withEntry(volumes, name, files) },
  )
}

/**
 * The etcd keys to track, excluding `kube-*` namespaces. `reduceStorage` also skips each namespace's root CA
 * ConfigMap.
 */
const TRACKED_KEYS =
  /^\/registry\/(?:(?:pods|configmaps|secrets|persistentvolumeclaims)\/(?!kube-)|persistentvolumes\/|storageclasses\/)/

function reduceStorage(state: Contents, event: RecordedEvent & { readonly type: 'storage' }): Contents {
  // Ignore older revisions, because the other etcd members report the same write later.
  if (
    event.revision < state.revision ||
    !TRACKED_KEYS.test(event.key) ||
    event.key.endsWith('/kube-root-ca.crt')
  )
    return state
  const { resource, object } = parseRegistryKey(event.key)
  const next =
    resource === 'pods' ? reducePod(state, event) : reduceObject(state, `${resource}/${object}`, event)
  return next === state ? state : { ...next, revision: event.revision }
}

type StorageWrite = Pick<RecordedEvent & { readonly type: 'storage' }, 'op' | 'object' | 'previous'>

const reduceObject = (state: Contents, key: string, { op, object }: StorageWrite): Contents => ({
  ...state,
  objects: op === 'put' ? state.objects.put(key, object as KubeObject) : state.objects.remove(key),
})

const usesVolumesOrEnvSources = ({ spec: { volumes = [], containers } }: Pod): boolean =>
  volumes.some((volume) => !isServiceAccountVolume(volume)) ||
  containers.some(({ env = [], envFrom }) => envFrom !== undefined || env.some(({ valueFrom }) => valueFrom))

function reducePod(state: Contents, { op, object, previous }: StorageWrite): Contents {
  const pod = (op === 'put' ? object : previous) as Pod | null
  if (pod === null || !usesVolumesOrEnvSources(pod)) return state
  const uid = getKubeletPodUid(pod)
  const existing = state.pods.get(uid)
  // A deleted Pod's containers may still be running, so keep the entry until the node reports its removal.
  if (op === 'delete') return existing?.configs.size === 0 ? withoutPod(state, uid) : state
  const isUpToDate = existing?.pod != null && existing.pod.spec.nodeName === pod.spec.nodeName
  return isUpToDate ? state : withPod(state, uid, { pod })
}
