// Plans the quick tier (`npm test` without `--all`): the fast unit test files, the `pod-creation` lesson, and
// the changed lessons and the slow tests that are nearest to a changed file.

import { posix } from 'node:path'
import type { SourceFile } from '../../lint/source-tree.ts'
import { isCode } from '../../lint/source-tree.ts'
import { readModuleGraph } from './module-graph.ts'
import type { AffectedTest } from './related-tests.ts'
import { rankAffectedTests, takeWithin } from './related-tests.ts'
import { findSlowTests, isUnitTest } from './slow-tests.ts'

export interface Plan {
  /** The slow tests that run because of a change. */
  readonly added: readonly AffectedTest[]
  /** The paths of the affected slow tests that don't fit in the time, nearest first. */
  readonly deferred: readonly string[]
  /** The lessons that `lessons.test.ts` runs. */
  readonly lessons: readonly string[]
  /** The total number of unit test files. */
  readonly unitFiles: number
  /** The paths of the slow unit test files that are skipped. */
  readonly leftOut: readonly string[]
  /** The total number of browser test files. */
  readonly specFiles: number
  /** The paths of the changed browser test files, which run in full. */
  readonly changedSpecs: readonly string[]
}

const LESSONS_DIR = 'src/features/lessons/scenarios'
const LESSON_TESTS = `${LESSONS_DIR}/lessons.test.ts`
const ALWAYS_RUN_LESSON = 'pod-creation'

const isLesson = (path: string): boolean => posix.dirname(path) === LESSONS_DIR && path.endsWith('.yaml')
const isSpec = (path: string): boolean => /^e2e\/[^/]+\.spec\.ts$/.test(path)

/** @param time the total duration of the added tests, and the expected duration of each */
export function planQuickTier(
  files: readonly SourceFile[],
  changedPaths: readonly string[],
  time: { readonly maxSeconds: number; readonly secondsByTest: Readonly<Record<string, number>> },
): Plan {
  const paths = files.map(({ path }) => path)
  const graph = readModuleGraph(files)
  const slowTests = findSlowTests(graph).filter((path) => path !== LESSON_TESTS)
  const imported = new Set([...graph.values()].flat())
  const changedLessons = paths
    .filter(isLesson)
    .map((path) => posix.basename(path, '.yaml'))
    .filter((name) =>
      [`${name}.yaml`, `golden/${name}.txt`].some((file) => changedPaths.includes(`${LESSONS_DIR}/${file}`)),
    )
  const changedData = changedPaths.filter(
    (path) => !isCode(path) && !imported.has(path) && !path.startsWith(`${LESSONS_DIR}/`),
  )
  const affected = rankAffectedTests(graph, slowTests, changedPaths, changedData, time.secondsByTest)
  const added = takeWithin(affected, time.maxSeconds)
  const addedPaths = added.map(({ path }) => path)
  return {
    added,
    deferred: affected.filter((test) => !added.includes(test)).map(({ path }) => path),
    lessons: [...new Set([ALWAYS_RUN_LESSON, ...changedLessons])],
    unitFiles: paths.filter(isUnitTest).length,
    leftOut: slowTests.filter((path) => !addedPaths.includes(path)),
    specFiles: paths.filter(isSpec).length,
    changedSpecs: paths.filter((path) => isSpec(path) && changedPaths.includes(path)),
  }
}
