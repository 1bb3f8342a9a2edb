// Parameter expansion: `$name` and `${name…}` with defaults, substrings, replacements, lists and `@Q`.
import type { ParameterExpansionPart, ParameterOperation, SimpleExpansionPart, Word } from 'unbash'
import type { Task } from '../../../simulator/task.ts'
import { ExpansionError, FatalError } from '../control-flow.ts'
import { enforceLengthLimit } from '../limits.ts'
import type { Pattern } from '../pattern.ts'
import { compileGlob } from '../pattern.ts'
import { interpretEscapes } from '../programs/escapes.ts'
import type { ShellContext } from '../shell-context.ts'
import { nextIndex } from './arrays.ts'
import { attributesOf, formatAssignment } from './declarations.ts'
import { doubleQuote, singleQuote } from './quoting.ts'

/** The callbacks that expand the words inside `${ }`. */
export interface Expander {
  readonly text: (word: Word | undefined) => Task<string>
  readonly pattern: (word: Word | undefined) => Task<string>
  /** In the result, `&` refers to the matched text unless it is escaped with a backslash. */
  readonly replacement: (word: Word | undefined) => Task<string>
  readonly number: (text: string) => Task<bigint>
}

/**
 * The result of an expansion: finished strings, one for each field, or a word that the caller must still expand, such as the default in
 * `${x:-default}`.
 */
type ExpansionResult = { readonly texts: readonly string[] } | { readonly word: Word }

/** A parameter's value before any operation is applied. */
interface ResolvedParameter {
  /** The name to use in error messages. */
  readonly name: string
  readonly texts: readonly string[]
  readonly isSet: boolean
  /** Set for a list of values. With `*`, the values are joined when quoted. Absent for a scalar. */
  readonly list?: '@' | '*'
}

export function* expandParameter(
  part: SimpleExpansionPart | ParameterExpansionPart,
  shell: ShellContext,
  isQuoted: boolean,
  expander: Expander,
): Task<ExpansionResult> {
  if (part.type === 'SimpleExpansion') {
    const resolved = yield* lookUp(part.text.slice(1), undefined, shell, expander)
    return { texts: joinIfStar(checkNounset(resolved, shell), isQuoted, shell) }
  }
  const { prefix, operation } = part
  if (operation?.type === 'Names')
    return {
      texts: joinIfStar(
        { name: '', isSet: true, texts: shell.variables.names(part.parameter), list: operation.operator },
        isQuoted,
        shell,
      ),
    }
  const isEntireArray = /^[@*]$/.test(part.index?.text ?? '')
  if (prefix === '!' && isEntireArray) {
    const keys = shell.elements(part.parameter).map(([key]) => key)
    return {
      texts: joinIfStar(
        { name: '', isSet: true, texts: keys, list: part.index?.text as '@' | '*' },
        isQuoted,
        shell,
      ),
    }
  }
  const direct = yield* lookUp(part.parameter, part.index, shell, expander)
  const resolved = prefix === '!' ? yield* resolveIndirect(part.parameter, direct, shell, expander) : direct
  if (prefix === '#') {
    const { texts, list } = checkNounset(resolved, shell)
    return { texts: [String(list === undefined ? [...(texts[0] ?? '')].length : texts.length)] }
  }
  if (operation?.type === 'Default')
    return yield* applyDefault(resolved, operation, isQuoted, shell, expander)
  const value = checkNounset(resolved, shell)
  const texts =
    operation === undefined ? value.texts : yield* applyOperation(part, value, operation, shell, expander)
  return { texts: joinIfStar({ ...value, texts }, isQuoted, shell) }
}

function joinIfStar(
  { texts, list }: ResolvedParameter,
  isQuoted: boolean,
  shell: ShellContext,
): readonly string[] {
  if (list !== '*' || (!isQuoted && shell.separators !== '')) return texts
  return [texts.join((shell.get('IFS') ?? ' ').charAt(0))]
}

function* lookUp(
  name: string,
  index: Word | undefined,
  shell: ShellContext,
  expander: Expander,
): Task<ResolvedParameter> {
  if (name === '@' || name === '*')
    return { name, texts: shell.parameters, isSet: shell.parameters.length > 0, list: name }
  if (index?.text === '@' || index?.text === '*') {
    const texts = shell.elements(name).map(([, value]) => value)
    return { name: `${name}[${index.text}]`, texts, isSet: texts.length > 0, list: index.text }
  }
  const reference = index === undefined ? name : `${name}[${yield* expander.text(index)}]`
  const text = yield* shell.valueAt(reference)
  return { name: reference, texts: [text ?? ''], isSet: text !== undefined }
}

