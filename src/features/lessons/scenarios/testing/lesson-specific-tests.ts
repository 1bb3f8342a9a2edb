// Optional tests for claims that a single lesson makes, such as the durations mentioned in its text. A hands-on step
// is a step whose action the learner performs. The outcome `open` means that a challenge has neither
// succeeded nor failed yet.

import { expect, test } from 'vitest'
import { LANGUAGES } from '../../../../simulator/localized-text.ts'
import { sampleRows } from '../../../../simulator/testing/sample.ts'
import { buildLessonSteps, handsOnStepOf } from '../../model/lesson-steps.ts'
import { attemptChallenge } from '../../model/testing/attempt.ts'
import { goToHandsOnStep } from '../../model/testing/hands-on-steps.ts'
import type { LessonWalkthrough } from '../../model/testing/walkthrough.ts'
import { estimateReadingMillis } from '../../ui/lesson/reading-time.ts'
import type { LessonUnderTest } from './lesson-run.ts'
import { testPodDeletion } from './pod-deletion-tests.ts'

function testWhyKubernetes({ tests, getRun }: LessonUnderTest): void {
  test('the drain suggested by the hint loses no requests, regardless of when it starts', () => {
    const delayIndexes = Array.from({ length: 40 }, (_, index) => index)
    const outcomes = sampleRows(delayIndexes, 13).map((index) => {
      const actions = [
        ...(index % 2 === 0 ? [] : [{ kubectl: 'get pods' }]),
        { wait: `${100 + index * 337}ms` },
        { kubectl: 'drain node-2' },
        { wait: '5s' },
      ]
      return attemptChallenge(getRun().learner, 'without-a-loss', actions, 0).outcome
    })
    expect(new Set(outcomes)).toEqual(new Set(['open']))
  })

  test('a goal that only requires waiting reports when it will be reached', () => {
    const id = 'without-a-loss'
    const { dueAt, startedAt } = attemptChallenge(getRun().learner, id, tests.solutions[id] ?? [], 0)
    expect(Math.round(((dueAt ?? 0) - (startedAt ?? 0)) / 1_000_000)).toBe(81)
  })
}

function testPodCreation({ scenario, getRun }: LessonUnderTest): void {
  test.each(LANGUAGES)('takes a learner 8 to 12 minutes (%s)', (language) => {
    const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
    const stepDurations = getRun().steps.map(
      ({ text, view }) =>
        view.animation.millis +
        estimateReadingMillis(text.body[language], language, view.proof.kind !== 'none'),
    )
    const questionDurations = questions.map(({ premise, ask, options }) => {
      const correctOption = options.find((option) => option.right)
      const choices = [premise, ask, ...options.map(({ text }) => text)]
        .map((text) => text?.[language] ?? '')
        .join(' ')
      return (
        estimateReadingMillis(choices, language, false) +
        estimateReadingMillis(correctOption?.because[language] ?? '', language, false)
      )
    })
    const minutes = [...stepDurations, ...questionDurations].reduce((sum, millis) => sum + millis, 0) / 60_000
    expect(minutes).toBeGreaterThanOrEqual(8)
    expect(minutes).toBeLessThanOrEqual(12)
  })

  test('the learner has a turn at least every five steps', () => {
    let stepsWithoutHandsOnStep = 0
    for (const step of buildLessonSteps(scenario)) {
      stepsWithoutHandsOnStep = handsOnStepOf(step) === undefined ? stepsWithoutHandsOnStep + 1 : 0
      expect(stepsWithoutHandsOnStep, `step ${step.ids[0]}`).toBeLessThan(5)
    }
  })

  test.each([
    ['5', /^web +1 +0 +0 /m],
    ['10', /Pending .*<none> +node-1/],
    ['13.2', /waiting to start: ContainerCreating/],
  ])('the turn %s shows the intermediate state that its step describes', (id, expected) => {
    const { learner } = getRun()
    for (const wrongLines of [[], ['kubectl get deployments', 'sleep 5']]) {
      const correctLine = goToHandsOnStep(learner, id).line ?? ''
      for (const line of [...wrongLines, correctLine]) learner.lesson.submitAttempt({ line })
      const printed = learner.lesson.view()?.completedHandsOnStep?.command?.output ?? []
      expect(printed.map(({ text }) => text).join('')).toMatch(expected)
    }
  })

  test.each(LANGUAGES)('a step introduces at most two terms, and no advanced ones (%s)', (language) => {
    for (const { text } of getRun().steps) {
      const boldTerms = text.body[language].match(/\*\*[^*]+\*\*/g) ?? []
      expect(boldTerms.length, text.id).toBeLessThanOrEqual(2)
      expect(text.body[language], text.id).not.toMatch(/Raft|quorum|CRI|CNI|resourceVersion/)
    }
  })

  test('each numbered milestone is a separate step', () => {
    const steps = Array.from({ length: 14 }, (_, step) => [String(step)])
    expect(getRun().steps.map(({ text }) => text.milestones)).toEqual([
      [],
      ...steps,
      ['13.1'],
      ['13.2'],
      ['13.3'],
      ['reported', 'satisfied'],
      ['seen'],
    ])
  })

  test('kubectl prints "created" in the step after the question about it', () => {
    const { steps } = getRun()
    const question = scenario.chapters
      .flatMap(({ questions }) => questions)
      .find(({ id }) => id === 'what-does-created-mean')
    const createdIndex = steps.findIndex(({ lastCommand }) => lastCommand.output.includes('created'))
    expect(steps[createdIndex - 1]?.text.id).toBe(question?.after)
  })
}

