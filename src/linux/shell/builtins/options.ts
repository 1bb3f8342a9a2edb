// The `set`, `shopt` and `getopts` builtins. `umask` and `ulimit` are stubs that only print fixed values.
import type { Task } from '../../../simulator/task.ts'
import { LONG_OPTIONS, normalizeOptionName } from '../conditions/test-expression.ts'
import { ShellError } from '../control-flow.ts'
import type { ShellContext } from '../shell-context.ts'
import { quoteIfNeeded, singleQuote } from '../words/quoting.ts'
import { setReference } from '../words/references.ts'
import type { Builtins } from './builtin.ts'
import { failBuiltin, print } from './builtin.ts'

/**
 * All `set -o` names: those in `LONG_OPTIONS`, plus options that have no letter or no effect in the
 * simulation.
 */
const OPTION_NAMES: readonly string[] = [
  ...Object.keys(LONG_OPTIONS),
  'emacs',
  'histexpand',
  'history',
  'ignoreeof',
  'interactive-comments',
  'keyword',
  'nolog',
  'onecmd',
  'physical',
  'pipefail',
  'posix',
  'privileged',
  'vi',
].sort()
const ALWAYS_ENABLED: ReadonlySet<string> = new Set(['braceexpand', 'hashall', 'interactive-comments'])
/** Options that neither dash nor BusyBox supports. Dash also lacks `pipefail`. */
const BASH_ONLY_OPTIONS: ReadonlySet<string> = new Set([
  'errtrace',
  'functrace',
  'posix',
  'braceexpand',
  'hashall',
  'physical',
  'history',
])

const isEnabled = (shell: ShellContext, name: string): boolean =>
  ALWAYS_ENABLED.has(name) || shell.options.has(normalizeOptionName(name))

function isSupported({ dialect }: ShellContext, name: string): boolean {
  if (!OPTION_NAMES.includes(name)) return false
  if (dialect === 'dash' && name === 'pipefail') return false
  return dialect === 'bash' || !BASH_ONLY_OPTIONS.has(name)
}

function* set(shell: ShellContext, args: readonly string[]): Task<number> {
  if (args.length === 0) {
    const quote = shell.dialect === 'bash' ? quoteIfNeeded : singleQuote
    const names = shell.variables.names().filter((name) => shell.get(name) !== undefined)
    yield* print(shell, names.map((name) => `${name}=${quote(shell.get(name) ?? '')}\n`).join(''))
    return 0
  }
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? ''
    if (arg === '--' || arg === '-' || !/^[-+]/.test(arg)) {
      const isTrailingHyphen = arg === '-' && i === args.length - 1
      if (!isTrailingHyphen) shell.parameters = args.slice(arg.startsWith('-') ? i + 1 : i)
      return 0
    }
    const applyOption = (name: string): void => {
      if (arg.startsWith('-')) shell.options.add(name)
      else shell.options.delete(name)
    }
    for (const letter of arg.slice(1)) {
      if (letter !== 'o') {
        if (!/[abefhkmnptuvxBCEHPT]/.test(letter))
          return yield* rejectOption(shell, `${arg.charAt(0)}${letter}`)
        applyOption(letter)
        continue
      }
      const name = args[++i]
      if (name === undefined) return yield* printOptions(shell, arg.startsWith('+'))
      if (!isSupported(shell, name)) return yield* rejectOption(shell, `${arg.charAt(0)}o ${name}`)
      applyOption(normalizeOptionName(name))
    }
  }
  return 0
}

function* rejectOption(shell: ShellContext, option: string): Task<number> {
  if (shell.dialect === 'dash') throw new ShellError(`set: Illegal option ${option}`)
  if (shell.dialect === 'ash') throw new ShellError(`set: illegal option ${option}`)
  if (option.includes(' '))
    return yield* failBuiltin(shell, `set: ${option.slice(3)}: invalid option name`, 2)
  yield* failBuiltin(shell, `set: ${option}: invalid option`)
  yield* shell.streams.stderr.write(
    'set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n',
  )
  return 2
}

function* printOptions(shell: ShellContext, asCommands: boolean): Task<number> {
  const rows = OPTION_NAMES.filter((name) => isSupported(shell, name)).map((name) => {
    if (asCommands) return `set ${isEnabled(shell, name) ? '-' : '+'}o ${name}\n`
    return `${name.padEnd(15)}\t${isEnabled(shell, name) ? 'on' : 'off'}\n`
  })
  yield* print(shell, rows.join(''))
  return 0
}

const SHOPT_NAMES: ReadonlySet<string> = new Set([
  'dotglob',
  'expand_aliases',
  'extglob',
  'failglob',
  'globstar',
  'inherit_errexit',
  'lastpipe',
  'nocaseglob',
  'nocasematch',
  'nullglob',
  'xpg_echo',
  'checkwinsize',
  'histappend',
  'sourcepath',
  'autocd',
  'cdspell',
  'cmdhist',
  'extdebug',
  'huponexit',
  'login_shell',
  'progcomp',
  'promptvars',
  'execfail',
  'globasciiranges',
  'interactive_comments',
  'localvar_inherit',
  'shift_verbose',
])

