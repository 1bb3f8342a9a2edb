// Selects the slow tests that a change can break. Nearly every slow test loads the whole cluster, so the affected
// tests are ranked by their distance from a changed file in the import graph, and the nearest ones run.

import { posix } from 'node:path'
import type { ModuleGraph } from './module-graph.ts'
import { measureImportDistances } from './module-graph.ts'

export interface AffectedTest {
  readonly path: string
  /** The number of imports between the test and the nearest changed file, or 0 if the test itself has changed. */
  readonly distance: number
  /** The expected duration. */
  readonly seconds: number
}

/** For a test that `test-times.generated.json` doesn't list, because it is short or new. */
const DEFAULT_SECONDS = 1

/** A test may read a file that nothing imports, such as a recording. Returns the tests of the nearest folder with any. */
function findReaders(path: string, tests: readonly string[]): readonly string[] {
  const folder = posix.dirname(path)
  if (!folder.includes('/')) return []
  const readers = tests.filter((test) => test.startsWith(`${folder}/`))
  return readers.length > 0 ? readers : findReaders(folder, tests)
}

/**
 * Returns the affected tests, nearest first, and the shortest first among those at the same distance.
 * @param changedData the changed files that are neither code nor imported
 */
export function rankAffectedTests(
  graph: ModuleGraph,
  tests: readonly string[],
  changedModules: readonly string[],
  changedData: readonly string[],
  secondsByTest: Readonly<Record<string, number>>,
): readonly AffectedTest[] {
  const distances = measureImportDistances(graph, changedModules)
  const readers = new Set(changedData.flatMap((path) => findReaders(path, tests)))
  return tests
    .map((path) => ({
      path,
      distance: Math.min(distances.get(path) ?? Infinity, readers.has(path) ? 1 : Infinity),
      seconds: secondsByTest[path] ?? DEFAULT_SECONDS,
    }))
    .filter(({ distance }) => distance < Infinity)
    .sort((a, b) => a.distance - b.distance || a.seconds - b.seconds)
}

/**
 * Takes the tests in order until their total reaches `maxSeconds`. A changed test always runs. Any other runs only
 * if it leaves at least as much time as it takes, so that one long test can't displace many short ones.
 */
export function takeWithin(
  rankedTests: readonly AffectedTest[],
  maxSeconds: number,
): readonly AffectedTest[] {
  let remainingSeconds = maxSeconds
  return rankedTests.filter(({ distance, seconds }) => {
    if (distance > 0 && 2 * seconds > remainingSeconds) return false
    remainingSeconds -= seconds
    return true
  })
}
