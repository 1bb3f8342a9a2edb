// The `cd` builtin and the directory stack: `pushd`, `popd` and `dirs`.
import type { Task } from '../../../simulator/task.ts'
import { joinPath } from '../../files/files.ts'
import type { ShellContext } from '../shell-context.ts'
import { step } from '../system.ts'
import { toIndexedArray } from '../words/arrays.ts'
import type { Builtins } from './builtin.ts'
import { failBuiltin, print } from './builtin.ts'

function* changeDirectory(shell: ShellContext, args: readonly string[]): Task<number> {
  const operands = args.filter((arg) => !/^-[LPe@-]+$/.test(arg))
  if (operands.length > 1 && shell.dialect === 'bash')
    return yield* failBuiltin(shell, 'cd: too many arguments')
  const [operand = shell.get('HOME') ?? '/'] = operands
  const usesOldPwd = operand === '-'
  const target = usesOldPwd ? (shell.get('OLDPWD') ?? shell.directory) : operand
  const [path, kind, usedCdPath] = yield* step(({ files }) => {
    const cdPathEntries = /^[./]/.test(target)
      ? []
      : (shell.get('CDPATH') ?? '').split(':').filter((entry) => entry !== '')
    const cdPathMatch = cdPathEntries
      .map((entry) => joinPath(entry, target))
      .find((candidate) => files.isDirectory(candidate))
    const resolvedPath = cdPathMatch ?? joinPath(shell.directory, target)
    return [resolvedPath, files.find(resolvedPath)?.kind, cdPathMatch !== undefined] as const
  })
  if (kind !== 'directory') {
    const reason = kind === undefined ? 'No such file or directory' : 'Not a directory'
    if (shell.dialect === 'ash') return yield* failBuiltin(shell, `cd: can't cd to ${target}: ${reason}`, 2)
    if (shell.dialect === 'dash') return yield* failBuiltin(shell, `cd: can't cd to ${target}`, 2)
    return yield* failBuiltin(shell, `cd: ${target}: ${reason}`)
  }
  shell.variables.set('OLDPWD', shell.directory)
  shell.variables.set('PWD', path, true)
  if (usesOldPwd || usedCdPath) yield* print(shell, `${path}\n`)
  return 0
}

/** The hidden variable that stores the directory stack. The `[` makes the name unusable in scripts. */
const STACK_VARIABLE = '[directories'

const printStack = (shell: ShellContext): Task<void> => {
  const home = shell.get('HOME') ?? ''
  const paths = [shell.directory, ...shell.elements(STACK_VARIABLE).map(([, path]) => path)]
  const abbreviateHome = (path: string): string =>
    home !== '' && path.startsWith(home) ? `~${path.slice(home.length)}` : path
  return print(shell, `${paths.map(abbreviateHome).join(' ')}\n`)
}

export const DIRECTORY_BUILTINS: Builtins = {
  cd: changeDirectory,
  *pushd(shell, args) {
    const previousDirectory = shell.directory
    const rest = shell.elements(STACK_VARIABLE).map(([, path]) => path)
    const [target = rest[0]] = args
    if (target === undefined) return yield* failBuiltin(shell, 'pushd: no other directory')
    const status = yield* changeDirectory(shell, [target]) as Task<number>
    if (status !== 0) return status
    shell.variables.set(
      STACK_VARIABLE,
      toIndexedArray([previousDirectory, ...rest.slice(args.length === 0 ? 1 : 0)]),
    )
    yield* printStack(shell)
    return 0
  },
  *popd(shell) {
    const [top, ...rest] = shell.elements(STACK_VARIABLE).map(([, path]) => path)
    if (top === undefined) return yield* failBuiltin(shell, 'popd: directory stack empty')
    shell.variables.set(STACK_VARIABLE, toIndexedArray(rest))
    yield* changeDirectory(shell, [top])
    yield* printStack(shell)
    return 0
  },
  *dirs(shell) {
    yield* printStack(shell)
    return 0
  },
}
