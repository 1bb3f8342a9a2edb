// kubectl's JSONPath templates: `{.items[*].metadata.name}`, `{range .items[*]}…{end}`, `{"\n"}`, filters
// `[?(@.type=="Ready")]`, recursive `..name`. Models client-go/util/jsonpath. A missing key counts as no value.

import { formatGoValue } from '../../../cluster/api/formats/go-value.ts'
import { evaluateJsonPath } from '../../../cluster/api/json-path/evaluate.ts'
import type { Node } from '../../../cluster/api/json-path/parser.ts'
import { parseTemplate } from '../../../cluster/api/json-path/parser.ts'
import type { Json } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { consumeBudget, consumeBudgetForValue, createOutputBudget } from '../../shared/print/output-budget.ts'
import { toCompactJson, toJsonText } from '../../shared/print/serialize.ts'
import { wrapTemplateError } from '../../shared/print/template-error.ts'

/**
 * Parses a template and returns a function that renders it for an object.
 * @param asJson true to print the values of each `{…}` expression as a JSON array
 * @throws TemplateError if the template is invalid. The returned function throws the same error type if
 * evaluation fails.
 */
export function compileJsonPath(template: string, asJson = false): (root: Json) => string {
  const nodes = parseTemplate(template)
  return (root) => render(nodes, root, asJson ? toJsonText : joinWithSpaces, createOutputBudget())
}

export interface ObjectPath {
  readonly template: string
  readonly find: (object: Json) => readonly Json[]
}

/** Parses a single path for a flag. `x.y`, `.x.y`, `{x.y}` and `{.x.y}` mean the same. */
export function parseObjectPath(path: string): ObjectPath {
  if (path === '') return { template: '', find: () => [] }
  const [, braced, bare] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(path) ?? []
  const expression = braced ?? bare
  if (expression === undefined)
    throw failure(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    )
  const template = `{.${expression}}`
  const [node] = wrapTemplateError(() => parseTemplate(template))
  const steps = node?.steps ?? []
  return {
    template,
    find: (object) =>
      wrapTemplateError(() => evaluateJsonPath(steps, [object], createBudgetConsumer(createOutputBudget()))),
  }
}

/** Returns a callback that counts characters against the output size limit. */
const createBudgetConsumer =
  (budget: OutputBudget) =>
  (characters: number): void =>
    consumeBudget(budget, characters)

type ValuesFormatter = (values: readonly Json[]) => string

const joinWithSpaces: ValuesFormatter = (values) => values.map(formatValue).join(' ')

function formatValue(value: Json): string {
  if (value === null) return 'null'
  return typeof value === 'object' ? toCompactJson(value) : formatGoValue(value)
}

function render(
  nodes: readonly Node[],
  root: Json,
  formatValues: ValuesFormatter,
  budget: OutputBudget,
): string {
  let text = ''
  for (const node of nodes) {
    const values = evaluateJsonPath(node.steps, [root], createBudgetConsumer(budget))
    if (node.type === 'action') {
      for (const value of values) consumeBudgetForValue(budget, value)
      text += formatValues(values)
      continue
    }
    // As in upstream, a `range` without `end` also renders its body once for the enclosing object.
    const items = node.isUnterminated ? [...values, root] : values
    for (const item of items) text += render(node.body, item, formatValues, budget)
  }
  return text
}
