// Runs `vitrine rehearse` on the objects of each workflow (a scripted test case) in `reported.yaml`, and
// checks that it predicts the outcome on real nodes. Each workflow shows a weakness in a manifest, and its
// `-cured` variant fixes that weakness.

import { expect, onTestFinished, test } from 'vitest'
import { applyStrategicMergePatch } from '../../../cluster/api/patches/strategic-merge-patch.ts'
import { RehearsalRun } from '../../../features/rehearsals/shared/rehearsal-run.ts'
import { assert } from '../../../simulator/assert.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { asJsonObject, getMap, getString } from '../../../tools/shared/fields.ts'
import { createLocalPool } from '../../server/local-pool.ts'
import type { TimedStep } from '../workflows/workflow.ts'
import { buildStepRequest, readNodeLibraries } from '../workflows/workflow.ts'
import { readRecording } from './recording.ts'

const library = readNodeLibraries().get('reported')
assert(library !== undefined, 'the reported workflows are missing')
const { resources, workflows } = library
const recording = readRecording('reported')

/** Builds a manifest file with the objects that result from the given create and patch steps. */
function buildFiles(steps: readonly TimedStep[]) {
  const objects = new Map<string, JsonObject>()
  for (const step of steps) {
    const existing = objects.get(step.patch ?? '')
    if (step.create === undefined && existing === undefined) continue
    const body = getMap(asJsonObject(buildStepRequest(resources, step).body))
    const result =
      existing === undefined
        ? { value: body }
        : applyStrategicMergePatch(getString(existing, 'kind'), existing, body)
    assert('value' in result, 'the workflow has an invalid patch')
    objects.set(step.create ?? step.patch ?? '', getMap(result.value))
  }
  return { 'workflow.yaml': [...objects.values()].map((object) => JSON.stringify(object)).join('\n---\n') }
}

test('on real nodes, each of the ten weaknesses has a different outcome from its fixed version', () => {
  const weaknessWorkflows = workflows.filter(({ name }) => !name.endsWith('-cured'))
  expect(weaknessWorkflows).toHaveLength(10)
  for (const { name } of weaknessWorkflows)
    expect(recording[name]?.measures).not.toEqual(recording[`${name}-cured`]?.measures)
})

test.each(sampleRows(workflows, 3))(
  '$name has the same outcome as both runs on real nodes',
  async ({ name, steps }) => {
    // An `empty` step drains the node that it names.
    const drainedNode = steps.find(({ empty }) => empty !== undefined)?.empty
    const trafficStartIndex = steps.findIndex(({ startRequests }) => startRequests !== undefined)
    const from = buildFiles(steps.slice(0, trafficStartIndex))
    const pool = createLocalPool()
    onTestFinished(() => pool.close())
    const source = { files: buildFiles(steps), from, machines: { nodes: 3 }, startSeconds: 2 }
    const run = new RehearsalRun(pool, source, {
      only: [drainedNode === undefined ? 'release' : 'drain'],
      seeds: 1,
    })
    const result = (await run.finished()).rehearsals.find(({ target }) => target === (drainedNode ?? 'all'))
    const forBothRuns = (condition: boolean) => [Number(condition), Number(condition)]
    expect(result).toBeDefined()
    expect({
      'does it end?': forBothRuns(result?.outcome !== 'stuck'),
      'are requests lost?': forBothRuns((result?.services[0]?.failed ?? 0) > 0),
    }).toEqual(recording[name]?.measures)
  },
)
