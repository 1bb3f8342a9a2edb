// Reconstructs the contents of etcd from the storage events of its members. Every member reports each change,
// but only the first report is applied. Checks read the cluster's objects from this store.
import type { KubeObject } from '../cluster/api/objects.ts'
import type { RecordedEvent } from '../simulator/trace.ts'

export type StorageEvent = RecordedEvent & { readonly type: 'storage' }

/** An object stored in etcd. Use `revision` instead of the object's `resourceVersion`. */
export interface StoreEntry {
  readonly key: string
  readonly resource: string
  readonly object: KubeObject
  /** The revision at which the object was last modified. */
  readonly revision: number
}

export interface StoreChange {
  readonly event: StorageEvent
  readonly revision: number
  readonly key: string
  readonly resource: string
  /** The new object, or null if it was deleted. */
  readonly object: KubeObject | null
  /** The previous content of this key. */
  readonly previous: StoreEntry | undefined
}

const REGISTRY_PREFIX = '/registry/'
const NO_ENTRIES: ReadonlyMap<string, StoreEntry> = new Map()

/**
 * Returns the resource of an etcd key, such as `pods` for `/registry/pods/default/web`. Nodes are stored
 * under `minions`, and Services share the `services` prefix with the legacy Endpoints.
 */
function parseResource(key: string): string {
  if (!key.startsWith(REGISTRY_PREFIX)) return ''
  const segment = segmentAt(key, REGISTRY_PREFIX.length)
  if (segment === 'minions') return 'nodes'
  if (segment === 'services')
    return key.startsWith('specs/', REGISTRY_PREFIX.length + 'services/'.length) ? 'services' : 'endpoints'
  // Custom resources are stored under their group. The result includes the group, because their names can
  // collide with other resources.
  return segment.includes('.')
    ? `${segmentAt(key, REGISTRY_PREFIX.length + segment.length + 1)}.${segment}`
    : segment
}

function segmentAt(key: string, start: number): string {
  const end = key.indexOf('/', start)
  return end < 0 ? key.slice(start) : key.slice(start, end)
}

/**
 * Excludes the apiserver's internal entries, such as allocators, apiserver leases and the compaction marker.
 */
const isApiObject = (value: unknown): boolean =>
  (value as Partial<KubeObject> | undefined)?.metadata?.uid !== undefined

export class RecordedStore {
  /** The newest revision that any member has reported. */
  revision = 0
  /** The member that first reported the newest revision. */
  private reporter = ''
  /** The keys reported so far for the newest revision. */
  private readonly reportedKeys = new Set<string>()
  private readonly byKey = new Map<string, StoreEntry>()
  private readonly byResource = new Map<string, Map<string, StoreEntry>>()

  /** The contents of a restored backup. Empty if the simulation started with an empty store. */
  readonly restoredEntries = new Map<string, StoreEntry>()

  /** Applies an event that reports the contents of a restored backup. */
  loadRestored(event: StorageEvent): void {
    this.apply(event)
    const stored = this.byKey.get(event.key)
    if (stored !== undefined) this.restoredEntries.set(event.key, stored)
  }

  /**
   * Applies a storage event and returns the change. Returns undefined if the change was already reported or
   * does not concern an API object.
   */
  apply(event: StorageEvent): StoreChange | undefined {
    const { revision, key } = event
    if (revision < this.revision) return undefined
    // A transaction can change several keys. The first member to report the revision reports all of them, and may repeat them
    // after a restart.
    if (revision === this.revision && (event.process !== this.reporter || this.reportedKeys.has(key)))
      return undefined
    if (revision > this.revision) this.reportedKeys.clear()
    this.reportedKeys.add(key)
    this.revision = revision
    this.reporter = event.process
    const previous = this.byKey.get(key)
    const resource = previous?.resource ?? parseResource(key)
    const object = event.op === 'put' ? (event.object as KubeObject) : null
    if (object === null) {
      this.byKey.delete(key)
      this.byResource.get(resource)?.delete(key)
    } else this.put({ key, resource, object, revision: event.modRevision ?? revision })
    if (!isApiObject(object ?? previous?.object)) return undefined
    return { event, revision, key, resource, object, previous }
  }

  private put(stored: StoreEntry): void {
    const { key, resource } = stored
    this.byKey.set(key, stored)
    const resourceEntries = this.byResource.get(resource)
    if (resourceEntries === undefined) this.byResource.set(resource, new Map([[key, stored]]))
    else resourceEntries.set(key, stored)
  }

  get(key: string): StoreEntry | undefined {
    return this.byKey.get(key)
  }

  all(): Iterable<StoreEntry> {
    return this.byKey.values()
  }

  /** Returns the entries of a resource, indexed by etcd key. */
  getByResource(resource: string): ReadonlyMap<string, StoreEntry> {
    return this.byResource.get(resource) ?? NO_ENTRIES
  }
}
