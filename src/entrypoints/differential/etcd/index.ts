// Compares what clients see when etcd members or the apiserver fail. observations.md lists the scripted
// failures (workflows) and what is observed in each.
import { execFile, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Comparison } from '../comparison.ts'
import { KNOWN_ETCD_DIFFERENCES } from '../known-differences.ts'
import type { FailureSuite, Observations } from '../observations.ts'
import { runFailureSuite } from '../observations.ts'
import { buildSearchPath, findMissingControlPlanePrograms, findMissingPrograms } from '../real-programs.ts'
import { observe } from './observe.ts'
import { observeRestore } from './restore.ts'
import { runWorkflow } from './run-workflow.ts'
import { startSimulatedRestoreSide, startSimulatedSide } from './simulated-side.ts'
import type { Workflow } from './workflows.ts'
import { ETCD_WORKFLOWS, RESTORE_WORKFLOWS } from './workflows.ts'

/** The PID namespace ensures that no process outlives the workflow, even a frozen one. */
const UNSHARE_FLAGS = ['--map-root-user', '--net', '--pid', '--fork', '--kill-child']
const TOLERANCE_SECONDS = 2
const TOLERANCE_RATIO = 0.25

async function observeRealRun(workflow: Workflow): Promise<Observations> {
  const script = fileURLToPath(new URL('./etcd-inside.js', import.meta.url))
  const args = [...UNSHARE_FLAGS, process.execPath, script, JSON.stringify(workflow)]
  const options = { env: { ...process.env, PATH: buildSearchPath() } }
  const { stdout } = await promisify(execFile)('unshare', args, options)
  return JSON.parse(stdout)
}

export const ETCD_SUITE: FailureSuite<Workflow> = {
  workflows: [...ETCD_WORKFLOWS, ...RESTORE_WORKFLOWS],
  recordingPath: 'src/entrypoints/differential/etcd/testdata/recorded.json',
  knownDifferences: KNOWN_ETCD_DIFFERENCES,
  getTolerance: (seconds) => Math.max(TOLERANCE_SECONDS, TOLERANCE_RATIO * seconds),
  observeRealRun,
  observeSimulatedRun: async (workflow, seed) =>
    'fault' in workflow
      ? observe(workflow, await runWorkflow(await startSimulatedSide(seed), workflow))
      : observeRestore(await startSimulatedRestoreSide(seed), workflow),
}

export const etcd: Comparison = {
  name: 'etcd',
  findMissingDependencies: () => [
    ...findMissingControlPlanePrograms(),
    ...findMissingPrograms({ 'etcd-client': ['etcdctl'], iptables: ['iptables'], iproute2: ['ip'] }),
    ...(spawnSync('unshare', [...UNSHARE_FLAGS, 'true']).status === 0 ? [] : ['Linux with user namespaces']),
  ],
  run: (options) => runFailureSuite(ETCD_SUITE, options),
}
