// The terminal's client-side state: the current input, the history, and lines that never reached the cluster.
// Command output depends on the playback cursor; see `store/terminal.ts`.

import { create } from 'zustand'
import type { CallResult } from '../../../../session/protocol/calls.ts'
import { WITHDRAWN } from '../../../../session/protocol/calls.ts'
import type { OutputView } from '../../../../session/protocol/page-api.ts'
import type { Subject } from '../../../../session/protocol/views.ts'
import { call } from '../../../store/backend.ts'
import { CallRefused } from '../../../store/backend-connection.ts'
import { getErrorMessage } from '../../../store/error-message.ts'
import { getCommandFiles } from '../../../store/files.ts'
import { getCurrentHandsOnStep, isHandsOnEnabled } from '../../../store/hands-on-step.ts'
import { advanceLesson } from '../../../store/lesson.ts'
import { BACKSPACE, ENTER, INTERRUPT, useMode } from '../../../store/mode.ts'
import { getRoute } from '../../../store/route.ts'
import { runCommand } from '../../../store/run-command.ts'
import { select, useSelection } from '../../../store/selection.ts'
import {
  canAcceptLine,
  DEFAULT_PROMPT,
  getPromptText,
  isBusy,
  SIGINT_EXIT_CODE,
} from '../../../store/terminal.ts'
import type { View } from '../../../store/view.ts'
import { useView, waitForView } from '../../../store/view.ts'
import { runWithApplicationFiles } from './application-files.ts'
import { isRead } from './is-read.ts'

