// Checks the walkthrough of every command in the lessons, and in the solutions of the exercises and incidents,
// against the trace. `npm test -- --all` runs a sample.

import { describe, expect, test, vi } from 'vitest'
import { attemptChallenge } from '../../features/lessons/model/testing/attempt.ts'
import { attemptHandsOnStep, goToHandsOnStep } from '../../features/lessons/model/testing/hands-on-steps.ts'
import { openLesson } from '../../features/lessons/model/testing/learner.ts'
import { lessonNames } from '../../features/lessons/model/testing/lesson-names.ts'
import { loadLessonTests } from '../../features/lessons/scenarios/testing/lesson-run.ts'
import { buildExerciseTopology } from '../../features/practice/model/exercise-topology.ts'
import { readExercise } from '../../features/practice/model/format/read-exercise.ts'
import { buildIntroCommands, buildPageCommands } from '../../features/practice/model/setup-commands.ts'
import type { Branch } from '../../session/history/branch.ts'
import { CommandError } from '../../session/input/command-error.ts'
import { shareInSuite } from '../../session/testing/share-in-suite.ts'
import {
  advance,
  bootBranch,
  runCommands,
  SETTLE_SECONDS,
  typeLine,
} from '../../session/testing/walkthrough-checker/drive-branch.ts'
import { createWalkthroughChecker } from '../../session/testing/walkthrough-checker/index.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { findScenario, loadScenarios } from '../backend/built-in-scenarios.ts'
import { findExercises, readFolder } from './exercise-folders.ts'
import { IncidentPage } from './testing/incident-page.ts'

await loadScenarios()

/** Lets a copy of the branch settle, without the request streams, which are expensive to simulate. */
function settle(original: Branch): Branch {
  const branch = original.copy()
  for (const { command } of original.commands) {
    if (command.do !== 'send-requests') continue
    try {
      branch.perform({ do: 'stop-requests', service: command.service }, false)
    } catch (error) {
      // The stream may have ended already.
      if (!(error instanceof CommandError && error.code === 'NobodyThere')) throw error
    }
  }
  advance(branch, SETTLE_SECONDS)
  return branch
}

function typeSolution(branch: Branch, solution: string | null): void {
  for (const line of solution?.trimEnd().split('\n') ?? []) {
    const wait = /^#wait (\d+)/.exec(line)
    if (wait === null) typeLine(branch, line)
    else advance(branch, Number(wait[1]))
  }
}

describe('lessons', () => {
  const check = createWalkthroughChecker('lessons')

  test.each(sampleRows(lessonNames(), 20, 2))('%s has true walkthroughs', (name) => {
    const scenario = findScenario(name)
    const learner = openLesson(scenario)
    const { session } = learner
    // The script includes the lines that the hands-on steps suggest.
    session.runChaptersUntil(() => false)
    check(name, settle(session.branch), session.start)
    for (const [id, actions] of Object.entries(loadLessonTests(name).solutions)) {
      if (scenario.challenges.some((challenge) => challenge.id === id)) {
        attemptChallenge(learner, id, actions, 0)
        check(`${name}/${id}`, settle(session.branch), session.branch.leftScriptAt ?? session.start)
        continue
      }
      goToHandsOnStep(learner, id)
      const since = session.cursor
      // The lesson discards the learner's branch as soon as it reaches the goal.
      let { branch } = session
      const kubectl = session.kubectl.bind(session)
      const spy = vi.spyOn(session, 'kubectl').mockImplementation((...args) => {
        const seq = kubectl(...args)
        branch = session.branch
        return seq
      })
      expect(attemptHandsOnStep(learner, actions)).toBe(true)
      spy.mockRestore()
      check(`${name}/${id}`, settle(branch), since)
    }
  })
})

const folders = findExercises('public/practice')
const incidents = folders.filter(({ name }) => name.startsWith('nights/'))
const exercises = folders.filter((folder) => !incidents.includes(folder))

describe('exercises', () => {
  const check = createWalkthroughChecker('exercises')
  const getClusters = shareInSuite(() => new Map<string, Branch>())

  test.each(sampleRows(exercises, 25, 1))('$name has true walkthroughs', ({ name, directory }) => {
    const exercise = readExercise(readFolder(directory))
    const topology = buildExerciseTopology(exercise)
    const cluster = getClusters().get(JSON.stringify(topology)) ?? bootBranch(topology)
    getClusters().set(JSON.stringify(topology), cluster)
    const branch = cluster.copy()
    runCommands(branch, buildIntroCommands(exercise))
    const since = branch.head + 1
    for (const step of exercise.steps) {
      runCommands(branch, buildPageCommands(step))
      typeSolution(branch, step.solution)
      advance(branch, 10)
    }
    check(name, settle(branch), since)
  })
})

describe('incidents', () => {
  const check = createWalkthroughChecker('incidents')

  test.each(sampleRows(incidents, incidents.length))(
    '$name has true walkthroughs',
    async ({ name, directory }) => {
      const files = readFolder(directory)
      const { incident, steps } = readExercise(files)
      const page = await IncidentPage.open(Object.fromEntries(files))
      const since = page.incident.alarmAt
      for (const { look } of incident?.causes ?? []) page.type(look)
      page.typeAll(steps[0]?.solution ?? '')
      check(name, settle(page.branch), since)
    },
  )
})
