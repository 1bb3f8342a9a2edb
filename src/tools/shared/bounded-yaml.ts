// Parses untrusted YAML with limits, so that oversized or malicious input can't freeze the page. Length,
// tokens, nesting depth and documents are counted during parsing, so no limit depends on the JavaScript stack
// size. Aliases are also limited.
import type { Document, DocumentOptions, ParseOptions, SchemaOptions, YAMLParseError } from 'yaml'
import { Composer, isAlias, isMap, isPair, isScalar, isSeq, Lexer, LineCounter, Parser } from 'yaml'
import { countStored } from '../../simulator/work-meter.ts'
import { GoLexer, isToleratedError, SCALAR_MARKER } from './go-yaml/syntax.ts'
import type { FailAt } from './go-yaml/values.ts'
import { convertTree } from './go-yaml/values.ts'

/** Size limits for YAML input. */
export const YAML_LIMITS = {
  characters: 3 * 1024 * 1024,
  /**
   * Lexer tokens, including punctuation, whitespace and newlines. The limit corresponds to a manifest of
   * about 1 MB.
   */
  tokens: 400_000,
  depth: 64,
  documents: 5_000,
  aliases: 100,
  /** Directives and tags, such as `%YAML` and `!tag`. The parser creates a warning for each unknown one, which is slow. */
  directivesAndTags: 1_000,
} as const

/**
 * Thrown when YAML is invalid or exceeds a limit. `line` and `column` are 1-based, or 0 if the position is
 * unknown.
 */
export class YamlReadError extends Error {
  override readonly name = 'YamlRefusal'
  readonly line: number
  readonly column: number

  constructor(message: string, line = 0, column = 0) {
    super(message)
    this.line = line
    this.column = column
  }
}

export interface YamlDocument {
  /** Plain JSON data without cycles. */
  readonly value: unknown
  readonly line: number
  readonly column: number
}

type Options = ParseOptions & DocumentOptions & SchemaOptions

/** Leaves every scalar as text, for `convertTree`. */
const KUBECTL_OPTIONS: Options = {
  schema: 'failsafe',
  resolveKnownTags: false,
  stringKeys: false,
  keepSourceTokens: true,
}

/** A document as the `yaml` library's syntax tree, which preserves comments and string styles. */
export type YamlTree = Document.Parsed

interface CheckedTree {
  readonly tree: YamlTree
  readonly fail: FailAt
  readonly lines: LineCounter
}

/** The `yaml` library doesn't know that a lone CR or a NEL ends a line. Offsets stay the same. */
export const normalizeLineEnds = (text: string): string => text.replace(/\r(?!\n)|\x85/g, '\n')

function* parseAndValidate(
  source: string,
  options: Options,
  rejectDuplicateKeys: boolean,
): Generator<CheckedTree, void> {
  // Joining files leaves a byte order mark at the start of each document.
  const text = normalizeLineEnds(source).replace(/^(---.*\r?\n)\ufeff/gm, '$1')
  const lineCounter = new LineCounter()
  const fail = (message: string, offset: number): never => {
    const { line, col } = lineCounter.linePos(offset)
    throw new YamlReadError(message, line, col)
  }
  for (const tree of parseDocuments(text, options, lineCounter, fail)) {
    const firstError = tree.errors.find((error) => !isToleratedError(error))
    if (firstError !== undefined) fail(toGoYamlMessage(firstError, text), getErrorOffset(firstError, text))
    if (tree.contents === null) continue
    checkNodes(tree.contents, fail, rejectDuplicateKeys)
    yield { tree, fail, lines: lineCounter }
  }
}

/**
 * Parses documents to syntax trees, for programs that write the YAML back out. Throws `YamlReadError` at the
 * first error.
 */
export function* readYamlTrees(text: string, options = KUBECTL_OPTIONS): Generator<YamlTree, void> {
  for (const { tree } of parseAndValidate(text, options, false)) yield tree
}

/**
 * Parses documents one at a time, skipping empty ones. Throws `YamlReadError` at the first error.
 * @param options by default, values are read as kubectl reads them
 * @param rejectDuplicateKeys if false, the last duplicate key wins
 */
