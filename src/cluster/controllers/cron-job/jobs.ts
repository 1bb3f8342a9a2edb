// Builds a CronJob's Jobs and deletes those beyond its history limits. Models getJobFromTemplate2 and
// cleanupFinishedJobs in pkg/controller/cronjob.

import { VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import type { Task } from '../../../simulator/task.ts'
import { isConditionTrue } from '../../api/conditions.ts'
import type { TimeZone } from '../../api/cron/time-zone.ts'
import { formatLocalTime } from '../../api/cron/time-zone.ts'
import type { CronJob, Job } from '../../api/groups/batch.ts'
import { JOBS } from '../../api/groups/batch.ts'
import type { Draft } from '../../api/objects.ts'
import { newControllerRef } from '../../api/owner-references.ts'
import { api, failedWith, recordEvent } from '../../client/index.ts'
import { explain } from '../shared/effects.ts'

export function getFinishedCondition({ status: { conditions } }: Job): 'Complete' | 'Failed' | null {
  if (isConditionTrue(conditions, 'Complete')) return 'Complete'
  return isConditionTrue(conditions, 'Failed') ? 'Failed' : null
}

/**
 * The Job's name is derived from the scheduled minute, which prevents duplicate Jobs for one scheduled time.
 */
export function getJobFromTemplate(cronJob: CronJob, zone: TimeZone, scheduledAt: number): Draft<Job> {
  const { metadata = {}, spec } = cronJob.spec.jobTemplate
  const minutes = Math.floor((scheduledAt / 1_000_000 + VIRTUAL_EPOCH_SECONDS) / 60)
  const { labels } = metadata
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${cronJob.metadata.name}-${minutes}`,
      namespace: cronJob.metadata.namespace,
      ...(labels && { labels }),
      annotations: {
        ...metadata.annotations,
        'batch.kubernetes.io/cronjob-scheduled-timestamp': formatLocalTime(zone, scheduledAt),
      },
      ownerReferences: [newControllerRef(cronJob)],
    },
    spec,
  }
}

/** Deletes a Job and its Pods. Returns an error message, or null on success. */
export function* deleteJob(cronJob: CronJob, { name, uid }: Job['metadata']): Task<string | null> {
  const options = { propagationPolicy: 'Background', preconditions: { uid } } as const
  const deleted = yield* api.delete(JOBS, cronJob.metadata.namespace, name, options)
  const isDeleted = deleted.ok || failedWith(deleted, 'NotFound')
  const error = isDeleted ? '' : (deleted.status.message ?? 'delete failed')
  yield* recordEvent({
    object: cronJob,
    type: isDeleted ? 'Normal' : 'Warning',
    reason: isDeleted ? 'SuccessfulDelete' : 'FailedDelete',
    message: isDeleted ? `Deleted job ${name}` : `Deleted job: ${error}`,
  })
  return isDeleted ? null : error
}

/** Deletes the oldest successful and failed Jobs beyond the history limits, and returns them. */
export function* cleanupFinishedJobs(cronJob: CronJob, jobs: readonly Job[]): Task<readonly Job[]> {
  const { successfulJobsHistoryLimit: successLimit, failedJobsHistoryLimit: failureLimit } = cronJob.spec
  const findExcessJobs = (
    conditionType: 'Complete' | 'Failed',
    limit: number | undefined,
  ): readonly Job[] => {
    const finishedJobs = jobs.filter((job) => getFinishedCondition(job) === conditionType).sort(byStartTime)
    return limit === undefined ? [] : finishedJobs.slice(0, Math.max(0, finishedJobs.length - limit))
  }
  const excessJobs = [...findExcessJobs('Complete', successLimit), ...findExcessJobs('Failed', failureLimit)]
  if (excessJobs.length > 0) yield* explain({ action: 'delete-old-jobs', count: excessJobs.length })
  const deleted: Job[] = []
  for (const job of excessJobs) if ((yield* deleteJob(cronJob, job.metadata)) === null) deleted.push(job)
  return deleted
}

/** Orders Jobs by start time, with those that never started last. */
function byStartTime(a: Job, b: Job): number {
  const [x, y] = [a, b].map(({ status, metadata }) => `${status.startTime ?? '~'} ${metadata.name}`)
  return (x ?? '') < (y ?? '') ? -1 : 1
}
