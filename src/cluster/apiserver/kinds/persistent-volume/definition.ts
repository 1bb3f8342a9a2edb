// PersistentVolume is a piece of provisioned storage. Models kubernetes/pkg/registry/core/persistentvolume
// and its printer.

import { shallowMerge } from '../../../../simulator/json.ts'
import { PERSISTENT_VOLUMES } from '../../../api/volumes/objects.ts'
import { formatAccessModes } from '../../pod-spec/claim-spec.ts'
import { volumeSourceWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind, SPEC } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn, wideColumn } from '../shared/columns.ts'

export const persistentVolumeKind = defineKind(PERSISTENT_VOLUMES, {
  shortNames: ['pv'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    textColumn('Capacity'),
    textColumn('Access Modes'),
    textColumn('Reclaim Policy'),
    textColumn('Status'),
    textColumn('Claim'),
    textColumn('StorageClass'),
    textColumn('VolumeAttributesClass'),
    textColumn('Reason'),
    AGE_COLUMN,
    wideColumn('VolumeMode'),
  ],
  applyDefaults: (volume) => {
    const defaults = { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' }
    const defaultedSpec = fillDefaults(volume.spec ?? {}, defaults)
    const spec = withField(
      defaultedSpec,
      'iscsi',
      defaultedSpec.iscsi && fillDefaults(defaultedSpec.iscsi, { iscsiInterface: 'default', lun: 0 }),
    )
    const { hostPath } = spec
    return withField(
      volume,
      'spec',
      hostPath === undefined ? spec : withField(spec, 'hostPath', { type: '', ...hostPath }),
    )
  },
  prepareForCreate: (volume) => ({
    ...volume,
    status: { phase: 'Pending', lastPhaseTransitionTime: volume.metadata.creationTimestamp },
  }),
  prepareForUpdate: (volume, old) => shallowMerge(volume, { status: old.status }),
  prepareForStatusUpdate: (volume, old) =>
    shallowMerge(volume, { spec: old.spec, status: volume.status ?? {} }),
  hasLazyValidation: true,
  warnings: ({ spec }) => [
    ...(spec.persistentVolumeReclaimPolicy === 'Recycle'
      ? [
          'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
        ]
      : []),
    ...volumeSourceWarnings(spec, SPEC),
  ],
  note: ({ status }) => status.phase ?? '',
  row: ({ metadata, spec, status }, now) => [
    metadata.name,
    spec.capacity?.storage ?? '',
    formatAccessModes(spec.accessModes),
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
