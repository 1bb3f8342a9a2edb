// Hooks that format times: moments on the clock of this session's story, and durations in the page's language.

import { useTexts } from '../i18n/use-texts.ts'
import { useView } from '../store/view.ts'
import { clockAt, duration, exactlyAt, howLong } from './format-time.ts'

/** Formats moments with milliseconds, for tables of events. */
export function useMoment(): (at: number) => string {
  const start = useView(({ timeline }) => timeline.start)
  return (at) => exactlyAt(at, start)
}

/** Formats moments in whole seconds, for sentences. */
export function useClock(): (at: number) => string {
  const start = useView(({ timeline }) => timeline.start)
  return (at) => clockAt(at, start)
}

export function useHowLong(): (micros: number) => string {
  const { units } = useTexts().design
  return (micros) => howLong(micros, units)
}

export function useDuration(): (micros: number) => string {
  const { units } = useTexts().design
  return (micros) => duration(micros, units)
}
