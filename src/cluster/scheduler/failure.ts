// Reports a failed attempt in an Event and in the Pod's status. Models handleSchedulingFailure and updatePod
// in schedule_one.go.

import { formatTime } from '../../linux/encodings/time.ts'
import type { Context } from '../../simulator/process.ts'
import type { Task } from '../../simulator/task.ts'
import { findCondition } from '../api/conditions.ts'
import type { Pod } from '../api/objects.ts'
import { PODS } from '../api/resources.ts'
import { api } from '../client/index.ts'
import type { SchedulerHost, SchedulerState } from './scheduler-state.ts'

/** Upstream truncates an Event's note to 1 KiB. */
const NOTE_LENGTH_LIMIT = 1024
const TRUNCATION_SUFFIX = ' ...'

function truncateMessage(message: string): string {
  if (message.length <= NOTE_LENGTH_LIMIT) return message
  return message.slice(0, NOTE_LENGTH_LIMIT - TRUNCATION_SUFFIX.length) + TRUNCATION_SUFFIX
}

/** Records a `FailedScheduling` Event and updates the Pod's `PodScheduled` condition. */
export function reportFailure(
  state: SchedulerState,
  pod: Pod,
  reason: string,
  message: string,
  host: SchedulerHost,
  context: Context,
): void {
  host.recordEvent(state, pod, 'Warning', 'FailedScheduling', truncateMessage(message), context)
  const nominatedNodeName = state.nominations.get(pod.metadata.uid)?.node ?? ''
  host.startTask(
    state,
    REPORT_FAILURE,
    [pod, reason, message, formatTime(context.clock), nominatedNodeName],
    context,
  )
}

export const REPORT_FAILURE = 'reportFailure'

/** Updates the Pod's `PodScheduled` condition and nominated node, unless both are already up to date. */
export function* updatePodStatus(
  pod: Pod,
  reason: string,
  message: string,
  now: string,
  nominatedNodeName: string,
): Task<void> {
  const oldCondition = findCondition(pod.status.conditions, 'PodScheduled')
  const isReported =
    oldCondition?.status === 'False' && oldCondition.reason === reason && oldCondition.message === message
  const isNominationCurrent = (pod.status.nominatedNodeName ?? '') === nominatedNodeName
  if (isReported && isNominationCurrent) return
  const lastTransitionTime = oldCondition?.status === 'False' ? (oldCondition.lastTransitionTime ?? now) : now
  const generation = pod.metadata.generation
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason,
    message,
    lastProbeTime: null,
    lastTransitionTime,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  }
  const { namespace, name } = pod.metadata
  // In a patch, null removes the field.
  const nomination = isNominationCurrent ? {} : { nominatedNodeName: nominatedNodeName || null }
  const status = { conditions: [condition], ...nomination }
  yield* api.patch(PODS, namespace, name, 'strategic', { status }, 'status')
}
