// The builtins that inspect or affect command lookup: `type`, `command`, `builtin`, `hash`, `alias` and
// `unalias`.
import type { Task } from '../../../simulator/task.ts'
import { formatFunction } from '../format-command.ts'
import { ALSO_BUILT_IN, DEFAULT_PATH, findProgram } from '../path-lookup.ts'
import type { ShellContext } from '../shell-context.ts'
import { step } from '../system.ts'
import { singleQuote } from '../words/quoting.ts'
import type { Builtins } from './builtin.ts'
import { failBuiltin, print } from './builtin.ts'

const KEYWORDS: ReadonlySet<string> = new Set([
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'case',
  'esac',
  'for',
  'select',
  'while',
  'until',
  'do',
  'done',
  'in',
  'function',
  'time',
  '{',
  '}',
  '!',
  '[[',
  ']]',
  'coproc',
])

type CommandMatch =
  | { readonly kind: 'function' | 'keyword' | 'builtin' }
  | { readonly kind: 'file'; readonly path: string }

function* lookUpCommand(
  shell: ShellContext,
  name: string,
  builtins: Builtins,
): Task<readonly CommandMatch[]> {
  const matches: CommandMatch[] = []
  if (KEYWORDS.has(name)) matches.push({ kind: 'keyword' })
  if (shell.functions.has(name)) matches.push({ kind: 'function' })
  if (Object.hasOwn(builtins, name) || ALSO_BUILT_IN.has(name)) matches.push({ kind: 'builtin' })
  const prefixes = name.includes('/')
    ? ['']
    : (shell.get('PATH') ?? DEFAULT_PATH).split(':').map((entry) => `${entry}/`)
  const { directory } = shell
  const paths = yield* step(({ files }) =>
    prefixes
      .map((prefix) => prefix + name)
      .filter((path) => ['program', 'script'].includes(findProgram(files, path, '', directory).kind)),
  )
  return [...matches, ...paths.map((path) => ({ kind: 'file', path }) as const)]
}

function describeMatch(shell: ShellContext, name: string, match: CommandMatch): string {
  if (match.kind === 'file') return `${name} is ${match.path}\n`
  const source = shell.functions.get(name)
  if (match.kind === 'function') {
    if (shell.dialect === 'dash') return `${name} is a shell function\n`
    const text = shell.dialect === 'bash' && source !== undefined ? `${formatFunction(name, source)}\n` : ''
    return `${name} is a function\n${text}`
  }
  return `${name} is a shell ${match.kind}\n`
}

const createTypeBuiltin =
  (getBuiltins: () => Builtins) =>
  (shell: ShellContext, args: readonly string[]): Task<number> =>
    describeCommands(shell, args, getBuiltins(), 'type')

function* describeCommands(
  shell: ShellContext,
  args: readonly string[],
  builtins: Builtins,
  builtinName: string,
): Task<number> {
  const flags = args.filter((word) => /^-[atpPf]+$/.test(word)).join('')
  let missingCount = 0
  for (const name of args.filter((word) => !/^-[atpPf]+$/.test(word))) {
    const allMatches = yield* lookUpCommand(shell, name, builtins)
    const matches = flags.includes('P') ? allMatches.filter(({ kind }) => kind === 'file') : allMatches
    if (matches.length === 0) {
      missingCount++
      if (flags !== '' && flags !== 'a') continue
      if (shell.dialect === 'bash') yield* failBuiltin(shell, `${builtinName}: ${name}: not found`)
      else yield* print(shell, `${name}: not found\n`)
    }
    for (const match of flags.includes('a') ? matches : matches.slice(0, 1)) {
      if (flags.includes('t')) yield* print(shell, `${match.kind}\n`)
      else if (/p/i.test(flags)) yield* print(shell, match.kind === 'file' ? `${match.path}\n` : '')
      else yield* print(shell, describeMatch(shell, name, match))
    }
  }
  if (missingCount === 0) return 0
  return shell.dialect === 'bash' ? 1 : 127
}

const createCommandBuiltin = (getBuiltins: () => Builtins) =>
  function* (shell: ShellContext, args: readonly string[]): Task<number> {
    const [option = '', ...names] = args
    if (option === '-V') return yield* describeCommands(shell, names, getBuiltins(), 'command')
    if (option === '-v') {
      let status = 0
      for (const name of names) {
        const [first] = yield* lookUpCommand(shell, name, getBuiltins())
        if (first === undefined) status = shell.dialect === 'bash' ? 1 : 127
        else yield* print(shell, `${first.kind === 'file' ? first.path : name}\n`)
      }
      return status
    }
    const words = option === '-p' || option === '--' ? names : args
    if (words.length > 0) yield* shell.runWithoutFunctions(words)
    return words.length > 0 ? shell.status : 0
  }

/**
 * Implements an alias as a function that forwards its arguments. Non-interactive bash ignores aliases unless
 * `expand_aliases` is set.
 */
function* alias(shell: ShellContext, args: readonly string[]): Task<number> {
  const aliasesDisabled =
    shell.dialect === 'bash' && !shell.isInteractive && !shell.settings.has('expand_aliases')
  for (const word of args) {
    const equals = word.indexOf('=')
    if (equals > 0) {
      const [name, text] = [word.slice(0, equals), word.slice(equals + 1)]
      if (!aliasesDisabled) yield* shell.runScript(`${name}() { ${text} "$@"; }`)
    } else if (!shell.functions.has(word)) return yield* failBuiltin(shell, `alias: ${word}: not found`)
    else yield* print(shell, `alias ${word}=${singleQuote(getAliasValue(shell, word))}\n`)
  }
  return 0
}

const getAliasValue = (shell: ShellContext, name: string): string =>
  /\{ (.*) "\$@"; \}$/s.exec(shell.functions.get(name)?.text ?? '')?.[1] ?? ''

/** @param getBuiltins Returns the table of all builtins, including these. */
export const createLookupBuiltins = (getBuiltins: () => Builtins): Builtins => ({
  type: createTypeBuiltin(getBuiltins),
  command: createCommandBuiltin(getBuiltins),
  *builtin(shell, args) {
    const name = args[0] ?? ''
    if (!Object.hasOwn(getBuiltins(), name) && !ALSO_BUILT_IN.has(name))
      return yield* failBuiltin(shell, `builtin: ${args[0]}: not a shell builtin`)
    yield* shell.runWithoutFunctions(args)
    return shell.status
  },
  hash: () => 0,
  alias,
  unalias(shell, args) {
    for (const name of args) shell.functions.delete(name)
    return 0
  },
})
