// Validates APIServices. Models kube-aggregator's pkg/apis/apiregistration/validation.

import { isDNS1035Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { APIService } from '../../../api/groups/apiregistration.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { invalid, required } from '../../../api/schema/field-errors.ts'
import {
  validateFormat,
  validateFormatOrBlank,
  validatePortNumber,
  validateRequiredFields,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA, SPEC } from '../../strategy/kind-definition.ts'

function validateApiService({ metadata: { name }, spec }: APIService): readonly FieldError[] {
  const { group = '', version = '', service, caBundle, insecureSkipTLSVerify: isInsecure } = spec
  const errors = [
    ...validateFormatOrBlank(group, isDNS1123Subdomain, SPEC.child('group')),
    ...validateFormat(version, isDNS1035Label, SPEC.child('version')),
  ]
  if (name !== `${version}.${group}`)
    errors.push(
      invalid(METADATA.child('name'), name, `must be \`spec.version+"."+spec.group\`: "${version}.${group}"`),
    )
  if (group === '' && version !== 'v1')
    errors.push(required(SPEC.child('group'), 'only v1 may have an empty group and it better be legacy kube'))
  for (const [field, max] of [
    ['groupPriorityMinimum', 20_000],
    ['versionPriority', 1_000],
  ] as const) {
    const priority = spec[field] ?? 0
    if (priority <= 0 || priority > max)
      errors.push(invalid(SPEC.child(field), priority, `must be positive and less than ${max}`))
  }
  const insecurePath = SPEC.child('insecureSkipTLSVerify')
  if (service === undefined) {
    if (caBundle !== undefined)
      errors.push(invalid(SPEC.child('caBundle'), caBundle, 'local APIs may not have a caBundle'))
    return isInsecure === true
      ? [...errors, invalid(insecurePath, true, 'local APIs may not have insecureSkipTLSVerify')]
      : errors
  }
  if (isInsecure === true && caBundle !== undefined)
    errors.push(invalid(insecurePath, true, 'may not be true if caBundle is present'))
  return [
    ...errors,
    ...validateRequiredFields(service, ['namespace', 'name'], SPEC.child('service')),
    ...validatePortNumber(service.port ?? 443, SPEC.child('service', 'port')),
  ]
}

export const apiServiceValidation: Partial<KindValidation<APIService>> = {
  validate: validateApiService,
  validateUpdate: validateApiService,
}
