// The lazy module `apiserver`.

import { findFieldDescription } from '../../../cluster/api/schema/field-descriptions.ts'
import {
  convertEvents,
  serveInRequestedVersion,
} from '../../../cluster/apiserver/custom-objects/stored-versions.ts'
import { validateCustomObject } from '../../../cluster/apiserver/custom-validation/objects.ts'
import { evaluatePolicies } from '../../../cluster/apiserver/dynamic-admission/policies.ts'
import {
  interpretWebhookResponse,
  planWebhookCalls,
  serializeAdmissionReview,
} from '../../../cluster/apiserver/dynamic-admission/webhooks.ts'
import { serveMetrics } from '../../../cluster/apiserver/handlers/metrics.ts'
import { buildOpenapiDocument } from '../../../cluster/apiserver/handlers/openapi.ts'
import { validateDefinition } from '../../../cluster/apiserver/kinds/custom-resource-definition/validation.ts'
import { validatePolicy } from '../../../cluster/apiserver/kinds/validating-admission-policy/validation.ts'
import { validatePolicyBinding } from '../../../cluster/apiserver/kinds/validating-admission-policy-binding/validation.ts'
import { validateWebhookConfiguration } from '../../../cluster/apiserver/kinds/webhook-configuration/validation.ts'
import type { ApiserverModule } from '../../../cluster/apiserver/lazy.ts'
import { listUnavailableApis } from '../../../cluster/apiserver/maintenance/api-services.ts'
import { syncSystemObjects } from '../../../cluster/apiserver/maintenance/system-objects.ts'
import type { RuleEngine } from '../../../cluster/apiserver/rule-engine.ts'
import { withNewResources } from '../../../cluster/apiserver/subresources/pod-resize.ts'
import { serveProxy } from '../../../cluster/apiserver/subresources/proxy.ts'
import { apply } from '../../../cluster/apiserver/verbs/apply.ts'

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
