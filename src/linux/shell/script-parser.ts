// Parses a script. Real shells parse one command at a time, so the commands before a syntax error are still
// returned and run.
import type { Statement, SyntaxNode } from 'unbash'
import { forEachChild, parse } from 'unbash'
import { ShellError } from './control-flow.ts'
import type { Source } from './source.ts'
import { lineAt } from './source.ts'
import type { ShellName } from './system.ts'

export class ShellSyntaxError extends ShellError {
  readonly line: number
  /** The offending line, which bash prints after an "unexpected token" error. */
  readonly sourceLine: string | undefined

  constructor(message: string, line: number, sourceLine?: string) {
    super(message)
    this.line = line
    this.sourceLine = sourceLine
  }
}

interface ParseResult {
  readonly statements: readonly Statement[]
  /** The syntax error, which is reported after the statements have run. */
  readonly syntaxError: ShellSyntaxError | null
}

export function parseScript(source: Source, dialect: ShellName): ParseResult {
  const { text } = source
  const script = parse(text)
  const bashism = dialect === 'bash' ? null : findBashism(script, dialect, text)
  const { errors = [] } = script
  // An unclosed construct is a more useful error than the next expected token.
  const error = errors.find(({ message }) => message.includes('to close')) ?? errors[0]
  if (error === undefined && bashism === null) return { statements: script.commands, syntaxError: null }
  const position = Math.min(error?.pos ?? Infinity, bashism?.pos ?? Infinity)
  const syntaxError =
    bashism !== null && bashism.pos <= position
      ? new ShellSyntaxError(formatUnexpected(dialect, bashism.token, ''), lineAt(source, bashism.pos))
      : toSyntaxError(source, dialect, error ?? { message: '', pos: 0 })
  return { statements: parseStatementsBefore(text, position), syntaxError }
}

/**
 * Parses the complete statements on the lines before `position`. Shells read one line at a time, or several
 * if a command spans lines.
 */
function parseStatementsBefore(text: string, position: number): readonly Statement[] {
  for (let end = text.lastIndexOf('\n', position - 1); end > 0; end = text.lastIndexOf('\n', end - 1)) {
    const script = parse(text.slice(0, end + 1))
    if (script.errors === undefined || script.errors.length === 0) return script.commands
  }
  return []
}

const CLOSING_DELIMITERS: Readonly<Record<string, string>> = {
  'double quote': '"',
  'single quote': "'",
  backtick: '`',
  parameter: '}',
  'command substitution': ')',
}

/** Returns the word or operator at `position`, or the control operator immediately before it. */
function tokenAt(text: string, position: number): string {
  const followsOperator = /[;&|]/.test(text.charAt(position - 1)) && !/^\s*[;&|]/.test(text.slice(position))
  const start = followsOperator ? position - 1 : position
  return /^\s*(;;|&&|\|\||\W|\w+)/.exec(text.slice(start))?.[1] ?? ''
}

/** Converts a parser error to the message and line number that the given shell would report. */
function toSyntaxError(
  source: Source,
  dialect: ShellName,
  error: { readonly message: string; readonly pos: number },
) {
  const { text } = source
  const { message, pos } = error
  const lastLine = lineAt(source, text.length)
  const [, kind = ''] = /^unterminated (.*)/.exec(message) ?? []
  if (kind !== '') {
    const closingDelimiter =
      Object.entries(CLOSING_DELIMITERS).find(([name]) => kind.includes(name))?.[1] ?? '"'
    if (dialect === 'bash')
      return new ShellSyntaxError(
        `unexpected EOF while looking for matching \`${closingDelimiter}'`,
        lineAt(source, pos),
      )
    if (closingDelimiter === ')' || closingDelimiter === '}')
      return new ShellSyntaxError(formatUnexpected(dialect, 'end of file', closingDelimiter), lastLine)
    const prefix = dialect === 'ash' ? 'syntax error: unterminated' : 'Syntax error: Unterminated'
    return new ShellSyntaxError(`${prefix} quoted string`, lastLine)
  }
  const [, expected = ''] = /^expected '([^']+)'/.exec(message) ?? []
  const [, unexpected = ''] = /unexpected token '([^']+)'/.exec(message) ?? []
  // `echo (a)` starts like a function definition, so the unexpected token is the word in parentheses.
  const [, parenthesized] = /^\)$/.test(unexpected) ? (/\(\s*(\w+)$/.exec(text.slice(0, pos)) ?? []) : []
  const reportedToken = parenthesized ?? unexpected
  const [, closingToken = ''] = /(?:^|[\s;])(fi|done|esac|[})]|;;)$/.exec(text.slice(0, pos).trimEnd()) ?? []
  const nextToken = /^expected (?:compound command|command|redirect target)/.test(message)
    ? tokenAt(text, pos)
    : ''
  const strayToken = expected !== '' && closingToken !== expected ? closingToken : ''
  const token = reportedToken + nextToken !== '' ? reportedToken + nextToken : strayToken
  const isAtEnd = token === '' && pos >= text.trimEnd().length
  if (isAtEnd) {
    const endLine = dialect === 'bash' && !text.endsWith('\n') ? lastLine + 1 : lastLine
    return new ShellSyntaxError(formatUnexpected(dialect, 'end of file', expected), endLine)
  }
  const word = token === '' ? (/([^\s;]+)\s*$/.exec(text.slice(0, pos))?.[1] ?? 'newline') : token
  const line = lineAt(source, pos)
  const sourceLine = text.split('\n')[line - source.line] ?? ''
  return new ShellSyntaxError(formatUnexpected(dialect, `"${word}"`, expected), line, sourceLine)
}

function formatUnexpected(dialect: ShellName, token: string, expected: string): string {
  if (dialect === 'bash')
    return token === 'end of file'
      ? 'syntax error: unexpected end of file'
      : `syntax error near unexpected token \`${token.slice(1, -1)}'`
  const expecting = expected === '' ? '' : ` (expecting "${expected}")`
  return dialect === 'ash'
    ? `syntax error: unexpected ${token}${expecting}`
    : `Syntax error: ${token} unexpected${expecting}`
}

interface Bashism {
  readonly pos: number
  /** The token as it appears in the error message. */
  readonly token: string
}

/**
 * Finds the first bash extension that `dialect` rejects. Both ash and dash reject arrays. Dash also rejects
 * the `function` keyword, `<<<` and `<( )`.
 */
function findBashism(node: SyntaxNode, dialect: ShellName, text: string): Bashism | null {
  if (node.type === 'ArrayValue') return { pos: node.pos, token: '"("' }
  if (node.type === 'Function' && dialect === 'dash' && text.startsWith('function', node.pos))
    return { pos: node.end - 1, token: '"}"' }
  if (node.type === 'HereString' && dialect === 'dash') return { pos: node.pos, token: 'redirection' }
  if (node.type === 'ProcessSubstitution' && dialect === 'dash') return { pos: node.pos, token: '"("' }
  let bashism: Bashism | null = null
  forEachChild(node, (child) => {
    if (bashism === null) bashism = findBashism(child, dialect, text)
  })
  return bashism
}
