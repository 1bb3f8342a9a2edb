// Deletes all objects in a namespace, kind by kind, Pods first. Models
// pkg/controller/namespace/deletion/namespaced_resources_deleter.go.

import type { Json } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { KubeList, KubeObject, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { resourcePath } from '../../api/resources.ts'
import type { ApiResult } from '../../client/index.ts'
import { api, failedWith } from '../../client/index.ts'
import type { DeletionStatus } from './conditions.ts'

export interface ContentDeletionResult extends DeletionStatus {
  /** The estimated time until the remaining objects are deleted, or 0 if there are none. */
  readonly estimateSeconds: number
}

/** The estimated time that a finalizer takes. */
const FINALIZER_ESTIMATE_SECONDS = 15

export function* deleteContent(namespace: string): Task<ContentDeletionResult> {
  const { resources, errors: discoveryErrors } = yield* discover()
  const contentErrors: string[] = []
  const remaining: Record<string, number> = {}
  const finalizers: Record<string, number> = {}
  let estimateSeconds = 0
  for (const ref of resources) {
    const remainingObjects = yield* deleteCollection(ref, namespace)
    if (typeof remainingObjects === 'string') contentErrors.push(remainingObjects)
    else if (remainingObjects.length > 0) {
      remaining[`${ref.resource}.${ref.group}`] = remainingObjects.length
      for (const finalizer of remainingObjects.flatMap(({ metadata }) => metadata.finalizers ?? [])) {
        finalizers[finalizer] = (finalizers[finalizer] ?? 0) + 1
      }
      estimateSeconds = Math.max(estimateSeconds, estimateTerminationSeconds(ref, remainingObjects))
      // Keep the other objects until all Pods are deleted, because the Pods may still need them (Secrets, for
      // example).
      if (ref.resource === 'pods') break
    }
  }
  return { discoveryErrors, contentErrors, remaining, finalizers, estimateSeconds }
}

function estimateTerminationSeconds(
  ref: ResourceRef<KubeObject>,
  remainingObjects: readonly KubeObject[],
): number {
  const hasFinalizers = remainingObjects.some(({ metadata }) => (metadata.finalizers ?? []).length > 0)
  if (ref.resource !== 'pods') return FINALIZER_ESTIMATE_SECONDS
  let longest = hasFinalizers ? FINALIZER_ESTIMATE_SECONDS : 0
  for (const pod of remainingObjects as readonly Pod[]) {
    if (pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed') continue
    longest = Math.max(longest, pod.spec.terminationGracePeriodSeconds ?? 0)
  }
  return Math.max(1, longest)
}

/** Deletes all objects of a kind. Returns those that are left, or the error. */
function* deleteCollection(
  ref: ResourceRef<KubeObject>,
  namespace: string,
): Task<readonly KubeObject[] | string> {
  const initialList = yield* api.list(ref, namespace)
  if (!initialList.ok)
    return failedWith(initialList, 'NotFound') ? [] : (initialList.status.message ?? 'list failed')
  if (initialList.object.items.length === 0) return []
  const path = resourcePath(ref, namespace)
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' }
  const headers = { 'content-type': 'application/json' }
  const deleted = yield* api.raw({ method: 'DELETE', path, query: {}, headers, body })
  if (!deleted.ok) return deleted.status.message ?? 'delete failed'
  const finalList: ApiResult<KubeList> = yield* api.list(ref, namespace)
  return finalList.ok ? finalList.object.items : (finalList.status.message ?? 'list failed')
}

interface DiscoveryResult {
  readonly resources: readonly ResourceRef<KubeObject>[]
  readonly errors: readonly string[]
}

/** Lists every namespaced resource of this cluster that can be listed and deleted; Pods come first. */
function* discover(): Task<DiscoveryResult> {
  const groups = yield* api.raw({ method: 'GET', path: '/apis', query: {}, headers: {} })
  const versions = groups.ok ? parseGroupVersions(groups.object) : []
  const resources: ResourceRef<KubeObject>[] = []
  const errors = groups.ok ? [] : [groups.status.message ?? 'discovery failed']
  for (const [group, version] of [['', 'v1'] as const, ...versions]) {
    const path = group === '' ? `/api/${version}` : `/apis/${group}/${version}`
    const response = yield* api.raw({ method: 'GET', path, query: {}, headers: {} })
    const groupVersion = path.replace(/^\/apis?\//, '')
    const isNew = ({ resource }: ResourceRef<KubeObject>): boolean =>
      !resources.some((ref) => ref.group === group && ref.resource === resource)
    if (response.ok) resources.push(...parseDeletableResources(response.object, group, version).filter(isNew))
    else if (response.status.code === 503)
      errors.push(`${groupVersion}: stale GroupVersion discovery: ${groupVersion}`)
    else errors.push(`${groupVersion}: ${response.status.message}`)
  }
  const pods = resources.filter(({ resource, group }) => resource === 'pods' && group === '')
  return { resources: [...pods, ...resources.filter((ref) => !pods.includes(ref))], errors: errors.sort() }
}

const getField = (value: unknown, name: string): Json | undefined =>
  isJsonObject(value) ? value[name] : undefined

function asArray(value: Json | undefined): readonly Json[] {
  return isJsonArray(value) ? value : []
}

function getString(value: unknown, name: string): string {
  const field = getField(value, name)
  return typeof field === 'string' ? field : ''
}

/**
 * Returns all versions of each group, with the preferred one first, because another version may serve
 * additional resources.
 */
function parseGroupVersions(document: unknown): readonly (readonly [string, string])[] {
  return asArray(getField(document, 'groups')).flatMap((group) =>
    asArray(getField(group, 'versions')).map(
      (entry) => [getString(group, 'name'), getString(entry, 'version')] as const,
    ),
  )
}

function parseDeletableResources(
  document: unknown,
  group: string,
  version: string,
): readonly ResourceRef<KubeObject>[] {
  return asArray(getField(document, 'resources')).flatMap((entry) => {
    const verbs = asArray(getField(entry, 'verbs'))
    const resource = getString(entry, 'name')
    const isDeletable =
      getField(entry, 'namespaced') === true && verbs.includes('deletecollection') && verbs.includes('list')
    const isSubresource = resource.includes('/')
    if (!isDeletable || isSubresource) return []
    return [{ group, version, resource, kind: getString(entry, 'kind'), namespaced: true }]
  })
}