/** `-s` enables options and `-u` disables them. With `-q` or no flag, `shopt` queries them. */
function* shopt(shell: ShellContext, args: readonly string[]): Task<number> {
  const flags = args.filter((arg) => arg.startsWith('-')).join('')
  const names = args.filter((arg) => !arg.startsWith('-'))
  if (flags.includes('o')) {
    const sign = flags.includes('s') ? '-o' : '+o'
    if (/[su]/.test(flags))
      return yield* set(
        shell,
        names.flatMap((name) => [sign, name]),
      )
    return names.every((name) => isEnabled(shell, name)) ? 0 : 1
  }
  const invalidName = names.find((name) => !SHOPT_NAMES.has(name))
  if (invalidName !== undefined)
    return yield* failBuiltin(shell, `shopt: ${invalidName}: invalid shell option name`)
  if (flags.includes('s') && names.length > 0) for (const name of names) shell.settings.add(name)
  else if (flags.includes('u') && names.length > 0) for (const name of names) shell.settings.delete(name)
  else {
    const candidates = names.length > 0 ? names : [...SHOPT_NAMES].sort()
    const listedNames = candidates.filter(
      (name) => names.length > 0 || flags === '' || shell.settings.has(name) === flags.includes('s'),
    )
    if (!flags.includes('q'))
      yield* print(
        shell,
        listedNames
          .map((name) => `${name.padEnd(15)}\t${shell.settings.has(name) ? 'on' : 'off'}\n`)
          .join(''),
      )
    return names.every((name) => shell.settings.has(name)) ? 0 : 1
  }
  return 0
}

/**
 * The hidden variable that stores the offset within a group such as `-abc` between `getopts` calls. The `[`
 * makes the name unusable in scripts.
 */
const OFFSET_VARIABLE = '[place'

function* getopts(shell: ShellContext, args: readonly string[]): Task<number> {
  const [optstring = '', name = '', ...explicitArgs] = args
  const argv = args.length > 2 ? explicitArgs : shell.parameters
  const isSilent = optstring.startsWith(':')
  let index = Number(shell.get('OPTIND') ?? 1) || 1
  const [savedOffset = '0', savedIndex = '0'] = (shell.variables.get(OFFSET_VARIABLE) ?? '').split(' ')
  let offset = Number(savedIndex) === index ? Number(savedOffset) : 0
  const arg = argv[index - 1]
  const setResult = function* (letter: string, value: string | undefined, exitCode = 0): Task<number> {
    shell.variables.set('OPTIND', String(index))
    shell.variables.set(OFFSET_VARIABLE, `${offset} ${index}`)
    if (value === undefined) shell.variables.unset('OPTARG')
    else shell.variables.set('OPTARG', value)
    yield* setReference(shell, name, letter)
    return exitCode
  }
  if (offset === 0) {
    if (arg === '--') index++
    if (arg === undefined || arg === '--' || !/^-./.test(arg)) return yield* setResult('?', undefined, 1)
    offset = 1
  }
  const text = arg ?? ''
  const letter = text.charAt(offset++)
  const rest = text.slice(offset)
  if (rest === '') {
    index++
    offset = 0
  }
  const specIndex = letter === ':' ? -1 : optstring.indexOf(letter, isSilent ? 1 : 0)
  if (specIndex < 0) {
    if (isSilent) return yield* setResult('?', letter)
    yield* printGetoptsError(shell, 'illegal option --', 'Illegal option', letter)
    return yield* setResult('?', undefined)
  }
  if (optstring.charAt(specIndex + 1) !== ':')
    return yield* setResult(letter, shell.dialect === 'bash' ? undefined : '')
  if (rest !== '') {
    index++
    offset = 0
    return yield* setResult(letter, rest)
  }
  const value = argv[index - 1]
  if (value !== undefined) {
    index++
    return yield* setResult(letter, value)
  }
  if (isSilent) return yield* setResult(':', letter)
  yield* printGetoptsError(shell, 'option requires an argument --', 'No arg for', letter)
  return yield* setResult('?', undefined)
}

const printGetoptsError = (
  { dialect, name, streams }: ShellContext,
  message: string,
  dashMessage: string,
  letter: string,
): Task<void> =>
  streams.stderr.write(
    dialect === 'dash'
      ? `${dashMessage} -${letter}${dashMessage === 'No arg for' ? ' option' : ''}\n`
      : `${name}: ${message} ${letter}\n`,
  )

export const OPTION_BUILTINS: Builtins = {
  set,
  shopt,
  getopts,
  *umask(shell, args) {
    const operands = args.filter((arg) => !arg.startsWith('-'))
    if (operands.length === 0) yield* print(shell, args.includes('-S') ? 'u=rwx,g=rx,o=rx\n' : '0022\n')
    return 0
  },
  *ulimit(shell, args) {
    if (args.length < 2) yield* print(shell, args[0] === '-n' ? '1048576\n' : 'unlimited\n')
    return 0
  },
}