/** Matches a shell prompt. Input for other programs, such as `cat`, must keep its leading whitespace. */
export const SHELL_PROMPT_PATTERN = /[$#]$/

/** The element ID of the terminal's input field. */
export const TERMINAL_INPUT_ID = 'terminal-line'

const EMPTY_OUTPUT: OutputView = { stdout: '', stderr: '', exitCode: 0 }
/** The result of a line that was canceled while it waited for a download. */
export const WITHDRAWN_OUTPUT: OutputView = { ...EMPTY_OUTPUT, exitCode: SIGINT_EXIT_CODE }
/** The vi commands for "save and quit" and "quit without saving". */
const [SAVE, QUIT] = ['wq', 'q!']

/** A line that the user canceled with ^C or that the backend rejected. */
export interface AbortedLine {
  readonly id: number
  /** The simulation time at which the line was entered. */
  readonly at: number
  readonly line: string
  /** The reason for the rejection, or null if the user canceled the line. */
  readonly error: string | null
}

/** A submitted line that has no result yet. */
interface PendingLine {
  readonly id: number
  readonly line: string
}

interface TerminalInputState {
  readonly draft: string
  readonly history: readonly string[]
  /** Sorted by time. */
  readonly abortedLines: readonly AbortedLine[]
  /** The latest reads that ran beside a story, and are therefore not in the history. */
  readonly reads: readonly CallResult<'read'>[]
  /** The line that the backend is running, followed by the queued lines. */
  readonly pendingLines: readonly PendingLine[]
  /** Commands up to this time are hidden because the user cleared the terminal. */
  readonly clearedUntil: number
}

const initialState: TerminalInputState = {
  draft: '',
  history: [],
  abortedLines: [],
  reads: [],
  pendingLines: [],
  clearedUntil: -1,
}

export const useTerminalInput = create<TerminalInputState>(() => initialState)

// Moving on in a presentation closes the terminal, after which the reads are out of date.
useMode.subscribe(({ isTerminalOpen, present }, previous) => {
  if (isTerminalOpen !== previous.isTerminalOpen || present !== previous.present)
    useTerminalInput.setState({ reads: [] })
})

const now = (): number => useView.getState().clock.now

export const setDraft = (draft: string): void => useTerminalInput.setState({ draft })
export const clearTerminal = (): void => useTerminalInput.setState({ abortedLines: [], clearedUntil: now() })

function addAbortedLine(line: string, error: string | null): void {
  const { abortedLines } = useTerminalInput.getState()
  const abortedLine = { id: abortedLines.length, at: now(), line, error }
  useTerminalInput.setState({ abortedLines: [...abortedLines, abortedLine].toSorted((a, b) => a.at - b.at) })
}

export function cancelDraft(): void {
  const { draft } = useTerminalInput.getState()
  addAbortedLine(draft, null)
  setDraft('')
}

/** Returns the command that advances the lesson, or null if the lesson isn't waiting for one. */
export const getLessonCommand = ({ lesson }: View): string | null =>
  lesson?.action?.kind === 'kubectl' && !lesson.isOffScript ? lesson.action.label.en : null

/** Applies buffered or pasted keystrokes as if the user had typed them. */
export function typeKeys(keys: string, lessonCommand: string | null): void {
  if (useTerminalInput.getState().draft === lessonCommand) setDraft('')
  for (const key of keys) {
    const { draft } = useTerminalInput.getState()
    if (key === ENTER) runLine(draft, lessonCommand).catch(() => undefined)
    else if (key === INTERRUPT) interrupt()
    else setDraft(key === BACKSPACE ? draft.slice(0, -1) : draft + key)
  }
}

/** Restores the command history of an exercise that was resumed after a page load. */
export function restoreHistory(): void {
  const { practice, diagram } = useView.getState()
  if (practice === null || useTerminalInput.getState().history.length > 0) return
  const lines = Object.values(diagram.terminal).filter(
    ({ at, linePrompt }) => at >= practice.readyAt && SHELL_PROMPT_PATTERN.test(linePrompt),
  )
  useTerminalInput.setState({ history: lines.map(({ line }) => line) })
}

/** After `ssh`, the files would be written to the other machine instead of the user's computer. */
const getLocalFiles = (): Readonly<Record<string, string>> =>
  getPromptText().includes('@') ? {} : getCommandFiles()

/** Resolves when the last queued line has finished. */
let queueTail: Promise<unknown> = Promise.resolve()

/**
 * Queues a line behind earlier ones so that the user can type ahead, as in a shell. Rejects if the backend
 * rejects the line, in which case the terminal shows the reason. Resolves to null if the line advances the
 * lesson, which plays back its effects first.
 * @param lessonCommand see `getLessonCommand`
 */
export function runLine(
  input: string,
  lessonCommand: string | null,
  getFiles: () => Readonly<Record<string, string>> = getLocalFiles,
): Promise<OutputView | null> {
  // Input for a waiting program is passed unchanged, even if it is empty. So is a line queued behind others,
  // because it may be part of a here-document.
  const isForShell =
    SHELL_PROMPT_PATTERN.test(getPromptText()) && useTerminalInput.getState().pendingLines.length === 0
  const line = isForShell ? input.trim() : input
  if (line === '' && isForShell) return Promise.resolve(EMPTY_OUTPUT)
  useTerminalInput.setState(({ history, pendingLines }) => ({
    draft: '',
    history: line === SAVE || line === QUIT || history.at(-1) === line ? history : [...history, line],
    pendingLines: [...pendingLines, { id: (pendingLines.at(-1)?.id ?? 0) + 1, line }],
  }))
  const run = queueTail.then(() => executeLine(line, lessonCommand, getFiles))
  queueTail = run.catch(() => undefined)
  return run
}

/** `clear` alone, or before other commands. */
const CLEAR_COMMAND = /^clear\s*($|;|&&)/

async function executeLine(
  line: string,
  lessonCommand: string | null,
  getFiles: () => Readonly<Record<string, string>>,
): Promise<OutputView | null> {
  try {
    await waitForView(canAcceptLine)
    if (isPresentingStory() && isRead(line)) return await readBesideStory(line)
    useTerminalInput.setState({ reads: [] })
    if (CLEAR_COMMAND.test(line)) clearTerminal()
    if (line === 'clear') return EMPTY_OUTPUT
    // The user may have rewound to before the last `clear`, which would otherwise hide the new command.
    useTerminalInput.setState(({ clearedUntil }) => ({ clearedUntil: Math.min(clearedUntil, now()) }))
    // If all of a lesson's steps are hands-on, a line typed during a step's animation
    // (`moving`) is meant for the next step, so skip ahead to it.
    const { phase, handsOnSteps } = useView.getState().lesson ?? {}
    if (phase === 'moving' && handsOnSteps === 'all' && isHandsOnEnabled()) await call('next')
    if (getCurrentHandsOnStep() !== null) return await runCommand(line, getFiles(), true)
    const isLessonCommand =
      lessonCommand !== null && stripKubectlPrefix(line) === stripKubectlPrefix(lessonCommand)
    if (!isLessonCommand) return await runManualCommand(line, getFiles())
    await advanceLesson()
    return null
  } catch (error) {
    if (error instanceof CallRefused && error.code === WITHDRAWN) {
      addAbortedLine(line, null)
      return WITHDRAWN_OUTPUT
    }
    addAbortedLine(line, getErrorMessage(error))
    throw error
  } finally {
    useTerminalInput.setState(({ pendingLines }) => ({ pendingLines: pendingLines.slice(1) }))
  }
}

/** True if the presented start page is within a story, whose place a command in the history would lose. */
function isPresentingStory(): boolean {
  const view = useView.getState()
  const walkthrough = view.architecture?.walkthrough ?? null
  if (walkthrough === null || getRoute().page !== 'start' || !useMode.getState().present) return false
  return (!view.clock.playing || walkthrough.status === 'running') && getPromptText() === DEFAULT_PROMPT
}

async function readBesideStory(line: string): Promise<OutputView> {
  if (useView.getState().clock.playing) await call('pause')
  const read = await call('read', line)
  useTerminalInput.setState(({ reads }) => ({ reads: [...reads, read] }))
  const { output, exitCode } = read.command
  const readStream = (name: 'stdout' | 'stderr'): string =>
    output.flatMap(({ stream, text }) => (stream === name ? text : [])).join('')
  return { stdout: readStream('stdout'), stderr: readStream('stderr'), exitCode }
}

/** Limits how many waits `flushPendingLines` skips, because commands such as infinite loops never finish. */
const MAX_SKIPS = 20

/** Fast-forwards through the running command and the queued lines. */
export async function flushPendingLines(): Promise<void> {
  const hasRunningCommand = ({ diagram }: View): boolean => Object.values(diagram.terminal).some(isBusy)
  for (let skips = 0; skips < MAX_SKIPS; skips++) {
    await Promise.race([queueTail, waitForView(hasRunningCommand)])
    if (!hasRunningCommand(useView.getState())) return
    await call('skipWait')
  }
}

async function runManualCommand(line: string, files: Readonly<Record<string, string>>): Promise<OutputView> {
  const typedAt = now()
  const { selected } = useSelection.getState()
  const prompt = getPromptText()
  const isLocalShell = SHELL_PROMPT_PATTERN.test(prompt) && !prompt.includes('@')
  const output = await runWithApplicationFiles(line, files, isLocalShell, (all) =>
    runCommand(line, all, true),
  )
  if (selected !== null) showLogIfChanged(typedAt, selected).catch(() => undefined)
  return output
}

/**
 * Closes the inspector so that the side column shows the command's effects in the log. Read-only commands
 * leave the inspector open.
 */
async function showLogIfChanged(typedAt: number, selectedSubject: Subject): Promise<void> {
  const { lines } = await call('logView', { simulates: false })
  const isLogged = lines.some(({ at, action }) => action !== null && at >= typedAt)
  if (isLogged && useSelection.getState().selected === selectedSubject) select(null)
}

/** Sends ^C to the running command. Doesn't wait for a response, because there may be none. */
export const interrupt = (): void => {
  runCommand(INTERRUPT, {}, true).catch(() => undefined)
}

/** @param text null closes the editor without saving */
export function closeEditor(name: string, text: string | null): void {
  const run = text === null ? runLine(QUIT, null) : runLine(SAVE, null, () => ({ [name]: text }))
  run.catch(() => undefined)
}

const stripKubectlPrefix = (line: string): string => line.trim().replace(/^kubectl\s+/, '')
