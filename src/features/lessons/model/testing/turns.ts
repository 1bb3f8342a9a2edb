// Performs a lesson's turns as a learner does, for tests.

import type { TurnAction, TurnView } from '../../../../session/protocol/turn-view.ts'
import type { AttemptAction, LessonTests } from '../../../../session/scenarios/lesson-schema.ts'
import { resolveNames } from '../../../../session/scenarios/placeholders.ts'
import { editedFile } from './attempt.ts'
import type { Reader } from './reader.ts'

function waitingTurn({ session, lesson }: Reader): TurnView {
  const turn = lesson.view()?.turn
  if (turn == null) throw new Error(`no turn waits in ${session.scenario.name}`)
  return turn
}

/** Goes to the moment at which a turn waits, past any question. */
export function goToTurn(reader: Reader, id: string): TurnView {
  const { lesson } = reader
  lesson.goTo(lesson.steps.findIndex(({ ids }) => ids.includes(id)))
  while (lesson.view()?.turn === null) lesson.next()
  return waitingTurn(reader)
}

function asTurnAction({ session }: Reader, action: AttemptAction): TurnAction {
  const resolve = (text: string): string => resolveNames(text, session.branch, session.length)
  if ('kubectl' in action) return { line: resolve(action.kubectl) }
  if ('edit' in action) return editedFile(session, action.edit)
  if ('fault' in action) return { fault: { ...action.fault, target: resolve(action.fault.target) } }
  if ('heal' in action) return action
  return { line: `sleep ${action.wait}` }
}

/** Acts in the waiting turn. Returns true if its goal was reached; the step has then played to its end. */
export function attemptTurn(reader: Reader, actions: readonly AttemptAction[]): boolean {
  return actions.some((action) => isEnough(reader, asTurnAction(reader, action)))
}

function isEnough({ lesson }: Reader, action: TurnAction): boolean {
  lesson.takeTurn(action)
  if (!lesson.moving) return false
  lesson.next()
  return true
}

/** Performs the waiting turn in the way that the page shows. Returns like `attemptTurn`. */
export function typeTurn(reader: Reader, { solutions }: Pick<LessonTests, 'solutions'>): boolean {
  const { id, switches } = waitingTurn(reader)
  const solution = solutions[id]
  if (solution !== undefined) return attemptTurn(reader, solution)
  if (switches.length > 0) return switches.some(({ action }) => isEnough(reader, action))
  const typed = new Set<string>()
  for (
    let { line } = waitingTurn(reader);
    line !== null && !typed.has(line);
    { line } = waitingTurn(reader)
  ) {
    if (isEnough(reader, { line })) return true
    typed.add(line)
  }
  return false
}
