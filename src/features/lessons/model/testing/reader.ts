// A lesson that is open in a session of its own, as it is for a reader.

import { lazyCode } from '../../../../hosts/session-host/lazy-code.ts'
import type { Scenario } from '../../../../session/scenarios/scenario.ts'
import { Session } from '../../../../session/session.ts'
import { worldFor } from '../../../../session/world.ts'
import { Lesson } from '../lesson.ts'

export interface Reader {
  readonly session: Session
  readonly lesson: Lesson
}

export function openLesson(scenario: Scenario): Reader {
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: worldFor(scenario, seed, lazyCode) })
  return { session, lesson: new Lesson(session) }
}
