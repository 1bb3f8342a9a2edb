// Exposes the state of the terminal's input to the rest of the page. The saved draft of a closed terminal is
// ignored.

import { useExerciseText } from './exercise.ts'
import { useMode } from './mode.ts'
import { getRoute, hasCluster } from './route.ts'
import { useView } from './view.ts'

/**
 * - `none`: this page has no terminal.
 * - `empty`: the line is empty, or the terminal is closed.
 * - `ready`: the line holds the unchanged next command of the lesson.
 * - `typing`: the user is typing, or a program waits for input.
 */
export type LineState = 'none' | 'empty' | 'ready' | 'typing'

/**
 * The focusable part of the terminal: its input line, or the editor that a command has opened. Null while the terminal is
 * closed or not loaded.
 */
export const findTerminalField = (): HTMLElement | null =>
  document.querySelector('[data-panel="kubectl"] [data-autofocus]')

export function getTerminalLineState(): LineState {
  const { embed, blank, dropScreen, bufferedKeys } = useMode.getState()
  if (embed || !hasCluster(getRoute()) || blank || dropScreen) return 'none'
  // Exercises always count as typing, so that keys don't trigger playback shortcuts. Check both stores,
  // because the first frame may arrive before the exercise text.
  const isExercise = useExerciseText.getState().text !== null || useView.getState().practice !== null
  if (bufferedKeys !== '' || isExercise) return 'typing'
  const state = findTerminalField()?.dataset.line
  return state === 'ready' || state === 'typing' ? state : 'empty'
}
