// PersistentVolumeClaim: storage that somebody asks for. Models kubernetes/pkg/registry/core/persistentvolumeclaim, its
// validation and its printer.

import { extended, semanticEqual } from '../../../kernel/json.ts'
import { compareQuantities, quantity } from '../../api/formats/quantity.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { forbidden } from '../../api/schema/field-errors.ts'
import type { ClaimSpec, PersistentVolumeClaim } from '../../api/volumes/objects.ts'
import { PERSISTENT_VOLUME_CLAIMS } from '../../api/volumes/objects.ts'
import { accessModesText, validateClaimSpec } from '../pod-spec/claim-spec.ts'
import { resourceWarnings } from '../pod-spec/warnings.ts'
import { change, fill } from '../strategy/fill.ts'
import { defineKind, SPEC } from '../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, text, wide } from './shared/columns.ts'

const FIXED =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

export const persistentVolumeClaimKind = defineKind(PERSISTENT_VOLUME_CLAIMS, {
  shortNames: ['pvc'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    text('Status'),
    text('Volume'),
    text('Capacity'),
    text('Access Modes'),
    text('StorageClass'),
    text('VolumeAttributesClass'),
    AGE_COLUMN,
    wide('VolumeMode'),
  ],
  applyDefaults: (claim) => change(claim, 'spec', fill(claim.spec ?? {}, { volumeMode: 'Filesystem' })),
  prepareForCreate: (claim) => ({ ...claim, spec: withSources(claim.spec), status: { phase: 'Pending' } }),
  prepareForUpdate: (claim, old) => extended(claim, { spec: withSources(claim.spec), status: old.status }),
  prepareForStatusUpdate: (claim, old) => extended(claim, { spec: old.spec, status: claim.status ?? {} }),
  validate: ({ spec }) => validateClaimSpec(spec, SPEC),
  validateUpdate: (claim, old) => [...validateClaimSpec(claim.spec, SPEC), ...validateChange(claim, old)],
  warnings: ({ spec }) => resourceWarnings(spec.resources, SPEC),
  note: ({ status }) => status.phase ?? '',
  row: ({ metadata, spec, status, ...claim }, now) => {
    const isBound = (spec.volumeName ?? '') !== ''
    return [
      metadata.name,
      metadata.deletionTimestamp === undefined ? (status.phase ?? '') : 'Terminating',
      spec.volumeName ?? '',
      isBound ? (status.capacity?.storage ?? '0') : '',
      isBound ? accessModesText(status.accessModes) : '',
      spec.storageClassName ?? '',
      '<unset>',
      ageOf({ ...claim, metadata }, now),
      spec.volumeMode ?? '<unset>',
    ]
  },
})

const sizeOf = ({ resources }: ClaimSpec): string | undefined => resources?.requests?.storage

/** Each of the two fields for a source is filled from the other. The older one alone may only name a claim or a snapshot. */
function withSources(spec: ClaimSpec): ClaimSpec {
  const { dataSource, dataSourceRef, ...rest } = spec
  const { apiGroup = '', kind } = dataSource ?? {}
  const isKnown =
    apiGroup === ''
      ? kind === 'PersistentVolumeClaim'
      : apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot'
  const source = dataSourceRef ?? (isKnown ? dataSource : undefined)
  if (source === undefined) return dataSource === undefined ? spec : rest
  return fill(spec, { dataSource: source, dataSourceRef: source })
}

/** A claim is given its volume and its class once; bound, it may ask for more. */
function validateChange({ spec }: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldError[] {
  const free: ClaimSpec = {
    ...((old.spec.volumeName ?? '') === '' ? { volumeName: '' } : {}),
    ...(old.spec.storageClassName === undefined ? { storageClassName: '' } : {}),
    ...(old.status.phase === 'Bound' ? { resources: {}, volumeAttributesClassName: '' } : {}),
  }
  const errors = semanticEqual({ ...spec, ...free }, { ...old.spec, ...free }) ? [] : [forbidden(SPEC, FIXED)]
  const isAtMost = (limit: string | undefined): boolean =>
    compareQuantities(quantity(sizeOf(spec) ?? '0'), quantity(limit ?? '0')) <= 0
  if (!isAtMost(sizeOf(old.spec)) || sizeOf(spec) === sizeOf(old.spec)) return errors
  if (isAtMost(old.status.capacity?.storage)) {
    const at = SPEC.child('resources').child('requests').child('storage')
    errors.push(forbidden(at, 'field can not be less than status.capacity'))
  }
  return errors
}
