// Runs a process to completion: either the program that its command names, or an interactive shell.
import type { Task } from '../../simulator/task.ts'
import { normalizeOptionName } from './conditions/test-expression.ts'
import { ProcessBudget } from './limits.ts'
import { readScript } from './path-lookup.ts'
import type { Programs } from './program.ts'
import { InteractiveShell } from './prompt.ts'
import { Shell } from './shell.ts'
import { isShell, parseShellArgs, resolveDialect } from './shell-program.ts'
import { exitCodeForSignal } from './signals.ts'
import type { Streams } from './streams.ts'
import { BrokenPipe, OpenInput, processOutput, TextInput } from './streams.ts'
import type { ProcessEnd, ProcessStart, ShellSnapshot } from './system.ts'
import { Interrupted, Killed } from './system.ts'
import { ContinueInNewTask } from './task-handover.ts'
import { Variables } from './variables.ts'

/**
 * If a shell has to continue in a new task, the result's `next` holds the arguments for that task. Otherwise
 * it is null.
 */
export function* runProcess(start: ProcessStart, programs: Programs): Task<ProcessEnd> {
  try {
    return { exitCode: yield* runMain(start, programs), next: null }
  } catch (error) {
    if (error instanceof BrokenPipe) return { exitCode: exitCodeForSignal('PIPE'), next: null }
    if (error instanceof Interrupted) return { exitCode: exitCodeForSignal('INT'), next: null }
    if (error instanceof Killed) return { exitCode: error.signal.exitCode, next: null }
    if (!(error instanceof ContinueInNewTask)) throw error
    return { exitCode: 0, next: { ...start, shell: error.snapshot } }
  }
}

function* runMain(start: ProcessStart, programs: Programs): Task<number> {
  const { command, environment, directory, input, terminal } = start
  const unreadInput = start.shell?.unread
  // `'open'` means that the input is typed while the process runs. Any other string is the input itself.
  const stdin =
    input === 'open' ? new OpenInput(unreadInput ?? '', terminal) : new TextInput(unreadInput ?? input ?? '')
  const streams: Streams = { stdin, stdout: processOutput(1), stderr: processOutput(2) }
  const savedVariables = start.shell?.variables
  const variables = savedVariables === undefined ? Variables.from(environment) : new Variables(savedVariables)
  variables.set('PWD', variables.get('PWD') ?? directory)
  const [argv0 = 'sh', ...args] = command
  const name = argv0.slice(argv0.lastIndexOf('/') + 1)
  const dialect = yield* resolveDialect(isShell(name) ? name : 'sh')
  const { script, options, operands } = parseShellArgs(args)
  const setup = {
    dialect,
    programs,
    streams,
    variables,
    budget: new ProcessBudget(start.shell?.depth),
    canResumeInNewTask: true,
    isCommandString: script !== null,
  }
  const isShellWithoutScript = isShell(name) && script === null && operands.length === 0
  if (isShellWithoutScript && terminal && stdin instanceof OpenInput)
    return yield* new InteractiveShell({ ...setup, name, parameters: [] }, stdin).runRepl(start.shell)
  if (start.shell !== undefined) return yield* resumeShell(start.shell, setup)
  const path = script === null ? operands[0] : undefined
  const text = !isShell(name) || path === undefined ? script : yield* readScript(path, directory)
  // A shell that reads its commands from standard input runs like any other program.
  if (!isShell(name) || text === null)
    return yield* new Shell({ ...setup, name: isShell(name) ? name : 'sh', parameters: [] }).runProgram(
      command,
    )
  const isFile = script === null
  const shell = new Shell({ ...setup, name: operands[0] ?? name, parameters: operands.slice(1), isFile })
  for (const option of options) shell.options.add(normalizeOptionName(option))
  return yield* shell.main(text)
}

function* resumeShell(
  snapshot: ShellSnapshot,
  setup: Omit<ConstructorParameters<typeof Shell>[0], 'name' | 'parameters'>,
): Task<number> {
  const shell = new Shell({ ...setup, name: snapshot.name, parameters: snapshot.parameters })
  shell.resume(snapshot)
  return yield* shell.main(snapshot.script, snapshot.next)
}
