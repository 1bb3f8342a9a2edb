// Replays the node failures in the simulation, and compares them with recordings of three real workers (1.34).
import { expect, test } from 'vitest'
import { compareWithRecording } from '../observations.ts'
import { NODE_FAILURE_SUITE } from './index.ts'

test.each(NODE_FAILURE_SUITE.workflows)(
  '$name has the same effects as on a real cluster',
  async (workflow) => {
    expect(await compareWithRecording(NODE_FAILURE_SUITE, workflow)).toEqual([])
  },
)
