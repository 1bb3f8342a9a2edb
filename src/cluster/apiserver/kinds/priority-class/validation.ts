// Validates PriorityClasses. Models kubernetes/pkg/apis/scheduling/validation.

import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, forbidden, invalid, notSupported } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA } from '../../strategy/kind-definition.ts'
import type { PriorityClass } from './types.ts'

const SYSTEM_PREFIX = 'system-'

/** The built-in priority classes. */
export const SYSTEM_PRIORITY_CLASSES: readonly (readonly [
  name: string,
  value: number,
  description: string,
])[] = [
  [
    'system-node-critical',
    2_000_001_000,
    'Used for system critical pods that must not be moved from their current node.',
  ],
  [
    'system-cluster-critical',
    2_000_000_000,
    'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  ],
]

const HIGHEST_USER_DEFINABLE_PRIORITY = 1_000_000_000
const VALUE = FieldPath.root('value')
const POLICY = FieldPath.root('preemptionPolicy')
const POLICIES = ['PreemptLowerPriority', 'Never']

export const priorityClassValidation: Partial<KindValidation<PriorityClass>> = {
  validate,
  validateUpdate: (priorityClass, old) => {
    const errors: FieldError[] = []
    if (priorityClass.value !== old.value) errors.push(forbidden(VALUE, 'may not be changed in an update.'))
    if (priorityClass.preemptionPolicy !== old.preemptionPolicy)
      errors.push(invalid(POLICY, priorityClass.preemptionPolicy, 'field is immutable'))
    return errors
  },
}

function validate({
  metadata: { name },
  value,
  globalDefault,
  preemptionPolicy = '',
}: PriorityClass): FieldError[] {
  const errors: FieldError[] = []
  const [, systemValue] = SYSTEM_PRIORITY_CLASSES.find(([systemName]) => systemName === name) ?? []
  if (name.startsWith(SYSTEM_PREFIX)) {
    const reservedMessage = `priority class names with '${SYSTEM_PREFIX}' prefix are reserved for system use only. error: `
    let cause = ''
    if (systemValue === undefined) cause = `${name} is not a known system priority class`
    else if (systemValue !== value) cause = `value of ${name} PriorityClass must be ${systemValue}`
    else if (globalDefault === true) cause = `globalDefault of ${name} PriorityClass must be false`
    if (cause !== '') errors.push(forbidden(METADATA.child('name'), reservedMessage + cause))
  } else if (value > HIGHEST_USER_DEFINABLE_PRIORITY)
    errors.push(
      forbidden(
        VALUE,
        `maximum allowed value of a user defined priority is ${HIGHEST_USER_DEFINABLE_PRIORITY}`,
      ),
    )
  if (!POLICIES.includes(preemptionPolicy)) errors.push(notSupported(POLICY, preemptionPolicy, POLICIES))
  return errors
}
