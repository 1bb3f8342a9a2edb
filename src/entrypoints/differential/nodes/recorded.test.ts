// Simulates the workflows (scripted test cases) and compares them with recordings of two runs on real nodes
// (1.34). These tests need neither root nor external programs.
import { expect, test } from 'vitest'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { readNodeLibraries } from '../workflows/workflow.ts'
import { formatDifference, isKnownDifference } from './compare.ts'
import { readRecording } from './recording.ts'
import { filterReproducible, runSimulated } from './simulated-runs.ts'

test.each(sampleRows([...readNodeLibraries()], 3, 1))(
  'the workflows in %s match the recording from real nodes',
  async (name, library) => {
    const recording = readRecording(name)
    const { differences } = await runSimulated(library, recording, 1)
    const unknownDifferences = differences.filter((difference) => !isKnownDifference(difference))
    expect(
      (await filterReproducible(unknownDifferences, library, recording, 1)).map(formatDifference),
    ).toEqual([])
  },
  600_000,
)
