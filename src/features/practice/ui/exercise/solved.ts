// The exercises that the reader has solved, kept in localStorage by their place: the folder of the collection, and the exercise in it.

import { create } from 'zustand'
import { keep, readKept } from '../../../../ui/store/storage.ts'

const KEY = 'vitrine.exercises'
const MAX = 2_000

export function parseSolved(text: string | null): readonly string[] {
  try {
    const stored: unknown = JSON.parse(text ?? '[]')
    return Array.isArray(stored) ? stored.filter((one) => typeof one === 'string').slice(-MAX) : []
  } catch {
    return []
  }
}

const useStore = create<{ readonly places: readonly string[] }>(() => ({
  places: parseSolved(readKept(KEY)),
}))

export const placeOf = (exercises: string, exercise: string): string => `${exercises}/${exercise}`

export const useSolved = (): readonly string[] => useStore(({ places }) => places)

/** Reads the stored places first, because another tab may have added some. */
export function noteSolved(place: string): void {
  const stored = parseSolved(readKept(KEY))
  if (stored.includes(place)) return
  const places = [...stored, place]
  useStore.setState({ places })
  keep(KEY, places)
}
