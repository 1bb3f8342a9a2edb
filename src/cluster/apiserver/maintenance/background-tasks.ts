// The apiserver's background tasks: filling the watch caches, creating the built-in objects and compacting
// etcd. Models cacher.go's reflector, controlplane/controller/systemnamespaces and kubernetesservice, and
// storage/etcd3/compact.go.

import { formatTime } from '../../../linux/encodings/time.ts'
import { prefixEnd } from '../../../simulator/collections/cow-map.ts'
import { micros, milliseconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import type { EndpointSlice, KubeObject, Namespace } from '../../api/objects.ts'
import { notFound } from '../../api/status.ts'
import { DISK_CLASS } from '../../api/volumes/disks.ts'
import type { StorageClass } from '../../api/volumes/objects.ts'
import { LOCAL_PATH_PROVISIONER } from '../../api/volumes/objects.ts'
import { BOOTSTRAP_RBAC_OBJECTS } from '../authorization/default-roles.ts'
import { callEtcdStore, currentTime, installList, lookup, sleep, step, waitUntilReady } from '../effects.ts'
import type { PriorityClass } from '../kinds/priority-class/types.ts'
import { SYSTEM_PRIORITY_CLASSES } from '../kinds/priority-class/validation.ts'
import { getServedKind, toEtcdKey } from '../served-kinds/served-kinds.ts'
import {
  buildKubernetesService,
  buildKubernetesSlice,
  EMPTY_SYSTEM_METADATA,
  KUBERNETES_SERVICE_KEY,
  withApiserver,
} from '../services/kubernetes-service.ts'
import type { AttemptResult } from '../storage/guaranteed-update.ts'
import { guaranteedUpdate } from '../storage/guaranteed-update.ts'
import { newUid } from '../storage/object-identity.ts'
import { createObject, prepareForStorage } from '../storage/storage.ts'

const RETRY_MICROS = milliseconds(1_000)
const SYSTEM_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'] as const
const PRIORITY_CLASSES = 'priorityclasses.scheduling.k8s.io'
const STORAGE_CLASSES = 'storageclasses.storage.k8s.io'
const SLICES = 'endpointslices.discovery.k8s.io'
const COMPACT_KEY = 'compact_rev_key'

/** Lists a kind from etcd into its watch cache, retrying until it succeeds. */
export function* syncKind(kind: string): Task<null> {
  const { prefix } = getServedKind(kind)
  const end = prefixEnd(prefix)
  for (;;) {
    const response = yield* callEtcdStore({ op: 'range', key: prefix, ...(end === undefined ? {} : { end }) })
    if (response.ok && response.result.op === 'range') {
      yield* installList(kind, response.result.kvs, response.revision)
      return null
    }
    yield* sleep(RETRY_MICROS)
  }
}

/**
 * Creates any missing built-in objects, and adds this apiserver's address to the `kubernetes` endpoints.
 * @param defaultClassName the name of the default StorageClass, or null if it was installed before
 */
export function* bootstrap(
  address: string,
  defaultClassName: string | null,
  hasNetworkDisks: boolean,
): Task<null> {
  yield* waitUntilReady('namespaces')
  // As in a cluster created with the `kind` tool, the default StorageClass is installed only on first boot
  // (before the `default` namespace exists), so it is not recreated if it is deleted or etcd loses its data.
  if (
    defaultClassName !== null &&
    (yield* lookup('namespaces', toEtcdKey(getServedKind('namespaces'), 'default'))) === null
  )
    yield* ensureObject(
      STORAGE_CLASSES,
      defaultClassName,
      buildDefaultStorageClass(defaultClassName, hasNetworkDisks),
    )
  yield* step(({ disk }) => {
    disk.hasFinishedSetup = true
  })
  for (const name of SYSTEM_NAMESPACES) yield* ensureObject('namespaces', name, buildNamespace(name))
  for (const [name, value, description] of SYSTEM_PRIORITY_CLASSES)
    yield* ensureObject(PRIORITY_CLASSES, name, buildSystemPriorityClass(name, value, description))
  yield* ensureObject('services', KUBERNETES_SERVICE_KEY, buildKubernetesService())
  yield* registerApiserverEndpoint(address)
  for (const { kind, object } of BOOTSTRAP_RBAC_OBJECTS)
    yield* ensureObject(kind, object.metadata.name, object)
  return null
}

/**
 * The interval at which upstream checks that the `kubernetes` Service exists. The simulation runs the check
 * only after the Service is deleted.
 */
const SERVICE_CHECK_INTERVAL_MICROS = 10_000_000

export function* restoreKubernetesService(): Task<null> {
  const now = yield* currentTime()
  yield* sleep(micros(SERVICE_CHECK_INTERVAL_MICROS - (now % SERVICE_CHECK_INTERVAL_MICROS)))
  yield* ensureObject('services', KUBERNETES_SERVICE_KEY, buildKubernetesService())
  return null
}

function* registerApiserverEndpoint(address: string): Task<void> {
  const served = getServedKind(SLICES)
  const location = { served, etcdKey: toEtcdKey(served, KUBERNETES_SERVICE_KEY) }
  for (;;) {
    yield* ensureObject(SLICES, KUBERNETES_SERVICE_KEY, buildKubernetesSlice(address))
    const result = yield* guaranteedUpdate(location, null, (_state, _context, current) =>
      addEndpoint(current, address),
    )
    if (result.ok) return
    yield* sleep(RETRY_MICROS)
  }
}

function addEndpoint(current: KubeObject | null, address: string): AttemptResult {
  if (current === null)
    return { next: 'fail', status: notFound(getServedKind(SLICES).definition, KUBERNETES_SERVICE_KEY) }
  return { next: 'put', object: withApiserver(current as EndpointSlice, address) }
}

function* ensureObject(kind: string, key: string, draft: KubeObject): Task<void> {
  const served = getServedKind(kind)
  const { definition } = served
  const etcdKey = toEtcdKey(served, key)
  if ((yield* lookup(kind, etcdKey)) !== null) return
  const uid = yield* step((_state, context) => newUid(() => context.random()))
  const creationTimestamp = formatTime(yield* currentTime())
  const defaulted = definition.applyDefaults({
    ...draft,
    metadata: { ...draft.metadata, uid, creationTimestamp },
  })
  const object = prepareForStorage(definition.prepareForCreate(defaulted))
  for (;;) {
    // The result is also ok if the object already exists.
    const result = yield* createObject(etcdKey, object)
    if (result.ok) return
    yield* sleep(RETRY_MICROS)
  }
}

function buildSystemPriorityClass(name: string, value: number, description: string): KubeObject {
  const object: PriorityClass = {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name, ...EMPTY_SYSTEM_METADATA },
    value,
    description,
  }
  return object
}

