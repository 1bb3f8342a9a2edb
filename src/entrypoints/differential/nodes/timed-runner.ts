// Runs the workflows (scripted test cases) of one file on a side, which is the real or the simulated cluster.
// Records what a user would see over time: the rows of `kubectl get pods -w`, statuses, Events and logs.
import type { Event, Pod } from '../../../cluster/api/objects.ts'
import type { ApiWrite } from '../audit-log.ts'
import type { TimedSide } from '../sides.ts'
import type { TimedStep, Workflow, WorkflowLibrary } from '../workflows/workflow.ts'
import { BUSYBOX } from '../workflows/workflow.ts'
import type { FieldSnapshot } from '../workflows/workflow-client.ts'
import { WorkflowClient } from '../workflows/workflow-client.ts'
import { TIMEOUT_MARKER } from '../workflows/workflow-runner.ts'
import type { PodRow } from './pod-watch.ts'
import { PodWatch } from './pod-watch.ts'

/** The raw data collected from the cluster during a workflow. */
export interface NodeWorkflowResult {
  /** Row times are relative to the start of the workflow. */
  readonly rows: readonly PodRow[]
  /** The last observed state of each Pod. */
  readonly pods: readonly Pod[]
  readonly events: readonly Event[]
  /** The fields that the workflow's `look` steps read. */
  readonly looks: readonly FieldSnapshot[]
  /** The status of each request, and the fetched logs. */
  readonly answers: readonly string[]
  /**
   * Named measurements, such as durations in seconds or lost request counts, with one value per repetition.
   */
  readonly measures: Readonly<Record<string, readonly number[]>>
  readonly writes: readonly ApiWrite[]
}

/**
 * The name suffix of measures that count lost requests. Other measures are durations in seconds or yes/no
 * questions.
 */
export const LOST_REQUESTS_SUFFIX = 'lost requests'

export const isQuestion = (measure: string): boolean => measure.endsWith('?')

const TICK_SECONDS = 0.5
/** Workflows start at staggered times so that their containers don't delay each other's startup. */
const STAGGER_SECONDS = 4
const ROW_TIMEOUT_SECONDS = 150
/** Must exceed the 300 s for which Pods tolerate an unreachable node. */
const DEFAULT_TIMEOUT_SECONDS = 450
/** How long to wait for Events, which are sent asynchronously. */
const EVENT_FLUSH_SECONDS = 1
/** The retry interval of `kubectl drain`. */
const EVICTION_RETRY_SECONDS = 5

/** A coroutine that yields whenever it needs time to advance. */
type WorkflowCoroutine<Result = void> = AsyncGenerator<void, Result>

export const countRequiredNodes = ({ workflows }: WorkflowLibrary): number =>
  Math.max(...workflows.map(({ nodes = 1 }) => nodes))

class TimedWorkflowRunner {
  private readonly side: TimedSide
  private readonly watch: PodWatch
  private readonly client: WorkflowClient
  private readonly answers: string[] = []
  private readonly fieldSnapshots: FieldSnapshot[] = []
  private readonly measures: Record<string, number[]> = {}
  private readonly trafficStoppers = new Map<string, () => Promise<number>>()
  private nextRowIndex = 0
  private powerChangedAt = 0

  constructor(side: TimedSide, watch: PodWatch, client: WorkflowClient) {
    this.side = side
    this.watch = watch
    this.client = client
  }

  async *run(
    { steps, comparesWrites = false }: Workflow,
    delaySeconds: number,
  ): WorkflowCoroutine<NodeWorkflowResult> {
    const { side, watch, client, answers, fieldSnapshots, measures } = this
    const { namespace } = client
    await client.send({ create: `namespaces/${namespace}` })
    yield* this.wait(delaySeconds)
    yield* this.runStep({ until: 'serviceaccounts/default', lacks: 'NotFound' })
    if (comparesWrites) await side.takeWrites()
    const start = side.now()
    for (const step of steps) yield* this.runStep(step)
    const rows = watch.listRows(namespace).map(({ text, at }) => ({ text, at: at - start }))
    const pods = watch.listPods(namespace)
    yield* this.wait(EVENT_FLUSH_SECONDS)
    const events = await client.list<Event>('events')
    const allWrites = comparesWrites ? await side.takeWrites() : []
    const writes = allWrites.filter((write) => write.namespace === namespace)
    // Delete the Pods so that their probes and restarts don't take CPU time from other workflows.
    await client.send({ delete: 'pods' })
    return { rows, pods, events, looks: fieldSnapshots, answers, measures, writes }
  }

