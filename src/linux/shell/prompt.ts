// An interactive shell: it shows its prompt, reads a line, and reads more lines while a command is incomplete.
import type { SyntaxNode } from 'unbash'
import { forEachChild, parse } from 'unbash'
import type { Task } from '../../simulator/task.ts'
import { addToHistory } from './command-history.ts'
import { ControlFlow, ShellError } from './control-flow.ts'
import { Shell } from './shell.ts'
import type { ShellSetup } from './shell-state.ts'
import { exitCodeForSignal } from './signals.ts'
import type { OpenInput } from './streams.ts'
import { BrokenPipe } from './streams.ts'
import type { ShellSnapshot } from './system.ts'
import { Interrupted, step } from './system.ts'

export class InteractiveShell extends Shell {
  private readonly terminalInput: OpenInput

  constructor(setup: ShellSetup, terminalInput: OpenInput) {
    super({ ...setup, isInteractive: true })
    this.terminalInput = terminalInput
  }

  /**
   * Reads and runs commands until the shell exits, and returns its exit code.
   * @param snapshot resumes a command line that a previous task started
   */
  *runRepl(snapshot?: ShellSnapshot): Task<number> {
    if (snapshot !== undefined) this.resume(snapshot)
    for (
      let startIndex = snapshot?.next ?? 0, resumedScript = snapshot?.script;
      ;
      startIndex = 0, resumedScript = undefined
    ) {
      try {
        const text = resumedScript ?? (yield* this.readCommand())
        if (text === null) return this.status
        if (resumedScript === undefined) addToHistory(this.variables, text)
        yield* this.runTopLevel(text, startIndex)
      } catch (error) {
        if (error instanceof ControlFlow && error.kind === 'exit') return error.value
        if (error instanceof Interrupted) this.status = exitCodeForSignal('INT')
        else if (error instanceof ShellError) yield* this.printError(error.message)
        else if (!(error instanceof ControlFlow || error instanceof BrokenPipe)) throw error
      }
    }
  }

  /** Returns null if the terminal is closed. */
  private *readCommand(): Task<string | null> {
    this.terminalInput.prompt = yield* this.buildPrompt()
    const text = yield* this.terminalInput.readLine()
    const command = text === null ? null : yield* readContinuationLines(text, this.terminalInput)
    // Input for a running command has no prompt.
    this.terminalInput.prompt = ''
    return command
  }

  private *buildPrompt(): Task<string> {
    const { directory, dialect } = this
    const { hostname, user } = yield* step((system) => ({ hostname: system.hostname, user: system.user }))
    const sign = user.uid === 0 ? '#' : '$'
    if (dialect === 'dash') return `${sign} `
    const displayPath = directory === this.get('HOME') ? '~' : directory
    if (dialect === 'ash') return `${displayPath} ${sign} `
    return `${user.name ?? 'I have no name!'}@${hostname}:${displayPath}${sign} `
  }
}

/** Reads more lines until the command is complete or the input ends. */
export function* readContinuationLines(firstLine: string, terminalInput: OpenInput): Task<string> {
  let text = firstLine
  while (isIncomplete(text)) {
    terminalInput.prompt = '> '
    const line = yield* terminalInput.readLine()
    if (line === null) return text
    text += line
  }
  return text
}

/**
 * Returns true if the text has an unclosed quote, compound command or here-document, or ends with a
 * backslash.
 */
function isIncomplete(text: string): boolean {
  if (/\\\n?$/.test(text)) return true
  const script = parse(text)
  const { errors = [] } = script
  if (errors.length === 0) return hasUnterminatedHeredoc(script)
  const end = text.trimEnd().length
  // An unclosed, empty command group such as `{` has two errors: one where it begins, and one at the end of
  // the text.
  const isAtEnd =
    errors.some(({ pos }) => pos >= end) &&
    errors.every(({ pos, message }) => pos >= end || message.startsWith('expected command in '))
  return isAtEnd || errors.some(({ message }) => message.startsWith('unterminated'))
}

function hasUnterminatedHeredoc(node: SyntaxNode): boolean {
  let isOpen = node.type === 'HereDoc' && node.closing === undefined
  forEachChild(node, (child) => {
    isOpen ||= hasUnterminatedHeredoc(child)
  })
  return isOpen
}
