// Checks that all caches converge with etcd: the apiserver's watch caches and every informer that watches
// through the apiserver. If a fault dropped a watch event, the process that missed it is skipped until it
// restarts.
import type { RequestMessage } from '../cluster/api/messages.ts'
import type { KubeObject } from '../cluster/api/objects.ts'
import type { CowMap } from '../simulator/collections/cow-map.ts'
import type { Delivery } from '../simulator/delivery.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, Processes, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { RecordedStore } from './recorded-store.ts'
import { matchesSelectors } from './selectors.ts'

/** The parts of a process's state that hold caches. */
interface CacheState {
  readonly client?: {
    readonly reflectors?: Readonly<
      Record<string, { readonly synced?: boolean; readonly objects: CowMap<KubeObject> }>
    >
  }
  readonly caches?: Readonly<
    Record<
      string,
      {
        /** The etcd key prefix. The cache is indexed by etcd keys. */
        readonly prefix: string
        readonly ready: boolean
        readonly objects: CowMap<{ readonly object: KubeObject }>
      }
    >
  >
}

interface WatchScope {
  /** Empty for the core group. */
  readonly group: string
  readonly namespace: string | null
  readonly labels: string
  readonly fields: string
}

/**
 * The number of recent watch messages to track, so that a later `lost` event can be matched to its recipient.
 */
const MAX_TRACKED_MESSAGES = 512
const UNFILTERED_SCOPE: WatchScope = { group: '', namespace: null, labels: '', fields: '' }

class CacheChecker {
  readonly eventTypes = ['request', 'watch', 'lost', 'process']
  private readonly watchScopes = new Map<string, WatchScope>()
  /** A ring buffer with the `seq` and recipient of the most recent watch messages. */
  private readonly recentMessages: { seq: number; to: string }[] = []
  private sentCount = 0
  private readonly clientsWithDroppedEvents = new Set<string>()
  private readonly recorded: RecordedStore

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event)) {
      if (event.type === 'request') this.onRequest(event.from, event.message as RequestMessage)
      else this.trackMessage(event)
    } else if (event.type === 'lost') {
      if (event.reason !== 'dropped') return NO_VIOLATIONS
      const dropped = this.recentMessages.find(({ seq }) => seq === event.message)
      if (dropped !== undefined) this.clientsWithDroppedEvents.add(dropped.to)
    } else if (event.type === 'process' && event.step === 'up')
      this.clientsWithDroppedEvents.delete(event.target)
    return NO_VIOLATIONS
  }

  private trackMessage({ seq, to }: Delivery): void {
    const index = this.sentCount++ % MAX_TRACKED_MESSAGES
    const entry = this.recentMessages[index]
    if (entry === undefined) this.recentMessages.push({ seq, to })
    else {
      entry.seq = seq
      entry.to = to
    }
  }

  private onRequest(client: string, { request }: RequestMessage): void {
    const { method, path, query } = request
    if (method !== 'GET' || query.watch !== 'true') return
    const parts = path.split('/').filter((part) => part !== '')
    // Skip the `/api/<version>` or `/apis/<group>/<version>` prefix.
    const resourcePath = parts.slice(parts[0] === 'api' ? 2 : 3)
    const isNamespaced = resourcePath[0] === 'namespaces' && resourcePath.length > 2
    const resource = (isNamespaced ? resourcePath[2] : resourcePath[0]) ?? ''
    this.watchScopes.set(`${client} ${resource}`, {
      group: parts[0] === 'api' ? '' : (parts[1] ?? ''),
      namespace: isNamespaced ? (resourcePath[1] ?? null) : null,
      labels: query.labelSelector ?? '',
      fields: query.fieldSelector ?? '',
    })
  }

  onSettled(processes: Processes): ViolationMessages {
    const violations: string[] = []
    for (const { id, up } of processes.slots()) {
      if (!up || this.clientsWithDroppedEvents.has(id)) continue
      const state = (processes.stateOf(id) ?? {}) as CacheState
      for (const [kind, cache] of Object.entries(state.caches ?? {})) {
        const resource = kind.split('.')[0] ?? kind
        const { objects, prefix } = cache
        const find = (key: string): KubeObject | undefined => objects.get(prefix + key)?.object
        if (cache.ready)
          violations.push(
            ...this.compare(`${id}'s watch cache`, resource, objects.size, find, UNFILTERED_SCOPE),
          )
      }
      for (const [resource, { synced, objects }] of Object.entries(state.client?.reflectors ?? {})) {
        const scope = this.watchScopes.get(`${id} ${resource}`)
        if (synced === false || scope === undefined) continue
        violations.push(...this.compare(id, resource, objects.size, (key) => objects.get(key), scope))
      }
    }
    return violations
  }

  private compare(
    cacheName: string,
    resource: string,
    size: number,
    find: (key: string) => KubeObject | undefined,
    { group, namespace, labels, fields }: WatchScope,
  ): ViolationMessages {
    let expectedCount = 0
    // Custom resources are recorded under their group.
    const customResources = this.recorded.getByResource(`${resource}.${group}`)
    const storedObjects = customResources.size > 0 ? customResources : this.recorded.getByResource(resource)
    for (const { object, revision } of storedObjects.values()) {
      if (namespace !== null && object.metadata.namespace !== namespace) continue
      if (!matchesSelectors(object, labels, fields)) continue
      expectedCount++
      const { name } = object.metadata
      const key = object.metadata.namespace === undefined ? name : `${object.metadata.namespace}/${name}`
      const cachedVersion = Number(find(key)?.metadata.resourceVersion ?? 0)
      if (cachedVersion === revision) continue
      const mismatch = cachedVersion === 0 ? 'does not have it' : `has version ${cachedVersion}`
      return [`${resource} ${key} is at version ${revision}, and ${cacheName} ${mismatch}`]
    }
    return size === expectedCount
      ? NO_VIOLATIONS
      : [`${cacheName} has ${size} ${resource}, though only ${expectedCount} are stored`]
  }
}

export const informersConverge: Check = {
  name: 'informers-converge',
  title: { en: 'Caches agree with etcd', 'zh-CN': '缓存与 etcd 一致' },
  description: {
    en: 'Once the cluster has settled, kube-apiserver’s watch caches and all informers match etcd. A component can’t act on a change that its cache missed.',
    'zh-CN':
      '集群稳定后，kube-apiserver 的 watch 缓存和各组件的 informer 与 etcd 中的内容完全一致。组件无法处理缓存遗漏的变更。',
  },
  requiresSettledCluster: true,
  start: (recorded) => new CacheChecker(recorded),
}
