// Creates, updates and deletes the cluster objects of a release. Models pkg/kube/client.go.

import { CONTENT_MERGE_PATCH, CONTENT_STRATEGIC_MERGE_PATCH } from '../../../cluster/api/http.ts'
import { getStructFields } from '../../../cluster/api/schema/schema.ts'
import type { FailureStatus } from '../../../cluster/client/index.ts'
import { api, failedWith } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { threeWayPatch } from '../../kubectl/apply-patch.ts'
import type { Target } from '../../kubectl/objects.ts'
import { createObject, pathOf, sendWriteRequest, withNamespace } from '../../kubectl/objects.ts'
import { findTypeByKind } from '../../kubectl/resource-types.ts'
import { asJsonObject, getMap, getString, nameOf, namespaceOf } from '../../shared/fields.ts'
import { splitDocuments } from '../chart/manifests.ts'
import { HelmError } from '../errors.ts'
import { unmarshalYaml } from '../functions/encodings.ts'
import type { Release } from './release.ts'

export interface Resource extends Target {
  readonly object: JsonObject
}

const FIELD_MANAGER_QUERY = { fieldManager: 'helm' }

type Owner = Pick<Release, 'name' | 'namespace'>

/**
 * Resolves the resource type of each object in a manifest, and adds the release's ownership metadata.
 * @throws {HelmError} if the cluster does not serve a kind
 */
export function* buildResources(manifest: string, owner: Owner): Task<readonly Resource[]> {
  const resources: Resource[] = []
  for (const document of splitDocuments(manifest)) {
    const value = unmarshalYaml(document)
    if (!isJsonObject(value)) continue
    const list =
      value.kind === 'List' && isJsonArray(value.items) ? value.items.filter(isJsonObject) : [value]
    for (const object of list) resources.push(yield* buildResource(object, owner))
  }
  return resources
}

function* buildResource(object: JsonObject, owner: Owner): Task<Resource> {
  const [version, kind] = [getString(object, 'apiVersion'), getString(object, 'kind')]
  const missingFields = ['apiVersion', 'kind'].filter((field) => getString(object, field) === '')
  if (missingFields.length > 0) {
    const details = missingFields.map((field) => `${field} not set`).join(', ')
    throw new HelmError(
      `error validating "": error validating data: ${missingFields.length > 1 ? `[${details}]` : details}`,
    )
  }
  const type = yield* findTypeByKind(version, kind)
  if (type === undefined)
    throw new HelmError(
      `resource mapping not found for name: "${nameOf(object)}" namespace: "${namespaceOf(object) ?? ''}" from "": no matches for kind "${kind}" in version "${version}"\nensure CRDs are installed first`,
    )
  const namespace = type.namespaced ? (namespaceOf(object) ?? owner.namespace) : null
  return {
    type,
    namespace,
    name: nameOf(object),
    object: withNamespace(withOwnershipMetadata(object, owner), namespace),
  }
}

const RELEASE_NAME = 'meta.helm.sh/release-name'
const RELEASE_NAMESPACE = 'meta.helm.sh/release-namespace'
const MANAGED_BY = 'app.kubernetes.io/managed-by'

function withOwnershipMetadata(object: JsonObject, { name, namespace }: Owner): JsonObject {
  const metadata = getMap(object, 'metadata')
  return {
    ...object,
    metadata: {
      ...metadata,
      labels: { ...getMap(metadata, 'labels'), [MANAGED_BY]: 'Helm' },
      annotations: {
        ...getMap(metadata, 'annotations'),
        [RELEASE_NAME]: name,
        [RELEASE_NAMESPACE]: namespace,
      },
    },
  }
}

const keyOf = ({ type, namespace, name }: Target): string =>
  `${type.group}/${type.kind}/${namespace ?? ''}/${name}`

/**
 * Returns the resources whose objects already exist and belong to this release, which adopts them.
 * @throws {HelmError} if an object is unreadable, unmanaged or belongs to another release
 */
