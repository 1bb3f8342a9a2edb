// Validates PersistentVolumes. Models kubernetes/pkg/apis/core/validation.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isDNS1123Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, FieldPath, forbidden, notSupported, required } from '../../../api/schema/field-errors.ts'
import type { PersistentVolume, VolumeSpec } from '../../../api/volumes/objects.ts'
import { validateCommonVolumeFields, validateSize } from '../../pod-spec/claim-spec.ts'
import { validateNodeSelectorTerm } from '../../pod-spec/placement-validation.ts'
import { validateStorageSource } from '../../pod-spec/storage-sources.ts'
import { validateRequiredFields, validateRequiredFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'

const RECLAIM_POLICIES = ['Delete', 'Recycle', 'Retain']
/** The spec fields that aren't volume sources. */
const NON_SOURCE_FIELDS: readonly string[] = [
  'accessModes',
  'capacity',
  'claimRef',
  'mountOptions',
  'nodeAffinity',
  'persistentVolumeReclaimPolicy',
  'storageClassName',
  'volumeAttributesClassName',
  'volumeMode',
]

export const persistentVolumeValidation: Partial<KindValidation<PersistentVolume>> = {
  validate: validateVolume,
  validateUpdate: (volume, old) => {
    const errors = validateVolume(volume)
    if (!semanticEqual(pickSourceFields(volume.spec), pickSourceFields(old.spec))) {
      const fieldPath = SPEC.child('persistentvolumesource')
      errors.push(forbidden(fieldPath, 'spec.persistentvolumesource is immutable after creation'))
    }
    addErrors(
      errors,
      validateImmutableField(volume.spec.volumeMode, old.spec.volumeMode, FieldPath.root('volumeMode')),
    )
    if (
      volume.spec.volumeAttributesClassName === undefined &&
      old.spec.volumeAttributesClassName !== undefined
    )
      errors.push(
        forbidden(SPEC.child('volumeAttributesClassName'), 'update from non-nil value to nil is forbidden'),
      )
    if (old.spec.nodeAffinity !== undefined) {
      const fieldPath = FieldPath.root('nodeAffinity')
      addErrors(errors, validateImmutableField(volume.spec.nodeAffinity, old.spec.nodeAffinity, fieldPath))
    }
    return errors
  },
}

const pickSourceFields = (spec: VolumeSpec): object =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => !NON_SOURCE_FIELDS.includes(field)))

function validateVolume({ spec }: PersistentVolume): FieldError[] {
  const errors = validateCommonVolumeFields(spec, SPEC)
  const { capacity = {}, persistentVolumeReclaimPolicy: policy = '' } = spec
  const fieldPath = SPEC.child('capacity')
  if (Object.keys(capacity).length === 0) errors.push(required(fieldPath))
  else if (!Object.hasOwn(capacity, 'storage') || Object.keys(capacity).length > 1)
    errors.push(notSupported(fieldPath, Object.keys(capacity), ['storage']))
  else addErrors(errors, validateSize(capacity.storage, fieldPath.key('storage')))
  if (!RECLAIM_POLICIES.includes(policy))
    errors.push(notSupported(SPEC.child('persistentVolumeReclaimPolicy'), policy, RECLAIM_POLICIES))
  return [...errors, ...validateAffinity(spec, SPEC.child('nodeAffinity')), ...validateSource(spec)]
}

function validateAffinity({ nodeAffinity }: VolumeSpec, path: FieldPath): FieldError[] {
  if (nodeAffinity === undefined) return []
  const fieldPath = path.child('required')
  if (nodeAffinity.required === undefined)
    return [required(fieldPath, 'must specify required node constraints')]
  const { nodeSelectorTerms: terms = [] } = nodeAffinity.required
  const termsPath = fieldPath.child('nodeSelectorTerms')
  if (terms.length === 0) return [required(termsPath, 'must have at least one node selector term')]
  return terms.flatMap((term, index) => validateNodeSelectorTerm(term, termsPath.index(index), true))
}

function validateSource(spec: VolumeSpec): FieldError[] {
  const [first, ...others] = Object.keys(pickSourceFields(spec))
  if (first === undefined) return [required(SPEC, 'must specify a volume type')]
  const errors = others.map((source) =>
    forbidden(SPEC.child(source), 'may not specify more than 1 volume type'),
  )
  const { hostPath, local, nodeAffinity, persistentVolumeReclaimPolicy: policy } = spec
  addErrors(errors, validateStorageSource(spec, first, SPEC.child(first)), validateDriver(spec))
  if (local !== undefined && nodeAffinity === undefined)
    errors.push(required(SPEC.child('nodeAffinity'), 'Local volume requires node affinity'))
  if (hostPath?.path === '/' && policy === 'Recycle') {
    const fieldPath = SPEC.child('persistentVolumeReclaimPolicy')
    errors.push(forbidden(fieldPath, "may not be 'recycle' for a hostPath mount of '/'"))
  }
  return errors
}

function validateDriver({ csi, volumeAttributesClassName: attributesClassName }: VolumeSpec): FieldError[] {
  const path = SPEC.child('csi')
  if (attributesClassName === '')
    return [required(SPEC.child('volumeAttributesClassName'), 'an empty string is disallowed')]
  if (csi === undefined)
    return attributesClassName === undefined
      ? []
      : [required(path, 'has to be specified when using volumeAttributesClassName')]
  const errors = validateRequiredFields(csi, ['volumeHandle'], path)
  for (const operation of ['controllerPublish', 'controllerExpand', 'nodePublish', 'nodeExpand'] as const) {
    const secret = csi[`${operation}SecretRef`]
    const fieldPath = path.child(`${operation}SecretRef`)
    if (secret !== undefined)
      addErrors(
        errors,
        validateRequiredFormat(secret.name, isDNS1123Subdomain, fieldPath.child('name')),
        validateRequiredFormat(secret.namespace, isDNS1123Label, fieldPath.child('namespace')),
      )
  }
  return errors
}
