// Runs each lesson once and shares that run among all its tests, which are defined in `testing/`.
import { describe, expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../../entrypoints/backend/built-in-scenarios.ts'
import { lazyCode } from '../../../entrypoints/backend/lazy-code.ts'
import { runScenario } from '../../../session/headless.ts'
import { findViolations } from '../../../session/testing/find-violations.ts'
import { shareInSuite } from '../../../session/testing/share-in-suite.ts'
import { selectLessonsToRun } from '../../../simulator/testing/sample.ts'
import { buildLessonSteps } from '../model/lesson-steps.ts'
import { lessonNames } from '../model/testing/lesson-names.ts'
import { testChallenges } from './testing/challenge-tests.ts'
import { testHandsOnSteps } from './testing/hands-on-tests.ts'
import { loadLessonTests, runLesson } from './testing/lesson-run.ts'
import { LESSON_SPECIFIC_TESTS } from './testing/lesson-specific-tests.ts'
import { testScript } from './testing/script-tests.ts'
import { testSteps } from './testing/step-tests.ts'

await loadScenarios()

describe.each(selectLessonsToRun(lessonNames()))('%s', (name) => {
  const scenario = findScenario(name)
  const lesson = { scenario, tests: loadLessonTests(name), getRun: shareInSuite(() => runLesson(scenario)) }

  testScript(lesson)
  testSteps(lesson)
  testChallenges(lesson)
  testHandsOnSteps(lesson)
  LESSON_SPECIFIC_TESTS[name]?.(lesson)
})

test('lesson-specific tests refer to existing lessons', () => {
  expect(lessonNames()).toEqual(expect.arrayContaining(Object.keys(LESSON_SPECIFIC_TESTS)))
})

test('the Lab scenario violates no invariants', () => {
  expect(findViolations(runScenario(findScenario('lab'), lazyCode).session.branch)).toEqual([])
})

describe('the lessons about the control plane', () => {
  const stepsOf = (name: string) => buildLessonSteps(findScenario(name))
  const viewsOf = (name: string): readonly string[] => stepsOf(name).map(({ view }) => view)
  const mostlyArchitecture = [
    'who-is-who',
    'pod-creation',
    'etcd-member-down',
    'etcd-majority-down',
    'masters-down',
  ]

  test.each([...mostlyArchitecture, 'everybody-knows', 'etcd-speed'])(
    '%s uses the Architecture view and switches views at most twice',
    (name) => {
      const views = viewsOf(name)
      expect(views).toContain('architecture')
      expect(views.slice(1).filter((view, index) => view !== views[index]).length).toBeLessThanOrEqual(2)
    },
  )

  test.each(mostlyArchitecture)('%s shows most of its steps in the Architecture view', (name) => {
    const views = viewsOf(name)
    expect(views.filter((view) => view === 'architecture').length).toBeGreaterThan(views.length / 2)
  })

  test.each(['who-is-who', 'etcd-majority-down', 'masters-down'])(
    '%s uses the Architecture view in every step',
    (name) => {
      expect(new Set(viewsOf(name))).toEqual(new Set(['architecture']))
    },
  )
})
