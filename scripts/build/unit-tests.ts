// The lists of unit tests, for vitest.config.ts and for the build that compiles them.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath } from 'vite'
import { root } from '../run/install.mjs'
import type { Plan } from '../run/tiers/plan.ts'

function readSkippedFiles(planFile: string | undefined): readonly string[] {
  if (planFile === undefined) return []
  const plan: Plan = JSON.parse(readFileSync(planFile, 'utf8'))
  return plan.leftOut
}

/** The test files that a quick test run neither compiles nor runs. Empty in all other runs. */
export const SKIPPED_FILES = readSkippedFiles(process.env.VITRINE_QUICK_PLAN)

/** These tests mock modules or the environment, or load a plugin's output. They always run from their sources, each in a new thread. */
export const NEVER_COMPILED = [
  'scripts/extension/extension.test.ts',
  'scripts/run/chromium.test.ts',
  'src/session/cluster-tests/added-kind.test.ts',
  'src/ui/course/progress-page/saved-progress.test.ts',
  'src/ui/course/learning-path/progress-store.test.ts',
  'src/entrypoints/backend/first-frames.test.ts',
  'src/entrypoints/page/offline/service-worker.test.ts',
  'src/ui/store/database.test.ts',
]

/** The unit tests that `npm test` compiles. */
export const COMPILED_TESTS: readonly string[] = ['src', 'scripts']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  )
  .map(normalizePath)
  .filter((file) => /\.test\.tsx?$/.test(file) && !NEVER_COMPILED.includes(file))

/** The calls that replace a global, change a store of the page or start its worker. */
const CHANGES_PAGE_STATE =
  /\b(stubGlobal|useFakeTimers|setState|startWorker|openVitrine|openSavingPage|connect)\(/

/**
 * Each of these tests runs in a new thread, because the page keeps state in modules and the worker in globals.
 * That costs seconds for a test that simulates, because it must load and optimize the simulation again.
 */
export const ISOLATED_TESTS: readonly string[] = COMPILED_TESTS.filter(
  (file) =>
    /^src\/(ui|features\/[^/]+\/ui|entrypoints\/(page|worker))\//.test(file) &&
    CHANGES_PAGE_STATE.test(readFileSync(join(root, file), 'utf8')),
)

export const SETUP_FILE = 'src/entrypoints/backend/testing/load-all-code.ts'

/** The folder of the compiled tests. It mirrors the sources. */
export const COMPILED_DIR = '.cache/unit'

/** Maps a source path or glob to its compiled counterpart. */
export const toCompiledPath = (source: string): string =>
  `${COMPILED_DIR}/${source.replace(/\.(tsx?|\{ts,tsx\})$/, '.js')}`
