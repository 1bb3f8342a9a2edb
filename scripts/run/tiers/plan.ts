// What the quick tier runs: the quick files of unit tests, the first lesson, and the slow tests that are related to the changes.

import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { SourceFile } from '../../lint/source-tree.ts'
import { readSources } from '../../lint/source-tree.ts'
import { readModuleGraph } from './module-graph.ts'
import type { Choice, Project, SlowTest } from './related-tests.ts'
import { chooseRelatedTests } from './related-tests.ts'
import { findSlowTests, isUnitTest } from './slow-tests.ts'

export interface Plan {
  /** The slow tests that run because of a change. */
  readonly added: readonly Choice[]
  readonly overLimit: number
  /** The lessons that `lessons.test.ts` plays. */
  readonly lessons: readonly string[]
  readonly unitFiles: number
  readonly leftOut: readonly string[]
  /** The files of browser tests, and those of them that have changed. */
  readonly specFiles: number
  readonly changedSpecs: readonly string[]
}

const LESSONS = 'src/features/lessons/scenarios'
const LESSON_TESTS = `${LESSONS}/lessons.test.ts`
const FIRST_LESSON = 'pod-creation'

const isSpec = (path: string): boolean => /^e2e\/[^/]+\.spec\.ts$/.test(path)

export function readProject(root: string): Project {
  const files = ['src', 'scripts', 'e2e'].flatMap((folder) => readSources(root, folder))
  const graph = readModuleGraph(files)
  const paths = files.map(({ path }) => path)
  const read = (...some: readonly string[]): string =>
    some.map((path) => readFileSync(join(root, path), 'utf8')).join('\n')
  /** A test that replays recordings has its words in them. */
  const recordingsOf = (test: string): readonly string[] =>
    test.endsWith('/recorded.test.ts')
      ? paths.filter((path) => path.startsWith(`${posix.dirname(test)}/testdata/`))
      : []
  const tests = findSlowTests(graph)
    .filter((path) => path !== LESSON_TESTS)
    .map((path): SlowTest => ({ path, module: path, text: read(path, ...recordingsOf(path)) }))
  const lessons = paths
    .filter((path) => posix.dirname(path) === LESSONS && path.endsWith('.yaml'))
    .map((path): SlowTest => ({ path, module: LESSON_TESTS, text: read(path) }))
  return { files, graph, slowTests: [...tests, ...lessons] }
}

/** @param changes as `chooseRelatedTests` takes them */
export function planQuickTier(project: Project, changes: readonly SourceFile[]): Plan {
  const { chosen, overLimit } = chooseRelatedTests(project, changes)
  const isChosen = ({ path }: SlowTest): boolean => chosen.some((choice) => choice.path === path)
  const lessons = project.slowTests
    .filter((test) => test.module === LESSON_TESTS && isChosen(test))
    .map(({ path }) => posix.basename(path, '.yaml'))
  const paths = project.files.map(({ path }) => path)
  return {
    added: chosen,
    overLimit,
    lessons: [...new Set([FIRST_LESSON, ...lessons])],
    unitFiles: paths.filter(isUnitTest).length,
    leftOut: project.slowTests
      .filter((test) => test.module !== LESSON_TESTS && !isChosen(test))
      .map(({ path }) => path),
    specFiles: paths.filter(isSpec).length,
    changedSpecs: paths.filter((path) => isSpec(path) && changes.some((change) => change.path === path)),
  }
}