  private async *runStep(rawStep: TimedStep): WorkflowCoroutine {
    const { client } = this
    if (rawStep.repeat !== undefined) {
      for (let run = 1; run <= rawStep.repeat; run++)
        for (const step of rawStep.steps ?? [])
          yield* this.runStep(JSON.parse(JSON.stringify(step).replaceAll('$RUN', String(run))))
      return
    }
    const step = await client.resolvePlaceholders(rawStep)
    if (step.wait !== undefined) yield* this.wait(step.wait)
    else if (step.see !== undefined) yield* this.waitForRow(step.see)
    else if (step.until !== undefined) yield* this.waitUntil(step.until, step)
    else if (step.empty !== undefined) yield* this.drainNode(step.empty, step)
    else await this.runAction(step)
  }

  private async runAction(step: TimedStep): Promise<void> {
    const { side, client } = this
    const { look, logs, powerOn, startKubelet, startRequests, stopRequests } = step
    const powerTarget = powerOn ?? step.powerOff
    const kubeletTarget = startKubelet ?? step.stopKubelet
    if (look !== undefined) this.fieldSnapshots.push(await client.readField(look, step.at))
    else if (logs !== undefined) this.answers.push(await this.fetchLogs(logs))
    else if (kubeletTarget !== undefined) await side.setKubelet(kubeletTarget, startKubelet !== undefined)
    else if (powerTarget !== undefined) {
      this.powerChangedAt = side.now()
      await side.setPower(powerTarget, powerOn !== undefined)
    } else if (startRequests !== undefined) await this.startTraffic(startRequests)
    else if (stopRequests !== undefined) await this.stopTraffic(stopRequests, step.measure)
    else this.answers.push(await client.send(step))
  }

  private async startTraffic(service: string): Promise<void> {
    this.trafficStoppers.set(service, await this.side.startRequests(`${this.client.namespace}/${service}`))
  }

  /** Records the number of lost requests or, for a `question`, whether any were lost (1 or 0). */
  private async stopTraffic(service: string, question: string | undefined): Promise<void> {
    const lostCount = (await this.trafficStoppers.get(service)?.()) ?? Number.NaN
    if (question === undefined) this.recordMeasure(`${service}: ${LOST_REQUESTS_SUFFIX}`, lostCount)
    else this.recordMeasure(question, Math.sign(lostCount))
  }

  private recordMeasure(name: string, value: number): void {
    this.measures[name] = [...(this.measures[name] ?? []), value]
  }

  private async fetchLogs(target: string): Promise<string> {
    const [name, query = ''] = target.split('?')
    const body = await this.client.get<{ message: string }>(`pods/${name}/log`, `?${query}`)
    return `logs ${target}: ${body.message ?? JSON.stringify(body)}`
  }

  private async *wait(seconds: number): WorkflowCoroutine {
    const end = this.side.now() + seconds
    while (this.side.now() < end) yield
  }

  /**
   * Polls until `isDone` returns true. A timeout is recorded as an error in the workflow, unless the step
   * measures a yes/no question.
   */
  private async *poll(
    description: string,
    { within = DEFAULT_TIMEOUT_SECONDS, measure = '' }: TimedStep,
    isDone: () => Promise<boolean>,
  ): WorkflowCoroutine {
    const end = this.side.now() + within
    let isMet = await isDone()
    while (!isMet && this.side.now() <= end) {
      yield
      isMet = await isDone()
    }
    if (isQuestion(measure)) this.recordMeasure(measure, Number(isMet))
    else if (!isMet) this.answers.push(`${TIMEOUT_MARKER}: ${description}`)
  }

