// Compares the API status of Pods and Nodes with what actually runs on the machines. This is the only place
// that classifies a Pod, so that the views can't disagree.

import type {
  ContainerView,
  NodeView,
  PodRuntimeState,
  PodState,
  PodSummary,
  PodView,
  RunIntervals,
} from './diagram-state.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { withTable } from './diagram-tables.ts'

/** The fields from which a Pod's state is derived. */
export type PodFields = Omit<PodView, 'state' | 'restarts'>

/** Stores a Pod and updates its `state` and `restarts`. */
export function putPod(diagram: DiagramTables, pod: PodFields): DiagramTables {
  const state = projectPodState(pod, diagram.hosts.get(pod.node ?? '')?.up !== false)
  const restarts = pod.containers.reduce(addRestarts, 0)
  return withTable(diagram, 'pods', diagram.pods.put(pod.uid, { ...pod, state, restarts }))
}

/** Each run takes up to two entries of `runIntervals`, and every run after the first is a restart. */
const addRestarts = (sum: number, { restarts, runIntervals }: ContainerView): number =>
  sum + Math.max(restarts, Math.ceil(runIntervals.length / 2) - 1)

/** @param hasPower false if the Pod's machine is powered off */
function projectPodState(pod: PodFields, hasPower: boolean): PodState {
  const runtime = hasPower ? getRuntimeState(pod) : 'nothing'
  return {
    summary: summarizePod(pod, runtime, hasPower),
    runtime,
    isPauseRunning: hasPower && hasOpenInterval(pod.pauseIntervals),
    isStale: isStatusStale(pod, runtime, hasPower),
  }
}

/** Start and end times alternate, so an odd length means that the last run hasn't ended. */
export const hasOpenInterval = (intervals: RunIntervals): boolean => intervals.length % 2 === 1

const hasContainer = ({ containers }: PodFields, state: ContainerView['state']): boolean =>
  containers.some((container) => container.state === state)

const hasFailedContainer = ({ containers }: PodFields): boolean =>
  containers.some(({ state, exitCode }) => state === 'exited' && (exitCode ?? 0) !== 0)

export const isTerminalPhase = (phase: string): boolean => phase === 'Succeeded' || phase === 'Failed'

/** Matches a STATUS such as `ImagePullBackOff`, `CreateContainerConfigError` or `Init:OOMKilled`. */
const FAILURE_STATUS = /BackOff|Err|Invalid|OOMKilled|ExitCode|Signal/

function getRuntimeState(pod: PodFields): PodRuntimeState {
  if (pod.sandbox === 'absent') return 'nothing'
  if (hasContainer(pod, 'running')) return 'running'
  if (hasContainer(pod, 'pulling')) return 'pulling'
  if (hasContainer(pod, 'created')) return 'starting'
  if (hasContainer(pod, 'exited')) return 'exited'
  return pod.sandbox === 'networked' ? 'networked' : 'sandbox'
}

function summarizePod(pod: PodFields, runtime: PodRuntimeState, hasPower: boolean): PodSummary {
  if (pod.isDocker === true) return summarizeDockerContainer(runtime)
  if (pod.node === null) return 'pending'
  if (isLost(pod, runtime, hasPower)) return 'lost'
  if (pod.deleting || !pod.existsInApi) return 'terminating'
  if (isTerminalPhase(pod.phase)) return pod.phase === 'Failed' ? 'failed' : 'done'
  if (hasFailedContainer(pod) || FAILURE_STATUS.test(pod.status)) return 'failed'
  if (runtime === 'running' && pod.status === 'Running')
    return pod.ready && !hasContainer(pod, 'pulling') ? 'running' : 'unready'
  if (pod.containers.every(({ state }) => state === 'exited')) return pod.runsToCompletion ? 'done' : 'failed'
  // kubectl prints NotReady if one container has completed while another is still running.
  return pod.status === 'NotReady' ? 'unready' : 'starting'
}

function summarizeDockerContainer(runtime: PodRuntimeState): PodSummary {
  if (runtime === 'nothing') return 'lost'
  if (runtime === 'exited') return 'failed'
  return runtime === 'running' ? 'running' : 'starting'
}

function isLost(pod: PodFields, runtime: PodRuntimeState, hasPower: boolean): boolean {
  if (!pod.existsInApi || isTerminalPhase(pod.phase)) return false
  // After a reboot, the Pod stays lost until the kubelet creates a new sandbox.
  return !hasPower || (pod.phase === 'Running' && runtime === 'nothing' && !hasContainer(pod, 'exited'))
}

function isStatusStale(pod: PodFields, runtime: PodRuntimeState, hasPower: boolean): boolean {
  // Terminating and the terminal phases remain true, whatever happens on the node.
  if (!pod.existsInApi || pod.deleting || isTerminalPhase(pod.phase)) return false
  if (!hasPower) return pod.status !== 'Pending'
  if (pod.status === 'Running')
    return runtime !== 'running' || hasFailedContainer(pod) || hasContainer(pod, 'pulling')
  // A failing sidecar shows as `Init:…` while all of `containers` are running.
  if (pod.status.startsWith('Init:') && FAILURE_STATUS.test(pod.status)) return false
  return pod.containers.every(({ state }) => state === 'running')
}

/** A kubelet that is stopped or frozen can't report that it is, so the Node stays Ready for a while. */
export function isNodeStatusStale(
  { processes }: DiagramTables,
  name: string,
  ready: NodeView['ready'],
): boolean {
  const kubelet = processes.get(`${name}/kubelet`)
  return ready === 'True' && kubelet !== undefined && (!kubelet.up || kubelet.frozen)
}

/** Updates `isStale` of the Node on whose machine `process` has started, stopped or frozen. */
export function refreshNodeStaleness(diagram: DiagramTables, process: string): DiagramTables {
  const node = diagram.nodes.get(diagram.processes.get(process)?.host ?? '')
  if (node === undefined) return diagram
  const isStale = isNodeStatusStale(diagram, node.name, node.ready)
  return isStale === node.isStale
    ? diagram
    : withTable(diagram, 'nodes', diagram.nodes.put(node.name, { ...node, isStale }))
}
