// `vitrine bench` measures the cost of the simulation. The results are medians of several runs in one
// process. The first run is also reported separately, because it includes JIT compilation.
import { LARGE_CLUSTER_NODES } from '../../session/scale.ts'
import type { BenchFailure, BenchLoad, BenchRun, SteadyStateResult } from './bench-cluster.ts'
import { median, runLoad } from './bench-cluster.ts'
import type { Command } from './command.ts'
import { readArguments, readDuration, readInteger, UsageError } from './command.ts'
import type { Terminal } from './terminal.ts'

/**
 * The public shape of `vitrine bench --json`. The metrics cover the time from `kubectl create` until the last
 * Pod is ready.
 */
interface Measurement {
  readonly nodes: number
  readonly pods: number
  readonly deployments: number
  /** Requests per second, or null if the components use their defaults. */
  readonly apiQps: number | null
  readonly runs: number
  readonly wallSeconds: number
  readonly cpuSeconds: number
  readonly cpuMsPerPod: number
  /** The result of the first run, which includes JIT compilation. */
  readonly firstCpuMsPerPod: number
  readonly peakRssMiB: number
  /** The number of queued events that the simulator delivered. */
  readonly deliveries: number
  readonly virtualSeconds: number
  /** The cost of the idle cluster afterward, or null if `--steady` was not set. */
  readonly steady: SteadyStateResult | null
}

const MAX_PODS_PER_NODE = 110
/** By default, more Pods than this are split across several Deployments, as in real clusters of that size. */
const MAX_PODS_IN_SINGLE_DEPLOYMENT = 5_000
const PODS_PER_SPLIT_DEPLOYMENT = 100
/** With more Pods, a single run is long enough for JIT compilation to be negligible. */
const MAX_PODS_FOR_REPEATED_RUNS = 10_000
const DEFAULT_RUNS = 5
/**
 * In requests per second. Each Pod takes two scheduler requests (a binding and an Event), so this allows
 * 1,000 Pods per second, which matches the largest real clusters.
 */
const LARGE_CLUSTER_QPS = 2_000

export const bench: Command = {
  name: 'bench',
  summary: "Measure the simulator's CPU time and memory usage",
  help: `Usage: vitrine bench [OPTIONS]

Create Deployments on a simulated cluster with three etcd members, and measure the time and memory used until all Pods
are ready. Times are medians across runs. The first run is also reported separately, because it includes JIT
compilation.

Examples:
  # Start 200 Pods on 10 nodes, then measure one idle minute
  vitrine bench --nodes 10 --pods 200 --steady 1m

Options:
  --nodes N          Number of nodes (default: 100)
  --pods N           Total number of Pods, up to ${MAX_PODS_PER_NODE} per node (default: 1000)
  --deployments N    Number of Deployments (default: 1, or one per ${PODS_PER_SPLIT_DEPLOYMENT} Pods if --pods exceeds ${MAX_PODS_IN_SINGLE_DEPLOYMENT})
  --api-qps N        Value of --kube-api-qps and --kube-api-burst for kube-controller-manager and kube-scheduler
                     (default: each component's default, or ${LARGE_CLUSTER_QPS} if --nodes exceeds ${LARGE_CLUSTER_NODES})
  --runs N           Number of runs (default: ${DEFAULT_RUNS}, or 1 if --pods exceeds ${MAX_PODS_FOR_REPEATED_RUNS})
  --steady DURATION  Also measure the idle cluster and its checkpoints for this amount of virtual time
  --json             Print the results as JSON

Exit codes:
  0  All Pods became ready
  1  Some Pods did not become ready
  2  Invalid usage`,
  run(args, terminal) {
    const { values, positionals } = readArguments(args, {
      nodes: { type: 'string', default: '100' },
      pods: { type: 'string', default: '1000' },
      deployments: { type: 'string' },
      'api-qps': { type: 'string' },
      runs: { type: 'string' },
      steady: { type: 'string' },
      json: { type: 'boolean' },
    })
    if (positionals.length > 0) throw new UsageError(`unexpected argument "${positionals.join(' ')}"`)
    const nodes = readInteger('--nodes', values.nodes, 1, 5_000)
    const pods = readInteger('--pods', values.pods, 1, 150_000)
    if (pods > nodes * MAX_PODS_PER_NODE)
      throw new UsageError(
        `--pods ${pods}: exceeds the limit of ${MAX_PODS_PER_NODE} Pods per node; increase --nodes`,
      )
    const deployments = values.deployments ?? String(defaultDeploymentCount(pods))
    const runs = values.runs ?? String(pods > MAX_PODS_FOR_REPEATED_RUNS ? 1 : DEFAULT_RUNS)
    const qps = values['api-qps']
    const load: BenchLoad = {
      nodes,
      pods,
      deployments: readInteger('--deployments', deployments, 1, Math.min(pods, 5_000)),
      apiQps: qps === undefined ? defaultQps(nodes) : readInteger('--api-qps', qps, 1, 100_000),
      steadyMicros: values.steady === undefined ? 0 : readDuration('--steady', values.steady),
    }
    const measurement = measure(load, readInteger('--runs', runs, 1, 100), terminal)
    if ('failure' in measurement) {
      terminal.printError(`vitrine bench: ${measurement.failure}`)
      return 1
    }
    terminal.print(values.json === true ? JSON.stringify(measurement) : formatReport(measurement))
    return 0
  },
}

