// Replays the etcd failures in the simulation, and compares them with recordings of Kubernetes 1.34 on etcd 3.4.
import { expect, test } from 'vitest'
import { compareObservations, listUnknownDifferences, readRecording } from './compare.ts'
import { observe } from './observe.ts'
import { runWorkflow } from './run-workflow.ts'
import { startSimulatedSide } from './simulated-side.ts'
import { ETCD_WORKFLOWS } from './workflows.ts'

test.each(ETCD_WORKFLOWS)(
  '$name affects clients as on a real control plane',
  async (workflow) => {
    const simulated = observe(workflow, await runWorkflow(await startSimulatedSide(1), workflow))
    const observations = compareObservations(workflow.name, readRecording()[workflow.name]!, simulated)
    expect(observations).not.toEqual([])
    expect(listUnknownDifferences(observations)).toEqual([])
  },
  120_000,
)

test.each([
  [1, 1, 3, [true]],
  [1, 1, 3.1, [false]],
  [38, 42, 50, [true]],
  [38, 42, 51, [false]],
  [7, 7, undefined, [false]],
  ['never', 'never', 7, [false]],
  ['never', 7, 7, []],
  [7, 34, 7, []],
])('real values %s and %s, simulated value %s: isMatch is %j', (first, second, simulated, matches) => {
  const observations = compareObservations('crash', [{ time: first }, { time: second }], { time: simulated })
  expect(observations.map(({ isMatch }) => isMatch)).toEqual(matches)
})
