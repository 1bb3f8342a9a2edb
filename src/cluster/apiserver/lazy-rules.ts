// Holds the code that applies users' rules (schemas, CEL expressions, policies and webhooks), and the kinds that few clusters look at.
// This code arrives before the first line that may need it, and is the same whenever it comes.
import type { JsonObject } from '../../linux/encodings/json.ts'
import type { KubeObject } from '../api/objects.ts'
import type { FieldError } from '../api/schema/field-errors.ts'
import { typesArrive } from '../api/schema/schema.ts'
import type { Status } from '../api/status.ts'
import type { Schema } from './custom/custom-schema.ts'
import type { KindDefinition } from './kinds/shared/kind-definition.ts'
import type {
  Called,
  HookCall,
  HookVerdict,
  Judgement,
  RuledRequest,
  RuleWorld,
} from './rules/ruled-request.ts'

export interface RuleParts {
  /** The errors in a CustomResourceDefinition. */
  definitionErrors(definition: KubeObject, old?: KubeObject): readonly FieldError[]
  /**
   * The errors in a custom object.
   * @param part the subresource that is written
   */
  objectErrors(
    object: KubeObject,
    schema: Schema,
    old: KubeObject | undefined,
    part: '' | 'status',
  ): readonly FieldError[]
  policyErrors(policy: KubeObject): readonly FieldError[]
  bindingErrors(binding: KubeObject): readonly FieldError[]
  webhookErrors(configuration: KubeObject): readonly FieldError[]
  judgeByPolicies(request: RuledRequest, world: RuleWorld): Judgement
  /** The calls that a request needs, in order, or why it is refused before them. */
  hookCalls(
    kind: 'mutating' | 'validating',
    request: RuledRequest,
    world: RuleWorld,
  ): readonly HookCall[] | { readonly refusal: Status }
  /** The body of the question to a webhook. */
  reviewText(request: RuledRequest, uid: string): string
  verdictOf(call: HookCall, answer: Called, uid: string, object: JsonObject | null): HookVerdict
  /** The definition of one of `FURTHER_KINDS`, by its id. */
  furtherKind(id: string): KindDefinition | undefined
  /** The fields of the types of `FURTHER_KINDS`, and of definitions. */
  readonly furtherTypes: string
  /** A sentence about a type, or about one of its fields. */
  textOfField(type: string, field?: string): string | undefined
}

// cache: code, at most these parts. It is the same whenever it comes.
const arrived: { parts?: RuleParts } = {}

export const rulePartsArrive = (parts: RuleParts): void => {
  typesArrive(parts.furtherTypes)
  arrived.parts = parts
}

export function ruleParts(): RuleParts {
  const { parts } = arrived
  if (parts === undefined) throw new Error('loadTools has to finish before a kind or a policy is defined')
  return parts
}
