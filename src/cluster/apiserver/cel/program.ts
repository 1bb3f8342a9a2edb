// Compiles CEL expressions into programs that run with a cost limit.
// We tried @bufbuild/cel 0.6 and @marcbachmann/cel-js 8 instead. Neither tracks cost, which the apiserver needs,
// or parses all of the optional syntax. Without Kubernetes' function libraries, they evaluated 157 and 142 of the
// 248 valid expressions in `recorded.test.ts`, and reproduced 0 and 3 of its 79 error messages.

import type { TypeScope } from './checker.ts'
import { Checker } from './checker.ts'
import { CostBudget, PER_CALL_COST_LIMIT } from './cost-budget.ts'
import type { SchemaBounds } from './cost-estimator.ts'
import { estimateMaxCost } from './cost-estimator.ts'
import { CompilationError, formatIssues } from './errors.ts'
import type { VariableLookup } from './evaluator.ts'
import { evaluate } from './evaluator.ts'
import type { Expression } from './expression.ts'
import { parseExpression } from './parser.ts'
import type { Type } from './types.ts'
import type { Value } from './values.ts'

export interface Program {
  readonly type: Type
  /** Whether the expression references the variable. */
  uses(name: string): boolean
  /** Estimates the worst-case cost from the size bounds of `self`. */
  maxCost(self: SchemaBounds): number
  /** @throws EvaluationError */
  run(lookup: VariableLookup, budget?: CostBudget): Value
}

/** @throws CompilationError with cel-go's error messages */
export function compile(text: string, scope: TypeScope): Program {
  const expression = parseExpression(text)
  const identifiers = new Set<string>()
  const { type, issues } = typeCheck(expression, scope)
  if (issues.length > 0) throw new CompilationError(formatIssues(text, issues))
  collectIdentifiers(expression, identifiers)
  return {
    type,
    uses: (name) => identifiers.has(name),
    maxCost(self) {
      const { types } = typeCheck(expression, scope)
      return estimateMaxCost(expression, types, self)
    },
    run: (lookup, budget = new CostBudget(PER_CALL_COST_LIMIT)) => evaluate(expression, lookup, budget),
  }
}

function typeCheck(
  expression: Expression,
  scope: TypeScope,
): Pick<Checker, 'issues' | 'types'> & { readonly type: Type } {
  const checker = new Checker()
  const type = checker.check(expression, scope)
  return { type, issues: checker.issues, types: checker.types }
}

function collectIdentifiers(expression: Expression, identifiers: Set<string>): void {
  if (expression.kind === 'name') identifiers.add(expression.name)
  for (const child of childrenOf(expression)) collectIdentifiers(child, identifiers)
}

function childrenOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'constant':
    case 'name':
      return []
    case 'member':
    case 'has':
      return [expression.operand]
    case 'call':
      return expression.target === null ? expression.args : [expression.target, ...expression.args]
    case 'logic':
      return expression.operands
    case 'choice':
      return [expression.condition, expression.consequent, expression.alternate]
    case 'list':
      return expression.items.map(({ value }) => value)
    case 'map':
      return expression.entries.flatMap(({ key, value }) => [key, value])
    case 'loop':
      return [expression.range, ...(expression.filter === null ? [] : [expression.filter]), expression.body]
    case 'with-content':
      return [expression.operand, expression.body]
  }
}
