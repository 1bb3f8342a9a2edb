// Runs one workflow (a scripted node failure) on the real or the simulated cluster, and logs what its API shows.
// All times are in seconds.
import type { Event, KubeObject, Pod } from '../../../cluster/api/objects.ts'
import type { ApiWrite } from '../audit-log.ts'
import type { PodRow } from '../nodes/pod-watch.ts'
import { PodWatch } from '../nodes/pod-watch.ts'
import type { KubectlResult, ProgramState, TimedSide } from '../sides.ts'
import { readResources } from '../workflows/workflow.ts'
import { WorkflowClient } from '../workflows/workflow-client.ts'
import type { FailureWorkflow } from './workflows.ts'
import { COMMANDS, FAILING_NODE, WORKLOADS } from './workflows.ts'

/** What happened while the fault lasted, or after its repair. */
export interface Phase {
  readonly startedAt: number
  readonly endedAt: number
  /** The Events that were recorded or repeated. */
  readonly events: readonly Event[]
  readonly writes: readonly ApiWrite[]
  /** The Pods at the end of the phase. */
  readonly pods: readonly Pod[]
}

export interface FailureLog {
  readonly failure: Phase
  readonly recovery: Phase
  /** Each version of the watched objects. */
  readonly versions: readonly { readonly at: number; readonly object: KubeObject }[]
  readonly rows: readonly PodRow[]
  readonly commands: Readonly<Record<string, KubectlResult>>
}

const NAMESPACE = 'default'
const WATCHED_PATHS = [
  '/api/v1/nodes',
  '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
  `/api/v1/namespaces/${NAMESPACE}/pods`,
  `/apis/discovery.k8s.io/v1/namespaces/${NAMESPACE}/endpointslices`,
]
const TICK_SECONDS = 0.5
const TIMEOUT_SECONDS = 180
/** Longer than the kubelet's status period of 10 s, and than the interval at which it retries an Event. */
const SETTLE_SECONDS = 15
/** Leaves the runtime time to stop before a container is killed. */
const KILL_DELAY_SECONDS = 3

export const isPodReady = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true

/** Rejects if the cluster doesn't reach an expected state in three minutes. */
export async function runFailure(side: TimedSide, { fault, seconds }: FailureWorkflow): Promise<FailureLog> {
  const client = new WorkflowClient(side.api, readResources(), NAMESPACE)
  const podWatch = new PodWatch(side)
  const watches = new AbortController()
  const versions: FailureLog['versions'][number][] = []
  const watchesEnded = Promise.allSettled(
    WATCHED_PATHS.map((path) =>
      side.api.watchObjects<KubeObject>(path, watches.signal, (object) =>
        versions.push({ at: side.now(), object }),
      ),
    ),
  )

  async function wait(duration: number): Promise<void> {
    for (const end = side.now() + duration; side.now() < end; await podWatch.catchUp())
      await side.advance(TICK_SECONDS)
  }
  async function waitForPods(goal: string, isReached: (pods: readonly Pod[]) => boolean): Promise<void> {
    const deadline = side.now() + TIMEOUT_SECONDS
    while (!isReached(await client.list<Pod>('pods'))) {
      if (side.now() > deadline) throw new Error(`Timed out waiting for ${goal}.`)
      await wait(TICK_SECONDS)
    }
  }
  async function settle(): Promise<void> {
    await wait(SETTLE_SECONDS)
    await waitForPods('three ready Pods', (pods) => pods.length === 3 && pods.every(isPodReady))
    await wait(SETTLE_SECONDS)
  }
  async function setRuntime(state: ProgramState): Promise<void> {
    await side.setRuntime(FAILING_NODE, state)
    if (state === 'running') return
    await wait(KILL_DELAY_SECONDS)
    await side.killContainer('cache')
  }
  async function runPhase(isHealthy: boolean, waitForEnd: () => Promise<void>): Promise<Phase> {
    const oldVersions = (await client.list('events')).map(({ metadata }) => metadata.resourceVersion)
    await side.takeWrites()
    await wait(TICK_SECONDS)
    const startedAt = side.now()
    if (fault === 'power') await side.setPower(FAILING_NODE, isHealthy)
    else if (fault === 'kubelet') await side.setKubelet(FAILING_NODE, isHealthy)
    else if (fault === 'cordon') await side.kubectl(`${isHealthy ? 'uncordon' : 'cordon'} ${FAILING_NODE}`)
    else if (fault === 'stopped' || fault === 'frozen') await setRuntime(isHealthy ? 'running' : fault)
    else await side.setNetwork(FAILING_NODE, fault, isHealthy)
    await waitForEnd()
    const events = await client.list<Event>('events')
    return {
      startedAt,
      endedAt: side.now(),
      events: events.filter(({ metadata }) => !oldVersions.includes(metadata.resourceVersion)),
      writes: await side.takeWrites(),
      pods: await client.list<Pod>('pods'),
    }
  }

  try {
    for (const step of WORKLOADS) await client.send(step)
    await settle()
    const commands: Record<string, KubectlResult> = {}
    const failure = await runPhase(false, async () => {
      if (seconds !== undefined) return await wait(seconds)
      await waitForPods('a replacement', (pods) =>
        pods.some((pod) => pod.spec.nodeName !== FAILING_NODE && isPodReady(pod)),
      )
      for (const line of COMMANDS) commands[line] = await side.kubectl(line)
    })
    const recovery = await runPhase(true, settle)
    return { failure, recovery, versions, rows: podWatch.listRows(NAMESPACE), commands }
  } finally {
    podWatch.stop()
    watches.abort()
    await watchesEnded
  }
}
