// The builtins: commands that a shell runs itself because they change its state. `echo` and similar commands are programs here.
import type { Micros } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import type { FileEntry } from '../../files/files.ts'
import { joinPath } from '../../files/files.ts'
import { runHistory } from '../command-history.ts'
import { evaluateTestArgs } from '../conditions/test-args.ts'
import { evaluateShellTest } from '../conditions/test-expression.ts'
import { ControlFlow, ExpansionError, ShellError } from '../control-flow.ts'
import { DEFAULT_PATH, findProgram, readScript } from '../path-lookup.ts'
import { createPrintf } from '../programs/printf.ts'
import { runQuickProgram } from '../quick-program.ts'
import type { ShellContext } from '../shell-context.ts'
import { CapturedOutput } from '../streams.ts'
import { step } from '../system.ts'
import { evaluateArithmeticText } from '../words/expansion.ts'
import { setReference } from '../words/references.ts'
import type { Builtin, Builtins } from './builtin.ts'
import { createProgramContext, failBuiltin } from './builtin.ts'
import { createLookupBuiltins } from './command-lookup.ts'
import { DECLARATION_BUILTINS } from './declarations.ts'
import { DIRECTORY_BUILTINS } from './directories.ts'
import { INPUT_BUILTINS } from './input.ts'
import { JOB_BUILTINS } from './jobs.ts'
import { OPTION_BUILTINS } from './options.ts'

const createExitBuiltin = (kind: 'exit' | 'return'): Builtin =>
  function* (shell, [value]) {
    if (kind === 'return' && shell.callStack.length === 0 && shell.dialect === 'bash')
      return yield* failBuiltin(shell, "return: can only `return' from a function or sourced script", 2)
    if (value === undefined) throw new ControlFlow(kind, shell.status)
    if (!/^[-+]?\d+$/.test(value)) {
      if (shell.dialect !== 'bash') throw new ShellError(`${kind}: Illegal number: ${value}`)
      yield* shell.printError(`${kind}: ${value}: numeric argument required`)
      throw new ControlFlow(kind, 2)
    }
    throw new ControlFlow(kind, Number(value) & 255)
  }

const createLoopControlBuiltin = (kind: 'break' | 'continue'): Builtin =>
  function* (shell, [count = '1']) {
    if (shell.loopDepth > 0) throw new ControlFlow(kind, Number(count))
    if (shell.dialect !== 'bash') return 0
    return yield* failBuiltin(shell, `${kind}: only meaningful in a \`for', \`while', or \`until' loop`, 0)
  }

function* test(shell: ShellContext, args: readonly string[], name = 'test'): Task<number> {
  const { directory, dialect } = shell
  const result = yield* step((system) => {
    try {
      if (dialect === 'dash' && args[1] === '==') throw new ShellError('unknown operand')
      const isTrue = evaluateTestArgs(args, directory, system, (operator, operand) =>
        evaluateShellTest(shell, operator, operand),
      )
      return isTrue ? 0 : 1
    } catch (error) {
      if (error instanceof ShellError) return error.message
      throw error
    }
  })
  return typeof result === 'number'
    ? result
    : yield* failTest(shell, formatTestError(result, args, shell, name))
}

/** Reports a `test` error. BusyBox omits the line number for these errors. */
function* failTest(shell: ShellContext, message: string): Task<number> {
  if (shell.dialect !== 'ash') return yield* failBuiltin(shell, message, 2)
  yield* shell.streams.stderr.write(`sh: ${message}\n`)
  return 2
}

/** Translates a `test` error from BusyBox's wording to that of the shell's dialect. */
function formatTestError(
  message: string,
  args: readonly string[],
  { dialect }: ShellContext,
  name: string,
): string {
  if (dialect === 'ash') return message
  if (dialect === 'dash') {
    const [, number] = /(.*): bad number/.exec(message) ?? []
    return `${name}: ${number === undefined ? `${args[0]}: unexpected operator` : `Illegal number: ${number}`}`
  }
  const expected = args.length === 3 ? 'binary operator expected' : 'unary operator expected'
  return `${name}: ${message.replace('unknown operand', expected).replace('bad number', 'integer expression expected')}`
}

const ASSUMED_SCRIPT: FileEntry = Object.freeze({ kind: 'file', text: '', mode: 0o755, at: 0 as Micros })

