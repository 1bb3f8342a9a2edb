// Chooses the slow tests that are most likely to notice a change. Nearly every slow test loads the whole cluster, so the import
// graph alone would choose them all. Each rule here picks a few, and prefers those that share most words with the changed lines.

import { posix } from 'node:path'
import type { SourceFile } from '../../lint/source-tree.ts'
import { isCode } from '../../lint/source-tree.ts'
import type { ModuleGraph } from './module-graph.ts'
import { findImporters } from './module-graph.ts'
import { indexTexts } from './similarity.ts'
import { isUnitTest } from './slow-tests.ts'

/** Something slow that can run alone: a file of tests, or one lesson of the file that plays them all. */
export interface SlowTest extends SourceFile {
  /** The module that runs it. For a file of tests, this is its own path. */
  readonly module: string
}

export interface Project {
  readonly files: readonly SourceFile[]
  readonly graph: ModuleGraph
  readonly slowTests: readonly SlowTest[]
}

export interface Choice {
  readonly path: string
  readonly why: string
}

/** The limit for all changes together. A changed test, and the test with a changed file's name, are chosen even beyond it. */
export const MAX_CHOSEN = 60

/** A file's name says more than a word in its lines, so a query has it this often. */
const NAME_REPEATS = 16

const stemOf = (path: string): string => posix.basename(path).replace(/\..*/, '')

/** `a/b/c.ts` has the folders `a/b` and `a`. */
function foldersOf(path: string): readonly string[] {
  const folder = posix.dirname(path)
  return folder === '.' ? [] : [folder, ...foldersOf(folder)]
}

/**
 * The modules that may read a data file: the index of its folder, and those whose text has its path or that of one of its folders.
 * `src` and `public` alone say too little.
 */
function findReaders(files: readonly SourceFile[], path: string): readonly string[] {
  const places = [path, ...foldersOf(path)].slice(0, -1)
  const reads = ({ path: reader, text }: SourceFile): boolean =>
    places
      .flatMap((place) => [place, posix.relative(posix.dirname(reader), place)])
      .filter((place) => /\w/.test(place))
      .some((place) => ["'", '`', "/'", '/*', '/$'].some((end) => text.includes(place + end)))
  return [`${posix.dirname(path)}/index.ts`, ...files.filter(reads).map((file) => file.path)]
}

/** True if `job.ts` or `job/sync.ts` has changed, and the test is `jobs.test.ts` or `job-limits.test.ts`. */
function isNamedAfter(test: string, changed: string): boolean {
  const singular = (path: string): string => `-${stemOf(path)}-`.replaceAll('s-', '-')
  return [changed, posix.dirname(changed)].some((path) => singular(test).includes(singular(path)))
}

/** @param ranked all slow tests, the most similar first */
function chooseFor({ files, graph }: Project, changed: string, ranked: readonly SlowTest[]) {
  const distances = findImporters(graph, [changed, ...(isCode(changed) ? [] : findReaders(files, changed))])
  const loading = ranked.filter(({ module }) => distances.has(module))
  const tests = loading.filter(({ path, module }) => path === module)
  // A lesson's file can't break another lesson.
  const isLesson = ranked.some(({ path }) => path === changed)
  const lessons = isLesson ? [] : loading.filter(({ path, module }) => path !== module)
  const nearest = Math.min(...tests.map(({ module }) => distances.get(module) ?? Number.POSITIVE_INFINITY))
  const below = (folder: string) => tests.filter(({ path }) => path.startsWith(`${folder}/`))
  const folder = foldersOf(changed).find((one) => below(one).length > 0)
  const isNamesake = ({ path }: SlowTest): boolean =>
    stemOf(path) === stemOf(changed) && foldersOf(changed).slice(0, 2).includes(posix.dirname(path))
  const pick = (found: readonly SlowTest[], limit: number, why: string): readonly Choice[] =>
    found.slice(0, limit).map(({ path }) => ({ path, why: `${why} ${changed}` }))
  return {
    certain: pick(ranked.filter(isNamesake), 2, 'has the name of'),
    likely: interleave([
      pick(folder === undefined ? [] : below(folder), 6, 'stands beside'),
      pick(tests, 10, 'shares words with'),
      pick(
        tests.filter(({ module }) => distances.get(module) === nearest),
        6,
        'is a nearest importer of',
      ),
      pick(
        tests.filter(({ path }) => isNamedAfter(path, changed)),
        3,
        'is named after',
      ),
      pick(lessons, 2, 'shares words with'),
    ]),
  }
}

/** The first of each list, then the second of each, and so on. So a limit cuts off the least likely tests of every list. */
const interleave = <Item>(lists: readonly (readonly Item[])[]): readonly Item[] =>
  lists
    .flatMap((list) => list.map((item, rank) => ({ item, rank })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item)

/**
 * @param changes each changed file, with its changed lines and those around them as its text
 * @returns each chosen test once, and how many more the limit has cut off
 */
export function chooseRelatedTests(project: Project, changes: readonly SourceFile[]) {
  if (changes.length === 0) return { chosen: [], overLimit: 0 }
  const { slowTests } = project
  const search = indexTexts(new Map(slowTests.map(({ path, text }) => [path, `${path} ${text}`])))
  const changedPaths = new Set(changes.map(({ path }) => path))
  const changedTests = slowTests
    .filter(({ path, module }) => changedPaths.has(path) || changedPaths.has(module))
    .map(({ path }) => ({ path, why: 'has changed' }))
  const found = changes
    .filter(({ path }) => !isUnitTest(path))
    .map(({ path, text }) => {
      const scores = search(`${`${stemOf(path)} `.repeat(NAME_REPEATS)}${path} ${text}`)
      const ranked = slowTests.toSorted((a, b) => (scores.get(b.path) ?? 0) - (scores.get(a.path) ?? 0))
      return chooseFor(project, path, ranked)
    })
  const certain = withoutRepeats([...changedTests, ...found.flatMap((one) => one.certain)])
  const all = withoutRepeats([...certain, ...interleave(found.map((one) => withoutRepeats(one.likely)))])
  const chosen = all.slice(0, Math.max(MAX_CHOSEN, certain.length))
  return { chosen, overLimit: all.length - chosen.length }
}

const withoutRepeats = (choices: readonly Choice[]): readonly Choice[] =>
  choices.filter(({ path }, index) => choices.findIndex((other) => other.path === path) === index)
