// The kustomize transformers, which set the namespace, labels, annotations, images and replicas of resources
// and apply patches.

import type { Labels } from '../../../cluster/api/objects.ts'
import { applyJsonPatch } from '../../../cluster/api/patches/json-patch.ts'
import { applyMergePatch } from '../../../cluster/api/patches/merge-patch.ts'
import { applyStrategicMergePatch } from '../../../cluster/api/patches/strategic-merge-patch.ts'
import { getStructFields } from '../../../cluster/api/schema/schema.ts'
import { parseLabelSelector, selectorMatches } from '../../../cluster/api/selectors/label-selector.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { getField, getMap, getString, nameOf } from '../../shared/fields.ts'
import type { Resource } from './resource.ts'
import { kindOf, matchesName, withMetadata } from './resource.ts'

export function applyNamespace(resource: Resource, namespace: string): Resource {
  const isNamespaced = KINDS.all.find(({ kind }) => kind === kindOf(resource))?.namespaced ?? true
  return namespace === '' || !isNamespaced ? resource : withMetadata(resource, { namespace })
}

/**
 * Merges `entries` into the object at `path`. If the path doesn't exist, it is created only when
 * `createMissing` is true.
 */
function mergeAtPath(
  value: JsonObject,
  path: readonly string[],
  entries: JsonObject,
  { createMissing = true } = {},
): JsonObject {
  const [first, ...rest] = path
  if (first === undefined) return { ...value, ...entries }
  if (!createMissing && !isJsonObject(value[first])) return value
  return { ...value, [first]: mergeAtPath(getMap(value, first), rest, entries, { createMissing }) }
}

const POD_TEMPLATE_PATHS = [
  ['spec', 'template'],
  ['spec', 'jobTemplate', 'spec', 'template'],
]

function mergeIntoPodTemplates(object: JsonObject, metadataField: string, entries: JsonObject): JsonObject {
  return POD_TEMPLATE_PATHS.reduce(
    (updatedObject, path) =>
      getField(updatedObject, ...path) === undefined
        ? updatedObject
        : mergeAtPath(updatedObject, [...path, 'metadata', metadataField], entries),
    object,
  )
}

interface LabelOptions {
  readonly includeSelectors: boolean
  readonly includeTemplates: boolean
}

export function withLabels(
  resource: Resource,
  labels: JsonObject,
  { includeSelectors, includeTemplates }: LabelOptions,
): Resource {
  if (Object.keys(labels).length === 0) return resource
  let object = mergeAtPath(resource.object, ['metadata', 'labels'], labels)
  if (includeSelectors || includeTemplates) object = mergeIntoPodTemplates(object, 'labels', labels)
  if (!includeSelectors) return { ...resource, object }
  const hasMapSelector = ['Service', 'ReplicationController'].includes(kindOf(resource))
  const hasPodTemplate = getField(object, 'spec', 'template') !== undefined
  const hasGeneratedSelector = kindOf(resource) === 'Job'
  if (hasMapSelector) object = mergeAtPath(object, ['spec', 'selector'], labels, { createMissing: false })
  else if (hasPodTemplate && !hasGeneratedSelector)
    object = mergeAtPath(object, ['spec', 'selector', 'matchLabels'], labels)
  return { ...resource, object }
}

export function withAnnotations(resource: Resource, annotations: JsonObject): Resource {
  if (Object.keys(annotations).length === 0) return resource
  const object = mergeAtPath(resource.object, ['metadata', 'annotations'], annotations)
  return { ...resource, object: mergeIntoPodTemplates(object, 'annotations', annotations) }
}

/** Replaces the name, tag or digest of an image such as `nginx:1.27` in every container that uses it. */
export function withImages(value: Json, images: readonly Json[]): Json {
  if (isJsonArray(value)) return value.map((item) => withImages(item, images))
  if (!isJsonObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => {
      const isContainerList = (key === 'containers' || key === 'initContainers') && isJsonArray(child)
      if (!isContainerList) return [key, withImages(child, images)]
      return [
        key,
        child.map((container) =>
          isJsonObject(container)
            ? { ...container, image: rewriteImage(getString(container, 'image'), images) }
            : container,
        ),
      ]
    }),
  )
}

