// Computes a Pod's phase from its container statuses, without side effects. Models getPhase of
// pkg/kubelet/kubelet_pods.go.
import { findByName } from '../../../api/frozen-lists.ts'
import type { ContainerStatus, Pod, PodPhase } from '../../../api/objects.ts'
import { isRestartableInit, shouldRestartContainer } from '../../../api/restart-policy.ts'

/**
 * Returns the Pod's phase.
 * @param finished True if no container will be restarted.
 * @param initialized True if an app container was started in the current sandbox, so a restarting sidecar
 * doesn't move the Pod back to Pending.
 */
export function getPodPhase(
  pod: Pod,
  initStatuses: readonly ContainerStatus[],
  statuses: readonly ContainerStatus[],
  finished: boolean,
  initialized: boolean,
): PodPhase {
  const init =
    pod.spec.initContainers === undefined ? EMPTY_INIT_COUNTS : countInitContainers(pod, initStatuses)
  if (init.failed) return 'Failed'
  const { unknown, running, waiting, stopped, succeeded, restarting } = countContainers(pod, statuses)
  if (init.pending || (init.starting && !initialized) || waiting + init.waiting > 0) return 'Pending'
  if (unknown + init.unknown > 0) return 'Pending'
  if (running + init.running > 0) return 'Running'
  if (stopped === 0) return 'Pending'
  if (restarting && !finished) return 'Running'
  return stopped === succeeded ? 'Succeeded' : 'Failed'
}

/**
 * Returns a container's terminated state. For a container that is waiting to restart, that is its last state.
 */
const getTermination = ({ state, lastState }: ContainerStatus) =>
  state?.terminated ?? (state?.waiting && lastState?.terminated)

function countContainers(pod: Pod, statuses: readonly ContainerStatus[]) {
  const counts = { unknown: 0, running: 0, waiting: 0, stopped: 0, succeeded: 0, restarting: false }
  const { containers } = pod.spec
  for (let index = 0; index < containers.length; index++) {
    const container = containers[index]
    if (container === undefined) continue
    const status = findByName(statuses, container.name)
    const termination = status && getTermination(status)
    if (status?.state?.running !== undefined) counts.running++
    else if (termination !== undefined) {
      counts.stopped++
      if (status?.state?.terminated?.exitCode === 0) counts.succeeded++
      if (shouldRestartContainer(container, pod.spec, termination.exitCode)) counts.restarting = true
    } else if (status?.state?.waiting !== undefined) counts.waiting++
    else counts.unknown++
  }
  return counts
}

const EMPTY_INIT_COUNTS = {
  pending: false,
  failed: false,
  starting: false,
  unknown: 0,
  running: 0,
  waiting: 0,
}

/** Summarizes the states of the init containers and of the sidecars that haven't terminated. */
function countInitContainers(pod: Pod, statuses: readonly ContainerStatus[]) {
  const counts = { ...EMPTY_INIT_COUNTS }
  for (const container of pod.spec.initContainers ?? []) {
    const status = findByName(statuses, container.name)
    const termination = status && getTermination(status)
    if (!isRestartableInit(container)) {
      if (termination === undefined) counts.pending = true
      else if (
        termination.exitCode !== 0 &&
        !shouldRestartContainer(container, pod.spec, termination.exitCode)
      )
        counts.failed = true
    } else if (status === undefined) counts.unknown++
    else if (status.state?.running !== undefined) {
      counts.running++
      if (status.started !== true) counts.starting = true
    } else if (termination === undefined) {
      counts.starting = true
      if (status.state?.waiting === undefined) counts.unknown++
      else counts.waiting++
    }
  }
  return counts
}
