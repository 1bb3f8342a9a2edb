// Tracks whether an incident's postmortem is open. It is separate from the other incident code because every
// page imports it.

import { create } from 'zustand'
import { usePractice } from '../../../../ui/store/exercise.ts'

/** `terminal` means that the learner has returned from the postmortem. */
export const useIncidentScreen = create<{ readonly screen: 'incident' | 'postmortem' | 'terminal' }>(() => ({
  screen: 'incident',
}))

/** True once the incident is resolved or the learner gives up, until the learner returns to the terminal. */
export function useIsPostmortemVisible(): boolean {
  const { screen } = useIncidentScreen()
  const isResolved = usePractice()?.incident?.resolution != null
  return screen === 'postmortem' || (isResolved && screen === 'incident')
}
