// Converts terminal input into non-interactive commands. Lines typed into an interactive program become its
// stdin, text saved in an editor becomes a file, and `kubectl edit` becomes `kubectl patch`.

import { CONTENT_MERGE_PATCH } from '../../../cluster/api/http.ts'
import { isRequest } from '../../../cluster/api/messages.ts'
import { END_OF_INPUT, INTERRUPT } from '../../../linux/shell/system.ts'
import type { StampedCommand } from '../../../session/commands/commands.ts'
import type { Branch } from '../../../session/history/branch.ts'
import type { OutputEvent } from '../../../session/history/command-output.ts'
import { findCommandOutput } from '../../../session/history/command-output.ts'
import { parseApiPath } from '../../../session/projections/facts.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'

export type Files = Readonly<Record<string, string>>

interface TypedLine {
  readonly at: number
  readonly line: string
  readonly files: Files
  /** The output event at which the command exited or prompted for input. Null if it is still running. */
  readonly lastOutput: OutputEvent | null
}

export type ConvertedInput =
  /** `end` and `exitCode` are null if the command is still running. */
  | {
      readonly kind: 'line'
      readonly at: number
      readonly line: string
      readonly files: Files
      readonly end: number | null
      readonly exitCode: number | null
    }
  | { readonly kind: 'interrupt'; readonly at: number }
  | { readonly kind: 'saved'; readonly at: number; readonly name: string; readonly text: string }
  | { readonly kind: 'omitted'; readonly at: number; readonly line: string; readonly reason: LocalizedText }

const NO_INPUT_REASON = text('nothing was typed into it', '未输入任何内容')
const NESTED_PROGRAM_REASON = text(
  'it opened an editor or another program that waited for input',
  '该命令打开了编辑器或其他交互程序',
)
const NOT_SAVED_REASON = text('nothing was saved', '没有保存任何修改')
const NO_PATCH_REASON = text('its edit can’t be written as a command', '这次编辑无法改写成命令')

