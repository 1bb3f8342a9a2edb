// Evaluates bash's `[[ ]]` from its syntax tree.
import type { TestExpression, Word } from 'unbash'
import type { Task } from '../../../simulator/task.ts'
import { ExpansionError } from '../control-flow.ts'
import { compileGlob, compileRegex } from '../pattern.ts'
import type { ShellContext } from '../shell-context.ts'
import { step } from '../system.ts'
import { toIndexedArray } from '../words/arrays.ts'
import { evaluateArithmeticText, expandPattern, expandRegex, expandText } from '../words/expansion.ts'
import { traceHeader } from '../xtrace.ts'
import { evaluateBinary, evaluateUnary, NUMERIC_COMPARISONS } from './operators.ts'

export function* evaluateTestExpression(node: TestExpression, shell: ShellContext): Task<boolean> {
  switch (node.type) {
    case 'TestGroup':
      return yield* evaluateTestExpression(node.expression, shell)
    case 'TestNot': {
      const value = yield* evaluateTestExpression(node.operand, shell)
      return node.negations.length % 2 === 1 ? !value : value
    }
    case 'TestLogical': {
      for (const operand of node.operands) {
        const value = yield* evaluateTestExpression(operand, shell)
        const shortCircuits = node.operator === '||' ? value : !value
        if (shortCircuits) return value
      }
      return node.operator === '&&'
    }
    case 'TestUnary': {
      const operand = yield* expandText(node.operand, shell)
      yield* traceHeader(shell, `[[ ${node.operator} ${operand === '' ? "''" : operand} ]]`)
      const shellResult = evaluateShellTest(shell, node.operator, operand)
      if (shellResult !== null) return shellResult
      const { directory } = shell
      return yield* step((system) => evaluateUnary(node.operator, operand, directory, system))
    }
    case 'TestBinary':
      return yield* evaluateComparison(shell, yield* expandText(node.left, shell), node.operator, node.right)
  }
}

/** Evaluates `-v name` and `-o option`, which query the shell. Null for any other operator. */
export function evaluateShellTest(shell: ShellContext, operator: string, operand: string): boolean | null {
  if (operator === '-o') return shell.options.has(normalizeOptionName(operand))
  if (operator !== '-v') return null
  const [, name = operand, index] = /^(\w+)\[(.*)\]$/.exec(operand) ?? []
  if (index === undefined) return shell.get(operand) !== undefined
  const elements = shell.elements(name)
  return /^[@*]$/.test(index) ? elements.length > 0 : elements.some(([key]) => key === index)
}

/** Maps long `set -o` names to their single-letter equivalents. */
export const LONG_OPTIONS: Readonly<Record<string, string>> = {
  allexport: 'a',
  braceexpand: 'B',
  errexit: 'e',
  errtrace: 'E',
  functrace: 'T',
  hashall: 'h',
  monitor: 'm',
  noclobber: 'C',
  noexec: 'n',
  noglob: 'f',
  notify: 'b',
  nounset: 'u',
  verbose: 'v',
  xtrace: 'x',
}

/** Returns the option's letter if it has one, and otherwise the name unchanged. */
export const normalizeOptionName = (name: string): string =>
  Object.hasOwn(LONG_OPTIONS, name) ? (LONG_OPTIONS[name] ?? name) : name

function* evaluateComparison(
  shell: ShellContext,
  left: string,
  operator: string,
  right: Word,
): Task<boolean> {
  const ignoresCase = shell.settings.has('nocasematch')
  const isPattern = ['=', '==', '!='].includes(operator)
  const expand = operator === '=~' ? expandRegex : isPattern ? expandPattern : expandText
  const rightText = yield* expand(right, shell)
  yield* traceHeader(
    shell,
    `[[ ${left === '' ? "''" : left} ${operator} ${rightText === '' ? "''" : rightText} ]]`,
  )
  if (operator === '=~') return yield* matchRegex(shell, left, rightText, ignoresCase)
  if (isPattern) {
    const isMatch = compileGlob(rightText, { isExtended: true, ignoresCase }).matchesFully(left)
    return operator === '!=' ? !isMatch : isMatch
  }
  const compareNumbers = Object.hasOwn(NUMERIC_COMPARISONS, operator)
    ? NUMERIC_COMPARISONS[operator]
    : undefined
  if (compareNumbers !== undefined) {
    try {
      return compareNumbers(
        yield* evaluateArithmeticText(left, shell),
        yield* evaluateArithmeticText(rightText, shell),
      )
    } catch (error) {
      // An invalid number makes the comparison false without aborting the script.
      if (!(error instanceof ExpansionError)) throw error
      yield* shell.printError(`[[: ${error.message}`)
      return false
    }
  }
  const { directory } = shell
  return yield* step((system) => evaluateBinary(left, operator, rightText, directory, system) ?? false)
}

/** Evaluates `=~` and stores the match and its groups in `BASH_REMATCH`. */
function* matchRegex(
  shell: ShellContext,
  text: string,
  pattern: string,
  ignoresCase: boolean,
): Task<boolean> {
  const match = compileRegex(pattern, { extended: true, ignoresCase }).find(text)
  const captures = match === null ? [] : [text.slice(match.start, match.end), ...match.groups]
  shell.variables.set('BASH_REMATCH', toIndexedArray(captures.map((group) => group ?? '')))
  return match !== null
}