export function* checkOwnership(
  resources: readonly Resource[],
  { name, namespace }: Owner,
): Task<readonly Resource[]> {
  const adoptedResources: Resource[] = []
  for (const resource of resources) {
    const existing = yield* api.get(resource.type, resource.namespace, resource.name)
    if (failedWith(existing, 'NotFound')) continue
    const subject = `${resource.type.kind} "${resource.name}" in namespace "${resource.namespace ?? ''}"`
    if (!existing.ok)
      throw new HelmError(
        `could not get information about the resource ${subject}: ${statusMessageOf(existing.status)}`,
      )
    const metadata = getMap(asJsonObject(existing.object), 'metadata')
    const problems = [
      ['label', MANAGED_BY, 'Helm', getString(metadata, 'labels', MANAGED_BY)],
      ['annotation', RELEASE_NAME, name, getString(metadata, 'annotations', RELEASE_NAME)],
      ['annotation', RELEASE_NAMESPACE, namespace, getString(metadata, 'annotations', RELEASE_NAMESPACE)],
    ].flatMap(([metadataKind, key, expected, actual]) => {
      if (actual === expected) return []
      const reason =
        actual === ''
          ? `missing key "${key}": must be set to "${expected}"`
          : `key "${key}" must equal "${expected}": current value is "${actual}"`
      return [`; ${metadataKind} validation error: ${reason}`]
    })
    if (problems.length > 0)
      throw new HelmError(
        `${subject} exists and cannot be imported into the current release: invalid ownership metadata${problems.join('')}`,
      )
    adoptedResources.push(resource)
  }
  return adoptedResources
}

/** Joins errors in the format of hashicorp/go-multierror, as Helm does. */
export const createMultiError = (errors: readonly string[]): HelmError =>
  new HelmError(
    `${errors.length} error${errors.length === 1 ? '' : 's'} occurred:\n${errors.map((message) => `\t* ${message}\n`).join('')}\n`,
  )

export const statusMessageOf = (status: FailureStatus): string => status.message ?? 'unknown'

/** @throws {HelmError} if any creation failed, after all have been attempted */
export function* createResources(resources: readonly Resource[]): Task<void> {
  const errors: string[] = []
  for (const resource of resources) {
    const created = yield* createObject(resource, resource.object, FIELD_MANAGER_QUERY)
    if (!created.ok) errors.push(statusMessageOf(created.status))
  }
  if (errors.length > 0) throw createMultiError(errors)
}

/**
 * Updates the objects from one revision to the next with a three-way merge, which preserves fields that
 * neither revision sets. Also creates new objects and deletes removed ones, unless their resource policy is
 * `keep`.
 * @throws {HelmError} if an object can't be created or patched
 */
export function* updateResources(before: readonly Resource[], after: readonly Resource[]): Task<void> {
  const previousByKey = new Map(before.map((resource) => [keyOf(resource), resource]))
  const errors: string[] = []
  for (const resource of after) {
    const existing = yield* api.get(resource.type, resource.namespace, resource.name)
    const result = existing.ok
      ? yield* patchResource(
          resource,
          previousByKey.get(keyOf(resource))?.object ?? resource.object,
          asJsonObject(existing.object),
        )
      : yield* createObject(resource, resource.object, FIELD_MANAGER_QUERY)
    if (result === null || result.ok) continue
    const errorPrefix = existing.ok
      ? `cannot patch "${resource.name}" with kind ${resource.type.kind}`
      : 'failed to create resource'
    errors.push(`${errorPrefix}: ${statusMessageOf(result.status)}`)
  }
  if (errors.length > 0) throw new HelmError(errors.join(' && '))
  const desiredKeys = new Set(after.map(keyOf))
  yield* deleteResources(
    before.filter((resource) => !desiredKeys.has(keyOf(resource)) && !hasKeepPolicy(resource)),
  )
}

/** Sends a three-way patch. Returns null if the patch is empty. */
function* patchResource(resource: Resource, before: JsonObject, current: JsonObject) {
  const patch = threeWayPatch(resource.type.kind, before, resource.object, current)
  if (Object.keys(patch).length === 0) return null
  const isBuiltIn = getStructFields(resource.type.kind) !== undefined
  const contentType = isBuiltIn ? CONTENT_STRATEGIC_MERGE_PATCH : CONTENT_MERGE_PATCH
  return yield* sendWriteRequest('PATCH', pathOf(resource), patch, FIELD_MANAGER_QUERY, contentType)
}

/** Whether the object's resource policy protects it from deletion by Helm. */
export const hasKeepPolicy = ({ object }: Resource): boolean =>
  getString(object, 'metadata', 'annotations', 'helm.sh/resource-policy') === 'keep'

/** Tries to delete every object. Returns false if a deletion failed for a reason other than NotFound. */
export function* deleteResources(
  resources: readonly Resource[],
  propagationPolicy: 'Background' | 'Foreground' | 'Orphan' = 'Background',
): Task<boolean> {
  let hasSucceeded = true
  for (const { type, namespace, name } of resources) {
    const deleted = yield* api.delete(type, namespace, name, { propagationPolicy })
    hasSucceeded &&= deleted.ok || failedWith(deleted, 'NotFound')
  }
  return hasSucceeded
}
