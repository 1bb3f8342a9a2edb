// The names of all commands, and the two that the first lesson types. The code of the others arrives later, before the first line that
// needs it.

import type { Command } from '../command.ts'
import { createFromFiles } from './create-from-files.ts'
import { get } from './get.ts'

/** With aliases. */
export const NAMES: ReadonlySet<string> = new Set(
  [
    'create expose run set explain get edit delete rollout scale autoscale certificate cluster-info top cordon uncordon drain',
    'taint describe logs log attach exec port-forward proxy cp debug events diff kustomize apply patch replace wait label',
    'annotate auth api-resources api-versions completion config version',
  ].flatMap((names) => names.split(' ')),
)

const FIRST: readonly Command[] = [createFromFiles, get]

// cache: code, which is the same whenever it comes.
const arrived: { commands?: readonly Command[] } = {}

export const commandsArrive = (commands: readonly Command[]): void => {
  arrived.commands = commands
}

/**
 * True if `FIRST` is enough for a line: `get …`, or `create -f FILE`.
 * @param words without `kubectl`
 */
export const isFirst = (words: readonly string[]): boolean =>
  words[0] === 'get' || (words[0] === 'create' && words[1] === '-f' && words.length === 3)

/**
 * The commands among which a line finds its own.
 * @param words without `kubectl`
 * @throws if the code has not arrived
 */
export function commandsFor(words: readonly string[]): readonly Command[] {
  if (isFirst(words)) return FIRST
  if (arrived.commands === undefined) throw new Error('kubectl: loadTools has to finish before this line')
  return arrived.commands
}
