// Parses a Go template and the templates that it defines. Models text/template/parse.
import { TemplateError } from '../../cluster/api/json-path/template-error.ts'
import type { TemplateSegment, Token } from './lexer.ts'
import { errorAt, lex } from './lexer.ts'
import type { Block, Command, Node, Operand, Pipe, Template } from './nodes.ts'
import { formatNode } from './nodes.ts'
import { GoInt } from './value.ts'

interface TokenCursor {
  readonly list: readonly Token[]
  index: number
}

interface ParserState {
  readonly file: string
  readonly text: string
  readonly actions: readonly TemplateSegment[]
  actionIndex: number
  /** The offset of the most recently read token. */
  lastPos: number
  /** The number of open blocks and parentheses. */
  depth: number
  /** The number of open ranges. */
  rangeDepth: number
  /** The variables that are declared at this point. */
  variables: string[]
  readonly isFunction: (name: string) => boolean
  readonly definedTemplates: Map<string, Template>
}

const MAX_DEPTH = 100

/**
 * Parses a file. Returns its top-level template, followed by the templates that it defines.
 * @throws {TemplateError} with a message that begins with the file and the line
 */
export function parseTemplates(
  file: string,
  text: string,
  isFunction: ParserState['isFunction'],
): readonly Template[] {
  let parser: ParserState | undefined
  try {
    parser = {
      file,
      text,
      actions: lex(text),
      actionIndex: 0,
      lastPos: 0,
      depth: 0,
      rangeDepth: 0,
      variables: ['$'],
      isFunction,
      definedTemplates: new Map(),
    }
    const nodes = parseNodes(parser)
    const [keyword] = parser.actions[parser.actionIndex]?.tokens ?? []
    if (keyword !== undefined) throw new TemplateError(`unexpected {{${keyword.text}}}`)
    return [{ name: file, file, text, nodes }, ...parser.definedTemplates.values()]
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    const { message } = parser === undefined ? error : errorAt(text, errorOffset(parser), error.message)
    throw new TemplateError(`template: ${file}:${message}`)
  }
}

const errorOffset = ({ actions, actionIndex, lastPos, text }: ParserState): number =>
  actionIndex >= actions.length ? text.length : Math.max(lastPos, actions[actionIndex]?.pos ?? 0)

const currentKeyword = ({ actions, actionIndex }: ParserState): string | undefined =>
  actions[actionIndex]?.tokens[0]?.text

/** Parses up to `{{end}}`, `{{else}}` or the end of the template. */
function parseNodes(parser: ParserState): readonly Node[] {
  const nodes: Node[] = []
  for (; parser.actionIndex < parser.actions.length; parser.actionIndex++) {
    const action = parser.actions[parser.actionIndex]
    if (action === undefined) break
    const { text, tokens: list, pos } = action
    if (text !== null) {
      nodes.push({ type: 'text', text, pos })
      continue
    }
    const keyword = list[0]?.text ?? ''
    if (keyword === 'end' && list.length > 1)
      throw new TemplateError(`unexpected ${formatToken(peekNonSpace({ list, index: 1 }))} in end`)
    if (keyword === 'end' || keyword === 'else') break
    const node = parseAction(parser, keyword, { list, index: 1 })
    if (node !== null) nodes.push(node)
  }
  return nodes
}

/** Returns null for `define`, which produces no output. */
function parseAction(parser: ParserState, keyword: string, tokens: TokenCursor): Node | null {
  const pos = tokens.list[0]?.pos ?? 0
  parser.lastPos = pos
  switch (keyword) {
    case 'if':
    case 'range':
    case 'with':
      return parseBlock(parser, tokens, keyword)
    case 'define':
      parseDefinition(parser, parseTemplateName(parser, tokens, 'define clause'), tokens, 'define clause')
      return null
    case 'block':
    case 'template': {
      const clause = `${keyword} clause`
      const namePos = tokens.list[2]?.pos ?? pos
      const name = parseTemplateName(parser, tokens, clause)
      const pipe = peekNonSpace(tokens) === undefined ? null : parseActionPipeline(parser, tokens, clause)
      if (keyword === 'block') {
        if (pipe === null) throw new TemplateError('missing value for block clause')
        parseDefinition(parser, name, tokens, clause)
      }
      return { type: 'template', name, pipe, pos: namePos }
    }
    case 'break':
    case 'continue':
      if (tokens.list.length > 1) break
      if (parser.rangeDepth === 0) throw new TemplateError(`{{${keyword}}} outside {{range}}`)
      return { type: keyword, pos }
  }
  tokens.index = 0
  return { type: 'output', pipe: parseActionPipeline(parser, tokens, 'command'), pos }
}

