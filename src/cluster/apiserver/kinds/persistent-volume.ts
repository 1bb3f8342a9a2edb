// PersistentVolume: storage that there is. Models kubernetes/pkg/registry/core/persistentvolume, its validation and its
// printer. Of the many sources of volumes it looks only into those on a node's own disk.

import { extended, semanticEqual } from '../../../linux/encodings/json.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import type { PersistentVolume, VolumeSpec } from '../../api/volumes/objects.ts'
import { PERSISTENT_VOLUMES } from '../../api/volumes/objects.ts'
import { change, fill } from '../pod-spec/fill.ts'
import { validateNodeSelectorTerm } from '../pod-spec/placement-validation.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, text, wide } from './shared/columns.ts'
import { defineKind, SPEC } from './shared/kind-definition.ts'
import { immutableField, isBlank } from './shared/object-meta.ts'
import { accessModesText, validateSize, validateUse } from './shared/storage.ts'

const POLICIES = ['Delete', 'Recycle', 'Retain']
/** The fields of the spec that don't define the storage itself. */
const COMMON: readonly string[] = [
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

export const persistentVolumeKind = defineKind(PERSISTENT_VOLUMES, {
  shortNames: ['pv'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    text('Capacity'),
    text('Access Modes'),
    text('Reclaim Policy'),
    text('Status'),
    text('Claim'),
    text('StorageClass'),
    text('VolumeAttributesClass'),
    text('Reason'),
    AGE_COLUMN,
    wide('VolumeMode'),
  ],
  applyDefaults: (volume) => {
    const usual = { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' }
    const spec = fill(volume.spec ?? {}, usual)
    const { hostPath } = spec
    return change(
      volume,
      'spec',
      hostPath === undefined ? spec : change(spec, 'hostPath', { type: '', ...hostPath }),
    )
  },
  prepareForCreate: (volume) => ({
    ...volume,
    status: { phase: 'Pending', lastPhaseTransitionTime: volume.metadata.creationTimestamp },
  }),
  prepareForUpdate: (volume, old) => extended(volume, { status: old.status }),
  prepareForStatusUpdate: (volume, old) => extended(volume, { spec: old.spec, status: volume.status ?? {} }),
  validate: validateVolume,
  validateUpdate: (volume, old) => {
    const errors = validateVolume(volume)
    if (!semanticEqual(sourcesIn(volume.spec), sourcesIn(old.spec))) {
      const at = SPEC.child('persistentvolumesource')
      errors.push(forbidden(at, 'spec.persistentvolumesource is immutable after creation'))
    }
    addErrors(errors, immutableField(volume.spec.volumeMode, old.spec.volumeMode, SPEC.child('volumeMode')))
    if (old.spec.nodeAffinity !== undefined) {
      const at = SPEC.child('nodeAffinity')
      addErrors(errors, immutableField(volume.spec.nodeAffinity, old.spec.nodeAffinity, at))
    }
    return errors
  },
  note: ({ status }) => status.phase ?? '',
  row: ({ metadata, spec, status }, now) => [
    metadata.name,
    spec.capacity?.storage ?? '',
    accessModesText(spec.accessModes),
    spec.persistentVolumeReclaimPolicy ?? '',
    metadata.deletionTimestamp === undefined ? (status.phase ?? '') : 'Terminating',
    spec.claimRef === undefined ? '' : `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`,
    spec.storageClassName ?? '',
    '<unset>',
    status.reason ?? '',
    ageOf({ apiVersion: 'v1', kind: 'PersistentVolume', metadata }, now),
    spec.volumeMode ?? '<unset>',
  ],
})

const sourcesIn = (spec: VolumeSpec): object =>
  Object.fromEntries(Object.entries(spec).filter(([field]) => !COMMON.includes(field)))

function validateVolume({ spec }: PersistentVolume): FieldError[] {
  const errors = validateUse(spec, SPEC)
  const { capacity = {}, persistentVolumeReclaimPolicy: policy = '' } = spec
  const at = SPEC.child('capacity')
  if (Object.keys(capacity).length === 0) errors.push(required(at))
  else if (!Object.hasOwn(capacity, 'storage') || Object.keys(capacity).length > 1)
    errors.push(notSupported(at, Object.keys(capacity), ['storage']))
  else addErrors(errors, validateSize(capacity.storage, at.key('storage')))
  if (!POLICIES.includes(policy))
    errors.push(notSupported(SPEC.child('persistentVolumeReclaimPolicy'), policy, POLICIES))
  return [...errors, ...validateAffinity(spec, SPEC.child('nodeAffinity')), ...validateSource(spec)]
}

function validateAffinity({ nodeAffinity }: VolumeSpec, path: FieldPath): FieldError[] {
  if (nodeAffinity === undefined) return []
  const at = path.child('required')
  if (nodeAffinity.required === undefined) return [required(at, 'must specify required node constraints')]
  const { nodeSelectorTerms: terms = [] } = nodeAffinity.required
  const ofTerms = at.child('nodeSelectorTerms')
  if (terms.length === 0) return [required(ofTerms, 'must have at least one node selector term')]
  return terms.flatMap((term, index) => validateNodeSelectorTerm(term, ofTerms.index(index)))
}

function validateSource(spec: VolumeSpec): FieldError[] {
  const [first, ...others] = Object.keys(sourcesIn(spec))
  if (first === undefined) return [required(SPEC, 'must specify a volume type')]
  const errors = others.map((source) =>
    forbidden(SPEC.child(source), 'may not specify more than 1 volume type'),
  )
  const { hostPath, local, nodeAffinity, persistentVolumeReclaimPolicy: policy } = spec
  for (const [field, source] of Object.entries({ hostPath, local })) {
    if (source === undefined) continue
    const at = SPEC.child(field).child('path')
    if (isBlank(source.path)) errors.push(required(at))
    else if (source.path.split('/').includes('..'))
      errors.push(invalid(at, source.path, "must not contain '..'"))
  }
  if (local !== undefined && nodeAffinity === undefined)
    errors.push(required(SPEC.child('nodeAffinity'), 'Local volume requires node affinity'))
  if (hostPath?.path === '/' && policy === 'Recycle') {
    const at = SPEC.child('persistentVolumeReclaimPolicy')
    errors.push(forbidden(at, "may not be 'recycle' for a hostPath mount of '/'"))
  }
  return errors
}
