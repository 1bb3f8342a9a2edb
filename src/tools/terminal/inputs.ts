// Handles commands that are blocked on user input: programs that wait for a line, and editors that wait for
// the edited text.
import type { Context } from '../../simulator/process.ts'
import type { Outcome, Token } from '../../simulator/task.ts'
import type { EditTextEffect } from '../shared/effects.ts'
import type { EditorBuffer, LineMessage, TerminalState } from './terminal-state.ts'

/** The character that ^D sends. */
const END_OF_TRANSMISSION = '\u0004'

/** The prompt of an editor. Like vi, it reads a command such as `:wq`. */
const EDITOR_PROMPT = ':'

/**
 * Prints a prompt and blocks the task until the user types a line.
 * @param command the sequence number of the command line under which the output is recorded
 */
export function waitForLine(
  state: TerminalState,
  prompt: string,
  token: Token,
  command: number,
  context: Context,
): Outcome {
  state.inputs[token.task] = Object.freeze({ token, prompt, editor: null })
  context.trace({ type: 'output', command, stdout: '', stderr: '', prompt })
  return 'pending'
}

export function waitForEditor(
  state: TerminalState,
  { program, name, text }: EditTextEffect,
  token: Token,
  command: number,
  context: Context,
): Outcome {
  const editor: EditorBuffer = Object.freeze({ program, name, text })
  state.inputs[token.task] = Object.freeze({ token, prompt: EDITOR_PROMPT, editor })
  context.trace({ type: 'output', command, stdout: '', stderr: '', prompt: EDITOR_PROMPT, editor })
  return 'pending'
}

/** Returns the text that the user saved, or null if the editor was closed without saving. */
function getSavedText({ name, text }: EditorBuffer, { line, files }: LineMessage): string | null {
  // Matches vi's commands that write the file, such as `:w`, `:wq!` and `:x`.
  const isSaved = /^:?(?:wq?a?|x)!?$/.test(line.trim())
  return isSaved ? (files[name] ?? text) : null
}

export interface DeliveredInput {
  readonly token: Token
  readonly value: string | null
}

/**
 * Delivers a typed line to the most recent command that is waiting for input. Returns null if there is none.
 */
export function deliverInput(state: TerminalState, message: LineMessage): DeliveredInput | null {
  const [id, input] = Object.entries(state.inputs).at(-1) ?? []
  if (id === undefined || input === undefined) return null
  delete state.inputs[id]
  const { token, editor } = input
  const line = message.line === END_OF_TRANSMISSION ? null : `${message.line}\n`
  return { token, value: editor === null ? line : getSavedText(editor, message) }
}
