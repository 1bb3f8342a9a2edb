// Plays every lesson like a reader who only presses Continue. Each step moves for a few seconds, focuses on something on the
// stage, and describes it in a few words.
import { beforeAll, describe, expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../../hosts/session-host/built-in-scenarios.ts'
import { lazyCode } from '../../../hosts/session-host/lazy-code.ts'
import type { LessonStepText, LessonView } from '../../../session/protocol/lesson-view.ts'
import type { Scenario } from '../../../session/scenarios/scenario.ts'
import { Session } from '../../../session/session.ts'
import { worldFor } from '../../../session/world.ts'
import { isOnItsWay } from '../../../ui/cluster-state/pod-state.ts'
import { fitPrinted } from '../../../ui/design/printed.ts'
import { Lesson } from '../model/lesson.ts'
import { lessonStepText } from '../model/lesson-steps.ts'
import { lessonNames } from '../model/testing/lesson-names.ts'
import { readingMillis, wordsIn } from '../ui/lesson/reading-time.ts'

await loadScenarios()

const LANGUAGES = ['en', 'zh-CN'] as const
const LIMITS = { steps: 17, words: { en: 45, 'zh-CN': 90 } } as const
/** pod-creation has a lesson step for each creation step, and shares its column with the rail. */
const RAIL_LIMITS = { steps: 20, words: { en: 38, 'zh-CN': 75 } } as const
const KEEPS_RUNNING = /^watch |--watch/
/** One frame of the screen. */
const FRAME_MILLIS = 16

interface Seen {
  readonly text: LessonStepText
  /** The lesson's data while the text of the step is shown. */
  readonly view: LessonView
  /** Names in `look` without a thing on the stage. */
  readonly strangers: readonly string[]
  /** Milestones whose message or work is not part of the motion. */
  readonly unseen: readonly string[]
  /** Unfinished things: Pods that start or stop, and running commands. */
  readonly halfDone: readonly string[]
  /** The last command and its output. */
  readonly answer: { readonly line: string; readonly printed: string }
  /** The cursor, in microseconds: the first time, and after the reader has come back from the end of the lesson. */
  readonly at: number
  readonly again: number
  /** True if the chapter ends here: the next step is an action of the reader, or the lesson is over. */
  readonly isLast: boolean
}

function play(scenario: Scenario): {
  readonly steps: readonly Seen[]
  readonly questions: readonly string[]
  /** The texts of buttons that cause or heal a fault. */
  readonly labels: readonly string[]
} {
  const session = new Session({
    scenario,
    seed: scenario.seed,
    world: worldFor(scenario, scenario.seed, lazyCode),
  })
  const lesson = new Lesson(session)
  const steps: Omit<Seen, 'again'>[] = []
  const questions: string[] = []
  const labels = new Set<string>()
  for (let view = lesson.view(); view !== null && view.phase !== 'end'; view = lesson.view()) {
    const step = lesson.steps[view.step - 1]
    if (step !== undefined && view.phase === 'words' && steps.length < view.step)
      steps.push({
        text: lessonStepText(scenario, step),
        view,
        strangers: view.look.filter((name) => !isOnStage(session, name)),
        unseen: step.milestones.map(({ id }) => id).filter((id) => !isSeen(session, view, id)),
        halfDone: halfDone(session),
        answer: answerOf(session),
        at: session.cursor,
        isLast: endsHere(lesson, view),
      })
    if (view.action?.kind === 'fault' || view.action?.kind === 'heal') labels.add(view.action.label.en)
    if (view.phase === 'question') questions.push(view.question?.id ?? '')
    lesson.next()
    while (lesson.moving) lesson.tick(FRAME_MILLIS)
  }
  const back = (step: number): number => {
    lesson.goTo(step)
    return session.cursor
  }
  return {
    steps: steps.map((seen) => ({ ...seen, again: back(seen.view.step) })),
    questions,
    labels: [...labels],
  }
}

function isOnStage({ branch, cursor }: Session, name: string): boolean {
  const stage = branch.stage.at(branch.lengthAt(cursor))
  if (
    [
      'contents',
      'etcd',
      'control-plane',
      'nodes',
      'owners',
      'permissions',
      'programs',
      'records',
      'rules',
      'usage',
      'probes',
    ].includes(name)
  )
    return true
  const [resource, namespace, object] = name.split('/')
  return resource === 'pods'
    ? stage.pods.values().some((pod) => pod.namespace === namespace && pod.name === object)
    : stage.hosts.has(name) || stage.processes.has(name)
}

function answerOf({ branch, cursor, start }: Session): Seen['answer'] {
  const command = branch.stage
    .at(branch.lengthAt(cursor))
    .terminal.values()
    .findLast(({ at }) => at >= start)
  return { line: command?.line ?? '', printed: (command?.printed ?? []).map(({ text }) => text).join('') }
}

function endsHere({ steps }: Lesson, { step }: LessonView): boolean {
  const [here, next] = [steps[step - 1]?.chapter, steps[step]?.chapter]
  return next !== here && (next?.do.some((one) => !('wait' in one) && !('until' in one)) ?? true)
}

/** The unfinished things at the cursor. A Pod on an unreachable node can't continue, so it doesn't count. */
function halfDone({ branch, cursor, start }: Session): readonly string[] {
  const { pods, faults, hosts, processes, terminal, workloads } = branch.stage.at(branch.lengthAt(cursor))
  const isCutOff = (node: string): boolean =>
    hosts.get(node)?.up !== true ||
    processes.get(`${node}/kubelet`)?.up !== true ||
    faults.values().some(({ target }) => target === node)
  const moving = pods
    .values()
    .filter(
      ({ node, deleting, status }) => node !== null && !isCutOff(node) && (deleting || isOnItsWay(status)),
    )
  const isCounted = processes.values().some(({ kind, up }) => kind === 'kube-controller-manager' && up)
  const miscounted = workloads.values().filter(({ kind, name, progress }) => {
    const own = pods.values().filter(({ owner, deleting }) => owner === `${kind}/${name}` && !deleting)
    return kind === 'ReplicaSet' && isCounted && progress?.ready !== own.filter(({ ready }) => ready).length
  })
  const command = terminal.values().findLast(({ at }) => at >= start)
  const runs = command?.exitCode === null && !KEEPS_RUNNING.test(command.line) ? [command.line] : []
  return [
    ...moving.map(({ name, status }) => `${name}: ${status}`),
    ...miscounted.map(({ name, progress }) => `${name}: says ${progress?.ready} ready`),
    ...runs,
  ]
}

/**
 * True if the motion shows the milestone. Only messages and a component's work have a hop of their own. A write is shown by its
 * message to etcd.
 */
function isSeen(session: Session, { motion }: LessonView, id: string): boolean {
  const seq = session.reach(id)?.seq ?? 0
  const event = session.branch.recording.find(seq)
  if (event === undefined || !['request', 'watch', 'schedule', 'reconcile', 'cri'].includes(event.type))
    return true
  return motion.hops.some((hop) => hop.ways.some((way) => way.seq === seq) || hop.milestone === id)
}

type Reading = ReturnType<typeof play>
const readings = new Map<string, Reading>()

/** Plays a lesson when a test first needs it, so `-t NAME` plays only that lesson. */
function readingOf(name: string): Reading {
  const reading = readings.get(name) ?? play(findScenario(name))
  readings.set(name, reading)
  return reading
}

describe.each(lessonNames())('%s', (name) => {
  const scenario = findScenario(name)
  let steps: Reading['steps']
  let moving: Reading['steps']
  beforeAll(() => {
    steps = readingOf(name).steps
    moving = steps.slice(1)
  })
  const limits = name === 'pod-creation' ? RAIL_LIMITS : LIMITS

  test('comes to its end, with a step for each idea', () => {
    expect(steps.map(({ view }) => view.step)).toEqual(steps.map((_, index) => index + 1))
    expect(steps).toHaveLength(steps[0]?.view.steps ?? 0)
    expect(steps.length).toBeGreaterThanOrEqual(8)
    expect(steps.length).toBeLessThanOrEqual(limits.steps)
  })

  test('each step moves for 2 to 8 seconds, and for 3 at most where it is known', () => {
    for (const { text, view } of moving) {
      expect(view.motion.millis, text.id).toBeGreaterThanOrEqual(2_000)
      expect(view.motion.millis, text.id).toBeLessThanOrEqual(text.known ? 3_000 : 8_000)
    }
  })

  test('one thing moves at a time, and what a step speaks of is seen', () => {
    for (const { text, view, unseen } of moving) {
      const { hops, millis } = view.motion
      expect(hops, text.id).not.toEqual([])
      for (const [index, hop] of hops.entries()) {
        expect(hop.to, text.id).toBeGreaterThan(hop.from)
        expect(hop.to, text.id).toBeLessThanOrEqual(hops[index + 1]?.from ?? millis)
      }
      if (!text.known) expect(unseen, text.id).toEqual([])
    }
  })

  test('a reader who comes back sees each step at the same moment', () => {
    expect(steps.map(({ again }) => again)).toEqual(steps.map(({ at }) => at))
  })

  test('a button names each machine once', () => {
    for (const label of readingOf(name).labels) {
      const machines = label.match(/\b[a-z]+(?:-[a-z]+)*-\d+\b/g) ?? []
      expect(machines, label).toEqual([...new Set(machines)])
    }
  })

  test('each step looks at something that is there', () => {
    for (const { text, view, strangers } of moving) {
      expect(view.look, text.id).not.toEqual([])
      expect(strangers, text.id).toEqual([])
    }
  })

  test('what a step speaks of has come to its end before the reader does something else', () => {
    const tooEarly = steps.filter(({ isLast }) => isLast).map(({ text, halfDone }) => [text.id, halfDone])
    expect(tooEarly.filter(([, halfDone]) => halfDone?.length !== 0)).toEqual([])
  })

  test.each(LANGUAGES)('what the words quote from an answer is in sight below the stage (%s)', (language) => {
    const hidden = steps.flatMap(({ text, view, answer: { line, printed } }) => {
      const shown = [line, ...fitPrinted(printed, { lines: 8, columns: 80 })].join('\n')
      const quoted = [...text.words[language].matchAll(/`([^`]+)`/g)].map(([, code = '']) => code)
      return view.readsOutput ? quoted.filter((code) => printed.includes(code) && !shown.includes(code)) : []
    })
    expect(hidden).toEqual([])
  })

  test.each(LANGUAGES)('each step is said in few words (%s)', (language) => {
    const tooLong = steps
      .map(({ text }) => [text.id, wordsIn(text.words[language], language)] as const)
      .filter(([, words]) => words > limits.words[language])
    expect(tooLong).toEqual([])
  })

  test('asks what people guess wrongly, and each question has one right answer', () => {
    const asked = scenario.chapters.flatMap((chapter) => chapter.questions)
    expect(readingOf(name).questions).toEqual(asked.map(({ id }) => id))
    expect(asked.length).toBeGreaterThanOrEqual(1)
    expect(asked.length).toBeLessThanOrEqual(4)
    for (const { id, options } of asked)
      expect(
        options.filter(({ right }) => right),
        id,
      ).toHaveLength(1)
  })

  test('ends with what was seen in three sentences, and things to try', () => {
    expect(scenario.recap).toHaveLength(3)
    expect(scenario.challenges.length).toBeGreaterThanOrEqual(2)
    expect(scenario.challenges.length).toBeLessThanOrEqual(3)
  })
})

test.each(LANGUAGES)('pod-creation takes a reader 8 to 12 minutes (%s)', (language) => {
  const scenario = findScenario('pod-creation')
  const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
  const steps = readingOf(scenario.name).steps.map(
    ({ text, view }) =>
      view.motion.millis + readingMillis(text.words[language], language, view.proof.kind !== 'none'),
  )
  const guesses = questions.map(({ ask, options }) => {
    const right = options.find((option) => option.right)
    const choices = [ask, ...options.map(({ text }) => text)].map((text) => text[language]).join(' ')
    return (
      readingMillis(choices, language, false) + readingMillis(right?.because[language] ?? '', language, false)
    )
  })
  const minutes = [...steps, ...guesses].reduce((sum, millis) => sum + millis, 0) / 60_000
  expect(minutes).toBeGreaterThanOrEqual(8)
  expect(minutes).toBeLessThanOrEqual(12)
})

test('pod-creation: each numbered step is a step of its own', () => {
  const steps = Array.from({ length: 14 }, (_, step) => [String(step)])
  expect(readingOf('pod-creation').steps.map(({ text }) => text.milestones)).toEqual([
    [],
    ...steps,
    ['13.1'],
    ['13.2'],
    ['13.3'],
    ['reported', 'satisfied'],
    ['seen'],
  ])
})

test('pod-creation: kubectl says "created" in the step after the question about it', () => {
  const { steps } = readingOf('pod-creation')
  const question = findScenario('pod-creation')
    .chapters.flatMap(({ questions }) => questions)
    .find(({ id }) => id === 'what-does-created-mean')
  const said = steps.findIndex(({ answer }) => answer.printed.includes('created'))
  expect(steps[said - 1]?.text.id).toBe(question?.after)
})

describe('the lessons about the control plane', () => {
  const viewsOf = (name: string): readonly string[] => readingOf(name).steps.map(({ text }) => text.view)
  const mostlyArchitecture = [
    'who-is-who',
    'pod-creation',
    'etcd-member-down',
    'etcd-majority-down',
    'masters-down',
  ]

  test.each([...mostlyArchitecture, 'everybody-knows', 'etcd-speed'])(
    '%s uses the Architecture view, and changes its view twice at most',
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

  test.each([
    ['who-is-who', 'still-sells'],
    ['everybody-knows', 'counted'],
    ['etcd-majority-down', 'read-fails'],
    ['etcd-speed', 'slow'],
    ['masters-down', 'none-left'],
  ])('%s shows %s on the Map, which alone draws clients, windows and disks', (name, id) => {
    expect(readingOf(name).steps.find(({ text }) => text.id === id)?.text.view).toBe('map')
  })
})

/** The seconds on the clock between the texts of two steps. */
function secondsBetween(name: string, from: string, to: string): number {
  const at = (id: string): number => readingOf(name).steps.find(({ text }) => text.id === id)?.at ?? NaN
  return Math.round((at(to) - at(from)) / 1_000_000)
}

test('etcd-member-down: the clock shows the seconds that the texts name', () => {
  expect(secondsBetween('etcd-member-down', 'leader-down', 'pre-vote')).toBe(1)
  expect(secondsBetween('etcd-member-down', 'leader-down', 'goes-on')).toBe(7)
})

test('masters-down: the power fails right after the first command, and not minutes later', () => {
  expect(secondsBetween('masters-down', 'leases', 'dark')).toBe(0)
})
