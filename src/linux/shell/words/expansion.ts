// Shell word expansion: braces, tildes, parameters, command substitution, arithmetic, field splitting,
// pathname expansion and quote removal.
import type { ArithmeticExpression, Word, WordPart } from 'unbash'
import { parse } from 'unbash'
import type { Task } from '../../../simulator/task.ts'
import { completedTask } from '../../../simulator/task.ts'
import { ExpansionError } from '../control-flow.ts'
import { enforceLengthLimit } from '../limits.ts'
import { escapeRegex } from '../pattern.ts'
import type { ShellContext } from '../shell-context.ts'
import type { ArithmeticContext } from './arithmetic.ts'
import { calculate, calculateText } from './arithmetic.ts'
import { expandBraces } from './braces.ts'
import type { Field } from './fields.ts'
import { FieldCollector } from './fields.ts'
import type { Expander } from './parameters.ts'
import { expandParameter } from './parameters.ts'

/** The context in which a part of a word is expanded. */
interface ExpansionContext {
  readonly isQuoted: boolean
  /** The field separators. If empty, results aren't split. */
  readonly separators: string
  /** True for the value of an assignment, where a tilde is also expanded after a colon. */
  readonly isAssignmentValue?: boolean
}

/** Expands words into arguments. */
export function* expandWords(words: readonly Word[], shell: ShellContext): Task<string[]> {
  const result: string[] = []
  for (const sourceWord of words) {
    for (const word of shell.dialect === 'bash' ? expandWordBraces(sourceWord) : [sourceWord]) {
      const fields = new FieldCollector()
      yield* expandInto(fields, word, shell, { isQuoted: false, separators: shell.separators })
      fields.endField()
      for (const field of fields.completed) result.push(...(yield* expandPathnames(field, shell)))
    }
  }
  return result
}

function* expandPathnames({ text, glob, isGlob }: Field, shell: ShellContext): Task<readonly string[]> {
  if (!isGlob || shell.options.has('f')) return [text]
  const paths = yield* shell.glob(glob)
  if (paths.length > 0) return paths
  if (shell.settings.has('failglob')) throw new ExpansionError(`no match: ${text}`)
  return shell.settings.has('nullglob') ? [] : [text]
}

function expandWordBraces(word: Word): readonly Word[] {
  if (word.parts?.some(({ type }) => type === 'BraceExpansion') !== true) return [word]
  return expandBraces(word.text).flatMap((text) => {
    const command = parse(`_ ${text}`).commands[0]?.command
    return command?.type === 'Command' ? command.args.filter((arg) => arg.type === 'Word') : []
  })
}

/**
 * Expands a word to a single string, without field splitting or pathname expansion, as needed for
 * assignments, `case` and here-strings.
 */
export function* expandText(
  word: Word | undefined,
  shell: ShellContext,
  isAssignmentValue = false,
): Task<string> {
  const fields = yield* expandUnsplit(word, shell, isAssignmentValue)
  return fields.map(({ text }) => text).join(' ')
}

/** Expands a word to a glob pattern, in which quoted characters are literal. */
export function* expandPattern(word: Word | undefined, shell: ShellContext): Task<string> {
  const fields = yield* expandUnsplit(word, shell, false)
  return fields.map(({ glob }) => glob).join(' ')
}

function* expandUnsplit(
  word: Word | undefined,
  shell: ShellContext,
  isAssignmentValue: boolean,
): Task<readonly Field[]> {
  if (word === undefined) return []
  const fields = new FieldCollector()
  yield* expandInto(fields, word, shell, { isQuoted: false, separators: '', isAssignmentValue })
  fields.endField()
  return fields.completed
}

/** Expands a word to a regular expression, in which quoted characters are literal. */
export function* expandRegex(word: Word, shell: ShellContext): Task<string> {
  if (word.parts === undefined) return word.text === word.value ? word.text : toRegexSource(word)
  let text = ''
  for (const part of word.parts) {
    if (part.type === 'Literal') text += part.text
    else if (part.type === 'Glob' || part.type === 'ExtendedGlob' || part.type === 'BraceExpansion')
      text += part.text
    else if (part.type === 'SimpleExpansion' || part.type === 'ParameterExpansion')
      text += yield* expandPartsToText([part], shell, false)
    else text += escapeRegex(yield* expandPartsToText([part], shell, false))
  }
  return text
}

