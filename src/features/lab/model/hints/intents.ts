// The list of intentions behind verbs that kubectl doesn't have.
import { ACTION_INTENTS } from './action-intents.ts'
import { INSPECTION_INTENTS } from './inspection-intents.ts'
import type { Intent } from './intent.ts'

/** All intentions, by name. */
export const INTENTS = { ...ACTION_INTENTS, ...INSPECTION_INTENTS }

const BY_WORD: ReadonlyMap<string, Intent> = new Map(
  Object.values<Intent>(INTENTS).flatMap((intent) => intent.words.split(' ').map((word) => [word, intent])),
)

export const VERBS: readonly string[] = [...BY_WORD.keys()]
export const intentOf = (verb: string): Intent | undefined => BY_WORD.get(verb.toLowerCase())

/** After these verbs, the next word names the thing to look at. */
const LOOKS: ReadonlySet<Intent | undefined> = new Set<Intent>([
  INTENTS.see,
  INTENTS.inspect,
  INTENTS.watch,
  INTENTS.open,
])

/** `see log web`, `open shell web`: the second word shows the intention. Null: it does not. */
export function intentBehind(verb: string, next: string): Intent | null {
  const meant = intentOf(next)
  return LOOKS.has(intentOf(verb)) && meant !== undefined ? meant : null
}
