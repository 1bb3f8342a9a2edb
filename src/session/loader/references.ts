// Finds the objects that each object references by name, and creates placeholders for those missing from the
// files. Secrets in particular are usually stored elsewhere.

import { isReplacedByStub } from '../../cluster/images/container-stub.ts'
import { findImageOverride } from '../../cluster/images/image-overrides.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { getArray, getField, getString, namespaceOf } from '../../tools/shared/fields.ts'
import { placeholderFor } from '../secrets/placeholders.ts'
import type { LoadedObject } from './loaded-object.ts'
import { kindOf, podSpecOf, subjectOf } from './loaded-object.ts'
import type { LoaderNotes } from './notes.ts'

export interface Reference {
  readonly kind: string
  readonly name: string
  /** The keys that a Secret or a ConfigMap must have. */
  readonly keys: readonly string[]
  /** The type that a Secret must have. */
  readonly type?: string
}

export const containersOf = (spec: JsonObject): readonly Json[] => [
  ...getArray(spec, 'initContainers'),
  ...getArray(spec, 'containers'),
]

/**
 * Returns the reference in `source`, or an empty list if it is optional.
 * @param source a value such as a `secretKeyRef`, whose `field` holds the object's name
 */
function requiredReference(kind: string, source: Json | undefined, field = 'name'): readonly Reference[] {
  const keys = [source, ...getArray(source, 'items')]
    .map((item) => getString(item, 'key'))
    .filter((key) => key !== '')
  return getField(source, 'optional') === true ? [] : [{ kind, name: getString(source, field), keys }]
}

function listVolumeReferences(volume: Json, spec: JsonObject): readonly Reference[] {
  // If a volume lists no `items`, the file names in its `subPath` mounts reveal which keys it needs.
  const subPaths = containersOf(spec)
    .flatMap((container) => getArray(container, 'volumeMounts'))
    .filter((mount) => getString(mount, 'name') === getString(volume, 'name'))
    .map((mount) => getString(mount, 'subPath'))
    .filter((path) => /^[\w.-]+$/.test(path))
  return [
    ...requiredReference('Secret', getField(volume, 'secret'), 'secretName'),
    ...requiredReference('PersistentVolumeClaim', getField(volume, 'persistentVolumeClaim'), 'claimName'),
    ...requiredReference('ConfigMap', getField(volume, 'configMap')),
    ...getArray(volume, 'projected', 'sources').flatMap((source) => [
      ...requiredReference('Secret', getField(source, 'secret')),
      ...requiredReference('ConfigMap', getField(source, 'configMap')),
    ]),
  ].map((reference) => (reference.keys.length > 0 ? reference : { ...reference, keys: subPaths }))
}

export function listReferences(object: JsonObject): readonly Reference[] {
  const spec = podSpecOf(object)
  const secret = (name: string, type: string, ...keys: readonly string[]) => ({
    kind: 'Secret',
    name,
    type,
    keys,
  })
  const claimTemplateNames = getArray(object, 'spec', 'volumeClaimTemplates').map((claim) =>
    getString(claim, 'metadata', 'name'),
  )
  return [
    ...containersOf(spec).flatMap((container) => [
      ...getArray(container, 'env').flatMap((variable) => [
        ...requiredReference('Secret', getField(variable, 'valueFrom', 'secretKeyRef')),
        ...requiredReference('ConfigMap', getField(variable, 'valueFrom', 'configMapKeyRef')),
      ]),
      ...getArray(container, 'envFrom').flatMap((source) => [
        ...requiredReference('Secret', getField(source, 'secretRef')),
        ...requiredReference('ConfigMap', getField(source, 'configMapRef')),
      ]),
    ]),
    // A StatefulSet replaces any volume that has the same name as one of its claim templates.
    ...getArray(spec, 'volumes')
      .filter((volume) => !claimTemplateNames.includes(getString(volume, 'name')))
      .flatMap((volume) => listVolumeReferences(volume, spec)),
    ...getArray(spec, 'imagePullSecrets').map((pullSecret) =>
      secret(getString(pullSecret, 'name'), 'kubernetes.io/dockerconfigjson', '.dockerconfigjson'),
    ),
    ...(kindOf(object) === 'Ingress' ? getArray(object, 'spec', 'tls') : []).map((tls) =>
      secret(getString(tls, 'secretName'), 'kubernetes.io/tls', 'tls.crt', 'tls.key'),
    ),
    ...requiredReference(
      'ServiceAccount',
      spec,
      'serviceAccountName' in spec ? 'serviceAccountName' : 'serviceAccount',
    ),
    ...requiredReference('PriorityClass', spec, 'priorityClassName'),
    ...requiredReference('RuntimeClass', spec, 'runtimeClassName'),
  ].filter(({ name }) => name !== '')
}

