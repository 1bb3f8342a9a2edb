// Runs each workflow (a scripted test case) twice on real nodes and caches the results, so that a change to
// the simulation can be tested without repeating the real runs.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInSandbox } from '../real-nodes/sandbox.ts'
import type { Workflow, WorkflowLibrary } from '../workflows/workflow.ts'
import { computeCacheKey } from '../workflows/workflow.ts'
import type { NodeWorkflowResult } from './timed-runner.ts'
import { countRequiredNodes } from './timed-runner.ts'

const CACHE_DIRECTORY = '.cache/real-node-endings'
const RUNS = [1, 2]
/** Clusters are mostly idle, but with three of them on two cores, a container took up to 20 s to start. */
const MAX_CONCURRENT_CLUSTERS = 2

const getCachePath = (workflow: Workflow, run: number): string =>
  join(CACHE_DIRECTORY, `${computeCacheKey(workflow)}.${run}.json`)

/** @param isReusing if true, only workflows without cached results are run */
export async function runOnRealNodes(
  libraries: readonly WorkflowLibrary[],
  isReusing: boolean,
): Promise<void> {
  mkdirSync(CACHE_DIRECTORY, { recursive: true })
  const queue = RUNS.flatMap((run) =>
    libraries
      .map((library) => {
        const workflows = library.workflows.filter(
          (workflow) => !isReusing || !existsSync(getCachePath(workflow, run)),
        )
        return { ...library, workflows, run }
      })
      .filter(({ workflows }) => workflows.length > 0),
  ).sort((a, b) => countRequiredNodes(a) - countRequiredNodes(b))
  async function processQueue(): Promise<void> {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const { workflows, run } = next
      await runInSandbox<[string, NodeWorkflowResult]>('inside', next, ([name, result]) => {
        const workflow = workflows.find((candidate) => candidate.name === name)
        if (workflow !== undefined) writeFileSync(getCachePath(workflow, run), JSON.stringify(result))
      })
    }
  }
  await Promise.all(Array.from({ length: MAX_CONCURRENT_CLUSTERS }, processQueue))
}

export const readRealResults = (workflow: Workflow): readonly NodeWorkflowResult[] =>
  RUNS.map((run) => JSON.parse(readFileSync(getCachePath(workflow, run), 'utf8')))