export function* readYaml(
  text: string,
  options = KUBECTL_OPTIONS,
  rejectDuplicateKeys = false,
): Generator<YamlDocument, void> {
  countStored(text.length)
  for (const { tree, fail, lines: lineCounter } of parseAndValidate(text, options, rejectDuplicateKeys)) {
    const value =
      options === KUBECTL_OPTIONS
        ? convertTree(tree.contents, YAML_LIMITS.tokens, fail)
        : toStandardValue(tree)
    const start = tree.contents?.range[0] ?? 0
    const jsonError = findJsonViolation(value, [], { remaining: YAML_LIMITS.characters })
    if (jsonError !== null) fail(jsonError, start)
    const { line, col } = lineCounter.linePos(start)
    yield { value, line, column: col }
  }
}

function toStandardValue(tree: YamlTree): unknown {
  try {
    return tree.toJS({ maxAliasCount: YAML_LIMITS.aliases })
  } catch (cause) {
    throw new YamlReadError(cause instanceof Error ? cause.message : String(cause))
  }
}

/** Feeds the parser one token at a time, so that parsing stops as soon as a limit is exceeded. */
function* parseDocuments(text: string, options: Options, lineCounter: LineCounter, fail: FailAt) {
  if (text.length > YAML_LIMITS.characters)
    throw new YamlReadError(`the text is longer than ${YAML_LIMITS.characters} characters`)
  const parser = new Parser(lineCounter.addNewLine)
  // `checkNodes` finds duplicate keys. The library compares each key with all others, which is slow.
  const composer = new Composer({ stringKeys: true, ...options, uniqueKeys: false, prettyErrors: false })
  lineCounter.addNewLine(0)
  let tokenCount = 0
  let documentCount = 0
  const forbiddenIndex = text.search(FORBIDDEN_CHARACTERS)
  if (forbiddenIndex >= 0)
    throw new YamlReadError('control characters are not allowed', ...getLineAndColumn(text, forbiddenIndex))
  let directiveAndTagCount = 0
  let previousToken = ''
  const goLexer = options === KUBECTL_OPTIONS ? new GoLexer() : undefined
  for (const token of (goLexer ?? new Lexer()).lex(text)) {
    const goError = goLexer?.findError(previousToken, token) ?? null
    if (goError !== null) fail(goError, parser.offset)
    const isDirectiveOrTag = previousToken !== SCALAR_MARKER && /^[%!]/.test(token)
    if (isDirectiveOrTag && ++directiveAndTagCount > YAML_LIMITS.directivesAndTags)
      fail(`it has more than ${YAML_LIMITS.directivesAndTags} directives and tags`, parser.offset)
    previousToken = token
    if (++tokenCount > YAML_LIMITS.tokens)
      fail(`it has more than ${YAML_LIMITS.tokens} words and marks`, parser.offset)
    for (const part of parser.next(token)) {
      yield* composer.next(part)
      // Stop at the first error. Each error takes as much time as a hundred tokens.
      if (part.type === 'error') return yield* composer.end(true, parser.offset)
    }
    // The stack also contains the document and the current scalar.
    if (parser.stack.length > YAML_LIMITS.depth + 2)
      fail(`nested deeper than ${YAML_LIMITS.depth} levels`, parser.offset)
    if (token === '---' && ++documentCount > YAML_LIMITS.documents)
      fail(`it has more than ${YAML_LIMITS.documents} documents`, parser.offset)
  }
  for (const part of parser.end()) yield* composer.next(part)
  yield* composer.end()
}

/** Characters that a YAML text may not contain: control characters and halves of surrogate pairs. */
const FORBIDDEN_CHARACTERS = /(?![\t\n\r\x85])[\p{Cc}\p{Cs}\ufffe\uffff]/u

function getLineAndColumn(text: string, offset: number): [line: number, column: number] {
  const before = text.slice(0, offset)
  const start = before.lastIndexOf('\n') + 1
  return [before.split('\n').length, offset - start + 1]
}

/** Checks the nesting depth of the composed tree, and optionally rejects duplicate keys. */
function checkNodes(root: unknown, fail: FailAt, rejectDuplicateKeys: boolean): void {
  const stack: { readonly node: unknown; readonly depth: number }[] = [{ node: root, depth: 1 }]
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { node, depth } = next
    if (isAlias(node) || (!isMap(node) && !isSeq(node))) continue
    if (depth > YAML_LIMITS.depth) fail(`nested deeper than ${YAML_LIMITS.depth} levels`, startOf(node))
    const keys = new Set<unknown>()
    for (const item of node.items) {
      if (!isPair(item)) {
        stack.push({ node: item, depth: depth + 1 })
        continue
      }
      stack.push({ node: item.key, depth: depth + 1 }, { node: item.value, depth: depth + 1 })
      if (!isScalar(item.key)) continue
      if (rejectDuplicateKeys && keys.has(item.key.value)) fail('key already set in map', startOf(item.key))
      keys.add(item.key.value)
    }
  }
}

