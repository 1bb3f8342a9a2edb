// Compares what clients see when etcd members or the apiserver fail. observations.md lists the scripted
// failures (workflows) and what is observed in each.
import { execFile, spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Comparison } from '../comparison.ts'
import { buildSearchPath, findMissingControlPlanePrograms, findMissingPrograms } from '../real-programs.ts'
import type { ComparedObservation } from './compare.ts'
import { compareObservations, listUnknownDifferences, RECORDING_PATH, readRecording } from './compare.ts'
import type { Observations } from './observe.ts'
import { observe } from './observe.ts'
import { runWorkflow } from './run-workflow.ts'
import { startSimulatedSide } from './simulated-side.ts'
import type { EtcdWorkflow } from './workflows.ts'
import { ETCD_WORKFLOWS } from './workflows.ts'

/** The PID namespace ensures that no process outlives the workflow, even a frozen one. */
const UNSHARE_FLAGS = ['--map-root-user', '--net', '--pid', '--fork', '--kill-child']
const MAX_LOG_BYTES = 16 * 1024 * 1024

async function observeRealRun(workflow: EtcdWorkflow): Promise<Observations> {
  const script = fileURLToPath(new URL('./etcd-inside.js', import.meta.url))
  const args = [...UNSHARE_FLAGS, process.execPath, script, JSON.stringify(workflow)]
  const options = { env: { ...process.env, PATH: buildSearchPath() }, maxBuffer: MAX_LOG_BYTES }
  const { stdout } = await promisify(execFile)('unshare', args, options)
  return observe(workflow, JSON.parse(stdout))
}

export const etcd: Comparison = {
  name: 'etcd',
  findMissingDependencies: () => [
    ...findMissingControlPlanePrograms(),
    ...findMissingPrograms({ iptables: ['iptables'], iproute2: ['ip'] }),
    ...(spawnSync('unshare', [...UNSHARE_FLAGS, 'true']).status === 0 ? [] : ['Linux with user namespaces']),
  ],
  async run({ seed, match, isRecording, isReusing }) {
    const recording = readRecording()
    const observations: ComparedObservation[] = []
    for (const workflow of ETCD_WORKFLOWS.filter(({ name }) => new RegExp(match).test(name))) {
      const reusedRuns = isReusing ? recording[workflow.name] : undefined
      const realRuns = reusedRuns ?? (await Promise.all([observeRealRun(workflow), observeRealRun(workflow)]))
      recording[workflow.name] = realRuns
      if (isRecording) writeFileSync(RECORDING_PATH, `${JSON.stringify(recording, null, 2)}\n`)
      const simulated = observe(workflow, await runWorkflow(await startSimulatedSide(seed), workflow))
      observations.push(...compareObservations(workflow.name, realRuns, simulated))
    }
    const matchCount = observations.filter(({ isMatch }) => isMatch).length
    const differences = listUnknownDifferences(observations)
    return {
      summary: `${matchCount} of ${observations.length} observations match; ${differences.length} differences are not known.`,
      stats: { observations: [matchCount, observations.length] },
      differences,
      hasPassed: differences.length === 0,
    }
  },
}
