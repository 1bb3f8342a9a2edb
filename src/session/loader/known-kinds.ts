// Lists the kinds that an application may use (built-in kinds and those defined by its CRDs) and defines the
// order in which they are applied.

import { ALTERNATE_KINDS, EXTRA_KINDS, KINDS } from '../../cluster/apiserver/kinds/index.ts'
import type { JsonObject } from '../../simulator/json.ts'
import { apiVersionOf } from '../../tools/kubectl/objects.ts'
import { getArray, getField, getString } from '../../tools/shared/fields.ts'
import { groupOf, isWorkload, kindOf } from './loaded-object.ts'

export interface KnownKind {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly resource: string
  readonly namespaced: boolean
}

const BUILT_IN_KINDS: readonly KnownKind[] = [
  ...KINDS.all,
  ...EXTRA_KINDS,
  ...ALTERNATE_KINDS.map(({ definition }) => definition),
]

/** The `extensions` group was removed, but old manifests still use it. */
const BUILT_IN_GROUPS: ReadonlySet<string> = new Set([
  'extensions',
  ...BUILT_IN_KINDS.map(({ group }) => group),
])

export const isCustomResource = (object: JsonObject): boolean => !BUILT_IN_GROUPS.has(groupOf(object))

export const isCrd = (object: JsonObject): boolean => kindOf(object) === 'CustomResourceDefinition'

export function collectKnownKinds(objects: readonly JsonObject[]): readonly KnownKind[] {
  const customKinds = objects.filter(isCrd).flatMap((definition) =>
    getArray(definition, 'spec', 'versions')
      .filter((version) => getField(version, 'served') !== false)
      .map((version) => ({
        group: getString(definition, 'spec', 'group'),
        version: getString(version, 'name'),
        kind: getString(definition, 'spec', 'names', 'kind'),
        resource: getString(definition, 'spec', 'names', 'plural'),
        namespaced: getString(definition, 'spec', 'scope') !== 'Cluster',
      })),
  )
  return [...BUILT_IN_KINDS, ...customKinds]
}

export const findKind = (kinds: readonly KnownKind[], object: JsonObject): KnownKind | undefined =>
  kinds.find(
    (candidate) => candidate.kind === kindOf(object) && apiVersionOf(candidate) === object.apiVersion,
  )

/** Kinds that other objects depend on, in dependency order. */
const KINDS_APPLIED_FIRST = ['CustomResourceDefinition', 'Namespace', 'ServiceAccount']
/**
 * Objects in these API groups reject other objects or break discovery until their backing Pods are running.
 */
const GROUPS_APPLIED_LAST = ['admissionregistration.k8s.io', 'apiregistration.k8s.io']

/**
 * Objects are applied in ascending rank. For example, a PVC depends on its StorageClass, and a Pod can depend
 * on nearly everything.
 */
export function getApplyRank(object: JsonObject): number {
  const kind = kindOf(object)
  if (GROUPS_APPLIED_LAST.includes(groupOf(object))) return 4
  if (isCustomResource(object) || kind === 'HorizontalPodAutoscaler') return 3
  if (isWorkload(object)) return 2
  if (kind === 'PersistentVolumeClaim' || kind === 'Ingress') return 1
  if (!KINDS_APPLIED_FIRST.includes(kind)) return 0
  // A negative rank puts these kinds before all others.
  return KINDS_APPLIED_FIRST.indexOf(kind) - KINDS_APPLIED_FIRST.length
}
