// CSIDriver. Models kubernetes/pkg/registry/storage/csidriver and its printer.

import { resourceRef } from '../../../api/resources.ts'
import type { CSIDriver } from '../../../api/volumes/disks.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'

const DEFAULT_LIFECYCLE_MODES = Object.freeze(['Persistent'] as const)

const CSI_DRIVERS = resourceRef<CSIDriver>('storage.k8s.io', 'csidrivers', 'CSIDriver', false)

export const csiDriverKind = defineKind(CSI_DRIVERS, {
  hasLazyValidation: true,
  columns: [
    NAME_COLUMN,
    textColumn('AttachRequired'),
    textColumn('PodInfoOnMount'),
    textColumn('StorageCapacity'),
    textColumn('TokenRequests'),
    textColumn('RequiresRepublish'),
    textColumn('Modes'),
    AGE_COLUMN,
  ],
  applyDefaults: (object) =>
    withField(
      object,
      'spec',
      fillDefaults(object.spec ?? {}, {
        attachRequired: true,
        podInfoOnMount: false,
        requiresRepublish: false,
        seLinuxMount: false,
        storageCapacity: false,
        fsGroupPolicy: 'ReadWriteOnceWithFSType',
        volumeLifecycleModes: DEFAULT_LIFECYCLE_MODES,
      }),
    ),
  row: (object, now) => {
    const { spec } = object
    const audiences = (spec.tokenRequests ?? []).map(({ audience }) => audience).join(',')
    return [
      object.metadata.name,
      String(spec.attachRequired),
      String(spec.podInfoOnMount),
      String(spec.storageCapacity),
      audiences === '' ? '<unset>' : audiences,
      String(spec.requiresRepublish),
      orNone((spec.volumeLifecycleModes ?? []).join(',')),
      ageOf(object, now),
    ]
  },
})
