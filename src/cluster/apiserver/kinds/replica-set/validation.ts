// Validates ReplicaSets. Models kubernetes/pkg/apis/apps/validation.

import type { ReplicaSet } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import { validateTemplateForReplicas } from '../../pod-spec/index.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import { checkSelector } from '../shared/pod-selector.ts'

export const replicaSetValidation: Partial<KindValidation<ReplicaSet>> = {
  validate: validateReplicaSet,
  validateUpdate: (set, old) => [
    ...validateReplicaSet(set),
    ...validateImmutableField(set.spec.selector, old.spec.selector, SPEC.child('selector')),
  ],
}

function validateReplicaSet(set: ReplicaSet): FieldError[] {
  const { spec } = set
  const errors = validateNonnegativeField(spec.replicas, SPEC.child('replicas'))
  addErrors(errors, validateNonnegativeField(spec.minReadySeconds, SPEC.child('minReadySeconds')))
  const { selector, errors: selectorErrors } = checkSelector(spec.selector, SPEC.child('selector'))
  addErrors(errors, selectorErrors)
  if (selector !== undefined) {
    addErrors(errors, validateTemplateForReplicas(spec.template, selector, SPEC.child('template')))
  }
  return errors
}
