// The hint for a mistyped line in an exercise or on a night. It corrects the wording and leaves the task to the reader. It needs
// neither the story nor the future.

import type { Exercise } from '../../practice/exercise.ts'
import type { LineHint } from '../../protocol/views.ts'
import type { Practice } from '../exercise/practice.ts'
import type { Session } from '../session.ts'
import { storyAt } from './fold.ts'
import { Cluster, OF_WORDING, slipIn } from './slips/index.ts'

/** The hint for the newest line at the cursor. Null: there is none. */
export function practiceHint({ branch, length }: Session, { exercise, page }: Practice): LineHint | null {
  const story = storyAt(branch, length)
  const commands = story.stage.terminal.values()
  const newest = commands.at(-1)
  if (newest === undefined || newest.exitCode === null) return null
  const printed = (wanted: string): string =>
    newest.printed.flatMap(({ stream, text }) => (stream === wanted ? [text] : [])).join('')
  const worked = commands.flatMap(({ line, exitCode }) => (exitCode === 0 ? [line] : []))
  const cluster = new Cluster(story, [], worked)
  const answer = { said: printed('stderr') || printed('stdout'), exitCode: newest.exitCode }
  const found = slipIn(newest.line, answer, cluster, OF_WORDING)
  if (found === null) return null
  // Finding the namespace may be the task.
  const known = wordsIn([...toldBy(exercise, page), newest.line, cluster.namespace])
  const named = found.lines.flatMap(({ line }) => / -n ([\w-]+)/.exec(line)?.[1] ?? [])
  if (named.some((namespace) => !known.has(namespace))) return null
  const lines = found.lines.map(({ line, does }) => ({ line, text: does }))
  return { command: newest.seq, text: found.say, lines }
}

/** The texts that the reader has been shown. A night's page names the visited Service. */
const toldBy = ({ night, intro, steps }: Exercise, page: number): readonly string[] =>
  night === null ? [intro, ...steps.slice(0, Math.max(1, page))].map(({ text }) => text.en) : [night.service]

const wordsIn = (texts: readonly string[]): ReadonlySet<string> => new Set(texts.join(' ').match(/[\w-]+/g))
