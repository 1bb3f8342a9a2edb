// Runs workflows (scripted test cases) on the real control plane and caches the results, so that a change to
// the simulation can be tested without repeating the real run.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withRealSide } from '../sides.ts'
import type { Workflow, WorkflowLibrary } from './workflow.ts'
import { computeCacheKey } from './workflow.ts'
import type { WorkflowResults } from './workflow-runner.ts'
import { runWorkflows } from './workflow-runner.ts'

const CACHE_DIRECTORY = '.cache/real-endings'

const getCachePath = (workflow: Workflow): string =>
  join(CACHE_DIRECTORY, `${computeCacheKey(workflow)}.json`)

/** @param isReusing if true, only workflows without a cached result are run */
export async function collectRealResults(
  library: WorkflowLibrary,
  isReusing: boolean,
): Promise<WorkflowResults> {
  const workflows = library.workflows.filter((workflow) => !isReusing || !existsSync(getCachePath(workflow)))
  mkdirSync(CACHE_DIRECTORY, { recursive: true })
  await runWorkflows(withRealSide, { ...library, workflows }, (workflow, result) =>
    writeFileSync(getCachePath(workflow), JSON.stringify(result)),
  )
  return Object.fromEntries(
    library.workflows.map((workflow) => [
      workflow.name,
      JSON.parse(readFileSync(getCachePath(workflow), 'utf8')),
    ]),
  )
}
