// PersistentVolumeClaim is a request for storage. Models kubernetes/pkg/registry/core/persistentvolumeclaim
// and its printer.

import { shallowMerge } from '../../../../simulator/json.ts'
import type { ClaimSpec } from '../../../api/volumes/objects.ts'
import { PERSISTENT_VOLUME_CLAIMS } from '../../../api/volumes/objects.ts'
import { formatAccessModes } from '../../pod-spec/claim-spec.ts'
import { resourceWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind, SPEC } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn, wideColumn } from '../shared/columns.ts'

export const persistentVolumeClaimKind = defineKind(PERSISTENT_VOLUME_CLAIMS, {
  shortNames: ['pvc'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    textColumn('Status'),
    textColumn('Volume'),
    textColumn('Capacity'),
    textColumn('Access Modes'),
    textColumn('StorageClass'),
    textColumn('VolumeAttributesClass'),
    AGE_COLUMN,
    wideColumn('VolumeMode'),
  ],
  applyDefaults: (claim) =>
    withField(claim, 'spec', fillDefaults(claim.spec ?? {}, { volumeMode: 'Filesystem' })),
  prepareForCreate: (claim) => ({
    ...claim,
    spec: normalizeDataSources(claim.spec),
    status: { phase: 'Pending' },
  }),
  prepareForUpdate: (claim, old) =>
    shallowMerge(claim, { spec: normalizeDataSources(claim.spec), status: old.status }),
  prepareForStatusUpdate: (claim, old) => shallowMerge(claim, { spec: old.spec, status: claim.status ?? {} }),
  hasLazyValidation: true,
  warnings: ({ spec }) => resourceWarnings(spec.resources, SPEC),
  note: ({ status }) => status.phase ?? '',
  row: ({ metadata, spec, status, ...claim }, now) => {
    const isBound = (spec.volumeName ?? '') !== ''
    return [
      metadata.name,
      metadata.deletionTimestamp === undefined ? (status.phase ?? '') : 'Terminating',
      spec.volumeName ?? '',
      isBound ? (status.capacity?.storage ?? '0') : '',
      isBound ? formatAccessModes(status.accessModes) : '',
      spec.storageClassName ?? '',
      '<unset>',
      ageOf({ ...claim, metadata }, now),
      spec.volumeMode ?? '<unset>',
    ]
  },
})

/**
 * Defaults `dataSource` and `dataSourceRef` from each other. If only `dataSource` is set, it is dropped
 * unless it references a claim or a snapshot.
 */
function normalizeDataSources(spec: ClaimSpec): ClaimSpec {
  const { dataSource, dataSourceRef, ...rest } = spec
  const { apiGroup = '', kind } = dataSource ?? {}
  const isSupportedSource =
    apiGroup === ''
      ? kind === 'PersistentVolumeClaim'
      : apiGroup === 'snapshot.storage.k8s.io' && kind === 'VolumeSnapshot'
  const source = dataSourceRef ?? (isSupportedSource ? dataSource : undefined)
  if (source === undefined) return dataSource === undefined ? spec : rest
  return fillDefaults(spec, { dataSource: source, dataSourceRef: source })
}
