// StatefulSet. Models kubernetes/pkg/registry/apps/statefulset. `maxUnavailable` is dropped, because its
// feature gate is off by default.

import { shallowMerge } from '../../../../simulator/json.ts'
import { isDNS1123Label } from '../../../api/formats/name-formats.ts'
import type { StatefulSet, StatefulSetSpec, StatefulSetStatus } from '../../../api/groups/apps.ts'
import { STATEFUL_SETS } from '../../../api/groups/apps.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { resourceWarnings, templateWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import type { RolloutStatus } from '../../strategy/kind-definition.ts'
import {
  bumpGeneration,
  defineKind,
  getReplicaProgress,
  maskTrailingHyphen,
  SPEC,
  withMeta,
} from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  NAME_COLUMN,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'

type Claim = NonNullable<StatefulSetSpec['volumeClaimTemplates']>[number]

const EMPTY_STATUS: StatefulSetStatus = Object.freeze({ replicas: 0, availableReplicas: 0 })

export const statefulSetKind = defineKind(STATEFUL_SETS, {
  shortNames: ['sts'],
  categories: ['all'],
  subresources: ['status', 'scale'],
  scale: {
    specReplicasPath: '.spec.replicas',
    statusReplicasPath: '.status.replicas',
    labelSelectorPath: '.status.selector',
  },
  columns: [NAME_COLUMN, textColumn('Ready'), AGE_COLUMN, wideColumn('Containers'), wideColumn('Images')],
  // The name must be a DNS label, because it becomes part of each Pod's hostname.
  nameRule: (name, isPrefix) => isDNS1123Label(maskTrailingHyphen(name, isPrefix)),
  progress: getReplicaProgress,
  rollout: { status: rolloutStatus, revisions: 'ControllerRevision', pausable: false },
  applyDefaults: (set) => withField(set, 'spec', defaultSpec(set.spec ?? {})),
  prepareForCreate: (set) => ({
    ...withMeta(set, { generation: 1 }),
    spec: dropDisabledFields(set.spec),
    status: EMPTY_STATUS,
  }),
  prepareForUpdate: (set, old) => {
    const next = { ...set, spec: dropDisabledFields(set.spec), status: old.status }
    return bumpGeneration(next, old, !hasSameSpec(next, old))
  },
  prepareForStatusUpdate: (set, old) =>
    shallowMerge(set, { spec: old.spec, status: set.status ?? EMPTY_STATUS }),
  hasLazyValidation: true,
  warnings: (set, old) => [
    ...templateWarnings(set, old, set.spec.template, SPEC.child('template')),
    ...(set.spec.volumeClaimTemplates ?? []).flatMap(({ spec }, index) =>
      resourceWarnings(spec?.resources, SPEC.child('volumeClaimTemplates').index(index)),
    ),
    ...((set.spec.revisionHistoryLimit ?? 0) < 0
      ? [
          'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
        ]
      : []),
  ],
  row: (set, now) => [
    set.metadata.name,
    `${set.status.readyReplicas ?? 0}/${set.spec.replicas ?? 0}`,
    ageOf(set, now),
    containerNames(set.spec.template),
    containerImages(set.spec.template),
  ],
})

function defaultSpec(input: StatefulSetSpec): StatefulSetSpec {
  const spec = fillDefaults(input, {
    serviceName: '',
    podManagementPolicy: 'OrderedReady',
    updateStrategy: {},
    persistentVolumeClaimRetentionPolicy: {},
    replicas: 1,
    revisionHistoryLimit: 10,
  })
  const { updateStrategy: inputStrategy = {}, persistentVolumeClaimRetentionPolicy: inputPolicy = {} } = spec
  const hasType = (inputStrategy.type ?? '') !== ''
  let strategy = hasType ? inputStrategy : { rollingUpdate: {}, ...inputStrategy, type: 'RollingUpdate' }
  if (strategy.type === 'RollingUpdate' && strategy.rollingUpdate !== undefined)
    strategy = withField(strategy, 'rollingUpdate', fillDefaults(strategy.rollingUpdate, { partition: 0 }))
  const policy = fillDefaults(inputPolicy, { whenDeleted: 'Retain', whenScaled: 'Retain' })
  const claims = spec.volumeClaimTemplates
  let next = withField(spec, 'updateStrategy', strategy)
  next = withField(next, 'persistentVolumeClaimRetentionPolicy', policy)
  if (claims !== undefined)
    next = withField(next, 'volumeClaimTemplates', mapCopyOnWrite(claims, defaultClaim))
  return withField(next, 'template', defaultPodTemplate(spec.template))
}

function defaultClaim(input: Claim): Claim {
  const claim = fillDefaults(input, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', status: {} })
  const spec = fillDefaults(claim.spec ?? {}, { volumeMode: 'Filesystem' })
  return withField(
    withField(claim, 'spec', spec),
    'status',
    fillDefaults(claim.status ?? {}, { phase: 'Pending' }),
  )
}

function dropDisabledFields(spec: StatefulSetSpec): StatefulSetSpec {
  const { rollingUpdate } = spec.updateStrategy ?? {}
  if (rollingUpdate === undefined || !('maxUnavailable' in rollingUpdate)) return spec
  const { maxUnavailable: _disabled, ...enabledFields } = rollingUpdate
  return { ...spec, updateStrategy: { ...spec.updateStrategy, rollingUpdate: enabledFields } }
}

/** Models the StatefulSetStatusViewer of kubectl/pkg/polymorphichelpers. */
function rolloutStatus({ metadata, spec, status }: StatefulSet): RolloutStatus {
  const { type, rollingUpdate } = spec.updateStrategy ?? {}
  if (type !== 'RollingUpdate') {
    const failureReason = 'rollout status is only available for RollingUpdate strategy type'
    return { line: '', done: true, failureReason }
  }
  const { observedGeneration = 0, readyReplicas = 0, updatedReplicas = 0, updateRevision = '' } = status
  const { replicas = 1 } = spec
  const waitingStatus = (line: string): RolloutStatus => ({ line: `${line}...\n`, done: false })
  const doneStatus = (line: string): RolloutStatus => ({ line: `${line}...\n`, done: true })
  if (observedGeneration === 0 || (metadata.generation ?? 0) > observedGeneration)
    return waitingStatus('Waiting for statefulset spec update to be observed')
  if (readyReplicas < replicas)
    return waitingStatus(`Waiting for ${replicas - readyReplicas} pods to be ready`)
  if (rollingUpdate !== undefined) {
    const desired = replicas - (rollingUpdate.partition ?? 0)
    if (updatedReplicas >= desired)
      return doneStatus(`partitioned roll out complete: ${updatedReplicas} new pods have been updated`)
    const progress = `${updatedReplicas} out of ${desired}`
    return waitingStatus(`Waiting for partitioned roll out to finish: ${progress} new pods have been updated`)
  }
  if (updateRevision !== status.currentRevision)
    return waitingStatus(
      `waiting for statefulset rolling update to complete ${updatedReplicas} pods at revision ${updateRevision}`,
    )
  const { currentReplicas = 0, currentRevision = '' } = status
  return doneStatus(
    `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}`,
  )
}
