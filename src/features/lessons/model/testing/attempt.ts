// Tries to solve a task: starts it, runs some commands, and returns the cluster's verdict.

import { lazyCode } from '../../../../hosts/session-host/lazy-code.ts'
import type { ChallengeView } from '../../../../session/protocol/lesson-view.ts'
import type { Scenario } from '../../../../session/scenarios/scenario.ts'
import { durationMicros } from '../../../../session/scenarios/scenario.ts'
import { Session } from '../../../../session/session.ts'
import { worldFor } from '../../../../session/world.ts'
import { Lesson } from '../lesson.ts'

/** A kubectl line, a fault, the end of one (`fault-1` is the first of the whole story), or a wait. */
export type AttemptAction =
  | string
  | { readonly fault: string; readonly target: string; readonly milliseconds?: number }
  | { readonly heal: string }
  | { readonly wait: string }

/** An attempt that has not succeeded by then has failed. */
const GIVEN_UP_MICROS = 900_000_000
/** Time to type the next command. */
const BETWEEN_MICROS = 1_000_000

interface Reader {
  readonly session: Session
  readonly lesson: Lesson
}

// cache: a reader for each lesson, so that several tasks need to play the lesson only once.
const readers = new WeakMap<Scenario, Reader>()

function readerOf(scenario: Scenario): Reader {
  const known = readers.get(scenario)
  if (known !== undefined) return known
  const session = new Session({
    scenario,
    seed: scenario.seed,
    world: worldFor(scenario, scenario.seed, lazyCode),
  })
  const reader = { session, lesson: new Lesson(session) }
  readers.set(scenario, reader)
  return reader
}

/** @param patience how long to wait for a verdict */
export function attempt(
  scenario: Scenario,
  id: string,
  actions: readonly AttemptAction[],
  patience = GIVEN_UP_MICROS,
): ChallengeView {
  const { session, lesson } = readerOf(scenario)
  lesson.take(id)
  const standing = (): ChallengeView => {
    const challenge = lesson.view()?.challenge
    if (challenge == null) throw new Error(`${scenario.name} has no challenge "${id}"`)
    return challenge
  }
  for (const action of actions) {
    if (typeof action === 'string') session.kubectl(action, {}, true)
    else if ('fault' in action) session.fault({ ...action })
    else if ('heal' in action) session.perform({ do: 'heal', id: action.heal })
    session.goTo(
      session.cursor +
        (typeof action === 'object' && 'wait' in action ? durationMicros(action.wait) : BETWEEN_MICROS),
    )
  }
  const end = session.cursor + patience
  while (standing().outcome === 'open' && session.cursor < end) session.goTo(session.cursor + BETWEEN_MICROS)
  return standing()
}
