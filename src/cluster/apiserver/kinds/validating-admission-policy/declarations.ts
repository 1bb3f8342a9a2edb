// Declares the identifiers that are available to the CEL expressions of a policy.

import type { CelDeclarations } from '../../admission-rules/expressions.ts'
import { tryCompile } from '../../admission-rules/expressions.ts'
import { POLICY_DECLARATIONS, POLICY_DECLARATIONS_WITH_PARAMS } from '../../admission-rules/variables.ts'
import type { Field, Type } from '../../cel/types.ts'
import { simpleType } from '../../cel/types.ts'
import type { ValidatingAdmissionPolicy } from './definition.ts'

const VARIABLES_TYPE_NAME = 'kubernetes.variables'

export const variablesType = (fields: ReadonlyMap<string, Field>): Type => ({
  kind: 'object',
  name: VARIABLES_TYPE_NAME,
  fields,
})

/**
 * @returns `allDeclarations`, which includes `variables`, and `baseDeclarations` for match conditions, which
 * cannot use variables
 */
export function buildPolicyDeclarations({ paramKind, variables = [] }: ValidatingAdmissionPolicy['spec']): {
  readonly baseDeclarations: CelDeclarations
  readonly allDeclarations: CelDeclarations
} {
  const baseDeclarations = paramKind === undefined ? POLICY_DECLARATIONS : POLICY_DECLARATIONS_WITH_PARAMS
  const fields = new Map<string, Field>()
  for (const { name = '', expression = '' } of variables) {
    // A variable can reference only the variables defined before it.
    const program = tryCompile(
      expression,
      new Map([...baseDeclarations, ['variables', variablesType(new Map(fields))]]),
    )
    fields.set(name, { jsonName: name, type: typeof program === 'string' ? simpleType('dyn') : program.type })
  }
  return {
    baseDeclarations,
    allDeclarations: new Map([...baseDeclarations, ['variables', variablesType(fields)]]),
  }
}
