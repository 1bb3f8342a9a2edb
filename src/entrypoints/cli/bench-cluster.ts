// A measured run of `vitrine bench`. It starts a cluster, creates Deployments, and measures the time until the last of their
// Pods is ready. Nothing is recorded, so this measures the simulation without its views.

import type { WatchMessage } from '../../cluster/api/messages.ts'
import { createWorld } from '../../session/world.ts'
import { micros } from '../../simulator/micros.ts'
import { processId } from '../../simulator/process.ts'
import { Simulator } from '../../simulator/simulator.ts'
import type { LocalEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { lazyCode } from '../backend/lazy-code.ts'

export interface BenchLoad {
  readonly nodes: number
  readonly pods: number
  readonly deployments: number
  /** Requests per second for each controller and the scheduler, or undefined to use their defaults. */
  readonly apiQps: number | undefined
  /**
   * How long to measure the steady state afterward, in microseconds of virtual time. 0 skips the measurement.
   */
  readonly steadyMicros: number
}

/**
 * The cost of a run from `kubectl create` until the last Pod is ready, and of the steady state that follows.
 */
export interface BenchRun {
  readonly wallSeconds: number
  readonly cpuSeconds: number
  /** The number of queued events that the simulator delivered. */
  readonly deliveries: number
  readonly virtualSeconds: number
  readonly steady: SteadyStateResult | undefined
}

export interface SteadyStateResult {
  readonly virtualSeconds: number
  readonly wallSeconds: number
  readonly timesRealTime: number
  readonly deliveries: number
  readonly checkpointMs: number
}

const SEED = 1
/** How long to wait for Nodes and Pods to become ready, in virtual time. */
const READY_TIMEOUT_MICROS = 4 * 3_600_000_000
const NOT_READY: BenchFailure = {
  failure: `not every Pod became ready within ${READY_TIMEOUT_MICROS / 3_600_000_000} h`,
}
const STEPS_BETWEEN_REPORTS = 20_000
/** The pause between the last Node becoming ready and the start of the measurement. */
const WARM_UP_MICROS = 5_000_000
/** The time allowed for outstanding Events, status updates and responses after the last Pod starts. */
const SETTLE_MICROS = 20_000_000
const CHECKPOINT_SAMPLES = 20
const STEPS_BETWEEN_CHECKPOINTS = 2_000
/** kube-controller-manager watches all Pods and Nodes, so its watch events reveal their readiness. */
const OBSERVER = processId('kube-controller-manager-1')
/**
 * The process-local event types that the benchmark skips, because it needs only kubectl's output and the
 * watch events.
 */
const IGNORED_EVENT_TYPES: ReadonlySet<LocalEvent['type']> = new Set([
  'phase',
  'storage',
  'raft-state',
  'raft-entry',
  'reconcile',
  'schedule',
  'runtime',
  'disk',
  'files',
  'network',
  'packet',
  'hops',
  'leadership',
  'note',
])

/** The reason why a run could not be measured. */
export interface BenchFailure {
  readonly failure: string
}

/** A cluster that records only kubectl's errors and which Nodes and Pods have become ready. */
export interface BenchCluster {
  readonly simulator: Simulator
  readonly readyNodes: ReadonlySet<string>
  readonly readyPods: ReadonlySet<string>
  /** Returns what kubectl has written to stderr so far. */
  errorOutput(): string
}

export function createBenchCluster({ nodes, apiQps }: Pick<BenchLoad, 'nodes' | 'apiQps'>): BenchCluster {
  const readyNodes = new Set<string>()
  const readyPods = new Set<string>()
  let stderr = ''
  const topology = { controlPlanes: 1, etcd: 3, nodes, ...(apiQps === undefined ? {} : { apiQps }) }
  const world = createWorld({ topology, chapters: [] }, SEED, lazyCode)
  const simulator = new Simulator({
    ...world.options,
    ignoredEventTypes: IGNORED_EVENT_TYPES,
    digests: false,
    onEvent: (event) => {
      if (event.type === 'output' && 'stderr' in event) stderr += event.stderr
      if (event.type === 'watch' && isMessage(event) && event.to === OBSERVER)
        recordReadiness(event.message as WatchMessage, readyNodes, readyPods)
    },
  })
  world.build(simulator)
  return { simulator, readyNodes, readyPods, errorOutput: () => stderr.trim() }
}

export function createDeployments(simulator: Simulator, load: Pick<BenchLoad, 'pods' | 'deployments'>): void {
  const files = { 'bench.yaml': buildManifest(load) }
  const command = { type: 'kubectl', line: 'create -f bench.yaml', files }
  simulator.command(processId('kubectl'), command)
}

export function runLoad(load: BenchLoad, onProgress: (text: string) => void): BenchRun | BenchFailure {
  const { nodes, pods } = load
  const { simulator, readyNodes, readyPods, errorOutput } = createBenchCluster(load)
  const reportProgress = (): void =>
    onProgress(
      `${readyNodes.size}/${nodes} nodes, ${readyPods.size}/${pods} pods ready, ${Math.round(simulator.now / 1e6)} s of virtual time`,
    )
  if (!stepUntil(simulator, () => readyNodes.size >= nodes, reportProgress)) return NOT_READY
  simulator.runUntil(micros(simulator.now + WARM_UP_MICROS))
  const start = {
    wall: performance.now(),
    cpu: process.cpuUsage(),
    delivered: simulator.delivered,
    at: simulator.now,
  }
  createDeployments(simulator, load)
  if (!stepUntil(simulator, () => readyPods.size >= pods || errorOutput() !== '', reportProgress))
    return NOT_READY
  if (errorOutput() !== '') return { failure: errorOutput() }
  const cpu = process.cpuUsage(start.cpu)
  return {
    wallSeconds: (performance.now() - start.wall) / 1000,
    cpuSeconds: (cpu.user + cpu.system) / 1e6,
    deliveries: simulator.delivered - start.delivered,
    virtualSeconds: (simulator.now - start.at) / 1e6,
    steady: load.steadyMicros > 0 ? measureSteadyState(simulator, load.steadyMicros) : undefined,
  }
}

/**
 * Measures the cost of simulating an idle cluster, which only sends heartbeats, and of taking a checkpoint.
 */
function measureSteadyState(simulator: Simulator, steadyMicros: number): SteadyStateResult {
  simulator.runUntil(micros(simulator.now + SETTLE_MICROS))
  const deliveredBefore = simulator.delivered
  const startedAt = performance.now()
  simulator.runUntil(micros(simulator.now + steadyMicros))
  const wallSeconds = (performance.now() - startedAt) / 1000
  const deliveries = simulator.delivered - deliveredBefore
  const checkpointDurations: number[] = []
  for (let sample = 0; sample < CHECKPOINT_SAMPLES; sample++) {
    for (let step = 0; step < STEPS_BETWEEN_CHECKPOINTS; step++) simulator.step()
    const checkpointStartedAt = performance.now()
    simulator.checkpoint()
    checkpointDurations.push(performance.now() - checkpointStartedAt)
  }
  const virtualSeconds = steadyMicros / 1e6
  return {
    virtualSeconds,
    wallSeconds,
    timesRealTime: virtualSeconds / wallSeconds,
    deliveries,
    checkpointMs: median(checkpointDurations),
  }
}

/**
 * Returns the median, or 0 for an empty list. For an even count, returns the higher of the two middle values.
 */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[sorted.length >> 1] ?? 0
}