  private async *waitForRow(row: string): WorkflowCoroutine {
    const pattern = new RegExp(`^${row}(?!\\S)`)
    yield* this.poll(row, { within: ROW_TIMEOUT_SECONDS }, async () => {
      const rows = this.watch.listRows(this.client.namespace)
      const index = rows.findIndex(
        ({ text }, rowIndex) => rowIndex >= this.nextRowIndex && pattern.test(text),
      )
      if (index >= 0) this.nextRowIndex = index + 1
      return index >= 0
    })
  }

  private async *waitUntil(target: string, step: TimedStep): WorkflowCoroutine {
    const { shows = '', lacks, measure } = step
    yield* this.poll(`${target} ${lacks ?? shows}`, step, async () => {
      const text = JSON.stringify(await this.client.get(target))
      return lacks === undefined ? new RegExp(shows).test(text) : !new RegExp(lacks).test(text)
    })
    if (measure !== undefined && !isQuestion(measure))
      this.recordMeasure(measure, this.side.now() - this.powerChangedAt)
  }

  private async *drainNode(node: string, step: TimedStep): WorkflowCoroutine {
    const { side, client } = this
    const cordon = { patch: `nodes/${node}`, spec: { unschedulable: true } }
    await client.send(cordon)
    let retryAt = side.now()
    yield* this.poll(`an empty ${node}`, step, async () => {
      const pods = await client.list<Pod>('pods', `?fieldSelector=spec.nodeName%3D${node}`)
      if (side.now() >= retryAt) {
        retryAt = side.now() + EVICTION_RETRY_SECONDS
        for (const { metadata } of pods) await client.send({ evict: `pods/${metadata.name}` })
      }
      return pods.length === 0
    })
  }
}

/** Pre-pulls the default image on every node, so results don't depend on which workflow pulls it first. */
const createWarmUpWorkflow = (nodes: number): Workflow => ({
  name: 'warm-up',
  steps: [
    { create: 'daemonsets/puller', container: { image: BUSYBOX, sh: 'trap exit TERM; sleep 999 & wait' } },
    { until: 'daemonsets/puller', shows: `"numberReady":${nodes}` },
    { delete: 'daemonsets/puller' },
    // A recently started kubelet delays each probe by a random time of up to its period.
    { wait: 10 },
  ],
})

/** Runs the workflows concurrently, except for those marked `isAlone`, which run one at a time afterward. */
export async function runTimedWorkflows(
  side: TimedSide,
  library: WorkflowLibrary,
  onResult: (name: string, result: NodeWorkflowResult) => void,
): Promise<void> {
  const { resources, workflows } = library
  const watch = new PodWatch(side)
  const isolatedGroups = workflows.filter(({ isAlone }) => isAlone).map((workflow) => [workflow])
  const concurrentGroup = workflows.filter(({ isAlone }) => !isAlone)
  const warmUpGroup = [createWarmUpWorkflow(countRequiredNodes(library))]
  try {
    for (const group of [warmUpGroup, concurrentGroup, ...isolatedGroups]) {
      const runningWorkflows = new Map(
        group.map((workflow, index) => {
          const runner = new TimedWorkflowRunner(
            side,
            watch,
            new WorkflowClient(side.api, resources, workflow.name),
          )
          return [workflow, runner.run(workflow, index * STAGGER_SECONDS)]
        }),
      )
      while (runningWorkflows.size > 0) {
        for (const [workflow, coroutine] of runningWorkflows) {
          const { done, value: result } = await coroutine.next()
          if (done !== true) continue
          if (workflows.includes(workflow)) onResult(workflow.name, result)
          runningWorkflows.delete(workflow)
        }
        await side.advance(TICK_SECONDS)
        await watch.catchUp()
      }
    }
  } finally {
    watch.stop()
  }
}
