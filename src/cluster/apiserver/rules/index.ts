// The table of the code that arrives later; see `rule-parts.ts` and `further-parts.ts`.

import { DEFINITION_TYPES } from '../../api/schema/definition-types.ts'
import { textOfField } from '../../api/schema/field-texts.ts'
import { FURTHER_SCHEMA_TEXT } from '../../api/schema/further-schema.generated.ts'
import { definitionErrors } from '../custom/validation/definitions.ts'
import { objectErrors } from '../custom/validation/objects.ts'
import { furtherKind } from '../further/definitions.ts'
import type { RuleParts } from '../lazy-rules.ts'
import { judgeByPolicies } from './policies.ts'
import { hookCalls, reviewText, verdictOf } from './webhooks.ts'
import { bindingErrors, policyErrors, webhookErrors } from './written-policies.ts'

export { FURTHER_PARTS } from '../further/index.ts'

export const RULE_PARTS: RuleParts = {
  definitionErrors: definitionErrors as RuleParts['definitionErrors'],
  objectErrors,
  policyErrors,
  bindingErrors,
  webhookErrors,
  judgeByPolicies,
  hookCalls,
  reviewText,
  verdictOf,
  furtherKind,
  furtherTypes: FURTHER_SCHEMA_TEXT + DEFINITION_TYPES,
  textOfField,
}