/** The shell's prompt for the rest of an incomplete command. */
const CONTINUATION_PROMPT = '> '
const EDITOR_COMMAND = /^\s*(?:vim?|nano)\s[^;&|]*(?:&&|;|$)\s*/
const SHELL_IN_POD = /^(.*\bexec\b.*\s--\s+)((?:\/\w+)*\/?(?:ba|a)?sh)\s*$/
const SHELL_PROMPT = /[$#] ?$/
const SSH_LOGIN = /^ssh(?:\s+\S+){1,3}\s*$/
/** Matches commands that change the shell's state, and so must be repeated before each later command. */
const SHELL_STATE_COMMAND = /^(?:cd|export)\s[^;&|]*$|^\w+=\S*$/

export const shellQuote = (word: string): string => `'${word.replaceAll("'", String.raw`'\''`)}'`

const toCommandInput = ({ at, files, lastOutput }: TypedLine, line: string): ConvertedInput => ({
  kind: 'line',
  at,
  line,
  files,
  end: lastOutput?.at ?? null,
  exitCode: lastOutput === null ? null : (lastOutput.exitCode ?? 0),
})

const omitLine = ({ at, line }: TypedLine, reason: LocalizedText): readonly ConvertedInput[] => [
  { kind: 'omitted', at, line, reason },
]

/** Replaces the stdin and TTY flags, such as `-it`, with `stdinFlag`, which may be empty. */
const replaceInteractiveFlags = (line: string, stdinFlag: string): string =>
  line.replace(/\s(?:-it|-ti|-i\s+-t|-t\s+-i|--stdin\s+--tty|--tty\s+--stdin|-i|--stdin)(?=\s)/, stdinFlag)

/**
 * Groups lines into exchanges. An exchange is a command plus all input typed before control returned to the
 * top-level shell.
 */
function groupExchanges(
  branch: Branch,
  commands: readonly StampedCommand[],
): readonly (readonly TypedLine[])[] {
  const exchanges: TypedLine[][] = []
  let openExchange: TypedLine[] | undefined
  for (const stamped of commands) {
    const { at, command } = stamped
    if (command.do !== 'kubectl') continue
    const output = findCommandOutput(branch, stamped)
    output.update()
    const typedLine = { at, line: command.line, files: command.files, lastOutput: output.finalEvent }
    const exchange = (command.typed === true ? openExchange : undefined) ?? []
    if (exchange.length === 0) exchanges.push(exchange)
    const previousLine = exchange.at(-1)
    const isContinued =
      previousLine?.lastOutput?.prompt === CONTINUATION_PROMPT && typedLine.line !== INTERRUPT
    if (isContinued) exchange.pop()
    exchange.push(isContinued ? { ...typedLine, line: `${previousLine.line}\n${typedLine.line}` } : typedLine)
    if (command.typed === true) openExchange = output.finalEvent?.prompt === undefined ? undefined : exchange
  }
  return exchanges
}

/**
 * Converts the patches sent by `kubectl edit` into `kubectl patch` commands. Only the last patch per object
 * is kept, because it supersedes any rejected ones.
 */
function collectPatchCommands({ recording }: Branch, from: number, until: number): readonly string[] {
  const lines = new Map<string, string>()
  for (let index = recording.lengthAt(from); index < recording.lengthAt(until); index++) {
    const event = recording.event(index)
    if (event === undefined || !isRequest(event) || event.from !== 'kubectl') continue
    const { method, path, query, headers, body } = event.message.request
    if (method !== 'PATCH' || query.fieldManager !== 'kubectl-edit') continue
    const { resource, namespace, name, subresource } = parseApiPath(path)
    const options = [
      ...(namespace === '' || namespace === 'default' ? [] : [`-n ${namespace}`]),
      ...(subresource === '' ? [] : [`--subresource=${subresource}`]),
      ...(headers['content-type'] === CONTENT_MERGE_PATCH ? ['--type=merge'] : []),
    ]
    // Drop `$setElementOrder` directives, because order matters only when a patch contains the entire list.
    const patch = JSON.stringify(body, (key, value) =>
      key.startsWith('$setElementOrder') ? undefined : value,
    )
    lines.set(path, ['kubectl patch', resource, name, ...options, '-p', shellQuote(patch)].join(' '))
  }
  return [...lines.values()]
}

function convertEdit(
  branch: Branch,
  first: TypedLine,
  last: TypedLine,
  fileName: string,
): readonly ConvertedInput[] {
  if (!EDITOR_COMMAND.test(first.line)) {
    const patches =
      last.lastOutput?.exitCode === 0 ? collectPatchCommands(branch, first.at, last.lastOutput.at) : []
    if (patches.length > 0) return [toCommandInput({ ...last, files: {} }, patches.join('\n'))]
    return omitLine(first, /\s--edit\b/.test(first.line) ? NO_PATCH_REASON : NOT_SAVED_REASON)
  }
  const isEditorOpen = last === first
  const savedText = isEditorOpen ? undefined : last.files[fileName]
  const chainedCommand = first.line.replace(EDITOR_COMMAND, '')
  const quitsWithoutSaving = last.line.startsWith('q')
  const isSaved = savedText !== undefined && !quitsWithoutSaving
  return [
    ...(isSaved ? [{ kind: 'saved', at: last.at, name: fileName, text: savedText } as const] : []),
    ...(chainedCommand === '' || isEditorOpen
      ? []
      : [toCommandInput({ ...last, files: {} }, chainedCommand)]),
  ]
}

/**
 * Converts each line typed into a shell on a machine or in a Pod into a separate command, to preserve its
 * timing.
 */
function convertRemoteShell(
  inputs: readonly TypedLine[],
  wrap: (script: string) => string,
): readonly ConvertedInput[] {
  const stateCommands: string[] = []
  return inputs.flatMap((input) => {
    if (!SHELL_STATE_COMMAND.test(input.line))
      return [toCommandInput(input, wrap(shellQuote([...stateCommands, input.line].join('; '))))]
    stateCommands.push(input.line)
    return []
  })
}

function convertExchange(branch: Branch, exchange: readonly TypedLine[]): readonly ConvertedInput[] {
  const [first] = exchange
  const last = exchange.at(-1)
  if (first === undefined || last === undefined) return []
  if (first.line === INTERRUPT) return [{ kind: 'interrupt', at: first.at }]
  const { prompt, editor } = first.lastOutput ?? {}
  if (prompt === undefined) return first.line.trim() === '' ? [] : [toCommandInput(first, first.line)]
  if (editor !== undefined) return convertEdit(branch, first, last, editor.name)
  const typedLines = exchange
    .slice(1)
    .filter(({ line }) => ![INTERRUPT, END_OF_INPUT, 'exit', 'logout'].includes(line))
  const inputs = typedLines.filter(({ line }) => line.trim() !== '')
  if (inputs.length === 0 || prompt === CONTINUATION_PROMPT) return omitLine(first, NO_INPUT_REASON)
  const [, exec, shell] = SHELL_IN_POD.exec(first.line) ?? []
  const isShell = exec !== undefined || SSH_LOGIN.test(first.line)
  const opensNestedProgram = ({ lastOutput: output }: TypedLine): boolean =>
    output?.editor !== undefined ||
    (isShell && output?.prompt !== undefined && !SHELL_PROMPT.test(output.prompt))
  if (inputs.some(opensNestedProgram)) return omitLine(first, NESTED_PROGRAM_REASON)
  if (exec !== undefined)
    return convertRemoteShell(inputs, (script) => `${replaceInteractiveFlags(exec, '')}${shell} -c ${script}`)
  if (isShell) return convertRemoteShell(inputs, (script) => `${first.line.trim()} ${script}`)
  const lines = [
    `${replaceInteractiveFlags(first.line, ' -i')} <<'END'`,
    ...typedLines.map(({ line }) => line),
    'END',
  ]
  return [toCommandInput({ ...first, lastOutput: last.lastOutput }, lines.join('\n'))]
}

/** Converts the terminal input in `commands` and returns the results in chronological order. */
export const convertTypedLines = (
  branch: Branch,
  commands: readonly StampedCommand[],
): readonly ConvertedInput[] =>
  groupExchanges(branch, commands)
    .flatMap((exchange) => convertExchange(branch, exchange))
    .toSorted((a, b) => a.at - b.at)
