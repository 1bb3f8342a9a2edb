// The open night: its texts, its state, and whether its reader wants to know what it was.

import { useEffect } from 'react'
import { create } from 'zustand'
import type { NightView, VisitedService } from '../../../../session/protocol/views.ts'
import { addressWith } from '../../../../ui/store/address-with.ts'
import { useExerciseText, usePractice } from '../../../../ui/store/exercise.ts'
import { request } from '../../../../ui/store/host.ts'
import { useView } from '../../../../ui/store/view.ts'
import { helpOpened, noteSolution } from '../exercise/help-opened.ts'
import { isReplay } from '../results/handed-in.ts'
import type { NightPlace } from './levels.ts'
import { noteFixed } from './levels.ts'
import type { Losses } from './losses.ts'
import { lossesNow } from './losses.ts'

/** `story`: the explanation is open. `terminal`: the reader has come back from it. */
const usePlace = create<{ readonly place: 'night' | 'story' | 'terminal' }>(() => ({ place: 'night' }))

export const useNightText = () => useExerciseText(({ text }) => text?.night ?? null)

/** Null before the alarm. */
export const useNight = (): NightView | null => usePractice()?.night ?? null

export function useVisited(): VisitedService | null {
  const service = useNightText()?.service ?? ''
  return useView(({ views }) => views.visits?.services[service] ?? null)
}

/** A shorter time without a loss is luck where only some are lost. */
const LUCK_SECONDS = 4

/** The seconds for which everybody has been served. */
export const useServed = (): number => {
  const served = useNight()?.served ?? 0
  return served < LUCK_SECONDS ? 0 : served
}

/** The share of visitors who are lost. Null: none are. */
export function useLosses(): Losses | null {
  const now = useView(({ clock }) => clock.now)
  const visited = useVisited()
  const isServed = useServed() > 0
  return visited === null || isServed ? null : lossesNow(visited, now)
}

/** True once everybody has been served for a minute, or after giving up. */
export function useIsTold(): boolean {
  const { place } = usePlace()
  const isOver = (useNight()?.over ?? null) !== null
  return place === 'story' || (isOver && place === 'night')
}

export function tellStory(): void {
  if ((useView.getState().practice?.night?.over ?? null) === null) noteSolution('night')
  request('pause')
  usePlace.setState({ place: 'story' })
}

export function backToTerminal(): void {
  const isOver = (useView.getState().practice?.night?.over ?? null) !== null
  // Who gave up may still mend it, and then reads the story.
  usePlace.setState({ place: isOver ? 'terminal' : 'night' })
  request('play', {})
}

/** The night in the address. The same one is the same for everybody. Number 0: somebody's own folder. */
export function nightPlace(): NightPlace {
  const given = new URLSearchParams(window.location.search)
  return { level: Number(given.get('level') ?? 1), number: Number(given.get('night') ?? 0) }
}

export const addressOfNight = ({ level, number }: NightPlace): string =>
  addressWith({ night: String(number), ...(level === 1 ? {} : { level: String(level) }) })

/** Counts the night for the levels when it's over, unless the reader has read its story first. */
export function useNoteFixed(): void {
  const night = useNight()
  const over = night?.over ?? null
  const micros = over === null || night === null ? null : over.mendedAt - night.alarmAt
  useEffect(() => {
    const place = nightPlace()
    if (micros !== null && place.number > 0 && !helpOpened().sawSolution && !isReplay)
      noteFixed(place, micros)
  }, [micros])
}