function testServiceRequests({ tests, getRun }: LessonUnderTest): void {
  test('redirected requests count toward the goal immediately', () => {
    const {
      startedAt,
      at: reachedAt,
      outcome,
    } = attemptChallenge(getRun().learner, 'bakery', tests.solutions.bakery ?? [])
    expect(outcome).toBe('reached')
    // The commands take 22 seconds, and kube-proxy needs one more to write its rules.
    expect((reachedAt ?? 0) - (startedAt ?? 0)).toBeLessThan(24_000_000)
  })
}

function testWhyThisNode({ getRun }: LessonUnderTest): void {
  test('the Pods are scheduled on the nodes mentioned in the text', () => {
    const placements = [...getRun().traceText.matchAll(/default\/([a-z]+).* → (node-\d)/g)].map(
      ([, app, node]) => `${app} ${node}`,
    )
    expect(placements.slice(0, 4)).toEqual(['shop node-1', 'db node-3', 'photos node-1', 'search node-2'])
  })
}

/** Returns the simulated time between the ends of two steps, rounded to seconds. */
function secondsBetween({ steps }: LessonWalkthrough, from: string, to: string): number {
  const timeOf = (id: string): number => steps.find(({ text }) => text.id === id)?.at ?? NaN
  return Math.round((timeOf(to) - timeOf(from)) / 1_000_000)
}

const findOutput = ({ steps }: LessonWalkthrough, id: string): string =>
  steps.find(({ text }) => text.id === id)?.lastCommand.output ?? ''

function testEtcdMemberDown({ getRun }: LessonUnderTest): void {
  test('the simulated durations match the text', () => {
    expect(secondsBetween(getRun(), 'leader-down', 'pre-vote')).toBe(1)
    expect(secondsBetween(getRun(), 'leader-down', 'write-fails')).toBe(7)
    expect(secondsBetween(getRun(), 'power-lost', 'every-third')).toBe(11)
  })

  test('one of three writes fails after the power failure, and none after the timeout', () => {
    expect(findOutput(getRun(), 'every-third')).toMatch(/connection timed out\n.*b created\n.*c created/)
    expect(findOutput(getRun(), 'recovered').match(/created/g)).toHaveLength(3)
  })
}

function testEtcdSpeed({ getRun }: LessonUnderTest): void {
  test.each([
    ['fast', '0m0.00'],
    ['still-fast', '0m0.00'],
    ['every-third', '0m0.20'],
    ['slow', '0m0.20'],
  ])('the write in step %s takes the simulated time stated in the text', (id, duration) => {
    expect(findOutput(getRun(), id)).toContain(`real\t${duration}`)
  })
}

function testControlPlaneDown({ getRun }: LessonUnderTest): void {
  test('the power fails right after the first command, and not minutes later', () => {
    expect(secondsBetween(getRun(), 'leases', 'dark')).toBe(0)
  })
}

export const LESSON_SPECIFIC_TESTS: Readonly<Record<string, (lesson: LessonUnderTest) => void>> = {
  'why-kubernetes': testWhyKubernetes,
  'pod-creation': testPodCreation,
  'pod-deletion': testPodDeletion,
  'service-requests': testServiceRequests,
  'why-this-node': testWhyThisNode,
  'etcd-member-down': testEtcdMemberDown,
  'etcd-speed': testEtcdSpeed,
  'masters-down': testControlPlaneDown,
}
