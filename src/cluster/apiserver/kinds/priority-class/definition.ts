// PriorityClass maps a name to a Pod priority. Models kubernetes/pkg/registry/scheduling/priorityclass and
// its printer.

import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults } from '../../strategy/defaulting.ts'
import { defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import type { PriorityClass } from './types.ts'
import { priorityClassValidation } from './validation.ts'

const PRIORITY_CLASSES = resourceRef<PriorityClass>(
  'scheduling.k8s.io',
  'priorityclasses',
  'PriorityClass',
  false,
)

export const priorityClassKind = defineKind(PRIORITY_CLASSES, {
  shortNames: ['pc'],
  columns: [
    NAME_COLUMN,
    integerColumn('Value'),
    textColumn('Global-Default'),
    AGE_COLUMN,
    textColumn('PreemptionPolicy'),
  ],
  applyDefaults: (priorityClass) =>
    fillDefaults(
      { ...priorityClass, value: priorityClass.value ?? 0 },
      { preemptionPolicy: 'PreemptLowerPriority' },
    ),
  prepareForCreate: (priorityClass) => withMeta(priorityClass, { generation: 1 }),
  ...priorityClassValidation,
  row: (priorityClass, now) => [
    priorityClass.metadata.name,
    priorityClass.value,
    String(priorityClass.globalDefault ?? false),
    ageOf(priorityClass, now),
    priorityClass.preemptionPolicy ?? '',
  ],
})
