// Resolves the resource names that a user types. Built-in kinds are resolved locally, as if from kubectl's
// discovery cache, and other names through the discovery API.

import type { KubeObject } from '../../cluster/api/objects.ts'
import { parseGroupVersion } from '../../cluster/api/objects.ts'
import type { ResourceRef } from '../../cluster/api/resources.ts'
import { ALTERNATE_KINDS, EXTRA_KINDS, KINDS, VIRTUAL_KINDS } from '../../cluster/apiserver/kinds/index.ts'
import { api } from '../../cluster/client/index.ts'
import { isJsonArray, isJsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { apiFailure, failure } from '../shared/failure.ts'
import { asJsonObject, getArray, getString } from '../shared/fields.ts'

export interface ResourceType extends ResourceRef<KubeObject> {
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  /** Set only for types from the server's discovery. */
  readonly verbs?: readonly string[]
}

/**
 * The built-in kinds as plain data. They must be serializable, because checkpoints include a running
 * command's requests, and each request includes its resource type.
 */
const BUILT_IN_TYPES: readonly ResourceType[] = [...KINDS.all, ...EXTRA_KINDS, ...VIRTUAL_KINDS].map(
  ({ ref, singular, shortNames, categories }) => ({ ...ref, singular, shortNames, categories }),
)

/** Kinds in older API versions, which kubectl only selects if the version is specified. */
const LEGACY_TYPES: readonly ResourceType[] = ALTERNATE_KINDS.map(({ definition }) => {
  const { group, version, resource, kind, namespaced, singular, shortNames, categories } = definition
  return { group, version, resource, kind, namespaced, singular, shortNames, categories }
})

/** The name of a resource in messages: `deployment.apps`, `pod`. */
export const qualifiedName = (type: ResourceType): string => withGroup(type.singular, type.group)

/** Joins a name with its group: `deployments.apps`, `ReplicaSet.apps`, `pod`. */
export const withGroup = (name: string, group: string): string => (group === '' ? name : `${name}.${group}`)

/** Matches `NAME`, `NAME.GROUP` or `NAME.VERSION.GROUP`, where NAME is a plural, singular or short name. */
function matches(type: ResourceType, text: string): boolean {
  const dot = text.indexOf('.')
  const name = dot < 0 ? text : text.slice(0, dot)
  const rest = dot < 0 ? '' : text.slice(dot + 1)
  const inGroup = dot < 0 || rest === type.group || rest === `${type.version}.${type.group}`
  return inGroup && (name === type.resource || name === type.singular || type.shortNames.includes(name))
}

const unknownType = (text: string) =>
  failure(`the server doesn't have a resource type "${text.split('.')[0] ?? ''}"`)

/** Finds the types for a name, a list such as `pods,svc`, or a category such as `all`. */
export function* findTypes(text: string): Task<readonly ResourceType[]> {
  const types = new Set<ResourceType>()
  for (const name of new Set(text.toLowerCase().split(','))) {
    const select = (candidates: readonly ResourceType[]): readonly ResourceType[] => {
      const match = candidates.find((type) => matches(type, name))
      if (match !== undefined) return [match]
      return selectPreferredVersions(candidates).filter(
        (type) => type.categories.includes(name) && !LEGACY_TYPES.includes(type),
      )
    }
    const builtIn = select([...BUILT_IN_TYPES, ...LEGACY_TYPES])
    const selected = builtIn.length > 0 ? builtIn : select(yield* discoverAllVersions())
    if (selected.length === 0) throw unknownType(name)
    for (const type of selected) types.add(type)
  }
  return [...types]
}

export function* findType(text: string): Task<ResourceType> {
  const name = text.toLowerCase()
  const builtIn = [...BUILT_IN_TYPES, ...LEGACY_TYPES].find((type) => matches(type, name))
  if (builtIn !== undefined) return builtIn
  const servedTypes = yield* discoverAllVersions()
  const match = servedTypes.find((type) => matches(type, name))
  if (match === undefined) throw unknownType(text)
  return match
}

/** Finds the resource type for an `apiVersion` and `kind`. Returns undefined if it is not served. */
export function* findTypeByKind(apiVersion: string, kind: string): Task<ResourceType | undefined> {
  const { group, version } = parseGroupVersion(apiVersion)
  const matchesKind = (type: ResourceType): boolean =>
    type.group === group && type.version === version && type.kind === kind
  return (
    [...BUILT_IN_TYPES, ...LEGACY_TYPES].find(matchesKind) ?? (yield* discoverAllVersions()).find(matchesKind)
  )
}

/**
 * Lists the resource types of all API groups. Each type uses its group's preferred version if it is served
 * there.
 * @param unavailable Collects the group versions that respond with 503, such as `metrics.k8s.io/v1beta1`.
 */
export function* discover(unavailable: string[] = []): Task<readonly ResourceType[]> {
  return selectPreferredVersions(yield* discoverAllVersions(unavailable))
}

const selectPreferredVersions = (types: readonly ResourceType[]): readonly ResourceType[] =>
  types.filter(
    (type) =>
      types.find(({ group, resource }) => group === type.group && resource === type.resource) === type,
  )

/** Lists each resource type once for each of its versions, with the preferred version first. */
function* discoverAllVersions(unavailable: string[] = []): Task<readonly ResourceType[]> {
  const core = yield* discoverGroupVersion('/api/v1', '', 'v1')
  const groups = yield* fetchDiscovery('/apis')
  const types = [...core]
  const list = isJsonObject(groups) && isJsonArray(groups.groups) ? groups.groups : []
  for (const entry of list) {
    if (!isJsonObject(entry) || typeof entry.name !== 'string') continue
    const preferred = getString(asJsonObject(entry.preferredVersion), 'version') || 'v1'
    const versions = getArray(entry, 'versions').map((versionEntry) => getString(versionEntry, 'version'))
    for (const version of new Set([preferred, ...versions]))
      types.push(
        ...(yield* discoverGroupVersion(`/apis/${entry.name}/${version}`, entry.name, version, unavailable)),
      )
  }
  return types
}

/** All API versions of the server, such as `v1` and `apps/v1`, including older ones. */
export function* listServedVersions(): Task<readonly string[]> {
  const list = asJsonObject(yield* fetchDiscovery('/apis'))
  const versions = getArray(list, 'groups').flatMap((group) => getArray(group, 'versions'))
  return ['v1', ...versions.map((version) => getString(version, 'groupVersion'))]
}

/** Returns an empty document after a 404, or after a 503 if the caller collects `unavailable` versions. */
function* fetchDiscovery(path: string, unavailable?: string[]): Task<unknown> {
  const result = yield* api.raw({ method: 'GET', path, query: {}, headers: { accept: 'application/json' } })
  if (result.ok) return result.object
  if (result.status.code === 503 && unavailable !== undefined) unavailable.push(path.replace('/apis/', ''))
  else if (result.status.code !== 404) throw apiFailure(result.status)
  return {}
}

function* discoverGroupVersion(
  path: string,
  group: string,
  version: string,
  unavailable?: string[],
): Task<readonly ResourceType[]> {
  const body = yield* fetchDiscovery(path, unavailable)
  const entries = isJsonObject(body) && isJsonArray(body.resources) ? body.resources : []
  return entries.flatMap((entry) => {
    if (!isJsonObject(entry) || typeof entry.name !== 'string' || entry.name.includes('/')) return []
    const strings = (key: string): readonly string[] => {
      const list = entry[key]
      return list !== undefined && isJsonArray(list) ? list.filter((item) => typeof item === 'string') : []
    }
    const type: ResourceType = {
      group,
      version,
      resource: entry.name,
      kind: getString(entry, 'kind'),
      namespaced: entry.namespaced === true,
      singular: getString(entry, 'singularName') || getString(entry, 'kind').toLowerCase(),
      shortNames: strings('shortNames'),
      categories: strings('categories'),
      verbs: strings('verbs'),
    }
    return [type]
  })
}