const defaultDeploymentCount = (pods: number): number =>
  pods > MAX_PODS_IN_SINGLE_DEPLOYMENT ? Math.ceil(pods / PODS_PER_SPLIT_DEPLOYMENT) : 1

const defaultQps = (nodes: number): number | undefined =>
  nodes > LARGE_CLUSTER_NODES ? LARGE_CLUSTER_QPS : undefined

function measure(load: BenchLoad, runCount: number, terminal: Terminal): Measurement | BenchFailure {
  const runs: BenchRun[] = []
  for (let runNumber = 1; runNumber <= runCount; runNumber++) {
    const progressPrefix = runCount > 1 ? `run ${runNumber} of ${runCount}: ` : ''
    const run = runLoad(load, (text) => terminal.progress(progressPrefix + text))
    terminal.progress('')
    if ('failure' in run) return run
    runs.push(run)
  }
  const medianBy = (metric: (run: BenchRun) => number): number => median(runs.map(metric))
  const { nodes, pods, deployments, apiQps } = load
  return {
    nodes,
    pods,
    deployments,
    apiQps: apiQps ?? null,
    runs: runCount,
    wallSeconds: roundToThousandths(medianBy((run) => run.wallSeconds)),
    cpuSeconds: roundToThousandths(medianBy((run) => run.cpuSeconds)),
    cpuMsPerPod: roundToThousandths((medianBy((run) => run.cpuSeconds) * 1000) / pods),
    firstCpuMsPerPod: roundToThousandths(((runs[0]?.cpuSeconds ?? 0) * 1000) / pods),
    peakRssMiB: Math.round(process.resourceUsage().maxRSS / 1024),
    deliveries: medianBy((run) => run.deliveries),
    virtualSeconds: roundToThousandths(medianBy((run) => run.virtualSeconds)),
    steady: summarizeSteadyState(runs),
  }
}

function summarizeSteadyState(runs: readonly BenchRun[]): SteadyStateResult | null {
  const samples = runs.flatMap(({ steady }) => (steady === undefined ? [] : [steady]))
  if (samples.length === 0) return null
  const medianBy = (metric: keyof SteadyStateResult): number =>
    roundToThousandths(median(samples.map((steady) => steady[metric])))
  return {
    virtualSeconds: medianBy('virtualSeconds'),
    wallSeconds: medianBy('wallSeconds'),
    timesRealTime: medianBy('timesRealTime'),
    deliveries: medianBy('deliveries'),
    checkpointMs: medianBy('checkpointMs'),
  }
}

const roundToThousandths = (value: number): number => Math.round(value * 1000) / 1000

function formatReport(measurement: Measurement): string {
  const { pods, nodes, deployments, runs, steady } = measurement
  const lines = [
    `${pods} pods of ${deployments} Deployment${deployments === 1 ? '' : 's'} on ${nodes} nodes ready after ${measurement.virtualSeconds} s of virtual time`,
    `  ${measurement.wallSeconds} s wall, ${measurement.cpuSeconds} s CPU (${measurement.cpuMsPerPod} ms per pod; ${measurement.firstCpuMsPerPod} ms in the first of ${runs} run${runs === 1 ? '' : 's'}), ${measurement.peakRssMiB} MiB peak RSS`,
    `  ${measurement.deliveries} deliveries`,
  ]
  if (steady !== null)
    lines.push(
      `  steady state: ${steady.virtualSeconds} s in ${steady.wallSeconds} s (${steady.timesRealTime} × real time), ${steady.deliveries} deliveries; a checkpoint takes ${steady.checkpointMs} ms`,
    )
  return lines.join('\n')
}
