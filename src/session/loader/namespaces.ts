// Assigns a namespace to each object and creates missing Namespaces. Many manifests omit the namespace and
// expect `kubectl apply -n NAME`. The name can often be inferred from references: for example, Argo CD's
// bindings refer to its ServiceAccounts in `argocd`.

import type { JsonObject } from '../../simulator/json.ts'
import { getArray, getField, getString, nameOf, namespaceOf } from '../../tools/shared/fields.ts'
import type { KnownKind } from './known-kinds.ts'
import { findKind } from './known-kinds.ts'
import type { LoadedObject } from './loaded-object.ts'
import { kindOf, subjectOf, withValue } from './loaded-object.ts'
import type { LoaderNotes } from './notes.ts'
import { listReferences } from './references.ts'

const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

/**
 * Lists an object's references, each as a kind and name (such as `Service web`) with the namespace in which
 * it is resolved. Null stands for the object's own, unspecified namespace.
 */
function listNamespacedReferences(
  object: JsonObject,
): readonly (readonly [subject: string, namespace: string | null])[] {
  const services = [
    ...getArray(object, 'webhooks').map((hook) => getField(hook, 'clientConfig', 'service')),
    getField(object, 'spec', 'service'),
  ]
  const accounts = getArray(object, 'subjects').filter(
    (rbacSubject) => getString(rbacSubject, 'kind') === 'ServiceAccount',
  )
  return [
    ...accounts.map(
      (account) =>
        [
          `ServiceAccount ${getString(account, 'name')}`,
          getString(account, 'namespace') || namespaceOf(object),
        ] as const,
    ),
    ...services.map(
      (service) =>
        [`Service ${getString(service, 'name')}`, getString(service, 'namespace') || null] as const,
    ),
    ...listReferences(object).map(({ kind, name }) => [`${kind} ${name}`, namespaceOf(object)] as const),
  ]
}

/**
 * Returns the namespace that resolves the most references between objects with and without an explicit
 * namespace.
 */
function inferNamespace(objects: readonly JsonObject[], namespacedObjects: readonly JsonObject[]): string {
  const namespacesByKindAndName = new Map<string, (string | null)[]>()
  for (const object of namespacedObjects)
    namespacesByKindAndName.set(subjectOf(object), [
      ...(namespacesByKindAndName.get(subjectOf(object)) ?? []),
      namespaceOf(object),
    ])
  const votes = new Map<string, number>()
  for (const [kindAndName, targetNamespace] of objects.flatMap(listNamespacedReferences)) {
    const declaredNamespaces = namespacesByKindAndName.get(kindAndName) ?? []
    if (declaredNamespaces.includes(targetNamespace)) continue
    // If only one end of a reference has a namespace, the other end probably belongs there too.
    const hasUnspecifiedEnd = targetNamespace === null || declaredNamespaces.includes(null)
    if (!hasUnspecifiedEnd) continue
    const vote = targetNamespace ?? declaredNamespaces[0]
    if (typeof vote === 'string') votes.set(vote, (votes.get(vote) ?? 0) + 1)
  }
  return [...votes].sort(([, a], [, b]) => b - a)[0]?.[0] ?? 'default'
}

/**
 * @param namespaceOverride the namespace for objects without one. If undefined, it is inferred from the
 * objects.
 */
export function assignNamespaces(
  loadedObjects: readonly LoadedObject[],
  kinds: readonly KnownKind[],
  namespaceOverride: string | undefined,
  notes: LoaderNotes,
): readonly LoadedObject[] {
  const objects = loadedObjects.map(({ object }) => object)
  const isNamespaced = (object: JsonObject): boolean => findKind(kinds, object)?.namespaced === true
  const defaultNamespace = namespaceOverride ?? inferNamespace(objects, objects.filter(isNamespaced))
  if (namespaceOverride === undefined && defaultNamespace !== 'default')
    notes.addAssumption('implied-namespace', defaultNamespace)
  const existingNamespaces = new Set([
    ...BUILT_IN_NAMESPACES,
    ...objects.filter((object) => kindOf(object) === 'Namespace').map(nameOf),
  ])
  return loadedObjects.flatMap((entry): readonly LoadedObject[] => {
    const name = isNamespaced(entry.object) ? (namespaceOf(entry.object) ?? defaultNamespace) : undefined
    const namespacedEntry = { ...entry, object: withValue(entry.object, ['metadata', 'namespace'], name) }
    if (name === undefined || existingNamespaces.has(name)) return [namespacedEntry]
    existingNamespaces.add(name)
    notes.addAssumption('missing-namespace', name)
    const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
    return [{ object, origin: entry.origin, isPlaceholder: true }, namespacedEntry]
  })
}