/**
 * With network disks, the default StorageClass provisions a disk in the zone of the selected node. Otherwise,
 * it provisions a directory on that node, like the local-path provisioner.
 */
function buildDefaultStorageClass(name: string, hasNetworkDisks: boolean): KubeObject {
  const object: StorageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name,
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
      ...EMPTY_SYSTEM_METADATA,
    },
    provisioner: hasNetworkDisks ? DISK_CLASS.provisioner : LOCAL_PATH_PROVISIONER,
    volumeBindingMode: 'WaitForFirstConsumer',
    ...(hasNetworkDisks && { allowVolumeExpansion: true }),
  }
  return object
}

function buildNamespace(name: string): KubeObject {
  const namespace: Namespace = {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, ...EMPTY_SYSTEM_METADATA },
    spec: {},
    status: {},
  }
  return namespace
}

/** The input for the next compaction: the number of compactions so far, and the revision to compact to. */
export interface CompactionResult {
  readonly count: number
  readonly revision: number
}

/**
 * Compacts etcd to `revision`, which the previous run returned five minutes earlier. The version of
 * `COMPACT_KEY` counts the compactions, so that only one apiserver compacts in each interval. Returns null if
 * the transaction returns an error.
 */
export function* compact(count: number, revision: number): Task<CompactionResult | null> {
  const response = yield* callEtcdStore({
    op: 'txn',
    compare: [{ key: COMPACT_KEY, target: 'version', result: '=', value: count }],
    success: [{ op: 'put', key: COMPACT_KEY, value: String(revision) }],
    failure: [{ op: 'range', key: COMPACT_KEY }],
  })
  if (!response.ok || response.result.op !== 'txn') return null
  if (!response.result.succeeded) {
    const [rangeResult] = response.result.responses
    const version = rangeResult?.op === 'range' ? (rangeResult.kvs[0]?.version ?? 0) : 0
    return { count: version, revision: response.revision }
  }
  if (revision > 0) yield* callEtcdStore({ op: 'compact', revision })
  return { count: count + 1, revision: response.revision }
}
