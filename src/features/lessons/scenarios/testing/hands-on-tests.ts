// Checks that each hands-on step (a step whose action the learner performs) is graded by its result: the suggested
// solution and an alternative solution pass (`reached`), and a wrong attempt doesn't (`open`).

import { expect, test } from 'vitest'
import { createSeededRandom } from '../../../../session/shared/seeded-random.ts'
import { isFullRun } from '../../../../simulator/testing/sample.ts'
import { explainGoal } from '../../model/feedback/goal-feedback.ts'
import { buildLessonSteps, handsOnStepOf } from '../../model/lesson-steps.ts'
import { attemptHandsOnStep, goToHandsOnStep, solveHandsOnStep } from '../../model/testing/hands-on-steps.ts'
import { openLesson } from '../../model/testing/learner.ts'
import type { LessonUnderTest } from './lesson-run.ts'

/** Disruptive input. Every lesson gets the first three lines, followed by a random selection. */
const FUZZ_LINES = [
  'kubectl delete namespace default blog shop kube-system',
  'sleep 100000',
  'nano notes.txt',
  'kubectl delete all --all',
  'kubectl get pods -A --watch',
  'kubectl edit node node-1',
  'kubectl delete node node-2',
  'kubectl drain node-1 --force --ignore-daemonsets',
  'kubectl scale deployment --all --replicas=0',
  'kubectl run box -it --image=busybox',
  'ssh node-1 systemctl stop kubelet',
  'rm -f *.yaml',
  'echo "open',
  'kubectl get pods，svc',
  'exit',
  'wq',
  'q!',
  '\u0003',
]
const FUZZ_LINES_PER_LESSON = isFullRun ? 200 : 7

export function testHandsOnSteps({ scenario, tests, getRun }: LessonUnderTest): void {
  const ids = buildLessonSteps(scenario).flatMap((step) =>
    handsOnStepOf(step) === undefined ? [] : step.ids.slice(0, 1),
  )
  const attempts = tests.attempts.flatMap((testCase) => ('handsOn' in testCase ? [testCase] : []))

  test.each(ids)('turn %s passes with the suggested solution, and the step then runs as scripted', (id) => {
    const { learner, steps, branch } = getRun()
    const { form, line, gap, toggles } = goToHandsOnStep(learner, id)
    expect(form === 'switch' ? toggles.length > 0 : line?.includes(gap ?? '')).toBe(true)
    expect(solveHandsOnStep(learner, tests)).toBe(true)
    const view = learner.lesson.view()
    expect(view?.completedHandsOnStep).toMatchObject({ suggestedLine: null, hadUnrelatedChanges: false })
    expect(learner.session.branch.id).toBe(branch.id)
    expect(learner.session.cursor).toBe(steps[(view?.step ?? 0) - 1]?.at)
  })

  test.each(ids)(
    'turn %s has an alternative solution and a wrong attempt, and does not pass by waiting',
    (id) => {
      const outcomes = attempts.filter(({ handsOn }) => handsOn === id).map(({ outcome }) => outcome)
      expect(new Set(outcomes)).toEqual(new Set(['reached', 'open']))
      const { learner } = getRun()
      goToHandsOnStep(learner, id)
      expect(attemptHandsOnStep(learner, [{ wait: '5s' }])).toBe(false)
    },
  )

  test.each(ids.slice(0, 1))('disruptive input during turns does not change how the lesson ends', () => {
    const { learner, steps } = getRun()
    const { session, lesson } = learner
    const random = createSeededRandom(scenario.name.length)
    lesson.goTo(steps.length)
    const expected = session.branch.recording.digestAt(session.length)
    // A fresh session also verifies that the input doesn't affect steps that are first simulated afterwards.
    const fuzzLearner = isFullRun ? openLesson(scenario) : learner
    let typedCount = 0
    for (const [index, id] of ids.entries()) {
      const targetCount = Math.max(3, Math.ceil(((index + 1) * FUZZ_LINES_PER_LESSON) / ids.length))
      for (goToHandsOnStep(fuzzLearner, id); typedCount < targetCount; typedCount++) {
        const line = FUZZ_LINES[typedCount < 3 ? typedCount : Math.floor(random() * FUZZ_LINES.length)] ?? ''
        // A random line may reach the goal by accident.
        if (attemptHandsOnStep(fuzzLearner, [{ kubectl: line }])) goToHandsOnStep(fuzzLearner, id)
      }
    }
    for (let presses = 0; presses < 4 * steps.length; presses++) fuzzLearner.lesson.next()
    expect(fuzzLearner.lesson.view()).toMatchObject({ phase: 'end', error: null })
    expect(fuzzLearner.session.branch.recording.digestAt(fuzzLearner.session.length)).toBe(expected)
  })

  for (const { handsOn: id, if: condition, outcome, do: actions } of attempts)
    test(`the turn ${id} is ${outcome} if ${condition}`, () => {
      const { learner } = getRun()
      goToHandsOnStep(learner, id)
      expect(attemptHandsOnStep(learner, actions)).toBe(outcome === 'reached')
      if (outcome === 'open')
        // A backslash would come from one of the goal's regular expressions.
        expect(explainGoal(learner)?.en ?? '').toMatch(/^$|^(?:Expected|Found): [^\\]+$/)
    })
}
