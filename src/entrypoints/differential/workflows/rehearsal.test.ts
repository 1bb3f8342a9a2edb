// Runs `vitrine rehearse` on the manifests of each workflow (a scripted test case) with a drain or a rollout,
// and checks that it reaches the same verdict as the real control plane.
import { expect, onTestFinished, test } from 'vitest'
import { RehearsalRun } from '../../../features/rehearsals/shared/rehearsal-run.ts'
import { createLocalPool } from '../../server/local-pool.ts'
import { readRecording } from './recording.ts'
import { formatVerdict } from './rehearsal.ts'
import { buildStepRequest, readLibrary } from './workflow.ts'

const recorded = readRecording()
const { resources, workflows } = readLibrary()
const rehearsalWorkflows = workflows.flatMap(({ name, steps }) =>
  steps.flatMap(({ drain, rollOut }) => ((drain ?? rollOut) === undefined ? [] : [{ name, steps, drain }])),
)

test('the recording contains at least ten rehearsals and covers every verdict', () => {
  const verdicts = rehearsalWorkflows.flatMap(({ name }) =>
    recorded[name]?.flatMap((line) => /rehearsal: .*/.exec(line) ?? []),
  )
  expect(verdicts.length).toBeGreaterThanOrEqual(10)
  expect(new Set(verdicts)).toEqual(
    new Set([true, false].flatMap((isStuck) => [0, 1].map((count) => formatVerdict(isStuck, count)))),
  )
})

test.each(rehearsalWorkflows)(
  '$name has the same verdict as on a real control plane',
  async ({ name, steps, drain }) => {
    const manifests = steps
      .filter(({ create }) => create !== undefined)
      .map((step) => JSON.stringify(buildStepRequest(resources, step).body))
    const kind = drain === undefined ? 'rollout' : 'drain'
    const machines = { nodes: 3, zones: 2, nodeCpu: 4, nodeMemory: '16Gi' }
    const pool = createLocalPool()
    onTestFinished(() => pool.close())
    const files = { 'workflow.yaml': manifests.join('\n---\n') }
    const run = new RehearsalRun(pool, { files, machines, startSeconds: 1 }, { only: [kind], seeds: 1 })
    const verdicts = (await run.finished()).rehearsals
      .filter(({ target }) => target === (drain ?? 'Deployment/default/web'))
      .map(({ outcome, pending }) =>
        formatVerdict(
          outcome === 'stuck',
          pending.reduce((sum, { count }) => sum + count, 0),
        ),
      )
    expect(verdicts).toEqual(recorded[name]?.flatMap((line) => /rehearsal: .*/.exec(line) ?? []))
  },
)
