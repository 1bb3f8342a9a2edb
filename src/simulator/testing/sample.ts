// Samples large test tables: `npm test` runs a subset of each table, and `npm run test:full` runs all rows.

import { readFileSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import { findChangedFiles, findUnpushedFiles } from './changed-files.ts'

/** `npm run test:full` sets this variable. Set it yourself to run one file with all rows. */
export const isFullRun = process.env.VITRINE_FULL === 'true'

/** Returns every `stride`th row, starting at index `first`. A full run gets all rows. */
export function sampleRows<Row>(rows: readonly Row[], stride: number, first = 0): readonly Row[] {
  if (isFullRun) return rows
  const sample = rows.filter((_, index) => index >= first && (index - first) % stride === 0)
  if (sample.length === 0 && rows.length > 0) throw new Error(`The table has no row at index ${first}.`)
  return sample
}

/**
 * The path of the plan file that selects what a quick test run covers (see scripts/run/tiers/plan.ts).
 * Undefined in other test runs.
 */
const planFile = process.env.VITRINE_QUICK_PLAN

/** In a quick test run, returns only the lessons in the plan file. Otherwise returns all of `names`. */
export function selectLessonsToRun(names: readonly string[]): readonly string[] {
  if (planFile === undefined) return names
  const { lessons }: { lessons: readonly string[] } = JSON.parse(readFileSync(planFile, 'utf8'))
  return names.filter((name) => lessons.includes(name))
}

const ROOT = resolve(import.meta.dirname, '../../..')
let changedFiles: readonly string[] | undefined

/**
 * Checks whether `path` has changed since `HEAD^` or, in a quick test run, has unpushed changes.
 * @param path a file or folder, either absolute or relative to the repository root
 */
export function hasChanged(path: string): boolean {
  changedFiles ??= planFile === undefined ? findChangedFiles(ROOT) : findUnpushedFiles(ROOT)
  const relativePath = relative(ROOT, resolve(ROOT, path)).replaceAll(sep, '/')
  return changedFiles.some((file) => file === relativePath || file.startsWith(`${relativePath}/`))
}

/** Like `sampleRows`, but also includes the rows whose file or folder has changed (see `hasChanged`). */
export function sampleRowsWithChanged<Row>(
  rows: readonly Row[],
  stride: number,
  pathOf: (row: Row) => string,
  first = 0,
): readonly Row[] {
  const sample = new Set(sampleRows(rows, stride, first))
  return rows.filter((row) => sample.has(row) || hasChanged(pathOf(row)))
}