function stepUntil(simulator: Simulator, isDone: () => boolean, reportProgress: () => void): boolean {
  const limit = simulator.now + READY_TIMEOUT_MICROS
  for (let steps = 0; !isDone(); steps++) {
    if (simulator.now > limit || simulator.step() === undefined) return false
    if (steps % STEPS_BETWEEN_REPORTS === 0) reportProgress()
  }
  return true
}

interface ObjectWithConditions {
  readonly kind?: string
  readonly metadata?: { readonly name?: string }
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

function recordReadiness({ event }: WatchMessage, readyNodes: Set<string>, readyPods: Set<string>): void {
  const { kind, metadata, status } = event.object as ObjectWithConditions
  if (kind !== 'Pod' && kind !== 'Node') return
  const isReady = status?.conditions?.some(
    (condition) => condition.type === 'Ready' && condition.status === 'True',
  )
  if (!isReady || metadata?.name === undefined) return
  const readyNames = kind === 'Node' ? readyNodes : readyPods
  readyNames.add(metadata.name)
}

/** Builds a manifest of Deployments, dividing the Pods among them as evenly as possible. */
function buildManifest({ pods, deployments }: Pick<BenchLoad, 'pods' | 'deployments'>): string {
  const replicasAt = (index: number): number =>
    Math.floor(((index + 1) * pods) / deployments) - Math.floor((index * pods) / deployments)
  return Array.from({ length: deployments }, (_, index) =>
    buildDeploymentYaml(deployments === 1 ? 'bench' : `bench-${index + 1}`, replicasAt(index)),
  ).join('---\n')
}

const buildDeploymentYaml = (name: string, replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: web
          image: nginx:1.29
`
