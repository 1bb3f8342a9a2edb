// Derives resource references from CustomResourceDefinitions, so that controllers can run an informer for
// each custom kind.
import type { KubeObject } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { resourceRef } from '../../api/resources.ts'
import { compareVersionPriority } from '../../api/version-priority.ts'

interface CustomResourceDefinition extends KubeObject {
  readonly spec: {
    readonly group: string
    readonly scope: string
    readonly names: { readonly plural: string; readonly kind: string }
    readonly versions: readonly {
      readonly name: string
      readonly served: boolean
      readonly storage: boolean
    }[]
  }
}

export const CUSTOM_RESOURCE_DEFINITIONS = resourceRef<CustomResourceDefinition>(
  'apiextensions.k8s.io',
  'customresourcedefinitions',
  'CustomResourceDefinition',
  false,
)

// cache: resource references, keyed by the frozen CRD spec.
const refsBySpec = new WeakMap<CustomResourceDefinition['spec'], ResourceRef<KubeObject> | null>()

/** Returns the preferred version of each kind, as discovery does. Unlike the storage version, it can need conversion. */
export const listCustomKinds = (
  definitions: readonly CustomResourceDefinition[],
): readonly ResourceRef<KubeObject>[] =>
  definitions.flatMap(({ spec }) => {
    const ref = refsBySpec.get(spec) ?? buildResourceRef(spec)
    refsBySpec.set(spec, ref)
    return ref === null ? [] : [ref]
  })

function buildResourceRef({
  group,
  scope,
  names,
  versions,
}: CustomResourceDefinition['spec']): ResourceRef<KubeObject> | null {
  const servedVersions = versions.filter(({ served }) => served).map(({ name }) => name)
  const [version] = servedVersions.sort(compareVersionPriority)
  if (version === undefined) return null
  const { plural: resource, kind } = names
  const namespaced = scope === 'Namespaced'
  // `cachedAs` omits the version, so that the informer keeps its objects when the version changes.
  return Object.freeze({ group, version, resource, kind, namespaced, cachedAs: `${resource}.${group}` })
}
