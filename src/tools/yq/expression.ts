// The expressions of yq: `.spec.ports[0].port`, `select(.kind == "Service")`. Models the lexer and the parser of mikefarah/yq 4, whose operators
// bind in an order of their own: `.a == 1 and .b | length` is `.a == 1 and (.b | length)`.

export interface Expression {
  readonly name: string
  /** The text of a path, a variable or a value. */
  readonly text: string
  /** The type of a value, as YAML names it: `!!str`. */
  readonly tag?: string
  readonly left?: Expression
  readonly right?: Expression
}

export class ExpressionError extends Error {}

interface Operation {
  readonly kind: 'operation'
  readonly name: string
  readonly text: string
  readonly tag?: string
  /** The number of its operands: one follows it, and the second one stands before it. */
  readonly takes: 0 | 1 | 2
  readonly binds: number
  /** True if a path right after it belongs to its result: `select(.a).b`. */
  readonly isFollowed: boolean
}

type Token = Operation | { readonly kind: 'open' | 'close'; readonly sign: string }

const operation = (
  name: string,
  takes: 0 | 1 | 2,
  binds: number,
  more: Partial<Operation> = {},
): Operation => ({
  ...{ kind: 'operation', name, text: name, takes, binds, isFollowed: false },
  ...more,
})

/** Operators between two expressions. A larger number binds closer. */
const BETWEEN: Readonly<Record<string, number>> = {
  ...{ or: 20, and: 20, ',': 10, ';': 10, '|': 30, ':': 15, as: 40, ireduce: 35, reduce: 35 },
  ...{ '=': 40, '|=': 40, '+=': 40, '-=': 40, '*=': 42, '//=': 42 },
  ...{ '==': 40, '!=': 40, '<': 40, '>': 40, '<=': 40, '>=': 40 },
  ...{ '+': 42, '-': 42, '*': 42, '/': 42, '%': 42, '//': 42, pipe: 45, traverse: 50 },
}

/** Functions with an argument. */
const WITH_ARGUMENT: ReadonlySet<string> = new Set(
  [
    'select has map map_values filter pick omit contains any_c all_c join split sub match test capture del with with_entries',
    'sort_by unique_by group_by sort_keys first eval error load',
  ].flatMap((names) => names.split(' ')),
)

const PLAIN: ReadonlySet<string> = new Set(
  [
    'length keys key path parent to_entries from_entries sort unique reverse flatten not any all min max tag kind style',
    'upcase downcase trim to_string to_number to_json to_yaml from_json from_yaml @json @base64 @base64d @csv @tsv',
    'document_index file_index filename empty line_comment head_comment foot_comment comments',
  ].flatMap((names) => names.split(' ')),
)

/** Other spellings of the same functions. */
const SPELLINGS: Readonly<Record<string, string>> = {
  ...{ toEntries: 'to_entries', fromEntries: 'from_entries', withEntries: 'with_entries' },
  ...{ sortBy: 'sort_by', groupBy: 'group_by', uniqueBy: 'unique_by', sortKeys: 'sort_keys' },
  ...{ lineComment: 'line_comment', headComment: 'head_comment', footComment: 'foot_comment' },
  ...{ ascii_upcase: 'upcase', ascii_downcase: 'downcase', tostring: 'to_string', tonumber: 'to_number' },
  ...{ tojson: 'to_json', fromjson: 'from_json', '@jsond': 'from_json', mapValues: 'map_values' },
  ...{ toyaml: 'to_yaml', '@yaml': 'to_yaml', fromyaml: 'from_yaml', '@yamld': 'from_yaml', type: 'tag' },
  ...{ fileIndex: 'file_index', fi: 'file_index', documentIndex: 'document_index', di: 'document_index' },
}