/** Objects that exist in every cluster. */
const BUILT_IN_OBJECTS = [
  'ServiceAccount default',
  'ConfigMap kube-root-ca.crt',
  'PriorityClass system-cluster-critical',
  'PriorityClass system-node-critical',
]

/**
 * Lists the Secrets that a container creates at runtime. They must not get placeholders, because the
 * container would not overwrite them.
 */
function listSecretsCreatedBy(container: Json): readonly string[] {
  const image = getString(container, 'image')
  const args = [...getArray(container, 'command'), ...getArray(container, 'args')].map((arg) =>
    getString(arg),
  )
  if (isReplacedByStub(image))
    return Object.keys(findImageOverride(undefined, { image, args })?.secrets ?? {})
  return args.flatMap((arg) => /^--secret-name=(.+)/.exec(arg)?.slice(1) ?? [])
}

function buildPlaceholder({ kind, name, keys, type }: Reference, namespace: string): JsonObject {
  const base = { apiVersion: 'v1', kind, metadata: { name, namespace } }
  const values = (valueFor: (key: string) => string) =>
    Object.fromEntries(keys.map((key) => [key, valueFor(key)]))
  switch (kind) {
    case 'Secret':
      return { ...base, type: type ?? 'Opaque', stringData: values(placeholderFor) }
    case 'ConfigMap':
      return { ...base, data: values(() => 'made-up-by-vitrine') }
    case 'PersistentVolumeClaim':
      return {
        ...base,
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      }
    case 'PriorityClass':
      return { apiVersion: 'scheduling.k8s.io/v1', kind, metadata: { name }, value: 0 }
    case 'RuntimeClass':
      return { apiVersion: 'node.k8s.io/v1', kind, metadata: { name }, handler: 'runc' }
    default:
      return base
  }
}

/**
 * Returns placeholders for missing referenced objects. Namespaces must already be assigned. A key missing
 * from an existing object is a real error, so it is left for the cluster to report.
 */
export function createMissingObjects(
  loadedObjects: readonly LoadedObject[],
  notes: LoaderNotes,
): readonly LoadedObject[] {
  const namespacedNameOf = (object: JsonObject): string => `${namespaceOf(object)} ${subjectOf(object)}`
  const existingNames = new Set(loadedObjects.map(({ object }) => namespacedNameOf(object)))
  const runtimeSecrets = loadedObjects
    .flatMap(({ object }) => containersOf(podSpecOf(object)))
    .flatMap(listSecretsCreatedBy)
  const providedKindsAndNames = new Set([
    ...BUILT_IN_OBJECTS,
    ...runtimeSecrets.map((name) => `Secret ${name}`),
  ])
  const placeholders = new Map<string, LoadedObject & { readonly reference: Reference }>()
  for (const { object, origin } of loadedObjects)
    for (const requirement of listReferences(object)) {
      const namespace = namespaceOf(object) ?? ''
      const candidatePlaceholder = buildPlaceholder(requirement, namespace)
      const key = namespacedNameOf(candidatePlaceholder)
      if (existingNames.has(key) || providedKindsAndNames.has(subjectOf(candidatePlaceholder))) continue
      const previousReference = placeholders.get(key)?.reference
      const reference = {
        ...previousReference,
        ...requirement,
        keys: [...(previousReference?.keys ?? []), ...requirement.keys],
      }
      placeholders.set(key, { object: buildPlaceholder(reference, namespace), origin, reference })
      notes.addObjectAssumption('missing-object', candidatePlaceholder)
    }
  return [...placeholders.values()].map(({ object, origin }) => ({ object, origin, isPlaceholder: true }))
}