/** Expands the replacement in `${x/a/b}`, where an unquoted `&` refers to the matched text. */
function* expandReplacement(word: Word | undefined, shell: ShellContext): Task<string> {
  const escapeReplacement = (text: string): string => text.replace(/[\\&]/g, '\\$&')
  if (word === undefined) return ''
  if (word.parts === undefined) {
    const isFullyQuoted = word.text !== word.value && /^['"]/.test(word.text)
    return isFullyQuoted ? escapeReplacement(word.value) : word.text
  }
  let text = ''
  for (const part of word.parts) {
    const isUnquoted = [
      'Literal',
      'Glob',
      'SimpleExpansion',
      'ParameterExpansion',
      'CommandExpansion',
    ].includes(part.type)
    if (part.type === 'Literal') text += part.text
    else {
      const inner = yield* expandPartsToText([part], shell, false)
      text += isUnquoted ? inner : escapeReplacement(inner)
    }
  }
  return text
}

/**
 * Converts a word without parts to regex source. A word that starts with a quote is escaped, while any other
 * word keeps its backslashes.
 */
const toRegexSource = ({ text, value }: Word): string => (/^['"]/.test(text) ? escapeRegex(value) : text)

/** Expands parts as if they were in double quotes, as in a here-document. */
export const expandQuoted = (parts: readonly WordPart[], shell: ShellContext): Task<string> =>
  expandPartsToText(parts, shell, true)

function* expandPartsToText(
  parts: readonly WordPart[],
  shell: ShellContext,
  isQuoted: boolean,
): Task<string> {
  const fields = new FieldCollector()
  for (const part of parts) yield* expandPart(fields, part, shell, { isQuoted, separators: '' })
  fields.endField()
  return enforceLengthLimit(fields.completed.map(({ text }) => text).join(' '))
}

function* expandInto(
  fields: FieldCollector,
  word: Word,
  shell: ShellContext,
  context: ExpansionContext,
): Task<void> {
  const { parts, text, value } = word
  // As in bash, a tilde after `=` or `:` is expanded in any word that looks like an assignment, such as
  // `KUBECONFIG=~/one:~/two`.
  const isAssignment = /^[A-Za-z_]\w*=/.test(text)
  const expandTildes = (literal: string, isFirst: boolean): string => {
    if (context.isQuoted || !literal.includes('~')) return literal
    const expanded = isFirst
      ? literal.replace(TILDE, (_all, tildePrefix: string) => resolveTilde(tildePrefix, shell))
      : literal
    if (!isAssignment && context.isAssignmentValue !== true) return expanded
    return expanded.replace(/(?<=[=:])~(?=[/:]|$)/g, () => resolveTilde('', shell))
  }
  if (parts === undefined) {
    // Inside `${ }`, the parser leaves an extglob such as `+(a)` as plain text.
    if (text === value && !context.isQuoted && /[?*+@!]\(.*\)/.test(text)) return fields.addPattern(text)
    // A quoted empty string still produces a field.
    fields.addLiteral(text === value ? expandTildes(value, true) : value)
    return
  }
  for (const [index, part] of parts.entries())
    if (part.type === 'Literal' && part.text === part.value)
      fields.addLiteral(expandTildes(part.value, index === 0))
    else yield* expandPart(fields, part, shell, context)
}

const TILDE = /^~([+-]|[a-z_][\w-]*)?(?=\/|$)/

function resolveTilde(tildePrefix: string | undefined, shell: ShellContext): string {
  if (tildePrefix === '+') return shell.directory
  if (tildePrefix === '-') return shell.get('OLDPWD') ?? '~-'
  if (tildePrefix === 'root') return '/root'
  return tildePrefix === undefined || tildePrefix === ''
    ? (shell.get('HOME') ?? '/root')
    : `/home/${tildePrefix}`
}

function* expandPart(
  fields: FieldCollector,
  part: WordPart,
  shell: ShellContext,
  context: ExpansionContext,
): Task<void> {
  const { isQuoted, separators } = context
  switch (part.type) {
    case 'Literal':
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return fields.addLiteral(part.value)
    case 'Glob':
      if (isQuoted) return fields.addLiteral(part.text)
      if (part.kind !== 'bracket') return fields.addPattern(part.text)
      return yield* expandEnclosedPattern(fields, '[', part.parts, ']', shell)
    case 'ExtendedGlob': {
      const { operator, pattern, parts } = part
      if (parts === undefined) return fields.addPattern(`${operator}(${pattern})`)
      return yield* expandEnclosedPattern(fields, `${operator}(`, parts, ')', shell)
    }
    case 'DoubleQuoted':
    case 'LocaleString':
      if (part.parts.length === 0) fields.addLiteral('')
      for (const child of part.parts) yield* expandPart(fields, child, shell, { ...context, isQuoted: true })
      return
    case 'BraceExpansion':
      // These braces weren't a valid brace expansion, but they may contain variables, as in `{1..$n}`.
      if (part.parts === undefined) return fields.addLiteral(part.text)
      fields.addLiteral('{')
      for (const child of part.parts) yield* expandPart(fields, child, shell, context)
      return fields.addLiteral('}')
    case 'ProcessSubstitution':
      if (part.script === undefined) return
      return fields.addLiteral(yield* shell.substituteProcess(part.script, part.operator === '>'))
    case 'CommandExpansion': {
      const text = part.script === undefined ? '' : yield* shell.substitute(part.script)
      return isQuoted ? fields.addLiteral(text) : fields.addSplit(text, separators)
    }
    case 'ArithmeticExpansion': {
      const expressionText = part.text.slice('$(('.length, -'))'.length)
      const text = String(yield* evaluateArithmetic(part.expression, shell, expressionText))
      return isQuoted ? fields.addLiteral(text) : fields.addSplit(text, separators)
    }
    case 'SimpleExpansion':
    case 'ParameterExpansion': {
      const value = yield* expandParameter(part, shell, isQuoted, createExpander(shell))
      if ('word' in value) {
        // A quoted empty default or alternate value still produces a field.
        if (isQuoted && value.word.text === '') fields.addLiteral('')
        return yield* expandInto(fields, value.word, shell, context)
      }
      for (const [index, text] of value.texts.entries()) {
        if (index > 0) fields.endField()
        if (isQuoted) fields.addLiteral(text)
        else fields.addSplit(text, separators)
      }
    }
  }
}

const createExpander = (shell: ShellContext): Expander => ({
  text: (word) => expandText(word, shell),
  pattern: (word) => expandPattern(word, shell),
  replacement: (word) => expandReplacement(word, shell),
  number: (text) => evaluateArithmeticText(text, shell),
})

/** Expands a bracket expression or an extglob group, which may contain quotes and variables. */
function* expandEnclosedPattern(
  fields: FieldCollector,
  start: string,
  parts: readonly WordPart[],
  end: string,
  shell: ShellContext,
): Task<void> {
  let [glob, text] = [start, start]
  for (const part of parts) {
    const inner = new FieldCollector()
    if (part.type === 'Literal') inner.addPattern(part.text)
    else yield* expandPart(inner, part, shell, { isQuoted: false, separators: '' })
    inner.endField()
    glob += inner.completed.map((field) => field.glob).join(' ')
    text += inner.completed.map((field) => field.text).join(' ')
  }
  fields.addPattern(glob + end, text + end)
}

const createArithmeticContext = (shell: ShellContext): ArithmeticContext => ({
  isBash: shell.dialect === 'bash',
  get: (reference) => shell.valueAt(reference),
  set: (reference, value) => shell.assignTo(reference, value),
  *expand({ value, parts }) {
    if (parts !== undefined) return yield* expandQuoted(parts, shell)
    return value.startsWith('$') ? ((yield* shell.valueAt(value.slice(1))) ?? '') : value
  },
  *substitute({ script }) {
    return script === undefined ? '' : yield* shell.substitute(script)
  },
})

/** @param text The source of the expression, for error messages. */
export const evaluateArithmetic = (
  expression: ArithmeticExpression | undefined,
  shell: ShellContext,
  text = '',
): Task<bigint> =>
  expression === undefined
    ? completedTask(0n)
    : withDialectErrors(calculate(expression, createArithmeticContext(shell)), shell, text)

/** Evaluates arithmetic source such as `i+1`. */
export const evaluateArithmeticText = (text: string, shell: ShellContext): Task<bigint> =>
  withDialectErrors(calculateText(text, createArithmeticContext(shell)), shell, text)

/** Runs a calculation and rewrites its error message to match the shell's dialect. */
function* withDialectErrors(calculation: Task<bigint>, shell: ShellContext, text: string): Task<bigint> {
  try {
    return yield* calculation
  } catch (error) {
    if (error instanceof ExpansionError)
      error.message = formatArithmeticError(shell, error.message, text.trimStart())
    throw error
  }
}

function formatArithmeticError({ dialect }: ShellContext, message: string, text: string): string {
  if (message === 'operand expected') {
    if (dialect === 'ash') return 'arithmetic syntax error'
    if (dialect === 'dash') return `arithmetic expression: expecting primary: "${text}"`
    return `${text}: syntax error: operand expected (error token is "${/[^\w\s]*\s*$/.exec(text)?.[0] ?? ''}")`
  }
  if (message !== 'division by 0') return message
  if (dialect === 'ash') return 'divide by zero'
  if (dialect === 'dash') return `arithmetic expression: division by zero: "${text}"`
  return `${text}: division by 0 (error token is "${text.replace(/.*[/%]\s*/s, '')}")`
}