const LEXEMES =
  /\s*(?:#.*|(\.\.\.|\.\.)|(\.\[)|\."([^"]+)"\??|\.([^\s;}{:[\],|.()=!"]+?)\??(?=[\s;}{:[\],|.()=!"]|$)|"((?:[^"\\]|\\.)*)"|(-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?|0[xX][\da-fA-F]+)|\$([\w-]+)|((?:str)?env\([^)]*\))|(@?[a-zA-Z]\w*)|(==|!=|<=|>=|\|=|\+=|-=|\*=|\/\/=|\/\/|[|,;:=<>+\-*/%~])|([([{])|([)\]}])\??|(\.))/y

function* lexemes(text: string): Generator<Token> {
  const pattern = new RegExp(LEXEMES)
  let at = 0
  const end = text.trimEnd().length
  while (at < end) {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (found === null)
      throw new ExpressionError(`1:${at + 1}: invalid input text ${JSON.stringify(text.slice(at))}`)
    at = pattern.lastIndex
    const [, all, index, quoted, path, written, number, variable, outside, word, sign, open, close, self] =
      found
    if (all !== undefined) yield operation(all, 0, 50)
    else if (index !== undefined) yield { kind: 'open', sign: '.[' }
    else if (quoted !== undefined || path !== undefined)
      yield operation('path', 0, 55, { text: quoted ?? path ?? '', isFollowed: true })
    else if (written !== undefined) yield value(unescaped(written), '!!str')
    else if (number !== undefined) yield value(number, /^-?\d+$|^0x/i.test(number) ? '!!int' : '!!float')
    else if (variable !== undefined) yield operation('variable', 0, 55, { text: variable, isFollowed: true })
    else if (outside !== undefined) {
      const [name = '', text = ''] = outside.slice(0, -1).split('(')
      yield operation(name, 0, 52, { text, isFollowed: true })
    } else if (word !== undefined) yield wordToken(word, text, at - word.length)
    else if (sign === '~') yield value('null', '!!null')
    else if (sign !== undefined) yield operation(sign, 2, BETWEEN[sign] ?? 0)
    else if (open !== undefined) yield { kind: 'open', sign: open }
    else if (close !== undefined) yield { kind: 'close', sign: close }
    else if (self !== undefined) yield operation('self', 0, 55)
  }
}

const value = (text: string, tag: string): Operation => operation('value', 0, 50, { text, tag })

const unescaped = (text: string): string =>
  text.replace(/\\(["\\nt])/g, (_written, sign: string) => (sign === 'n' ? '\n' : sign === 't' ? '\t' : sign))

function wordToken(written: string, text: string, at: number): Operation {
  const word = Object.hasOwn(SPELLINGS, written) ? (SPELLINGS[written] ?? written) : written
  if (/^(?:true|false)$/i.test(word)) return value(word.toLowerCase(), '!!bool')
  if (/^null$/i.test(word)) return value('null', '!!null')
  if (Object.hasOwn(BETWEEN, word)) return operation(word, 2, BETWEEN[word] ?? 0)
  // `first` alone is the first element, and with an expression the first that it selects.
  const hasArgument = /^\s*\(/.test(text.slice(at + written.length))
  if (WITH_ARGUMENT.has(word) && hasArgument)
    return operation(word, 1, word === 'del' ? 40 : 52, { isFollowed: true })
  if (hasArgument && /^(?:flatten|to_json|to_yaml|parent)$/.test(word))
    return operation(word, 1, 52, { isFollowed: true })
  if (PLAIN.has(word) || word === 'first') return operation(word, 0, 52, { isFollowed: true })
  throw new ExpressionError(`1:${at + 1}: invalid input text ${JSON.stringify(text.slice(at))}`)
}

const ATTRIBUTES = ['style', 'tag', 'line_comment', 'head_comment', 'foot_comment', 'comments']

const isAttribute = (token: Token | undefined): token is Operation =>
  token?.kind === 'operation' && ATTRIBUTES.includes(token.name)
const isAssignment = (token: Token | undefined): boolean =>
  token?.kind === 'operation' && (token.name === '=' || token.name === '|=')

const isPath = (token: Token | undefined): boolean =>
  token !== undefined && (token.kind === 'operation' ? token.name === 'path' : token.sign === '.[')

/** Adds the operators that nobody writes: `.a.b` is a path after another, `.a[0]` takes an element of it. */
function spelledOut(tokens: readonly Token[]): readonly Token[] {
  const result: Token[] = []
  const open: string[] = []
  for (const [at, token] of tokens.entries()) {
    const next = tokens[at + 1]
    const before = tokens[at - 1]
    // `.a style="double"` sets something beside the value.
    if (isAttribute(before) && isAssignment(token)) continue
    if (isAttribute(token) && isAssignment(next)) {
      result.push(operation('set', 2, 40, { text: token.name }))
      continue
    }
    if (token.kind === 'open') {
      open.push(token.sign)
      if (token.sign === '.[') {
        result.push(operation('self', 0, 55), operation('traverse', 2, BETWEEN.traverse ?? 0), {
          kind: 'open',
          sign: '[',
        })
      } else result.push(token)
      if (next?.kind === 'close' && token.sign !== '(') result.push(operation('empty', 0, 50))
      continue
    }
    if (token.kind === 'operation' && token.name === ':' && open.at(-1) !== '{') {
      // A slice may leave out its beginning or its end.
      if (before?.kind === 'open') result.push(value('0', '!!int'))
      result.push(operation('slice', 2, 15))
      if (next?.kind === 'close') result.push(value('', '!!null'))
      continue
    }
    result.push(token)
    if (token.kind === 'close') open.pop()
    const isFollowed = token.kind === 'operation' ? token.isFollowed : token.kind === 'close'
    if (!isFollowed) continue
    if (isPath(next)) result.push(operation('pipe', 2, BETWEEN.pipe ?? 0))
    else if (next?.kind === 'open' && next.sign === '[')
      result.push(operation('traverse', 2, BETWEEN.traverse ?? 0))
  }
  return result
}

const PARTNERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' }

/** Expressions inside each other. */
const MOST_DEPTH = 200

/** @throws ExpressionError */
export function parseExpression(text: string): Expression {
  if (text.trim() === '') return { name: 'self', text: '.' }
  const ready: { readonly tree: Expression; readonly depth: number }[] = []
  const waiting: Token[] = [{ kind: 'open', sign: '(' }]
  const finish = ({ name, text: own, tag, takes }: Operation): void => {
    const right = takes > 0 ? ready.pop() : undefined
    const left = takes > 1 ? ready.pop() : undefined
    if ((takes > 0 && right === undefined) || (takes > 1 && left === undefined))
      throw new ExpressionError(`'${name}' expects ${takes} args but there is ${takes - 1}`)
    const depth = 1 + Math.max(right?.depth ?? 0, left?.depth ?? 0)
    if (depth > MOST_DEPTH) throw new ExpressionError('the expression is nested too deeply')
    const parts = {
      ...(left === undefined ? {} : { left: left.tree }),
      ...(right === undefined ? {} : { right: right.tree }),
    }
    ready.push({ tree: { name, text: own, ...(tag === undefined ? {} : { tag }), ...parts }, depth })
  }
  for (const token of [...spelledOut([...lexemes(text)]), { kind: 'close', sign: ')' } as const]) {
    if (token.kind === 'open') {
      waiting.push(token)
      continue
    }
    for (let last = waiting.at(-1); last?.kind === 'operation'; last = waiting.at(-1)) {
      if (token.kind === 'operation' && last.binds <= token.binds) break
      waiting.pop()
      finish(last)
    }
    if (token.kind === 'operation') {
      waiting.push(token)
      continue
    }
    const opener = waiting.pop()
    if (opener?.kind !== 'open' || PARTNERS[opener.sign] !== token.sign)
      throw new ExpressionError('bad expression, got close brackets without matching opening bracket')
    if (opener.sign !== '(') finish(operation(opener.sign === '[' ? 'collect' : 'object', 1, 50))
  }
  const [result, ...others] = ready
  if (waiting.length > 0) throw new ExpressionError('bad expression, please check expression syntax')
  if (result === undefined || others.length > 0)
    throw new ExpressionError('bad expression, please check expression syntax')
  return result.tree
}