function rewriteImage(image: string, images: readonly Json[]): string {
  // Splits `name[:tag][@digest]`. A tag has no slash, which distinguishes it from a registry's port.
  const [, name = image, tagAndDigest = ''] = /^(.*?)((?::[^:/@]+)?(?:@.*)?)$/.exec(image) ?? []
  const override = images.find((entry) => getString(entry, 'name') === name)
  if (override === undefined) return image
  const [newTag, digest] = [getString(override, 'newTag'), getString(override, 'digest')]
  const newName = getString(override, 'newName') || name
  if (digest !== '') return `${newName}@${digest}`
  return newTag === '' ? `${newName}${tagAndDigest}` : `${newName}:${newTag}`
}

export function withReplicas(resource: Resource, overrides: readonly Json[]): Resource {
  const override = overrides.find((entry) => matchesName(resource, getString(entry, 'name')))
  const isScalable = getField(resource.object, 'spec', 'template') !== undefined
  if (override === undefined || !isScalable) return resource
  return {
    ...resource,
    object: mergeAtPath(resource.object, ['spec'], { replicas: getField(override, 'count') ?? 0 }),
  }
}

/**
 * Applies a patch to every matching resource.
 * @param target selects the resources. If undefined, the kind and name in the patch are used and must match a
 * resource.
 */
export function patchResources(
  resources: readonly Resource[],
  patch: Json,
  target: Json | undefined,
): readonly Resource[] {
  const [kind, name] = ['kind', 'name'].map((field) => getString(target, field))
  const isNamedByPatch = (resource: Resource): boolean =>
    kindOf(resource) === getString(patch, 'kind') &&
    matchesName(resource, getString(patch, 'metadata', 'name'))
  const isSelected = (resource: Resource): boolean =>
    (!kind || kindOf(resource) === kind) &&
    (!name || matchesName(resource, name)) &&
    matchesLabelSelector(resource, getString(target, 'labelSelector'))
  const isTarget = target === undefined ? isNamedByPatch : isSelected
  if (target === undefined && !resources.some(isTarget)) {
    const id = `${getString(patch, 'kind')}.${getString(patch, 'metadata', 'name')}`
    throw failure(`no matches for Id ${id}; failed to find unique target for patch ${id}`)
  }
  return resources.flatMap((resource) => {
    if (!isTarget(resource)) return [resource]
    if (getString(patch, '$patch') === 'delete') return []
    return [{ ...resource, object: patchResource(resource, patch) }]
  })
}

function matchesLabelSelector({ object }: Resource, rawSelector: string): boolean {
  const selector = parseLabelSelector(rawSelector)
  if ('error' in selector)
    throw failure(`unable to parse the label selector "${rawSelector}": ${selector.error}`)
  return selectorMatches(selector.value, getMap(object, 'metadata', 'labels') as Labels)
}

function applyPatch(
  kind: string,
  object: JsonObject,
  patch: Json,
): { readonly value: Json } | { readonly error: string } {
  if (isJsonArray(patch)) return applyJsonPatch(object, patch)
  const hasSchema = getStructFields(kind) !== undefined
  return hasSchema ? applyStrategicMergePatch(kind, object, patch) : { value: applyMergePatch(object, patch) }
}

function patchResource(resource: Resource, patch: Json): JsonObject {
  const { object } = resource
  const kind = kindOf(resource)
  const name = nameOf(object)
  const result = applyPatch(kind, object, patch)
  if ('error' in result) throw failure(`the patch for ${kind} "${name}" does not apply: ${result.error}`)
  const updatedObject = isJsonObject(result.value) ? result.value : object
  // Keep the current name, because the patch may refer to the object by a previous name.
  return { ...updatedObject, metadata: { ...getMap(updatedObject, 'metadata'), name } }
}
