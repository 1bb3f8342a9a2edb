// The lazy module `apiserver`.

import { findFieldDescription } from '../api/schema/field-descriptions.ts'
import { convertEvents, serveInRequestedVersion } from '../apiserver/custom-objects/stored-versions.ts'
import { validateCustomObject } from '../apiserver/custom-validation/objects.ts'
import { evaluatePolicies } from '../apiserver/dynamic-admission/policies.ts'
import {
  interpretWebhookResponse,
  planWebhookCalls,
  serializeAdmissionReview,
} from '../apiserver/dynamic-admission/webhooks.ts'
import { serveMetrics } from '../apiserver/handlers/metrics.ts'
import { buildOpenapiDocument } from '../apiserver/handlers/openapi.ts'
import { validateDefinition } from '../apiserver/kinds/custom-resource-definition/validation.ts'
import { validatePolicy } from '../apiserver/kinds/validating-admission-policy/validation.ts'
import { validatePolicyBinding } from '../apiserver/kinds/validating-admission-policy-binding/validation.ts'
import { validateWebhookConfiguration } from '../apiserver/kinds/webhook-configuration/validation.ts'
import type { ApiserverModule } from '../apiserver/lazy.ts'
import { listUnavailableApis } from '../apiserver/maintenance/api-services.ts'
import { syncSystemObjects } from '../apiserver/maintenance/system-objects.ts'
import type { RuleEngine } from '../apiserver/rule-engine.ts'
import { withNewResources } from '../apiserver/subresources/pod-resize.ts'
import { serveProxy } from '../apiserver/subresources/proxy.ts'
import { apply } from '../apiserver/verbs/apply.ts'

export const APISERVER: ApiserverModule = {
  rules: {
    validateDefinition: validateDefinition as RuleEngine['validateDefinition'],
    validateCustomObject,
    validatePolicy,
    validateBinding: validatePolicyBinding,
    validateWebhookConfiguration,
    evaluatePolicies,
    planWebhookCalls,
    encodeAdmissionReview: serializeAdmissionReview,
    parseWebhookResponse: interpretWebhookResponse,
    describeField: findFieldDescription,
  },
  metrics: serveMetrics,
  openapiDocument: buildOpenapiDocument,
  serverSideApply: apply,
  serveProxy,
  withNewResources,
  syncSystemObjects,
  unavailableApis: listUnavailableApis,
  serveInRequestedVersion,
  convertEvents,
}
