// PriorityLevelConfiguration. Models kubernetes/pkg/registry/flowcontrol/prioritylevelconfiguration and its
// printer.

import type * as flowcontrolV1 from 'kubernetes-types/flowcontrol/v1'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { STATUS_STRATEGY } from '../shared/status-strategy.ts'

export interface PriorityLevelConfiguration
  extends StoredObject<'flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', ObjectMeta> {
  readonly spec: Immutable<flowcontrolV1.PriorityLevelConfigurationSpec>
  readonly status?: Immutable<flowcontrolV1.PriorityLevelConfigurationStatus>
}

const PRIORITY_LEVEL_CONFIGURATIONS = resourceRef<PriorityLevelConfiguration>(
  'flowcontrol.apiserver.k8s.io',
  'prioritylevelconfigurations',
  'PriorityLevelConfiguration',
  false,
)

export const priorityLevelConfigurationKind = defineKind(PRIORITY_LEVEL_CONFIGURATIONS, {
  subresources: ['status'],
  hasLazyValidation: true,
  ...STATUS_STRATEGY,
  columns: [
    NAME_COLUMN,
    textColumn('Type'),
    textColumn('NominalConcurrencyShares'),
    textColumn('Queues'),
    textColumn('HandSize'),
    textColumn('QueueLengthLimit'),
    AGE_COLUMN,
  ],
  applyDefaults: (object) => {
    const { limited } = object.spec ?? {}
    if (limited === undefined) return object
    const { limitResponse: response } = limited
    const { queues, handSize, queueLengthLimit } = response?.queuing ?? {}
    const queuing = {
      queues: queues || 64,
      handSize: handSize || 8,
      queueLengthLimit: queueLengthLimit || 50,
    }
    const defaultedResponse = response?.queuing && { ...response, queuing }
    const defaultedLimits = fillDefaults(withField(limited, 'limitResponse', defaultedResponse), {
      nominalConcurrencyShares: 30,
      lendablePercent: 0,
    })
    return withField(object, 'spec', withField(object.spec, 'limited', defaultedLimits))
  },
  row: (object, now) => {
    const { type, limited, exempt } = object.spec
    const queuing = limited?.limitResponse?.queuing
    const cell = (value: number | undefined): string => (value === undefined ? '<none>' : String(value))
    return [
      object.metadata.name,
      type,
      cell((limited ?? exempt)?.nominalConcurrencyShares),
      cell(queuing?.queues),
      cell(queuing?.handSize),
      cell(queuing?.queueLengthLimit),
      ageOf(object, now),
    ]
  },
})
