// Each turn of a lesson passes by its effect: in the way that it shows, in another right way, and not in a wrong one.

import { expect, test } from 'vitest'
import { lessonStepsOf, turnOf } from '../../model/lesson-steps.ts'
import { attemptTurn, goToTurn, typeTurn } from '../../model/testing/turns.ts'
import type { LessonUnderTest } from './played-lesson.ts'

export function testTurns({ scenario, tests, played }: LessonUnderTest): void {
  const ids = lessonStepsOf(scenario).flatMap((step) =>
    turnOf(step) === undefined ? [] : step.ids.slice(0, 1),
  )
  const attempts = tests.attempts.flatMap((one) => ('turn' in one ? [one] : []))

  test.each(ids)('the turn %s passes as it is shown, and the step plays as it does without it', (id) => {
    const { reader, steps, branch } = played()
    const { form, line, gap, switches } = goToTurn(reader, id)
    expect(form === 'switch' ? switches.length > 0 : line?.includes(gap ?? '')).toBe(true)
    expect(typeTurn(reader, tests)).toBe(true)
    const view = reader.lesson.view()
    expect(view?.taken).toEqual({ usual: null, hasUndone: false })
    expect(reader.session.branch.id).toBe(branch.id)
    expect(reader.session.cursor).toBe(steps[(view?.step ?? 0) - 1]?.at)
  })

  test.each(ids)('the turn %s has another right way and a wrong one, and is not passed by waiting', (id) => {
    const outcomes = attempts.filter(({ turn }) => turn === id).map(({ outcome }) => outcome)
    expect(new Set(outcomes)).toEqual(new Set(['reached', 'open']))
    const { reader } = played()
    goToTurn(reader, id)
    expect(attemptTurn(reader, [{ wait: '5s' }])).toBe(false)
  })

  for (const { turn, if: what, outcome, do: actions } of attempts)
    test(`the turn ${turn} is ${outcome} if ${what}`, () => {
      const { reader } = played()
      goToTurn(reader, turn)
      expect(attemptTurn(reader, actions)).toBe(outcome === 'reached')
    })
}
