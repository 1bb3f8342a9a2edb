// Cuts the power of each machine in each step of each lesson. One minute and eight minutes later, the page must not contradict
// itself. `npm run sweep` tries all machines, `npm test` one in every fourth lesson.
import { describe, expect, test } from 'vitest'
import { Lesson } from '../../features/lessons/model/lesson.ts'
import { lessonNames } from '../../features/lessons/model/testing/lesson-names.ts'
import { findScenario, loadScenarios } from '../../hosts/session-host/built-in-scenarios.ts'
import { lazyCode } from '../../hosts/session-host/lazy-code.ts'
import { Session } from '../session.ts'
import { contradictions } from '../testing/contradictions.ts'
import { isSweep, sampled } from '../testing/sweep.ts'
import { worldFor } from '../world.ts'

await loadScenarios()

/** A silent node becomes Unknown after 50 s, and up to 25 s later where controllers have just come back. Its Pods are replaced 5 minutes later. */
const NOTICED_MICROS = 90_000_000
const REPLACED_MICROS = 480_000_000
/** The most nodes to try. The others are equal to them. */
const MOST_NODES = 3

function readerOf(name: string): { readonly session: Session; readonly lesson: Lesson } {
  const scenario = findScenario(name)
  const session = new Session({
    scenario,
    seed: scenario.seed,
    world: worldFor(scenario, scenario.seed, lazyCode),
  })
  return { session, lesson: new Lesson(session) }
}

/** The machines that have power, except for the user's own computer. */
function machinesOf({ branch, length }: Session): readonly string[] {
  const living = branch.stage
    .at(length)
    .hosts.values()
    .filter(({ up, role }) => up && role !== 'client')
  const nodes = living.filter(({ role }) => role === 'node').slice(-MOST_NODES)
  return [...living.filter(({ role }) => role !== 'node'), ...nodes].map(({ name }) => name)
}

/** The contradictions after a power cut, at each checked moment. */
function afterCut({ session, lesson }: ReturnType<typeof readerOf>, beat: number, machine: string): string[] {
  lesson.goTo(beat)
  const known = contradictions(session)
  session.fault({ fault: 'host-down', target: machine })
  const cutAt = session.cursor
  const cut = session.branch.id
  // Only the Pods of worker nodes are replaced, so only they need the long run.
  const isLong = isSweep && machine.startsWith('node-')
  const found = [NOTICED_MICROS, ...(isLong ? [REPLACED_MICROS] : [])].flatMap((after) => {
    session.goTo(cutAt + after)
    return contradictions(session, known).map(
      ({ says }) => `step ${beat}, ${machine}, after ${after / 1_000_000} s: ${says}`,
    )
  })
  lesson.next()
  session.branches.delete(cut)
  return found
}

describe.each(sampled(lessonNames(), 4))('%s', (name) => {
  test('a power cut is one story', { timeout: 3_600_000 }, () => {
    const reader = readerOf(name)
    const found: string[] = []
    const beats = isSweep ? reader.lesson.beats.map((_beat, index) => index + 1) : [1]
    for (const beat of beats) {
      reader.lesson.goTo(beat)
      const machines = machinesOf(reader.session)
      for (const machine of isSweep ? machines : machines.slice(-1))
        found.push(...afterCut(reader, beat, machine))
    }
    expect(found).toEqual([])
  })
})
