// The builtins for signals and background jobs: `trap`, `kill`, `wait`, `jobs` and `fg`.
import type { Task } from '../../../simulator/task.ts'
import { ControlFlow } from '../control-flow.ts'
import { kill as killProgram, resolvePid } from '../programs/system.ts'
import { runQuickProgram } from '../quick-program.ts'
import type { ShellContext } from '../shell-context.ts'
import {
  exitCodeForSignal,
  parseDeliverableSignal,
  parseSignalName,
  SIGNAL_NAMES,
  signalNumber,
} from '../signals.ts'
import { CapturedOutput } from '../streams.ts'
import type { Dispositions, Signal } from '../system.ts'
import { ALL_CHILDREN, step, waitFor } from '../system.ts'
import { singleQuote } from '../words/quoting.ts'
import type { Builtins } from './builtin.ts'
import { createProgramContext, failBuiltin, print } from './builtin.ts'

/** The conditions that `trap` accepts in addition to real signals. */
const PSEUDO_SIGNALS = ['EXIT', 'ERR', 'DEBUG', 'RETURN']

function* trap(shell: ShellContext, args: readonly string[]): Task<number> {
  const operands = args.filter((arg) => arg !== '--')
  const [first = ''] = operands
  if (operands.length === 0 || first === '-p') return yield* printTraps(shell, operands.slice(1))
  if (first === '-l') {
    yield* print(shell, `${SIGNAL_NAMES.map((name, i) => `${i + 1}) SIG${name}`).join(' ')}\n`)
    return 0
  }
  // `trap - INT`, `trap 2 15` and `trap INT` all restore the default action.
  const isReset = first === '-' || /^\d+$/.test(first) || operands.length === 1
  const startsWithAction = first === '-' || !isReset
  const names = startsWithAction ? operands.slice(1) : operands
  shell.parentTraps = new Map()
  let exitCode = 0
  for (const signalSpec of names) {
    const upper = signalSpec.toUpperCase()
    const name = PSEUDO_SIGNALS.includes(upper) ? upper : parseSignalName(signalSpec)
    if (name === undefined)
      exitCode = yield* failBuiltin(shell, `trap: ${signalSpec}: invalid signal specification`)
    else if (isReset) shell.traps.delete(name)
    else shell.traps.set(name, first)
  }
  const dispositions = computeDispositions(shell)
  if (!shell.isSubshell) yield* step((system) => system.setDispositions(dispositions))
  return exitCode
}

/**
 * Derives the signal dispositions from the traps: `note` queues a signal for its trap, and `unwind`
 * terminates the shell after cleanup. With an `EXIT` trap, bash catches terminating signals so that it can
 * run the trap. As a result, those signals terminate bash even as PID 1.
 */
function computeDispositions({ traps, dialect }: ShellContext): Dispositions {
  const trapDispositions = [...traps].flatMap(([name, command]) =>
    parseDeliverableSignal(name) === undefined ? [] : [[name, command === '' ? 'ignore' : 'note'] as const],
  )
  const needsExitTrap = dialect === 'bash' && traps.has('EXIT')
  return {
    ...(needsExitTrap ? { HUP: 'unwind', INT: 'unwind', TERM: 'unwind' } : {}),
    ...Object.fromEntries(trapDispositions),
  }
}

function* printTraps(shell: ShellContext, names: readonly string[]): Task<number> {
  // Pseudo-signals that have no number sort last.
  const order = (name: string): number => (signalNumber(name) < 0 ? 100 : signalNumber(name))
  const selectedTraps = [...shell.parentTraps, ...shell.traps].filter(
    ([name]) => names.length === 0 || names.includes(name),
  )
  for (const [name, command] of selectedTraps.sort(([a], [b]) => order(a) - order(b))) {
    const hasSigPrefix = !PSEUDO_SIGNALS.includes(name) && shell.dialect === 'bash'
    yield* print(shell, `trap -- ${singleQuote(command)} ${hasSigPrefix ? 'SIG' : ''}${name}\n`)
  }
  return 0
}

/** Runs the `kill` program and reports its errors in the shell's format. */
function* runKillProgram(shell: ShellContext, args: readonly string[]): Task<number> {
  const context = createProgramContext(shell)
  const stderr = new CapturedOutput()
  const exitCode = yield* runQuickProgram(killProgram, ['kill', ...args], {
    ...context,
    streams: { ...context.streams, stderr },
  })
  for (const line of stderr.text.split('\n').slice(0, -1))
    yield* shell.printError(shell.dialect === 'ash' ? line.replace('kill: ', '') : line)
  return exitCode
}

/**
 * Implements `kill`. If a nested shell shares its parent's process and signals itself, the signal is handled
 * here. The `kill` program delivers all other signals.
 */
function* kill(shell: ShellContext, args: readonly string[]): Task<number> {
  const shellPid = shell.pid
  if (
    shellPid === undefined ||
    !args.includes(String(shellPid)) ||
    shellPid === (yield* step(({ pid }) => pid))
  )
    return yield* runKillProgram(shell, args)
  const signalSpec = args.find((arg) => /^-[A-Z0-9]/.test(arg))?.slice(1) ?? args[args.indexOf('-s') + 1]
  const name: Signal = args.length === 1 ? 'TERM' : (parseDeliverableSignal(signalSpec ?? '') ?? 'TERM')
  if (signalSpec === '0') return 0
  const command = name === 'KILL' ? undefined : shell.traps.get(name)
  if (command === undefined) {
    shell.traps.delete('EXIT')
    throw new ControlFlow('exit', exitCodeForSignal(name))
  }
  if (command !== '') shell.budget.queueSignal(shellPid, name)
  return 0
}

function* wait(_shell: ShellContext, args: readonly string[]): Task<number> {
  const names = args.filter((arg) => !/^-[nf]$/.test(arg))
  const pids = yield* step(({ processes }) => names.map((arg) => resolvePid(arg, processes)))
  let status = 0
  for (const pid of pids.length > 0 ? pids : [ALL_CHILDREN]) {
    status = yield* waitFor(pid)
    // A trapped signal interrupts `wait`, and `status` is then the negated signal number.
    if (status < 0) return 128 - status
  }
  return status
}

function* jobs(shell: ShellContext, args: readonly string[]): Task<number> {
  const activeJobs = yield* step(({ processes }) =>
    processes.filter(({ job, isDaemon }) => job !== undefined && isDaemon !== true),
  )
  const lines = activeJobs.map(({ job, pid, command }, i) =>
    args.includes('-p')
      ? `${pid}\n`
      : `[${job}]${i === activeJobs.length - 1 ? '+' : '-'}  Running                 ${command.join(' ')} &\n`,
  )
  yield* print(shell, lines.join(''))
  return 0
}

/** Implements `fg`, which waits for the specified job or, by default, the most recent one. */
function* foreground(shell: ShellContext, [jobSpec]: readonly string[]): Task<number> {
  const target = yield* step(({ processes }) =>
    processes.findLast(
      ({ job }) => job !== undefined && (jobSpec ?? `%${job}`).replace('%', '') === String(job),
    ),
  )
  if (target === undefined) return yield* failBuiltin(shell, `fg: ${jobSpec ?? 'current'}: no such job`)
  yield* print(shell, `${target.command.join(' ')}\n`)
  return yield* waitFor(target.pid)
}

export const JOB_BUILTINS: Builtins = { trap, kill, wait, jobs, fg: foreground, bg: () => 0, disown: () => 0 }
