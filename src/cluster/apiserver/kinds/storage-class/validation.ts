// Validates StorageClasses. Models kubernetes/pkg/apis/storage/validation.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, forbidden, invalid, required } from '../../../api/schema/field-errors.ts'
import type { StorageClass } from '../../../api/volumes/objects.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormat,
  validateNoDuplicates,
  validateRequiredFields,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { isBlank, validateImmutableField } from '../../strategy/object-meta.ts'

const RECLAIM_POLICIES = ['Delete', 'Retain']
const VOLUME_BINDING_MODES = ['Immediate', 'WaitForFirstConsumer']

export const storageClassValidation: Partial<KindValidation<StorageClass>> = {
  validate,
  validateUpdate: (storageClass, old) => [
    ...validate(storageClass),
    ...(semanticEqual(storageClass.parameters ?? {}, old.parameters ?? {})
      ? []
      : [forbidden(FieldPath.root('parameters'), 'updates to parameters are forbidden.')]),
    ...(storageClass.provisioner === old.provisioner
      ? []
      : [forbidden(FieldPath.root('provisioner'), 'updates to provisioner are forbidden.')]),
    ...(storageClass.reclaimPolicy === old.reclaimPolicy
      ? []
      : [forbidden(FieldPath.root('reclaimPolicy'), 'updates to reclaimPolicy are forbidden.')]),
    ...validateImmutableField(
      storageClass.volumeBindingMode,
      old.volumeBindingMode,
      FieldPath.root('volumeBindingMode'),
    ),
  ],
}

function validate({
  provisioner,
  parameters = {},
  reclaimPolicy,
  volumeBindingMode,
  allowedTopologies = [],
}: StorageClass): FieldError[] {
  const path = FieldPath.root('allowedTopologies')
  return [
    ...validateRequiredFormat(
      provisioner,
      (name) => isQualifiedName(name.toLowerCase()),
      FieldPath.root('provisioner'),
    ),
    ...(Object.hasOwn(parameters, '')
      ? [invalid(FieldPath.root('parameters'), '', 'field can not be empty.')]
      : []),
    ...(isBlank(reclaimPolicy)
      ? []
      : validateEnumIfSet(reclaimPolicy, RECLAIM_POLICIES, FieldPath.root('reclaimPolicy'))),
    ...validateEnumIfSet(volumeBindingMode, VOLUME_BINDING_MODES, FieldPath.root('volumeBindingMode')),
    ...validateEach(allowedTopologies, path, ({ matchLabelExpressions: expressions = [] }, termPath) => {
      const expressionsPath = termPath.child('matchLabelExpressions')
      if (expressions.length === 0) return [required(expressionsPath)]
      const errors = validateEach(expressions, expressionsPath, (expression, expressionPath) => [
        ...validateRequiredFields(expression, ['values'], expressionPath),
        ...validateNoDuplicates(expression.values ?? [], expressionPath.child('values')),
        ...validateFormat(expression.key, isQualifiedName, expressionPath.child('key')),
      ])
      return [
        ...errors,
        ...validateNoDuplicates(
          expressions.map(({ key }) => key),
          expressionsPath,
          'key',
        ),
      ]
    }),
    ...validateNoDuplicates(
      allowedTopologies.map((term) => JSON.stringify(term)),
      path,
      'matchLabelExpressions',
    ),
  ]
}
