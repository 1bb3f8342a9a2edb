// Takes the kubectl commands from every lesson and exercise, including the texts, hints and solutions. Each
// command runs on the cluster as the learner would find it.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { INDEX_FILE, readExercise } from '../../../features/practice/model/format/read-exercise.ts'
import { buildExerciseScenario } from '../../../features/practice/model/practice.ts'
import { buildIntroCommands, buildPageCommands } from '../../../features/practice/model/setup-commands.ts'
import { resolvePlaceholders } from '../../../session/scenarios/placeholders.ts'
import { durationMicros } from '../../../session/scenarios/scenario.ts'
import { compileScenario, parseScenarioFile } from '../../../session/scenarios/scenario-file.ts'
import type { Session } from '../../../session/session.ts'
import { seconds } from '../../../simulator/micros.ts'
import { LAPTOP_PROGRAMS } from '../../../tools/programs/index.ts'
import { parseFirstCommand } from '../../../tools/shared/parse-commands.ts'
import { scenarioNames } from '../../backend/built-in-scenarios.ts'
import type { KubectlCase } from './case.ts'
import { advance, buildScript, copyCluster, openCluster, runCommand } from './clusters.ts'
import { extractCommands, extractQuotedCommands } from './course-lines.ts'

const LESSONS_DIR = 'src/features/lessons/scenarios'
const EXERCISES_DIR = 'public/practice'
const TYPING_DELAY = seconds(2)

/** Command lines, with the cluster on which they run. */
type Batch = readonly [lines: readonly string[], cluster: Session]

/** Lessons may omit the word `kubectl`. */
function extractLessonCommands(line: string): readonly string[] {
  const args = parseFirstCommand(line)
  const isShorthand = LAPTOP_PROGRAMS.expandShorthand?.(args).length !== args.length
  return extractCommands(isShorthand ? `kubectl ${line}` : line)
}

const resolveNames = (line: string, { branch }: Session): string =>
  resolvePlaceholders(line, branch, branch.recording.length)

function* visitLesson(name: string): Generator<Batch> {
  const file = parseScenarioFile(readFileSync(join(LESSONS_DIR, `${name}.yaml`), 'utf8'))
  const lesson = openCluster(compileScenario(file))
  // A second cluster repeats the lesson's commands, and stops before each of them.
  const replay = copyCluster(lesson)
  lesson.runChaptersUntil(() => false)
  const pending = [...lesson.actions]
  function* replayUntil(until: number): Generator<Batch> {
    const dueCount = pending.filter((action) => action.at <= until).length
    for (const { at, delivered, command } of pending.splice(0, dueCount)) {
      while (replay.branch.simulator.delivered < delivered) replay.branch.step()
      replay.branch.advanceClockTo(at)
      if (command.do === 'kubectl') {
        const cluster = copyCluster(replay)
        runCommand(cluster, buildScript('', command.files))
        yield [extractLessonCommands(command.line), cluster]
      }
      replay.branch.perform(command, true)
    }
    replay.simulate(until)
  }
  for (const chapter of lesson.scenario.chapters) {
    yield* replayUntil(lesson.script.resultOf(lesson.branch, chapter.id)?.at ?? replay.branch.head)
    const challenges = lesson.scenario.challenges.filter(({ from }) =>
      chapter.milestones.some(({ id }) => id === from),
    )
    const handsOnLines = chapter.milestones.flatMap(({ handsOn }) =>
      [handsOn?.line ?? []].flat().flatMap(extractCommands),
    )
    yield [[...handsOnLines, ...extractQuotedCommands([chapter, challenges])], replay]
    for (const { id } of [...chapter.milestones, ...challenges]) {
      const solution = file.tests?.solutions[id]
      if (solution === undefined) continue
      const cluster = copyCluster(replay)
      for (const action of solution) {
        if ('wait' in action) advance(cluster, durationMicros(action.wait))
        if (!('kubectl' in action)) continue
        const line = resolveNames(action.kubectl, cluster)
        yield [extractLessonCommands(line), cluster]
        runCommand(cluster, buildScript(line))
        advance(cluster, TYPING_DELAY)
      }
    }
  }
  yield [extractQuotedCommands(lesson.scenario), replay]
}

const listFiles = (directory: string): readonly string[] =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(directory, path)).isFile())
    .sort()

/** @param settledClusters caches a new cluster for each topology */
function* visitExercise(name: string, settledClusters: Map<string, Session>): Generator<Batch> {
  const directory = join(EXERCISES_DIR, name)
  const exercise = readExercise(
    new Map(listFiles(directory).map((path) => [path, readFileSync(join(directory, path))])),
  )
  const scenario = buildExerciseScenario(exercise)
  const topology = JSON.stringify(scenario.topology)
  const settled = settledClusters.get(topology) ?? openCluster(scenario)
  settledClusters.set(topology, settled)
  const cluster = copyCluster(settled)
  for (const command of buildIntroCommands(exercise)) runCommand(cluster, command)
  for (const step of exercise.steps) {
    for (const command of buildPageCommands(step)) runCommand(cluster, command)
    advance(cluster, TYPING_DELAY)
    yield [extractQuotedCommands([exercise.intro.text, step.text, step.solutionText]), cluster]
    let statement = ''
    let clusterBeforeStatement = cluster
    for (const line of step.solution?.trimEnd().split('\n') ?? []) {
      if (statement === '') {
        const waitSeconds = Number(/^#wait (\d+)/.exec(line)?.[1] ?? 0)
        advance(cluster, TYPING_DELAY + seconds(waitSeconds))
        clusterBeforeStatement = copyCluster(cluster)
      }
      statement += `${line}\n`
      const { finalEvent } = runCommand(cluster, { do: 'kubectl', line, files: {}, typed: true })
      // The shell prompts for the rest of an incomplete statement.
      if (finalEvent?.prompt?.trim() === '>') continue
      yield [extractCommands(statement), clusterBeforeStatement]
      statement = ''
    }
  }
  yield [extractQuotedCommands(exercise.finish.text), cluster]
}

/** @param isSelected is called with the name of each lesson and exercise, before it is simulated */
export function* generateCourseCases(isSelected: (source: string) => boolean): Generator<KubectlCase> {
  const settledClusters = new Map<string, Session>()
  const exercises = listFiles(EXERCISES_DIR)
    .filter((path) => path.endsWith(INDEX_FILE))
    .map(dirname)
  for (const source of [...scenarioNames(), ...exercises].filter(isSelected)) {
    const seenLines = new Set<string>()
    const batches = exercises.includes(source) ? visitExercise(source, settledClusters) : visitLesson(source)
    for (const [lines, cluster] of batches)
      for (const line of lines) {
        if (seenLines.has(line)) continue
        seenLines.add(line)
        yield { group: 'course', source, line: resolveNames(line, cluster), getCluster: () => cluster }
      }
  }
}
