// Validates PriorityLevelConfigurations. Models kubernetes/pkg/apis/flowcontrol/validation.

import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { forbidden, invalid, required, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import { validateEnumIfSet, validateInRange } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import type { PriorityLevelConfiguration } from './definition.ts'

type LimitedConfig = NonNullable<PriorityLevelConfiguration['spec']['limited']>

function validatePriorityLevel({ metadata, spec }: PriorityLevelConfiguration): readonly FieldError[] {
  const { type = '', limited, exempt } = spec ?? {}
  const errors = validateEnumIfSet(type, ['Exempt', 'Limited'], SPEC.child('type'))
  if ((metadata.name === 'exempt') !== (type === 'Exempt'))
    errors.push(invalid(SPEC.child('type'), type, "must be 'Exempt' if and only if `name` is 'exempt'"))
  if (type === 'Exempt' && limited !== undefined)
    errors.push(forbidden(SPEC.child('limited'), 'must be nil if the type is not Limited'))
  if (type !== 'Limited') return errors
  if (exempt !== undefined) errors.push(forbidden(SPEC.child('exempt'), 'must be nil if the type is Limited'))
  const path = SPEC.child('limited')
  return [
    ...errors,
    ...(limited === undefined
      ? [required(path, 'must not be empty when type is Limited')]
      : validateLimited(limited, path)),
  ]
}

function validateLimited(limited: LimitedConfig, path: FieldPath): readonly FieldError[] {
  const { type = '', queuing } = limited.limitResponse ?? {}
  const queuingPath = path.child('limitResponse', 'queuing')
  const errors = [
    ...validateNonnegativeField(limited.nominalConcurrencyShares, path.child('nominalConcurrencyShares')),
    ...validateInRange(limited.lendablePercent, 0, 100, path.child('lendablePercent')),
    ...validateNonnegativeField(limited.borrowingLimitPercent, path.child('borrowingLimitPercent')),
    ...validateEnumIfSet(type, ['Queue', 'Reject'], path.child('limitResponse', 'type')),
  ]
  if (queuing === undefined)
    return type === 'Queue'
      ? [...errors, required(queuingPath, 'must not be empty if limited.limitResponse.type is Limited')]
      : errors
  if (type !== 'Queue')
    return type === 'Reject'
      ? [...errors, forbidden(queuingPath, 'must be nil if limited.limitResponse.type is not Limited')]
      : errors
  for (const [field, value] of Object.entries(queuing))
    if (value <= 0) errors.push(invalid(queuingPath.child(field), value, 'must be positive'))
  const { queues = 1, handSize = 1 } = queuing
  if (handSize > queues)
    errors.push(
      invalid(queuingPath.child('handSize'), handSize, `should not be greater than queues (${queues})`),
    )
  else if (countHands(queues, handSize) > MAX_HANDS)
    errors.push(
      invalid(queuingPath.child('handSize'), handSize, 'required entropy bits should not be greater than 60'),
    )
  return errors
}

/** Shuffle sharding selects a hand of queues from 60 bits of a hash. */
const MAX_HANDS = Number(1n << 60n)

/** Computes `queues ** handSize`, stopping as soon as the result exceeds `MAX_HANDS`. */
function countHands(queues: number, handSize: number): number {
  let hands = 1
  for (let card = 0; card < handSize && hands <= MAX_HANDS && queues > 1; card++) hands *= queues
  return hands
}

export const priorityLevelConfigurationValidation: Partial<KindValidation<PriorityLevelConfiguration>> = {
  validate: validatePriorityLevel,
  validateUpdate: validatePriorityLevel,
}
