// The shared parts of ReplicaSets and the older ReplicationControllers, which work alike.

import { shallowMerge } from '../../../../simulator/json.ts'
import type { ReplicaSetLike } from '../../../api/groups/apps.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { formatSelector, getPodSelector } from '../../../api/selectors/label-selector.ts'
import type { Cell, DescribeDetails } from '../../strategy/kind-definition.ts'
import { bumpGeneration, getReplicaProgress, STATUS, withMeta } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  integerColumn,
  NAME_COLUMN,
  orNone,
  wideColumn,
} from './columns.ts'
import { validateReplicaCounts } from './replica-counts.ts'

const EMPTY_STATUS = Object.freeze({ replicas: 0 })

/** The shared part of both kind definitions. Each kind adds its names, defaults and spec validation. */
export const REPLICA_SET_LIKE_STRATEGY = {
  categories: ['all'],
  subresources: ['status', 'scale'],
  scale: {
    specReplicasPath: '.spec.replicas',
    statusReplicasPath: '.status.replicas',
    labelSelectorPath: '.status.selector',
  },
  columns: [
    NAME_COLUMN,
    integerColumn('Desired'),
    integerColumn('Current'),
    integerColumn('Ready'),
    AGE_COLUMN,
    wideColumn('Containers'),
    wideColumn('Images'),
    wideColumn('Selector'),
  ],
  progress: getReplicaProgress,
  details: ({ spec, status }: ReplicaSetLike): DescribeDetails => ({
    counts: [`Replicas:\t${status.replicas} current / ${spec.replicas ?? 0} desired`],
  }),
  prepareForCreate: <T extends ReplicaSetLike>(object: T): T => ({
    ...withMeta(object, { generation: 1 }),
    status: EMPTY_STATUS,
  }),
  prepareForUpdate: <T extends ReplicaSetLike>(object: T, old: T): T => {
    const changed = !hasSameSpec(object, old)
    return { ...bumpGeneration(object, old, changed), status: old.status }
  },
  prepareForStatusUpdate: <T extends ReplicaSetLike>(object: T, old: T): T =>
    shallowMerge(object, { spec: old.spec, status: object.status ?? EMPTY_STATUS }),
  validateStatusUpdate: validateStatus,
  row: (object: ReplicaSetLike, now: number): readonly Cell[] => [
    object.metadata.name,
    object.spec.replicas ?? 0,
    object.status.replicas ?? 0,
    object.status.readyReplicas ?? 0,
    ageOf(object, now),
    containerNames(object.spec.template),
    containerImages(object.spec.template),
    orNone(formatSelector(getPodSelector(object))),
  ],
} as const

const REPLICA_COUNT_FIELDS = [
  'replicas',
  'fullyLabeledReplicas',
  'readyReplicas',
  'availableReplicas',
  'terminatingReplicas',
] as const

function validateStatus({ status }: ReplicaSetLike): FieldError[] {
  const errors: FieldError[] = []
  for (const field of REPLICA_COUNT_FIELDS)
    addErrors(errors, validateNonnegativeField(status[field], STATUS.child(field)))
  addErrors(errors, validateNonnegativeField(status.observedGeneration, STATUS.child('observedGeneration')))
  return [...errors, ...validateReplicaCounts(status, 'fullyLabeledReplicas')]
}
