// The `RuleEngine`, which validates CRDs, custom objects and less common kinds, and evaluates admission
// policies and webhooks. `lazy-rules.ts` loads it on demand.

import { findFieldDescription } from '../../api/schema/field-descriptions.ts'
import { validateDefinition } from '../custom-validation/definitions.ts'
import { validateCustomObject } from '../custom-validation/objects.ts'
import { validateExtraKind } from '../extra-kinds/validation/index.ts'
import type { RuleEngine } from '../rule-engine.ts'
import { validatePolicy, validatePolicyBinding, validateWebhookConfiguration } from './config-validation.ts'
import { evaluatePolicies } from './policies.ts'
import { interpretWebhookResponse, planWebhookCalls, serializeAdmissionReview } from './webhooks.ts'

export const RULE_ENGINE: RuleEngine = {
  validateDefinition: validateDefinition as RuleEngine['validateDefinition'],
  validateCustomObject,
  validatePolicy,
  validateBinding: validatePolicyBinding,
  validateWebhookConfiguration,
  validateExtraKind,
  evaluatePolicies,
  planWebhookCalls,
  encodeAdmissionReview: serializeAdmissionReview,
  parseWebhookResponse: interpretWebhookResponse,
  describeField: findFieldDescription,
}
