// The interface of the code that evaluates user-defined rules: schemas, CEL expressions, admission policies
// and webhooks. It is part of the lazy module that `lazy.ts` declares.

import type { JsonObject } from '../../simulator/json.ts'
import type { KubeObject } from '../api/objects.ts'
import type { FieldError } from '../api/schema/field-errors.ts'
import type { Status } from '../api/status.ts'
import type {
  AdmissionAttributes,
  PolicyResult,
  RuleContext,
  WebhookCall,
  WebhookResponse,
  WebhookVerdict,
} from './admission-attributes.ts'
import type { Schema } from './custom-schema/custom-schema.ts'

export interface RuleEngine {
  /** Validates a CustomResourceDefinition. */
  validateDefinition(definition: KubeObject, old?: KubeObject): readonly FieldError[]
  /**
   * Validates a custom object against its schema.
   * @param subresource the subresource being written
   */
  validateCustomObject(
    object: KubeObject,
    schema: Schema,
    old: KubeObject | undefined,
    subresource: '' | 'status',
  ): readonly FieldError[]
  validatePolicy(policy: KubeObject): readonly FieldError[]
  validateBinding(binding: KubeObject): readonly FieldError[]
  validateWebhookConfiguration(configuration: KubeObject): readonly FieldError[]
  evaluatePolicies(request: AdmissionAttributes, context: RuleContext): PolicyResult
  /**
   * Returns the webhook calls for a request in order, or a status if the request is rejected before any call.
   */
  planWebhookCalls(
    kind: 'mutating' | 'validating',
    request: AdmissionAttributes,
    context: RuleContext,
  ): readonly WebhookCall[] | { readonly rejection: Status }
  /** Builds the request body for a webhook. */
  encodeAdmissionReview(request: AdmissionAttributes, uid: string): string
  parseWebhookResponse(
    call: WebhookCall,
    response: WebhookResponse,
    uid: string,
    object: JsonObject | null,
  ): WebhookVerdict
  /** Returns the description of a type or of one of its fields. */
  describeField(type: string, field?: string): string | undefined
}
