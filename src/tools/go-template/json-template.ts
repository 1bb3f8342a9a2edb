// Prints objects with `-o go-template='{{range .items}}{{.metadata.name}}{{"\n"}}{{end}}'`.

import { TemplateError } from '../../cluster/api/json-path/template-error.ts'
import { decodeBase64 } from '../../linux/encodings/base64.ts'
import type { Json } from '../../simulator/json.ts'
import { createOutputBudget } from '../shared/print/output-budget.ts'
import { TemplateSet } from './execution.ts'
import type { GoFunction, TemplateContext } from './function.ts'
import { defineFunction, defineVariadic } from './function.ts'
import { BUILT_IN_FUNCTIONS, indexValue } from './functions.ts'
import type { GoValue } from './value.ts'
import { convertIntegers } from './value.ts'

function exists(args: readonly GoValue[], context: TemplateContext): boolean {
  try {
    return (indexValue(args, context) ?? undefined) !== undefined
  } catch (error) {
    if (error instanceof TemplateError) return false
    throw error
  }
}

function base64decode(text: string): string {
  const decoded = decodeBase64(text)
  if (decoded === undefined) throw new TemplateError('base64 decode failed: illegal base64 data')
  return decoded
}

const FUNCTIONS: ReadonlyMap<string, GoFunction> = new Map(
  Object.entries({
    ...BUILT_IN_FUNCTIONS,
    exists: defineVariadic(['any'], 'any', exists),
    base64decode: defineFunction(['string'], ([text]) => base64decode(text)),
  }),
)

/**
 * Parses a template and returns a function that renders an object. Throws `TemplateError` if the template is
 * invalid, and the returned function throws it if execution fails.
 * @param name the template's name in error messages
 */
export function compileGoTemplate(template: string, name = 'output'): (root: Json) => string {
  const templates = new TemplateSet({ functions: FUNCTIONS, missingIsNil: false })
  templates.add(name, template)
  return (root) => templates.run(name, convertIntegers(root), createOutputBudget())
}
