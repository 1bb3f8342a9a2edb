// The commands in the terminal at the cursor, of the user and of the lesson.

import { useMemo } from 'react'
import type { CommandView } from '../../session/protocol/views.ts'
import VERBS from '../../tools/kubectl/commands/index.ts?names'
import { useExerciseText, usePractice } from './exercise.ts'
import type { View } from './view.ts'
import { useView } from './view.ts'

/**
 * The newest commands up to the cursor with their output so far, oldest first. Commands that prepared the cluster before the
 * story are missing.
 */
export function useTerminal(): readonly CommandView[] {
  const terminal = useView(({ stage }) => stage.terminal)
  const start = useView(({ timeline }) => timeline.start)
  return useMemo(() => Object.values(terminal).filter(({ at }) => at >= start), [terminal, start])
}

/** The whole line. Adds "kubectl", which lines of a lesson leave out. */
export const fullLine = ({ line, sign }: Pick<CommandView, 'line' | 'sign'>): string =>
  sign === SIGN && VERBS.includes(line.split(/\s/, 1)[0] ?? '') ? `kubectl ${line}` : line

/** The exit code after Ctrl+C. */
export const INTERRUPTED = 130

export const SIGN = '$'
/** The prompt for the editor's `wq` command. The terminal hides this line, because a button sent it. */
export const EDITOR_SIGN = ':'
/** The shell's prompt for the rest of an incomplete command. */
export const MORE_SIGN = '>'
const SEAT_SIGN = 'root@controlplane:~#'

/** A prompt is spelled out only where it says that the reader is somewhere else than at the start. */
export const shortSign = (sign: string): string => (sign.trimEnd() === SEAT_SIGN ? SIGN : sign)

/** The command runs, and waits neither for the user nor for something from outside. */
export const isBusy = ({ exitCode, prompt, editor, rests }: CommandView): boolean =>
  exitCode === null && prompt === null && editor === null && !rests

/**
 * In an exercise the next line waits until the machines are prepared and the last command has ended, as in a real terminal. It
 * doesn't wait while the clock is stopped, because nothing would end.
 */
export function takesLine({ practice, stage, clock }: View): boolean {
  if (useExerciseText.getState().text === null) return true
  if (practice === null || practice.setUp !== null) return false
  return !clock.playing || !Object.values(stage.terminal).some(isBusy)
}

/** The prompt at the cursor: `$`, or that of a shell on a machine or in a container, or that of a program. */
function signIn({ stage: { terminal } }: Pick<View, 'stage'>, isPractising: boolean): string {
  const newest = Object.values(terminal).at(-1)
  return newest?.prompt?.trimEnd() ?? (newest === undefined && isPractising ? SEAT_SIGN : SIGN)
}

export function useSign(): string {
  const isPractising = usePractice() !== null
  return useView((view) => signIn(view, isPractising))
}

export const signNow = (): string => signIn(useView.getState(), useExerciseText.getState().text !== null)
