// Runs one terminal command line in bash, and returns the resulting shell state for use by the next line.

import { catchFileError, joinPath, mkdirAll, parentOf } from '../../linux/files/files.ts'
import { addToHistory } from '../../linux/shell/command-history.ts'
import { ProcessBudget } from '../../linux/shell/limits.ts'
import type { Programs } from '../../linux/shell/program.ts'
import { readContinuationLines } from '../../linux/shell/prompt.ts'
import { Shell } from '../../linux/shell/shell.ts'
import type { Streams } from '../../linux/shell/streams.ts'
import { BrokenPipe, OpenInput, processOutput, TextInput } from '../../linux/shell/streams.ts'
import type { ShellSnapshot } from '../../linux/shell/system.ts'
import { PANIC_RESULT, runAsUser, step } from '../../linux/shell/system.ts'
import { ContinueInNewTask } from '../../linux/shell/task-handover.ts'
import { Variables } from '../../linux/shell/variables.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { Recovery, Task } from '../../simulator/task.ts'
import { getLazyCode } from '../../simulator/task.ts'
import { LAPTOP_PROGRAMS } from '../programs/index.ts'
import { LAZY_TOOLS } from '../programs/lazy.ts'

/** A background job of the terminal. */
interface Job {
  /** The job number, as used in `kill %1`. */
  readonly number: number
  /** The task ID of the parent job, or 0 if the user started the job from the terminal. */
  readonly parent: number
  readonly startedAt: Micros
}

/** A file that is submitted along with a command line and written before the line runs. */
export interface AttachedFile {
  /** The path, either absolute or relative to the home directory. */
  readonly path: string
  readonly text: string
  /** The argument for `chmod`, or an empty string to keep the default mode. */
  readonly mode: string
}

export interface CommandLine {
  readonly stdin: string | null
  /**
   * True if the user typed the line, in which case the shell prompts for the rest of an incomplete command.
   */
  readonly isTyped?: boolean
  /** The state of the shell, with the line as its script. */
  readonly shell: ShellSnapshot
  /** True for a background job. It doesn't change the shell for the next line. */
  readonly isBackground?: boolean
  readonly job?: Job
  /** The machine to run on. Default: the user's computer. */
  readonly machine?: string
  /** The user to run as on that machine. Default: root. */
  readonly user?: string
  /** Files to write first. */
  readonly files?: readonly AttachedFile[]
  /**
   * True if the line runs in a separate, non-interactive shell, so it doesn't change the state of the user's
   * shell.
   */
  readonly isIsolated?: boolean
}

export interface LineResult {
  readonly exitCode: number
  readonly shell: ShellSnapshot
  /** True if another task continues the line with this shell. */
  readonly continuesInNewTask: boolean
  /** True after `exit`, or if the connection to the machine was lost. */
  readonly hasExited: boolean
  /** Final error output that the line couldn't print itself. */
  readonly stderr?: string
}

/**
 * Text pasted from a web page can contain Unicode spaces, which the shell wouldn't treat as word separators.
 */
const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u2002-\u200a\u202f]/g, ' ')

export function* runLine(line: CommandLine): Task<LineResult> {
  const { machine, shell, user } = line
  if (machine === undefined) return yield* runInShell(line, LAPTOP_PROGRAMS)
  const onConnectionLost = (exitCode: number): LineResult => ({
    exitCode,
    shell,
    continuesInNewTask: false,
    hasExited: true,
  })
  const run = (programs: Programs): Task<LineResult> =>
    user === undefined ? runInShell(line, programs) : runAsUser(user, runInShell(line, programs))
  const lazyCode = yield* getLazyCode()
  return yield* lazyCode.get(LAZY_TOOLS).runOnMachine(machine, run, onConnectionLost)
}

/** Writes files, creating their parent directories as needed. */
function* writeAttachedFiles(files: readonly AttachedFile[], shell: Shell): Task<void> {
  const home = shell.get('HOME') ?? '/'
  const errors = yield* step((system) =>
    files.map(({ path, text }) => {
      const absolutePath = joinPath(home, path)
      const error = catchFileError(() => {
        mkdirAll(system.files, parentOf(absolutePath))
        system.files.write(absolutePath, text)
      })
      return error === '' ? '' : `${path}: ${error}\n`
    }),
  )
  yield* shell.streams.stderr.write(errors.join(''))
  for (const { path, mode } of files) if (mode !== '') yield* shell.run(['chmod', mode, joinPath(home, path)])
}

function* runInShell(
  { stdin: stdinText, isTyped = false, isIsolated = false, shell: initialShell, files }: CommandLine,
  programs: Programs,
): Task<LineResult> {
  const { script: rawScript, next: resumePosition, name, parameters, unread: unreadInput } = initialShell
  const script = isTyped ? normalizeSpaces(rawScript) : rawScript
  const stdin = stdinText === null ? new OpenInput(unreadInput) : new TextInput(stdinText)
  const streams: Streams = { stdin, stdout: processOutput(1), stderr: processOutput(2) }
  const setup = { name, parameters, streams, variables: new Variables(initialShell.variables) }
  const shell = new Shell({
    ...setup,
    dialect: 'bash',
    programs,
    isInteractive: !isIsolated,
    canResumeInNewTask: stdinText === null || isIsolated,
    budget: new ProcessBudget(initialShell.depth),
  })
  shell.resume(initialShell)
  if (files !== undefined) yield* writeAttachedFiles(files, shell)
  if (isTyped && resumePosition === 0) addToHistory(shell.variables, script)
  try {
    const fullScript =
      isTyped && stdin instanceof OpenInput ? yield* readContinuationLines(`${script}\n`, stdin) : script
    const exitCode = yield* shell.main(fullScript, resumePosition)
    return { exitCode, shell: shell.snapshot('', 0), continuesInNewTask: false, hasExited: shell.hasExited }
  } catch (error) {
    if (error instanceof ContinueInNewTask)
      return { exitCode: 0, shell: error.snapshot, continuesInNewTask: true, hasExited: false }
    // 141 is 128 plus SIGPIPE.
    if (error instanceof BrokenPipe)
      return { exitCode: 141, shell: initialShell, continuesInNewTask: false, hasExited: false }
    throw error
  }
}

/**
 * Builds the result for a line that threw an exception. The shell keeps the state that it had before the
 * line.
 */
export function createPanicRecovery({ shell }: CommandLine): Recovery {
  const result: LineResult = {
    ...PANIC_RESULT,
    shell: { ...shell, script: '', next: 0 },
    continuesInNewTask: false,
    hasExited: false,
  }
  return { during: shell.script.split('\n', 1)[0] ?? '', result }
}