function parseTemplateName(parser: ParserState, tokens: TokenCursor, clause: string): string {
  const token = peekNonSpace(tokens)
  if (token === undefined || !/^["`]/.test(token.text))
    throw new TemplateError(`unexpected ${token === undefined ? '"}}"' : formatToken(token)} in ${clause}`)
  parser.lastPos = token.pos
  tokens.index++
  return token.text.startsWith('`') ? token.text.slice(1, -1) : unquote(token.text)
}

function parseDefinition(parser: ParserState, name: string, tokens: TokenCursor, clause: string): void {
  const next = peekNonSpace(tokens)
  if (next !== undefined) throw new TemplateError(`unexpected ${formatToken(next)} in ${clause}`)
  const { variables, rangeDepth, file, text } = parser
  parser.variables = ['$']
  parser.rangeDepth = 0
  parser.actionIndex++
  const nodes = parseNested(parser, () => parseNodes(parser))
  const keyword = currentKeyword(parser)
  if (keyword !== 'end')
    throw new TemplateError(
      keyword === undefined ? 'unexpected EOF' : `unexpected {{${keyword}}} in ${clause}`,
    )
  parser.variables = variables
  parser.rangeDepth = rangeDepth
  const isNew = !parser.definedTemplates.has(name)
  if (!isNew && !isEmptyTree(nodes) && !isEmptyTree(parser.definedTemplates.get(name)?.nodes ?? []))
    throw new TemplateError(`template: multiple definition of template ${JSON.stringify(name)}`)
  if (isNew || !isEmptyTree(nodes)) parser.definedTemplates.set(name, { name, file, text, nodes })
}

/**
 * True if the template contains only whitespace. An empty template never replaces an existing template with
 * the same name.
 */
export const isEmptyTree = (nodes: readonly Node[]): boolean =>
  nodes.every((node) => node.type === 'text' && node.text.trim() === '')

/** Parses a block up to its `{{end}}`, in a new variable scope. */
function parseBlock(parser: ParserState, tokens: TokenCursor, type: Block['type']): Block {
  return parseNested(parser, () => {
    const pos = tokens.list[tokens.index - 1]?.pos ?? 0
    const stackMark = parser.variables.length
    const pipe = parseActionPipeline(parser, tokens, type)
    parser.actionIndex++
    if (type === 'range') parser.rangeDepth++
    const body = parseNodes(parser)
    if (type === 'range') parser.rangeDepth--
    const elseBody = parseElse(parser, type)
    parser.variables.length = stackMark
    return { type, pipe, body, elseBody, pos }
  })
}

function parseElse(parser: ParserState, type: Block['type']): readonly Node[] {
  const closingTokens = parser.actions[parser.actionIndex]?.tokens
  if (closingTokens === undefined) throw new TemplateError('unexpected EOF')
  if (closingTokens[0]?.text === 'end') return []
  // In `else if` and `else with`, the keyword follows `else` and a space token.
  const next = closingTokens[2]?.text
  if (next === type && type !== 'range') return [parseBlock(parser, { list: closingTokens, index: 3 }, type)]
  if (closingTokens.length > 1)
    throw new TemplateError(`unexpected ${formatToken(closingTokens[2] ?? closingTokens[0])} in else`)
  parser.actionIndex++
  const nodes = parseNodes(parser)
  const keyword = currentKeyword(parser)
  if (keyword !== 'end')
    throw new TemplateError(keyword === undefined ? 'unexpected EOF' : `expected end; found {{${keyword}}}`)
  return nodes
}

function parseNested<T>(parser: ParserState, parse: () => T): T {
  if (++parser.depth > MAX_DEPTH) throw new TemplateError('max expression depth exceeded')
  const parsed = parse()
  parser.depth--
  return parsed
}

function peekNonSpace(tokens: TokenCursor): Token | undefined {
  while (tokens.list[tokens.index]?.text === ' ') tokens.index++
  const token = tokens.list[tokens.index]
  if (token?.problem !== undefined) throw new TemplateError(token.problem)
  return token?.text === '' ? undefined : token
}

/** Parses the rest of an action. */
function parseActionPipeline(parser: ParserState, tokens: TokenCursor, context: string): Pipe {
  if (peekNonSpace(tokens) === undefined) throw new TemplateError(`missing value for ${context}`)
  const pipe = parsePipe(parser, tokens, context)
  if (peekNonSpace(tokens) !== undefined) throw new TemplateError('unexpected right paren')
  return pipe
}

function parsePipe(parser: ParserState, tokens: TokenCursor, pipeContext: string): Pipe {
  const pos = peekNonSpace(tokens)?.pos ?? parser.lastPos
  const { names, isAssign } = parseDeclarations(tokens, pipeContext)
  const commands: Command[] = []
  let operands: Operand[] = []
  let start = peekNonSpace(tokens)?.pos ?? pos
  const finishCommand = (): void => {
    if (operands.length > 0) commands.push({ type: 'command', operands, pos: start })
    else if (commands.length === 0) throw new TemplateError(`missing value for ${pipeContext}`)
    operands = []
  }
  for (
    let token = peekNonSpace(tokens);
    token !== undefined && token.text !== ')';
    token = peekNonSpace(tokens)
  ) {
    const operandContext = operands.length === 0 ? pipeContext : 'operand'
    if (token.text === '|') {
      if (operands.length === 0) throw new TemplateError(`unexpected "|" in ${operandContext}`)
      tokens.index++
      finishCommand()
      start = peekNonSpace(tokens)?.pos ?? start
      continue
    }
    operands.push(parseOperand(parser, tokens, operandContext))
    const next = tokens.list[tokens.index]
    if (next !== undefined && !/^[ |)]?$/.test(next.text))
      throw new TemplateError(`unexpected ${formatToken(next)} in operand`)
  }
  finishCommand()
  for (const [index, command] of commands.entries()) {
    const [first] = command.operands
    if (index > 0 && first !== undefined && ['value', 'dot', 'nil'].includes(first.type))
      throw new TemplateError(`non executable command in pipeline stage ${index + 1}`)
  }
  if (!isAssign) parser.variables.push(...names)
  return { type: 'pipe', names, isAssign, commands, pos }
}

/** Parses `$a :=`, `$a =` or `$i, $e :=`, which have at most seven tokens. */
function parseDeclarations(tokens: TokenCursor, context: string): Pick<Pipe, 'names' | 'isAssign'> {
  const lookahead = tokens.list
    .slice(tokens.index, tokens.index + 7)
    .map(({ text }) => text)
    .filter((token) => token !== ' ')
  const [first = '', comma, second = ''] = lookahead
  const names = comma === ',' ? [first, second] : [first]
  const operator = lookahead[comma === ',' ? 3 : 1]
  if (!names.every((name) => name.startsWith('$'))) return { names: [], isAssign: false }
  if (comma === ',' && context !== 'range') throw new TemplateError(`too many declarations in ${context}`)
  if (operator !== ':=' && operator !== '=') return { names: [], isAssign: false }
  while (tokens.list[tokens.index]?.text !== operator) tokens.index++
  tokens.index++
  return { names, isAssign: operator === '=' }
}

function checkVariable({ variables }: ParserState, name: string): void {
  if (!variables.includes(name)) throw new TemplateError(`undefined variable "${name}"`)
}

const isField = (token: Token | undefined): token is Token =>
  token !== undefined && /^\.[^\d]/.test(token.text)

/** As in Go, the position of a chain such as `.a.b` is that of its second element. */
function parseOperand(parser: ParserState, tokens: TokenCursor, context: string): Operand {
  const first = tokens.list[tokens.index]
  const isDotField = isField(first)
  const receiver: Operand = isDotField ? { type: 'dot', pos: first.pos } : parseTerm(parser, tokens, context)
  const names: string[] = []
  let pos = receiver.pos
  for (let next = tokens.list[tokens.index]; isField(next); next = tokens.list[++tokens.index]) {
    const isSecondElement = names.length === (isDotField ? 1 : 0)
    if (isSecondElement) pos = next.pos
    names.push(next.text.slice(1))
  }
  if (names.length === 0) return receiver
  if (!isDotField && ['value', 'nil', 'dot'].includes(receiver.type))
    throw new TemplateError(`unexpected . after term ${JSON.stringify(formatNode(receiver))}`)
  return { type: 'fields', receiver, names, pos }
}

const KEYWORDS = /^(?:\.|block|break|continue|define|else|end|if|range|nil|template|with)$/

const formatToken = (token: Token | undefined): string => {
  const text = token?.text ?? ''
  if (KEYWORDS.test(text)) return `<${text}>`
  return text.length > 10 ? `${JSON.stringify(text.slice(0, 10))}...` : JSON.stringify(text)
}

function parseTerm(parser: ParserState, tokens: TokenCursor, context: string): Operand {
  const token = tokens.list[tokens.index++] ?? { text: '', pos: parser.lastPos }
  const { text, pos } = token
  parser.lastPos = pos
  if (text === '(') {
    const pipe = parseNested(parser, () => parsePipe(parser, tokens, 'parenthesized pipeline'))
    if (tokens.list[tokens.index++]?.text !== ')') throw new TemplateError('unclosed left paren')
    return pipe
  }
  if (text === '.') return { type: 'dot', pos }
  if (text.startsWith('$')) {
    checkVariable(parser, text)
    return { type: 'variable', name: text, pos }
  }
  const value = parseConstant(text)
  if (value !== undefined) return { type: 'value', value, text, pos }
  if (text === 'nil') return { type: 'nil', pos }
  if (!/^[\p{L}_]/u.test(text)) throw new TemplateError(`unexpected ${formatToken(token)} in ${context}`)
  if (!parser.isFunction(text)) throw new TemplateError(`function "${text}" not defined`)
  return { type: 'function', name: text, pos }
}

function parseConstant(text: string): string | boolean | number | GoInt | undefined {
  if (text.startsWith('`')) return text.slice(1, -1)
  if (text.startsWith('"')) return unquote(text)
  if (text.startsWith("'")) {
    const characters = [...unquote(text)]
    if (characters.length !== 1) throw new TemplateError(`malformed character constant: ${text}`)
    return new GoInt(characters[0]?.codePointAt(0) ?? 0)
  }
  if (text === 'true' || text === 'false') return text === 'true'
  return /^[+-]?\.?\d/.test(text) ? parseNumber(text) : undefined
}

/** Parses a Go number literal: `010` is octal, `1.0` is a float, and `0x1p10` is a hexadecimal float. */
function parseNumber(text: string): number | GoInt {
  const [, sign = '', digits = ''] = /^([+-]?)(.*)$/.exec(text.replaceAll('_', '')) ?? []
  const [mantissa = '', power] = /^0x/i.test(digits) ? digits.split(/p/i) : [digits]
  const value = Number(mantissa.replace(/^0(?=[0-7]+$)/, '0o')) * 2 ** Number(power ?? 0)
  if (Number.isNaN(value)) throw new TemplateError(`bad number syntax: "${text}"`)
  const result = sign === '-' ? -value : value
  const isFloat = power !== undefined || (!/^0x/i.test(digits) && /[.eE]/.test(digits))
  if (isFloat) return result
  return new GoInt(result)
}

const ESCAPE_SEQUENCE = /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{3})|(.))/g
const CONTROL_CHARACTERS: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

const unquote = (token: string): string =>
  token
    .slice(1, -1)
    .replace(
      ESCAPE_SEQUENCE,
      (_match, hex2?: string, hex4?: string, hex8?: string, octal?: string, char = '') => {
        const hex = hex2 ?? hex4 ?? hex8
        if (hex !== undefined) return String.fromCodePoint(Number.parseInt(hex, 16))
        if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8))
        return CONTROL_CHARACTERS[char] ?? char
      },
    )
