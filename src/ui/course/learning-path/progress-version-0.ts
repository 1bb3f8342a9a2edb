// Reads version 0 of a progress link. Its code lists facts, such as "this lesson is solved", each as a
// four-character hash, and ends with a checksum. A fact that this version doesn't recognize is skipped.

import { BUILT_IN_EXERCISES, STOPS } from './path.ts'
import type { Progress } from './progress.ts'
import { exerciseIdOf, NO_PROGRESS, withAnswer, withExercise, withLastStop, withSolved } from './progress.ts'

/**
 * The items that a code can refer to in addition to the stops (the learning path's lessons, exercises and
 * incidents).
 */
export interface ProgressCatalog {
  /** The folders of the exercises that aren't stops on the learning path. */
  readonly practice: readonly string[]
  /** The IDs of all quiz questions. See `getQuestionId`. */
  readonly questions: readonly string[]
}

interface ProgressFact {
  /** Existing links contain the hash of this name, so it must not change. */
  readonly name: string
  /** Adds the fact without removing any progress. */
  addTo(progress: Progress): Progress
}

const BASE62_ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const TOKEN_LENGTH = 4

/** Hashes text with FNV-1a. */
function hashToken(text: string): string {
  const fnvOffsetBasis = 0x811c9dc5
  const fnvPrime = 0x01000193
  let hash = fnvOffsetBasis
  for (const char of text) hash = Math.imul(hash ^ char.charCodeAt(0), fnvPrime) >>> 0
  const digitAt = (position: number): string =>
    BASE62_ALPHABET.charAt(Math.floor(hash / BASE62_ALPHABET.length ** position) % BASE62_ALPHABET.length)
  return Array.from({ length: TOKEN_LENGTH }, (_, position) => digitAt(position)).join('')
}

const stopFacts = STOPS.flatMap((stop): readonly ProgressFact[] => [
  {
    name: `solved ${stop.id}`,
    addTo: (progress) => withSolved(progress, stop, false),
  },
  {
    name: `helped ${stop.id}`,
    addTo: (progress) => withSolved(progress, stop, true),
  },
  {
    name: `watched ${stop.id}`,
    addTo: (progress) => ({
      ...progress,
      lessons: { ...progress.lessons, [stop.id]: { at: '', ...progress.lessons[stop.id], done: true } },
    }),
  },
  {
    name: `last ${stop.id}`,
    addTo: (progress) => (progress.last === null ? withLastStop(progress, stop) : progress),
  },
])

const listProgressFacts = ({ practice, questions }: ProgressCatalog): readonly ProgressFact[] => [
  ...stopFacts,
  ...practice.map((id): ProgressFact => {
    const exerciseId = exerciseIdOf(BUILT_IN_EXERCISES, id)
    // Use the same name as for a stop, because an exercise may become a stop later.
    return {
      name: `solved ${id}`,
      addTo: (progress) => withExercise(progress, exerciseId),
    }
  }),
  ...questions.map(
    (id): ProgressFact => ({
      name: `missed ${id}`,
      addTo: (progress) => withAnswer(progress, id, false),
    }),
  ),
]

/** Returns null if the checksum doesn't match. */
export function readProgressTokens(code: string, catalog: ProgressCatalog): Progress | null {
  const body = code.slice(0, -TOKEN_LENGTH)
  if (body + hashToken(body) !== code) return null
  const tokens = new Set(body.match(new RegExp(`.{${TOKEN_LENGTH}}`, 'g')))
  return listProgressFacts(catalog).reduce(
    (merged, fact) => (tokens.has(hashToken(fact.name)) ? fact.addTo(merged) : merged),
    NO_PROGRESS,
  )
}
