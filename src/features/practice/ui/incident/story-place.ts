// Whether an incident's explanation is open. Every page asks this, so it stands apart from the incident's other code.

import { create } from 'zustand'
import { usePractice } from '../../../../ui/store/exercise.ts'

/** `story`: the explanation is open. `terminal`: the reader has come back from it. */
export const usePlace = create<{ readonly place: 'incident' | 'story' | 'terminal' }>(() => ({
  place: 'incident',
}))

/** True after a minute without a lost request, or after the reader has given up. */
export function useIsStoryShown(): boolean {
  const { place } = usePlace()
  const isOver = (usePractice()?.incident?.over ?? null) !== null
  return place === 'story' || (isOver && place === 'incident')
}