const startOf = (node: { readonly range?: readonly number[] | null | undefined }): number =>
  node.range?.[0] ?? 0

/**
 * Returns the offset at which go-yaml would report the error. For a misplaced mapping, the `yaml` library
 * points at the value, whereas go-yaml points at the following colon.
 */
function getErrorOffset({ code, pos }: YAMLParseError, text: string): number {
  if (code !== 'BLOCK_AS_IMPLICIT_KEY') return pos[0]
  const colon = /:(?=\s|$)/.exec(text.slice(pos[0]))
  return colon === null ? pos[0] : pos[0] + colon.index
}

/** Returns whether the line at `offset` is indented like the dashes of a list that is itself indented below its key. */
function isInIndentedList(text: string, offset: number): boolean {
  const [line = '', ...earlierLines] = text
    .slice(0, offset + 1 + Math.max(0, text.slice(offset).search(/\S/)))
    .split('\n')
    .filter((candidate) => !/^\s*(?:#|$)/.test(candidate))
    .reverse()
  const indentOf = (candidate: string): number => candidate.search(/\S/)
  const isItem = (candidate: string): boolean => /^ *-(?: |$)/.test(candidate)
  const enclosingLines = earlierLines.filter((candidate) => indentOf(candidate) <= indentOf(line))
  const [item = ''] = enclosingLines
  if (!isItem(item)) return false
  const key = enclosingLines.find((candidate) => !isItem(candidate) && indentOf(candidate) <= indentOf(item))
  return key === undefined || indentOf(key) < indentOf(item)
}

/** Translates the most common errors to the messages of go-yaml, which kubectl uses. */
function toGoYamlMessage({ code, message, pos }: YAMLParseError, text: string): string {
  const [, closing] = /must .*end with a ([\]}])/.exec(message) ?? []
  if (closing !== undefined) return `did not find expected ',' or '${closing}'`
  switch (code) {
    case 'TAB_AS_INDENT':
    case 'BAD_SCALAR_START':
      return 'found character that cannot start any token'
    case 'BLOCK_AS_IMPLICIT_KEY':
      return 'mapping values are not allowed in this context'
    case 'MULTILINE_IMPLICIT_KEY':
      return "could not find expected ':'"
    case 'BAD_INDENT':
      return `did not find expected ${isInIndentedList(text, pos[0]) ? "'-' indicator" : 'key'}`
    case 'MISSING_CHAR':
      return message.includes('quote') ? 'found unexpected end of stream' : "could not find expected ':'"
    default:
      return message
  }
}

/** Returns the reason why a parsed value can't be represented as JSON, or null if it can. */
export const validateJsonValue = (value: unknown): string | null =>
  findJsonViolation(value, [], { remaining: YAML_LIMITS.characters })

/**
 * Finds YAML values that JSON can't represent, circular aliases, and aliases that expand beyond the size
 * limit.
 */
function findJsonViolation(
  value: unknown,
  ancestors: readonly object[],
  budget: { remaining: number },
): string | null {
  budget.remaining -= typeof value === 'string' ? value.length + 1 : 1
  if (budget.remaining < 0) return `its aliases make it longer than ${YAML_LIMITS.characters} characters`
  if (typeof value === 'number' && !Number.isFinite(value))
    return `${value} is not a number that JSON can hold`
  if (typeof value === 'bigint') return `${value} is too large a number`
  // With the `u` flag, this range matches only unpaired surrogates.
  if (typeof value === 'string' && /[\ud800-\udfff]/u.test(value))
    return 'found invalid Unicode character escape code'
  if (typeof value !== 'object' || value === null) return value === undefined ? 'an undefined value' : null
  if (ancestors.includes(value)) return 'an anchor contains itself'
  if (ancestors.length >= YAML_LIMITS.depth) return `nested deeper than ${YAML_LIMITS.depth} levels`
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype)
    return 'a value of a type that JSON lacks'
  const childAncestors = [...ancestors, value]
  for (const [key, member] of Object.entries(value)) {
    const jsonError =
      findJsonViolation(key, childAncestors, budget) ?? findJsonViolation(member, childAncestors, budget)
    if (jsonError !== null) return jsonError
  }
  return null
}
