// The kinds of the registry with their prefix in etcd and the field by which their watchers are indexed.

import { remembering } from '../../kernel/collections/remembering.ts'
import type { KubeObject } from '../api/objects.ts'
import { resourceText } from '../api/status.ts'
import { STORAGE_PATHS } from '../api/storage-paths.ts'
import { customDefinition, isCustom } from './custom/custom-kinds.ts'
import { FURTHER_KINDS } from './kinds/further-kinds.ts'
import { FORMER_KINDS, KINDS, VIEWS } from './kinds/index.ts'
import type { KindDefinition } from './kinds/shared/kind-definition.ts'
import { ruleParts } from './lazy-rules.ts'

export interface ServedKind {
  /** `pods`, `deployments.apps`: the key of the kind's watch cache. */
  readonly id: string
  readonly definition: KindDefinition
  /** The etcd prefix of its objects, with a slash at its end. */
  readonly prefix: string
  /** True if the kind has a watch cache in front of etcd. */
  readonly cached: boolean
  /** The field by which most of its watchers select, so that an event need not be matched against each of them. */
  readonly trigger: { readonly field: string; readonly read: (object: KubeObject) => string } | undefined
}

/** Written much and read little: the real apiserver gives Events no watch cache either (registry/cachesize). */
const UNCACHED: ReadonlySet<string> = new Set(['events'])
const TRIGGER_FIELDS: Readonly<Record<string, string>> = { pods: 'spec.nodeName' }

export const SERVED_KINDS: readonly ServedKind[] = KINDS.all.map(serve)
/** The ids of kinds without a watch cache, whose definitions arrive later. */
const FURTHER: ReadonlySet<string> = new Set(FURTHER_KINDS.map(resourceText))
const SERVED_VIEWS: readonly ServedKind[] = VIEWS.map(serve)
const BY_ID: ReadonlyMap<string, ServedKind> = new Map(
  [...SERVED_KINDS, ...SERVED_VIEWS].map((served) => [served.id, served]),
)

export const isFurther = ({ id }: ServedKind): boolean => FURTHER.has(id)

/** True if the kind is computed from others and stores no objects. */
export const isView = (served: ServedKind): boolean => SERVED_VIEWS.includes(served)

// cache: the further kinds by their ids.
const furtherKind = remembering(FURTHER.size, (id: string): ServedKind => {
  const definition = ruleParts().furtherKind(id)
  if (definition === undefined) throw new Error(`no kind ${id} is served`)
  return { ...serve(definition), cached: false }
})

function serve(definition: KindDefinition): ServedKind {
  const id = resourceText(definition)
  const field = TRIGGER_FIELDS[id]
  const read = field === undefined ? undefined : definition.selectableFields.get(field)
  return {
    id,
    definition,
    prefix: `/registry/${STORAGE_PATHS[id] ?? definition.resource}/`,
    cached: !UNCACHED.has(id),
    trigger: field === undefined || read === undefined ? undefined : { field, read },
  }
}

// cache: kinds of somebody's own, at most 64, by their ids.
const customKind = remembering(64, (id: string): ServedKind => {
  const definition = customDefinition(id)
  const prefix = `/registry/${definition.group}/${definition.resource}/`
  return { id, definition, prefix, cached: false, trigger: undefined }
})

export function servedKind(id: string): ServedKind {
  if (isCustom(id)) return customKind(id)
  return BY_ID.get(id) ?? furtherKind(id)
}

export function servedResource(group: string, version: string, resource: string): ServedKind | undefined {
  const isIt = (kind: Pick<KindDefinition, 'resource' | 'group' | 'version'>): boolean =>
    kind.resource === resource && kind.group === group && kind.version === version
  const former = FORMER_KINDS.find(({ definition }) => isIt(definition))
  const found =
    KINDS.byResource(group, version, resource) ?? VIEWS.find(isIt) ?? former?.stored ?? former?.definition
  if (found !== undefined) return BY_ID.get(resourceText(found))
  const further = FURTHER_KINDS.find(isIt)
  return further === undefined ? undefined : furtherKind(resourceText(further))
}

/** A field as `fieldSelector` names it; an unset one reads as the empty string. */
export function readField(definition: KindDefinition, object: KubeObject, field: string): string {
  if (field === 'metadata.name') return object.metadata.name
  if (field === 'metadata.namespace') return object.metadata.namespace ?? ''
  return definition.selectableFields.get(field)?.(object) ?? ''
}

export function isSelectable(definition: KindDefinition, field: string): boolean {
  if (field === 'metadata.name' || definition.selectableFields.has(field)) return true
  return field === 'metadata.namespace' && definition.namespaced
}

/** The key in etcd for an object's key in its kind. `join` makes one flat string; `+` would keep its parts in memory. */
export const keyInEtcd = ({ prefix }: ServedKind, key: string): string => [prefix, key].join('')

/** The same by the object's name, in one go. */
export function keyOfObject({ prefix, definition }: ServedKind, namespace: string, name: string): string {
  return (definition.namespaced ? [prefix, namespace, '/', name] : [prefix, name]).join('')
}
