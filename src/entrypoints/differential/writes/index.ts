// Compares the real audit log with our trace for the writes caused by a Pod creation, a rollout and a
// deletion.
import { writeFileSync } from 'node:fs'
import type { Comparison } from '../comparison.ts'
import { findMissingControlPlanePrograms } from '../real-programs.ts'
import { withRealSide, withSimulatedSide } from '../sides.ts'
import { diffPhases, isUnknownDifference, RECORDING_PATH, runPhases } from './write-order.ts'

export const writes: Comparison = {
  name: 'writes',
  findMissingDependencies: findMissingControlPlanePrograms,
  async run({ isRecording }) {
    const real = await withRealSide(runPhases)
    if (isRecording) writeFileSync(RECORDING_PATH, `${JSON.stringify(real, null, 2)}\n`)
    const allDifferences = diffPhases(real, await withSimulatedSide(runPhases))
    const differences = allDifferences.filter(isUnknownDifference)
    const count = Object.values(real).flatMap(Object.keys).length
    const onlyRealCount = allDifferences.filter((line) => line.includes(': real: ')).length
    return {
      summary: `${count} sequences and counts of writes are compared; ${allDifferences.length - differences.length} differences are known, and ${differences.length} are not.`,
      stats: { sequences: [count - onlyRealCount, count] },
      differences,
      hasPassed: differences.length === 0,
    }
  },
}
