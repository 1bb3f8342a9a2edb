// Parses untrusted YAML with limits, so that oversized or malicious input can't freeze the page. Length,
// tokens, nesting depth and documents are counted during parsing, so no limit depends on the JavaScript stack
// size. Aliases are also limited, and duplicate keys are rejected by default.
import type { Document, DocumentOptions, ParseOptions, SchemaOptions, Tags, YAMLParseError } from 'yaml'
import { Composer, isAlias, isMap, isPair, isScalar, isSeq, Lexer, LineCounter, Parser } from 'yaml'
import { countStored } from '../../simulator/work-meter.ts'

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

/** kubectl reads YAML 1.1 (`yes` is true, 012 is 10), but keeps times, base 60 numbers and binary data as text. */
const filterToJsonTags = (tags: Tags): Tags =>
  tags
    .filter((tag) => typeof tag === 'string' || (!NON_JSON_TAGS.test(tag.tag) && tag.format !== 'TIME'))
    .map((tag) => {
      // The `yaml` library would otherwise parse a lone dot as a number.
      if (typeof tag === 'string' || tag.collection !== undefined || tag.test?.test('.') !== true) return tag
      return { ...tag, test: new RegExp(`(?!\\.$)${tag.test.source}`) }
    })
const NON_JSON_TAGS = /:(timestamp|binary|omap|pairs|set)$/

/** Parser options that match kubectl's behavior. */
const KUBECTL_OPTIONS: Options = { version: '1.1', customTags: filterToJsonTags }

/** A document as the `yaml` library's syntax tree, which preserves comments and string styles. */
export type YamlTree = Document.Parsed

interface CheckedTree {
  readonly tree: YamlTree
  readonly fail: FailAt
  readonly lines: LineCounter
}

function* parseAndValidate(
  text: string,
  options: Options,
  rejectDuplicateKeys: boolean,
): Generator<CheckedTree, void> {
  const lineCounter = new LineCounter()
  const fail = (message: string, offset: number): never => {
    const { line, col } = lineCounter.linePos(offset)
    throw new YamlReadError(message, line, col)
  }
  for (const tree of parseDocuments(text, options, lineCounter, fail)) {
    const [firstError] = tree.errors
    if (firstError !== undefined) fail(toGoYamlMessage(firstError), getErrorOffset(firstError, text))
    if (tree.contents === null) continue
    checkNodes(tree.contents, fail, rejectDuplicateKeys, options.version === '1.1')
    yield { tree, fail, lines: lineCounter }
  }
}

/**
 * Parses documents to syntax trees, for programs that write the YAML back out. Throws `YamlReadError` at the
 * first error.
 */
export function* readYamlTrees(text: string, options: Options): Generator<YamlTree, void> {
  for (const { tree } of parseAndValidate(text, options, false)) yield tree
}

/**
 * Parses documents one at a time, skipping empty ones. Throws `YamlReadError` at the first error.
 * @param rejectDuplicateKeys if false, the last duplicate key wins
 */
export function* readYaml(
  text: string,
  options: Options = KUBECTL_OPTIONS,
  rejectDuplicateKeys = true,
): Generator<YamlDocument, void> {
  countStored(text.length)
  for (const { tree, fail, lines: lineCounter } of parseAndValidate(text, options, rejectDuplicateKeys)) {
    let value: unknown
    try {
      value = tree.toJS({ maxAliasCount: YAML_LIMITS.aliases })
    } catch (cause) {
      throw new YamlReadError(cause instanceof Error ? cause.message : String(cause))
    }
    const start = tree.contents?.range[0] ?? 0
    const jsonError = findJsonViolation(value, [], { remaining: YAML_LIMITS.characters })
    if (jsonError !== null) fail(jsonError, start)
    const { line, col } = lineCounter.linePos(start)
    yield { value, line, column: col }
  }
}

type FailAt = (message: string, offset: number) => never

/** Feeds the parser one token at a time, so that parsing stops as soon as a limit is exceeded. */
function* parseDocuments(text: string, options: Options, lineCounter: LineCounter, fail: FailAt) {
  if (text.length > YAML_LIMITS.characters)
    throw new YamlReadError(`the text is longer than ${YAML_LIMITS.characters} characters`)
  const parser = new Parser(lineCounter.addNewLine)
  // `checkNodes` finds duplicate keys. The library compares each key with all others, which is slow.
  const composer = new Composer({ ...options, uniqueKeys: false, prettyErrors: false, stringKeys: true })
  lineCounter.addNewLine(0)
  let tokenCount = 0
  let documentCount = 0
  const forbiddenIndex = text.search(FORBIDDEN_CHARACTERS)
  if (forbiddenIndex >= 0)
    throw new YamlReadError('control characters are not allowed', ...getLineAndColumn(text, forbiddenIndex))
  let directiveAndTagCount = 0
  let previousToken = ''
  for (const token of new Lexer().lex(text)) {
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

/** The lexer's marker before the text of a scalar. */
const SCALAR_MARKER = '\x1f'

/** Characters that a YAML text may not contain: control characters, halves of surrogate pairs, and a byte order mark after the start. */
const FORBIDDEN_CHARACTERS = /(?![\t\n\r\x85])[\p{Cc}\p{Cs}\ufffe\uffff]|(?!^)\ufeff/u

function getLineAndColumn(text: string, offset: number): [line: number, column: number] {
  const before = text.slice(0, offset)
  const start = before.lastIndexOf('\n') + 1
  return [before.split('\n').length, offset - start + 1]
}

const YAML_TRUE_PATTERN = /^(?:[yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON)$/
const YAML_FALSE_PATTERN = /^(?:[nN]|[nN]o|NO|[fF]alse|FALSE|[oO]ff|OFF)$/

/**
 * Checks the nesting depth of the composed tree, and optionally rejects duplicate keys.
 * @param normalizeBooleanKeys true to convert YAML 1.1 boolean keys, so that `on` becomes `true`
 */
function checkNodes(
  root: unknown,
  fail: FailAt,
  rejectDuplicateKeys: boolean,
  normalizeBooleanKeys: boolean,
): void {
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
      stack.push({ node: item.value, depth: depth + 1 })
      if (!isScalar(item.key)) continue
      if (normalizeBooleanKeys && item.key.type === 'PLAIN' && typeof item.key.value === 'string')
        item.key.value = item.key.value
          .replace(YAML_TRUE_PATTERN, 'true')
          .replace(YAML_FALSE_PATTERN, 'false')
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

/** Translates the most common errors to the messages of go-yaml, which kubectl uses. */
function toGoYamlMessage({ code, message }: YAMLParseError): string {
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
      return 'did not find expected key'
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
