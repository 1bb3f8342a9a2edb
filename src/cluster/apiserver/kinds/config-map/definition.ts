// ConfigMap. Models kubernetes/pkg/registry/core/configmap.

import { CONFIG_MAPS } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { configMapValidation } from './validation.ts'

export const configMapKind = defineKind(CONFIG_MAPS, {
  shortNames: ['cm'],
  columns: [NAME_COLUMN, textColumn('Data'), AGE_COLUMN],
  ...configMapValidation,
  row: (configMap, now) => [
    configMap.metadata.name,
    Object.keys(configMap.data ?? {}).length + Object.keys(configMap.binaryData ?? {}).length,
    ageOf(configMap, now),
  ],
})