/** Resolves `${!name}`, which expands the variable named by the value of `name`. */
function* resolveIndirect(
  name: string,
  { texts }: ResolvedParameter,
  shell: ShellContext,
  expander: Expander,
): Task<ResolvedParameter> {
  const referencedName = shell.variables.resolveName(name)
  if (referencedName !== name) return { name, texts: [referencedName], isSet: true }
  const [, target = '', index] = /^(\w+|[@*#?$!-])(?:\[(.*)\])?$/s.exec(texts[0] ?? '') ?? []
  if (target === '') throw new ExpansionError(`${texts[0] ?? ''}: invalid variable name`)
  const word: Word | undefined =
    index === undefined ? undefined : { type: 'Word', text: index, value: index, pos: 0, end: 0 }
  return yield* lookUp(target, word, shell, expander)
}

/** @throws {FatalError} If the parameter is unset and `set -u` is enabled. Lists such as `$@` are exempt. */
function checkNounset(resolved: ResolvedParameter, shell: ShellContext): ResolvedParameter {
  if (resolved.isSet || resolved.list !== undefined || !shell.options.has('u')) return resolved
  const name = /^\d+$/.test(resolved.name) && shell.dialect === 'bash' ? `$${resolved.name}` : resolved.name
  throw new FatalError(`${name}: ${shell.dialect === 'bash' ? 'unbound variable' : 'parameter not set'}`)
}

function* applyDefault(
  resolved: ResolvedParameter,
  { operator, operand }: Extract<ParameterOperation, { type: 'Default' }>,
  isQuoted: boolean,
  shell: ShellContext,
  expander: Expander,
): Task<ExpansionResult> {
  const isMissing = !resolved.isSet || (operator.startsWith(':') && resolved.texts.join('') === '')
  const kind = operator.charAt(operator.length - 1)
  if (kind === '+') return isMissing ? { texts: isQuoted ? [''] : [] } : { word: operand }
  if (!isMissing) return { texts: joinIfStar(resolved, isQuoted, shell) }
  if (kind === '-') return { word: operand }
  const text = yield* expander.text(operand)
  if (kind === '=') {
    yield* shell.assignTo(resolved.name, text)
    return { texts: [text] }
  }
  const defaultMessage = operator === '?' ? 'parameter not set' : 'parameter null or not set'
  throw new FatalError(`${resolved.name}: ${text === '' ? defaultMessage : text}`)
}

function* applyOperation(
  { parameter, index, text: source }: ParameterExpansionPart,
  { texts, list }: ResolvedParameter,
  operation: ParameterOperation,
  shell: ShellContext,
  expander: Expander,
): Task<readonly string[]> {
  if (shell.dialect === 'dash' && operation.type !== 'Remove') throw new ExpansionError('Bad substitution')
  switch (operation.type) {
    case 'Remove': {
      const pattern = yield* expander.pattern(operation.operand)
      const matcher = compileGlob(pattern, { isExtended: true })
      return texts.map((text) => removeAffix(text, operation.operator, matcher))
    }
    case 'Replace': {
      const pattern = yield* expander.pattern(operation.pattern)
      const replacement = yield* expander.replacement(operation.replacement)
      return texts.map((text) => replaceMatches(text, operation.operator, pattern, replacement, shell))
    }
    case 'Slice': {
      const offset = Number(yield* expander.number(yield* expander.text(operation.offset)))
      const { length: lengthWord } = operation
      const length =
        lengthWord === undefined
          ? undefined
          : Number(yield* expander.number(yield* expander.text(lengthWord)))
      if (list === undefined) return [sliceItems([...(texts[0] ?? '')], offset, length).join('')]
      if (parameter === '@' || parameter === '*') return sliceItems([shell.name, ...texts], offset, length)
      return sliceArray(shell, parameter, offset, length)
    }
    case 'CaseModification': {
      const { operator, operand } = operation
      const matcher =
        operand === undefined || operand.text === '' ? null : compileGlob(yield* expander.pattern(operand))
      const convertCase = (character: string): string => {
        if (matcher !== null && !matcher.matchesFully(character)) return character
        return operator.startsWith('^') ? character.toUpperCase() : character.toLowerCase()
      }
      return texts.map((text) =>
        [...text]
          .map((character, i) => (i === 0 || operator.length === 2 ? convertCase(character) : character))
          .join(''),
      )
    }
    case 'Transform':
      return applyTransform(
        operation.operand.value,
        parameter,
        index !== undefined && list !== undefined,
        texts,
        shell,
      )
    default:
      // The parser has no operation for the case toggles `${x~}` and `${x~~}`, so they arrive here.
      if (operation.operator === '~') return texts.map((text) => swapCase(text.slice(0, 1)) + text.slice(1))
      if (operation.operator === '~~') return texts.map(swapCase)
      throw new ExpansionError(shell.dialect === 'bash' ? `${source}: bad substitution` : 'bad substitution')
  }
}

const swapCase = (text: string): string =>
  text.replace(/\p{L}/gu, (letter) =>
    letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase(),
  )

function sliceItems(items: readonly string[], offset: number, length: number | undefined): readonly string[] {
  const from = offset < 0 ? items.length + offset : offset
  if (from < 0 || from > items.length) return []
  if (length === undefined) return items.slice(from)
  if (length < 0 && items.length + length < from)
    throw new ExpansionError(`${length}: substring expression < 0`)
  return length < 0 ? items.slice(from, length) : items.slice(from, from + length)
}

/** For an indexed array, the offset is a subscript and not a position. The two differ in a sparse array. */
function sliceArray(
  shell: ShellContext,
  name: string,
  offset: number,
  length: number | undefined,
): readonly string[] {
  const elements = shell.elements(name)
  const isAssociative = shell.variables.find(name)?.attributes.includes('A') === true
  const from = offset < 0 ? nextIndex(elements) + offset : offset
  const rest = isAssociative
    ? elements.slice(Math.max(0, from - 1))
    : elements.filter(([key]) => from >= 0 && Number(key) >= from)
  return rest.slice(0, length).map(([, value]) => value)
}

function applyTransform(
  kind: string,
  name: string,
  isEntireArray: boolean,
  texts: readonly string[],
  shell: ShellContext,
): readonly string[] {
  switch (kind) {
    case 'Q':
      return texts.map(singleQuote)
    case 'U':
      return texts.map((text) => text.toUpperCase())
    case 'u':
      return texts.map((text) => text.charAt(0).toUpperCase() + text.slice(1))
    case 'L':
      return texts.map((text) => text.toLowerCase())
    case 'E':
      return texts.map((text) => interpretEscapes(text))
    case 'a':
      return [attributesOf(shell.variables.find(name))]
    case 'A':
      return [formatAssignment(name, shell.variables.find(name), isEntireArray)]
    case 'K':
    case 'k':
      if (!isEntireArray) return texts.map(singleQuote)
      if (kind === 'k') return shell.elements(name).flat()
      return [
        shell
          .elements(name)
          .flatMap(([key, value]) => [key, doubleQuote(value)])
          .join(' '),
      ]
    default:
      return texts
  }
}

/** Removes the shortest or longest matching prefix (`#`, `##`) or suffix (`%`, `%%`). */
function removeAffix(text: string, operator: '#' | '##' | '%' | '%%', matcher: Pattern): string {
  const isLongest = operator.length === 2
  const isSuffix = operator.startsWith('%')
  for (let i = 0; i <= text.length; i++) {
    const length = isLongest ? text.length - i : i
    const part = isSuffix ? text.slice(text.length - length) : text.slice(0, length)
    if (matcher.matchesFully(part)) return isSuffix ? text.slice(0, text.length - length) : text.slice(length)
  }
  return text
}

function replaceMatches(
  text: string,
  operator: string,
  glob: string,
  replacement: string,
  shell: ShellContext,
): string {
  const anchor = operator === '/#' ? 'start' : operator === '/%' ? 'end' : undefined
  if (glob === '') {
    if (anchor === 'start') return replacement + text
    return anchor === 'end' ? text + replacement : text
  }
  const pattern = compileGlob(glob, {
    isExtended: true,
    ignoresCase: shell.settings.has('nocasematch'),
    ...(anchor === undefined ? {} : { anchor }),
  })
  const expandReplacement = (match: string): string =>
    replacement.replace(/\\([\s\S])|&/g, (token: string, escaped?: string) =>
      token === '&' ? match : (escaped ?? ''),
    )
  let result = ''
  let from = 0
  while (from <= text.length) {
    const match = pattern.find(text, from)
    if (match === null) break
    result = enforceLengthLimit(
      result + text.slice(from, match.start) + expandReplacement(text.slice(match.start, match.end)),
    )
    from = match.end
    if (operator !== '//') break
    if (match.end === match.start) result += text.charAt(from++)
  }
  return result + text.slice(from)
}
