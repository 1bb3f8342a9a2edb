// "Replay slowly": the Architecture view plays what a command caused. The host ends the replay, and the earlier view returns.

import { useChosenPod } from '../architecture/followed-pod.ts'
import { request } from './host.ts'
import type { ViewName } from './mode.ts'
import { openTerminal, useMode } from './mode.ts'
import { select } from './selection.ts'
import type { View } from './view.ts'
import { useView } from './view.ts'

export const isReplay = ({ clock }: View): boolean => clock.isReplay

/** @param at the command's moment, in microseconds */
export function replaySlowly(at: number): void {
  select(null)
  useChosenPod.setState({ pod: null })
  request('replaySlowly', at)
  // The pressed button disappears with its command.
  openTerminal()
}

export const endReplay = (): void => request('replaySlowly', null)

let viewBefore: ViewName | null = null

useView.subscribe((view, before) => {
  if (isReplay(view) === isReplay(before)) return
  if (isReplay(view)) viewBefore = useMode.getState().view
  useMode.setState({ view: isReplay(view) ? 'architecture' : viewBefore })
})
