// Describes how each kind is served: its key prefix in etcd, whether it has a watch cache, and the field by
// which its watchers are indexed.

import { memoize } from '../../../simulator/collections/memoize.ts'
import type { KubeObject } from '../../api/objects.ts'
import { formatGroupResource } from '../../api/status.ts'
import { STORAGE_PATHS } from '../../api/storage-paths.ts'
import { ALTERNATE_KINDS, EXTRA_KINDS, KINDS, VIRTUAL_KINDS } from '../kinds/index.ts'
import type { KindDefinition } from '../strategy/kind-definition.ts'
import { getCustomDefinition, isCustomKindId } from './custom-kinds.ts'

export interface ServedKind {
  /** Identifies the kind and its watch cache, if any. For example, `pods` or `deployments.apps`. */
  readonly id: string
  readonly definition: KindDefinition
  /** The etcd key prefix of the kind's objects, with a trailing slash. */
  readonly prefix: string
  /** True if the kind has a watch cache in front of etcd. */
  readonly cached: boolean
  /**
   * The field that most watchers select on. Watchers are indexed by it, so that an event is not matched
   * against all of them.
   */
  readonly trigger: { readonly field: string; readonly read: (object: KubeObject) => string } | undefined
}

/**
 * Events are written often and rarely read, so upstream has no watch cache for them either
 * (registry/cachesize).
 */
const UNCACHED_KIND_IDS: ReadonlySet<string> = new Set(['events'])
const TRIGGER_FIELDS: Readonly<Record<string, string>> = { pods: 'spec.nodeName' }

export const SERVED_KINDS: readonly ServedKind[] = KINDS.all.map(createServedKind)
/** The IDs of rarely used kinds, which have no watch cache. */
const EXTRA_KIND_IDS: ReadonlySet<string> = new Set(EXTRA_KINDS.map(formatGroupResource))
const SERVED_EXTRA_KINDS = EXTRA_KINDS.map((definition) => ({
  ...createServedKind(definition),
  cached: false,
}))
const SERVED_VIRTUAL_KINDS: readonly ServedKind[] = VIRTUAL_KINDS.map(createServedKind)
const BY_ID: ReadonlyMap<string, ServedKind> = new Map(
  [...SERVED_KINDS, ...SERVED_EXTRA_KINDS, ...SERVED_VIRTUAL_KINDS].map((served) => [served.id, served]),
)

export const isExtraKind = ({ id }: ServedKind): boolean => EXTRA_KIND_IDS.has(id)

/** True if the kind's objects are computed on each read instead of being stored. */
export const isVirtualKind = (served: ServedKind): boolean => SERVED_VIRTUAL_KINDS.includes(served)

function createServedKind(definition: KindDefinition): ServedKind {
  const id = formatGroupResource(definition)
  const field = TRIGGER_FIELDS[id]
  const read = field === undefined ? undefined : definition.selectableFields.get(field)
  return {
    id,
    definition,
    prefix: `/registry/${STORAGE_PATHS[id] ?? definition.resource}/`,
    cached: !UNCACHED_KIND_IDS.has(id),
    trigger: field === undefined || read === undefined ? undefined : { field, read },
  }
}

// cache: custom kinds by ID, at most 64.
const customKind = memoize(64, (id: string): ServedKind => {
  const definition = getCustomDefinition(id)
  const prefix = `/registry/${definition.group}/${definition.resource}/`
  return { id, definition, prefix, cached: false, trigger: undefined }
})

/** Returns the built-in or custom kind with this ID. Throws if there is none. */
export function getServedKind(id: string): ServedKind {
  const served = BY_ID.get(id) ?? (isCustomKindId(id) ? customKind(id) : undefined)
  if (served === undefined) throw new Error(`no kind ${id} is served`)
  return served
}

/** Maps each resource name to the groups and versions in which it is served. */
const BY_RESOURCE: ReadonlyMap<string, readonly ResourceEntry[]> = [
  ...[...KINDS.all, ...VIRTUAL_KINDS].map((kind) => createResourceEntry(kind, kind)),
  ...ALTERNATE_KINDS.map(({ definition, stored }) => createResourceEntry(definition, stored ?? definition)),
  ...EXTRA_KINDS.map((kind) => createResourceEntry(kind, kind)),
].reduce(
  (index, entry) => index.set(entry.resource, [...(index.get(entry.resource) ?? []), entry]),
  new Map<string, ResourceEntry[]>(),
)

type GroupVersionResource = Pick<KindDefinition, 'resource' | 'group' | 'version'>
type ResourceEntry = GroupVersionResource & { readonly served: ServedKind | undefined }

function createResourceEntry(
  { group, version, resource }: GroupVersionResource,
  stored: Pick<GroupVersionResource, 'group' | 'resource'>,
): ResourceEntry {
  return { group, version, resource, served: BY_ID.get(formatGroupResource(stored)) }
}

export const findServedResource = (
  group: string,
  version: string,
  resource: string,
): ServedKind | undefined =>
  BY_RESOURCE.get(resource)?.find((entry) => entry.group === group && entry.version === version)?.served

/** Reads a field by its field selector name. Returns an empty string if the field is unset. */
export function readField(definition: KindDefinition, object: KubeObject, field: string): string {
  if (field === 'metadata.name') return object.metadata.name
  if (field === 'metadata.namespace') return object.metadata.namespace ?? ''
  return definition.selectableFields.get(field)?.(object) ?? ''
}

export function isSelectable(definition: KindDefinition, field: string): boolean {
  if (field === 'metadata.name' || definition.selectableFields.has(field)) return true
  return field === 'metadata.namespace' && definition.namespaced
}

/**
 * Converts an object key to its etcd key. `join` produces a flat string, whereas `+` would retain both parts
 * in memory.
 */
export const toEtcdKey = ({ prefix }: ServedKind, key: string): string => [prefix, key].join('')

/** Like `toEtcdKey`, but builds the key directly from the namespace and name. */
export function buildEtcdKey({ prefix, definition }: ServedKind, namespace: string, name: string): string {
  return (definition.namespaced ? [prefix, namespace, '/', name] : [prefix, name]).join('')
}
