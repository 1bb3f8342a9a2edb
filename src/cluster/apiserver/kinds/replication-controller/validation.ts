// Validates ReplicationControllers. Models kubernetes/pkg/apis/core/validation.

import type { ReplicationController } from '../../../api/groups/apps.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, required, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import { selectorFromMap } from '../../../api/selectors/label-selector.ts'
import { validateTemplateForReplicas } from '../../pod-spec/index.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'

export const replicationControllerValidation: Partial<KindValidation<ReplicationController>> = {
  validate,
  validateUpdate: validate,
}

export const isEmpty = (labels: object = {}): boolean => Object.keys(labels).length === 0

function validate({ spec }: ReplicationController): FieldError[] {
  const { selector = {}, template } = spec
  const errors = validateNonnegativeField(spec.minReadySeconds, SPEC.child('minReadySeconds'))
  if (isEmpty(selector)) errors.push(required(SPEC.child('selector')))
  addErrors(errors, validateNonnegativeField(spec.replicas, SPEC.child('replicas')))
  const path = SPEC.child('template')
  const podSelector = selectorFromMap(selector)
  addErrors(errors, validateTemplateForReplicas(template, podSelector, path, 'ReplicationController'))
  return errors
}
