// Splits a program in Python into its words. Indentation becomes words of its own.

export interface Token {
  readonly is: 'name' | 'number' | 'text' | 'sign' | 'line' | 'indent' | 'dedent' | 'end'
  readonly text: string
  /** The letters before a text: `f`, `r`, `b`. */
  readonly prefix?: string
  readonly line: number
}

export class SyntaxProblem extends Error {
  readonly line: number

  constructor(message: string, line: number) {
    super(message)
    this.line = line
  }
}

const WORDS =
  /([ \t\f]+)|(#[^\n]*)|(\\\n)|(\n)|((?:[rRbBuUfF]{0,2})(?:"""|'''|"|'))|(0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][-+]?\d+)?)|([\p{L}_][\p{L}\p{N}_]*)|(\*\*=|\/\/=|>>=|<<=|\.\.\.|==|!=|<=|>=|->|:=|\+=|-=|\*=|\/=|%=|&=|\|=|\^=|@=|\*\*|\/\/|<<|>>|[-+*/%@&|^~<>()[\]{},:.;=])/uy

const TAB = 8

export function tokensOf(source: string): readonly Token[] {
  const text = `${source.replaceAll('\r\n', '\n')}\n`
  const tokens: Token[] = []
  const indents = [0]
  const pattern = new RegExp(WORDS)
  let line = 1
  let depth = 0
  let isStart = true
  for (let at = 0; at < text.length; ) {
    if (isStart && depth === 0) {
      const margin = /^[ \t\f]*/.exec(text.slice(at, at + 1_000))?.[0] ?? ''
      const rest = text.charAt(at + margin.length)
      if (rest !== '\n' && rest !== '#' && rest !== '') {
        const width = [...margin].reduce(
          (sum, sign) => (sign === '\t' ? sum - (sum % TAB) + TAB : sum + 1),
          0,
        )
        if (width > (indents.at(-1) ?? 0)) {
          indents.push(width)
          tokens.push({ is: 'indent', text: '', line })
        }
        while (width < (indents.at(-1) ?? 0)) {
          indents.pop()
          tokens.push({ is: 'dedent', text: '', line })
        }
        if (width !== indents.at(-1))
          throw new SyntaxProblem('unindent does not match any outer indentation level', line)
      }
      isStart = false
    }
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (found === null) throw new SyntaxProblem('invalid syntax', line)
    const [all, , , joined, end, quote, number, name, sign] = found
    at = pattern.lastIndex
    if (quote !== undefined) {
      const { content, after } = textFrom(text, at, quote, line)
      const prefix = quote.replace(/["']+$/, '').toLowerCase()
      tokens.push({ is: 'text', text: content, prefix, line })
      line += content.split('\n').length - 1
      at = after
    } else if (number !== undefined) tokens.push({ is: 'number', text: number.replaceAll('_', ''), line })
    else if (name !== undefined) tokens.push({ is: 'name', text: name, line })
    else if (sign !== undefined) {
      if ('([{'.includes(sign)) depth++
      else if (')]}'.includes(sign)) depth--
      tokens.push({ is: 'sign', text: sign, line })
    } else if (joined !== undefined) line++
    else if (end !== undefined) {
      if (depth === 0) {
        if (tokens.length > 0 && !['line', 'indent', 'dedent'].includes(tokens.at(-1)?.is ?? ''))
          tokens.push({ is: 'line', text: '', line })
        isStart = true
      }
      line++
    }
    if (all === '') throw new SyntaxProblem('invalid syntax', line)
  }
  for (const _more of indents.slice(1)) tokens.push({ is: 'dedent', text: '', line })
  return [...tokens, { is: 'end', text: '', line }]
}

/** The text up to its closing quotes, as it is written. */
function textFrom(
  text: string,
  start: number,
  quote: string,
  line: number,
): { readonly content: string; readonly after: number } {
  const mark = /["']+$/.exec(quote)?.[0] ?? '"'
  for (let at = start; at < text.length; at++) {
    const sign = text.charAt(at)
    if (sign === '\\') at++
    else if (text.startsWith(mark, at)) return { content: text.slice(start, at), after: at + mark.length }
    else if (sign === '\n' && mark.length === 1) break
  }
  throw new SyntaxProblem(
    `unterminated ${mark.length === 3 ? 'triple-quoted ' : ''}string literal (detected at line ${line})`,
    line,
  )
}

const ESCAPES: Readonly<Record<string, string>> = {
  ...{ n: '\n', t: '\t', r: '\r', '0': '\0', a: '\u0007', b: '\b', f: '\f', v: '\v', '\n': '' },
  ...{ '\\': '\\', "'": "'", '"': '"' },
}

/** A text with its escapes resolved. */
export const unescaped = (text: string): string =>
  text.replace(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{1,3})|([\s\S]))/g,
    (all, two?: string, four?: string, eight?: string, octal?: string, sign?: string) => {
      const code = two ?? four ?? eight
      if (code !== undefined) return String.fromCodePoint(Number.parseInt(code, 16))
      if (octal !== undefined) return String.fromCodePoint(Number.parseInt(octal, 8))
      return sign !== undefined && Object.hasOwn(ESCAPES, sign) ? (ESCAPES[sign] ?? '') : all
    },
  )
