// Tries to solve a task: starts it, runs some commands, and returns the cluster's verdict.

import type { ChallengeView } from '../../../../session/protocol/lesson-view.ts'
import type { AttemptAction } from '../../../../session/scenarios/lesson-schema.ts'
import { durationMicros } from '../../../../session/scenarios/scenario.ts'
import type { Session } from '../../../../session/session.ts'
import type { Reader } from './reader.ts'

/** An attempt that has not succeeded by then has failed. */
export const GIVEN_UP_MICROS = 900_000_000
/** Time to type the next command. */
const BETWEEN_MICROS = 1_000_000

/** What the page sends when the reader has changed the file in the open editor, and saves it. */
export function editedFile({ branch, length }: Session, { from, to }: { from: string; to: string }) {
  const file = branch.stage.at(length).terminal.values().at(-1)?.editor
  if (file?.text.includes(from) !== true) throw new Error(`no open editor has the text "${from}"`)
  return { line: 'wq', files: { [file.name]: file.text.replace(from, to) } }
}

/** @param patience how long to wait for a verdict, in microseconds */
export function attempt(
  reader: Reader,
  id: string,
  actions: readonly AttemptAction[],
  patience = GIVEN_UP_MICROS,
): ChallengeView {
  const { session, lesson } = reader
  lesson.take(id)
  for (const action of actions) {
    if ('kubectl' in action) session.kubectl(action.kubectl, {}, true)
    else if ('edit' in action) {
      const { line, files } = editedFile(session, action.edit)
      session.kubectl(line, files, true)
    } else if ('fault' in action) session.fault({ ...action.fault })
    else if ('heal' in action) session.perform({ do: 'heal', id: action.heal })
    session.goTo(session.cursor + ('wait' in action ? durationMicros(action.wait) : BETWEEN_MICROS))
  }
  return verdictWithin(reader, patience)
}

/** Lets time pass while the reader's task is open, for `patience` microseconds at most. */
export function verdictWithin({ session, lesson }: Reader, patience: number): ChallengeView {
  const standing = (): ChallengeView => {
    const challenge = lesson.view()?.challenge
    if (challenge == null) throw new Error(`the reader of ${session.scenario.name} has no task`)
    return challenge
  }
  const end = session.cursor + patience
  while (standing().outcome === 'open' && session.cursor < end) session.goTo(session.cursor + BETWEEN_MICROS)
  return standing()
}
