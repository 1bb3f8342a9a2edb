// Plays the same scenarios in Node.js with the command line. The page must have the same results.

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { RunResult } from '../src/session/headless.ts'

const run = promisify(execFile)

/** Plays a scenario headless. The default seed is the scenario's own. */
export async function playHeadless(scenario: string, seed?: number): Promise<RunResult> {
  const options = seed === undefined ? [] : ['--seed', String(seed)]
  const args = ['scripts/run/vitrine.mjs', 'run', scenario, '--json', ...options]
  // Exit code 1 says that an expectation failed; the result says which.
  const { stdout } = await run(process.execPath, args, { maxBuffer: 64 * 1024 * 1024 }).catch(
    (error: { readonly code?: unknown; readonly stdout?: string }) => {
      if (error.code === 1 && typeof error.stdout === 'string') return { stdout: error.stdout }
      throw error
    },
  )
  const result: RunResult = JSON.parse(stdout)
  return result
}