function* source(shell: ShellContext, [path = '', ...args]: readonly string[]): Task<number> {
  if (path === '' && shell.dialect === 'bash') {
    yield* shell.printError('source: filename argument required')
    yield* shell.streams.stderr.write('source: usage: source filename [arguments]\n')
    return 2
  }
  const scriptPath = yield* step(({ files }) => {
    if (path.includes('/') || shell.dialect !== 'bash') return path
    const lookup = findProgram(files, path, shell.get('PATH') ?? DEFAULT_PATH, shell.directory)
    return lookup.kind === 'script' ? lookup.path : path
  })
  const text = yield* readScript(scriptPath, shell.directory)
  if (text === null) {
    // An image that Vitrine doesn't model may contain this script. Assume that the script exists and
    // succeeds, unless a user is watching the output (`show`).
    const isAssumed = yield* step(
      ({ files, installed, purpose }) =>
        installed.hasUnknownPrograms === true &&
        purpose !== 'show' &&
        files.addAssumedEntry(joinPath(shell.directory, scriptPath), ASSUMED_SCRIPT),
    )
    if (isAssumed) return 0
    if (shell.dialect === 'bash') return yield* failBuiltin(shell, `${path}: No such file or directory`)
    if (shell.dialect === 'dash') throw new ShellError(`.: cannot open ${path}: No such file`)
    throw new ShellError(`.: can't open '${path}': No such file or directory`)
  }
  const { parameters } = shell
  if (args.length > 0) shell.parameters = args
  shell.status = 0
  try {
    yield* shell.runScript(text, path)
  } catch (error) {
    if (!(error instanceof ControlFlow) || error.kind !== 'return') throw error
    return error.value
  } finally {
    if (args.length > 0) shell.parameters = parameters
  }
  return shell.status
}

const succeed = (): number => 0

export const BUILTINS: Builtins = {
  ...DECLARATION_BUILTINS,
  ...DIRECTORY_BUILTINS,
  ...INPUT_BUILTINS,
  ...JOB_BUILTINS,
  ...OPTION_BUILTINS,
  ...createLookupBuiltins(() => BUILTINS),
  ':': succeed,
  complete: succeed,
  compgen: () => 1,
  history: runHistory,
  source,
  '.': source,
  test: (shell, args) => test(shell, args),
  exit: createExitBuiltin('exit'),
  return: createExitBuiltin('return'),
  break: createLoopControlBuiltin('break'),
  continue: createLoopControlBuiltin('continue'),
  *'['(shell, args) {
    if (args.at(-1) === ']') return yield* test(shell, args.slice(0, -1), '[')
    const message = { ash: 'missing ]', dash: '[: missing ]', bash: "[: missing `]'" }[shell.dialect]
    return yield* failTest(shell, message)
  },
  shift(shell, [count = '1']) {
    if (Number(count) > shell.parameters.length) {
      if (shell.dialect === 'dash') throw new ShellError("shift: can't shift that many")
      return 1
    }
    shell.parameters = shell.parameters.slice(Number(count))
    return 0
  },
  *let(shell, args) {
    try {
      let lastValue = 0n
      for (const text of args) lastValue = yield* evaluateArithmeticText(text, shell)
      return lastValue === 0n ? 1 : 0
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error
      return yield* failBuiltin(shell, `let: ${error.message}`)
    }
  },
  *eval(shell, args) {
    shell.status = 0
    yield* shell.runScript(args.join(' '))
    return shell.status
  },
  *exec(shell, args) {
    const programIndex = args.findIndex((word) => !word.startsWith('-'))
    shell.traps.delete('EXIT')
    const [program = ''] = args.slice(Math.max(0, programIndex))
    const isMissing = yield* step(
      ({ files, installed, purpose }) =>
        findProgram(files, program, shell.get('PATH') ?? DEFAULT_PATH, shell.directory).kind === 'missing' &&
        (installed.hasUnknownPrograms !== true || purpose === 'show'),
    )
    if (isMissing && shell.dialect === 'bash' && !program.includes('/')) {
      yield* shell.printError(`exec: ${program}: not found`)
      throw new ControlFlow('exit', 127)
    }
    yield* shell.exec(args.slice(args[0] === '-a' ? 2 : Math.max(0, programIndex)))
    throw new ControlFlow('exit', shell.status)
  },
  *printf(shell, args) {
    const assignsVariable = args[0] === '-v' && shell.dialect === 'bash'
    const context = createProgramContext(shell)
    const stdout = assignsVariable ? new CapturedOutput() : shell.streams.stdout
    const printfArgs = assignsVariable ? args.slice(2) : args
    const { name, dialect, line } = shell
    const errorPrefix =
      dialect === 'bash' && !shell.isInteractive ? `${name}: line ${line}: printf` : 'printf'
    const status = yield* runQuickProgram(createPrintf(errorPrefix), ['printf', ...printfArgs], {
      ...context,
      streams: { ...context.streams, stdout },
    })
    if (assignsVariable && stdout instanceof CapturedOutput)
      yield* setReference(shell, args[1] ?? '', stdout.text)
    return status
  },
}
