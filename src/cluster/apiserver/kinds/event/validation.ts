// Validates Events. Models kubernetes/pkg/apis/core/validation.

import { isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { Event } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, invalid, required } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'

export const eventValidation: Partial<KindValidation<Event>> = {
  validate: validateEvent,
  validateUpdate: validateEvent,
}

/**
 * Maximum field lengths for an Event that has an `eventTime`. All of these fields except `message` are
 * required.
 */
const MAX_FIELD_LENGTHS = [
  ['reportingInstance', 128],
  ['action', 128],
  ['reason', 128],
  ['message', 1024],
] as const

export function validateEvent(event: Event): FieldError[] {
  const objectNamespace = event.involvedObject.namespace ?? ''
  const { namespace } = event.metadata
  const hasEventTime = !isBlank(event.eventTime)
  // An Event about a cluster-scoped object must be in `default`, although `kube-system` is also allowed if it
  // has an `eventTime`. Any other Event must be in its object's namespace unless it has an `eventTime`.
  const isNamespaceValid =
    objectNamespace === ''
      ? namespace === 'default' || (hasEventTime && namespace === 'kube-system')
      : hasEventTime || objectNamespace === namespace
  const errors: FieldError[] = []
  if (!isNamespaceValid)
    errors.push(
      invalid(
        FieldPath.root('involvedObject').child('namespace'),
        objectNamespace,
        'does not match event.namespace',
      ),
    )
  if (!hasEventTime) return errors
  const { reportingComponent = '' } = event
  const reporterPath = FieldPath.root('reportingComponent')
  if (reportingComponent === '') errors.push(required(reporterPath))
  for (const message of isQualifiedName(reportingComponent))
    errors.push(invalid(reporterPath, reportingComponent, message))
  for (const [field, maxLength] of MAX_FIELD_LENGTHS) {
    const { length } = event[field] ?? ''
    if (length === 0 && field !== 'message') errors.push(required(FieldPath.root(field)))
    if (length > maxLength)
      errors.push(invalid(FieldPath.root(field), '', `can have at most ${maxLength} characters`))
  }
  return errors
}
