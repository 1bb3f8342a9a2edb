// Validates mutating and validating webhook configurations. Models
// kubernetes/pkg/apis/admissionregistration/validation.

import { isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { KubeObject } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, duplicate, FieldPath, invalid, required } from '../../../api/schema/field-errors.ts'
import { validateMatchConditions } from '../../admission-rules/expressions.ts'
import { WEBHOOK_DECLARATIONS } from '../../admission-rules/variables.ts'
import { validateEnumIfSet } from '../../strategy/field-validators.ts'
import { FAILURE_POLICIES, validateRule, validateSelectors } from '../shared/admission-validation.ts'
import { REVIEW_VERSIONS, validateClientConfig, validateReviewVersions } from '../shared/client-config.ts'
import type { Webhook, WebhookConfiguration } from './definition.ts'

export function validateWebhookConfiguration(object: KubeObject): readonly FieldError[] {
  const errors: FieldError[] = []
  const seenNames = new Set<string>()
  for (const [i, webhook] of ((object as WebhookConfiguration).webhooks ?? []).entries()) {
    const webhookPath = FieldPath.root('webhooks').index(i)
    const { name = '' } = webhook
    const nameErrors = isDNS1123Subdomain(name)
    if (name === '') errors.push(required(webhookPath.child('name')))
    else if (nameErrors.length > 0) errors.push(invalid(webhookPath.child('name'), name, nameErrors.join()))
    else if (name.split('.').length < 3)
      errors.push(
        invalid(
          webhookPath.child('name'),
          name,
          'should be a domain with at least three segments separated by dots',
        ),
      )
    if (seenNames.has(name)) errors.push(duplicate(webhookPath.child('name'), name))
    seenNames.add(name)
    addErrors(errors, validateWebhook(webhook, webhookPath))
  }
  return errors
}

function validateWebhook(webhook: Webhook, webhookPath: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  const {
    admissionReviewVersions = [],
    sideEffects,
    timeoutSeconds = 10,
    rules = [],
    matchConditions = [],
  } = webhook
  for (const [i, rule] of rules.entries())
    addErrors(errors, validateRule(rule, webhookPath.child('rules').index(i)))
  addErrors(
    errors,
    validateEnumIfSet(webhook.failurePolicy, FAILURE_POLICIES, webhookPath.child('failurePolicy')),
  )
  addErrors(
    errors,
    validateEnumIfSet(webhook.matchPolicy, ['Equivalent', 'Exact'], webhookPath.child('matchPolicy')),
  )
  const sideEffectsPath = webhookPath.child('sideEffects')
  if (sideEffects === undefined)
    errors.push(required(sideEffectsPath, 'must specify one of None, NoneOnDryRun'))
  else addErrors(errors, validateEnumIfSet(sideEffects, ['None', 'NoneOnDryRun'], sideEffectsPath))
  if (timeoutSeconds > 30 || timeoutSeconds < 1)
    errors.push(
      invalid(
        webhookPath.child('timeoutSeconds'),
        timeoutSeconds,
        'the timeout value must be between 1 and 30 seconds',
      ),
    )
  const versionsPath = webhookPath.child('admissionReviewVersions')
  if (admissionReviewVersions.length === 0)
    errors.push(required(versionsPath, `must specify one of ${REVIEW_VERSIONS.join(', ')}`))
  else addErrors(errors, validateReviewVersions(admissionReviewVersions, versionsPath))
  addErrors(errors, validateSelectors(webhook, webhookPath))
  if ('reinvocationPolicy' in webhook)
    addErrors(
      errors,
      validateEnumIfSet(
        webhook.reinvocationPolicy,
        ['IfNeeded', 'Never'],
        webhookPath.child('reinvocationPolicy'),
      ),
    )
  addErrors(errors, validateClientConfig(webhook.clientConfig ?? {}, webhookPath.child('clientConfig')))
  return [
    ...errors,
    ...validateMatchConditions(matchConditions, WEBHOOK_DECLARATIONS, webhookPath.child('matchConditions')),
  ]
}
