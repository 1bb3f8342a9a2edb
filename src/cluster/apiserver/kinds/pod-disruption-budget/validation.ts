// Validates PodDisruptionBudgets. Models kubernetes/pkg/apis/policy/validation.

import type { PodDisruptionBudget } from '../../../api/groups/policy.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, invalid, notSupported } from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateAtMost100Percent, validatePositiveIntOrPercent } from '../shared/int-or-percent.ts'

export const podDisruptionBudgetValidation: Partial<KindValidation<PodDisruptionBudget>> = {
  validate: validateBudget,
  validateUpdate: validateBudget,
}

const EVICTION_POLICIES = ['AlwaysAllow', 'IfHealthyBudget']

function validateBudget({ spec }: PodDisruptionBudget): FieldError[] {
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec
  const errors: FieldError[] = []
  if (minAvailable !== undefined && maxUnavailable !== undefined)
    errors.push(invalid(SPEC, spec, 'minAvailable and maxUnavailable cannot be both set'))
  for (const field of ['minAvailable', 'maxUnavailable'] as const) {
    const amount = spec[field]
    const path = SPEC.child(field)
    if (amount !== undefined)
      addErrors(errors, validatePositiveIntOrPercent(amount, path), validateAtMost100Percent(amount, path))
  }
  if (selector !== undefined) addErrors(errors, validateLabelSelector(selector, SPEC.child('selector')))
  if (policy !== undefined && !EVICTION_POLICIES.includes(policy))
    errors.push(notSupported(SPEC.child('unhealthyPodEvictionPolicy'), policy, EVICTION_POLICIES))
  return errors
}
