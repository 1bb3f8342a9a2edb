// Replays the etcd failures in the simulation, and compares them with recordings of Kubernetes 1.34 on etcd 3.4.
import { expect, test } from 'vitest'
import { compareObservations, compareWithRecording } from '../observations.ts'
import { ETCD_SUITE } from './index.ts'

test.each(ETCD_SUITE.workflows)('$name affects clients as on a real control plane', async (workflow) => {
  expect(await compareWithRecording(ETCD_SUITE, workflow)).toEqual([])
})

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
  const observations = compareObservations(ETCD_SUITE, 'crash', [{ time: first }, { time: second }], {
    time: simulated,
  })
  expect(observations.map(({ isMatch }) => isMatch)).toEqual(matches)
})
