// CustomResourceDefinition adds a kind to the API. Models the strategy and printer of
// apiextensions-apiserver. Name conflicts are not detected, so a CRD is established as soon as it is stored.

import type * as apiextensionsV1 from 'kubernetes-types/apiextensions/v1'
import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'

type Spec = Immutable<apiextensionsV1.CustomResourceDefinitionSpec>

export interface CustomResourceDefinition
  extends StoredObject<'apiextensions.k8s.io/v1', 'CustomResourceDefinition', ObjectMeta> {
  readonly spec: Spec
  readonly status: Immutable<apiextensionsV1.CustomResourceDefinitionStatus>
}

export const CUSTOM_RESOURCE_DEFINITIONS = resourceRef<CustomResourceDefinition>(
  'apiextensions.k8s.io',
  'customresourcedefinitions',
  'CustomResourceDefinition',
  false,
)

export const customResourceDefinitionKind = defineKind(CUSTOM_RESOURCE_DEFINITIONS, {
  shortNames: ['crd', 'crds'],
  subresources: ['status'],
  allowsUnqualifiedFinalizers: true,
  columns: [NAME_COLUMN, CREATED_COLUMN],
  applyDefaults: (crd) => withField(crd, 'spec', defaultSpec(crd.spec ?? {})),
  prepareForCreate: (crd) => withStatus(withMeta(crd, { generation: 1 }), []),
  prepareForUpdate: (crd, old) =>
    withStatus(bumpGeneration(crd, old, !semanticEqual(crd.spec, old.spec)), old.status.storedVersions ?? []),
  prepareForStatusUpdate: (crd, old) => shallowMerge(crd, { spec: old.spec }),
  validateByRules: (rules, crd, old) => rules.validateDefinition(crd, old),
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

/** The finalizer that blocks the removal of a CRD until all of its custom resources are deleted. */
export const CRD_CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io'

/**
 * Returns the CRD with `time` as its deletion timestamp, the cleanup finalizer and the Terminating condition.
 */
export function markCrdTerminating(crd: CustomResourceDefinition, time: string): CustomResourceDefinition {
  const finalizers = [...new Set([...(crd.metadata.finalizers ?? []), CRD_CLEANUP_FINALIZER])]
  return withStatus(withMeta(crd, { deletionTimestamp: time, finalizers }), crd.status.storedVersions ?? [])
}

function defaultSpec(spec: Partial<Spec>): Spec {
  const { group = '', scope = '', versions = [], names } = spec
  const { kind = '', plural = '' } = names ?? {}
  const defaultNames = { singular: kind.toLowerCase(), listKind: kind && `${kind}List` }
  return {
    ...spec,
    group,
    scope,
    versions: versions.map((version) => fillDefaults(version, { name: '', served: false, storage: false })),
    names: { ...defaultNames, ...names, kind, plural },
    conversion: spec.conversion ?? { strategy: 'None' },
  }
}

/** @param storedVersions the versions in which objects may still be stored in etcd */
function withStatus(
  crd: CustomResourceDefinition,
  storedVersions: readonly string[],
): CustomResourceDefinition {
  const { spec, metadata } = crd
  const { creationTimestamp, deletionTimestamp } = metadata
  const condition = (type: string, reason: string, message: string, since = creationTimestamp) =>
    ({ type, status: 'True', reason, message, lastTransitionTime: since }) as const
  return shallowMerge(crd, {
    status: {
      acceptedNames: spec.names,
      conditions: [
        condition('NamesAccepted', 'NoConflicts', 'no conflicts found'),
        condition('Established', 'InitialNamesAccepted', 'the initial names have been accepted'),
        ...(deletionTimestamp === undefined
          ? []
          : [
              condition(
                'Terminating',
                'InstanceDeletionInProgress',
                'CustomResource deletion is in progress',
                deletionTimestamp,
              ),
            ]),
      ],
      storedVersions: [
        ...new Set([
          ...storedVersions,
          ...spec.versions.flatMap(({ name, storage }) => (storage ? [name] : [])),
        ]),
      ],
    },
  })
}
