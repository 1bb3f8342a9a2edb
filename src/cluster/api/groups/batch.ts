// The `batch` API group: Jobs and CronJobs.

import type * as batchV1 from 'kubernetes-types/batch/v1'
import type { Immutable, ObjectMeta, PodTemplateSpec, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export interface JobSpec extends Omit<Immutable<batchV1.JobSpec>, 'template'> {
  readonly template: PodTemplateSpec
}
export type JobStatus = Immutable<batchV1.JobStatus>
export type JobCondition = Immutable<batchV1.JobCondition>
export interface Job extends StoredObject<'batch/v1', 'Job'> {
  readonly spec: JobSpec
  readonly status: JobStatus
}

export const JOBS = resourceRef<Job>('batch', 'jobs', 'Job')

export interface CronJobSpec extends Omit<Immutable<batchV1.CronJobSpec>, 'jobTemplate'> {
  readonly jobTemplate: { readonly metadata?: Partial<ObjectMeta>; readonly spec: JobSpec }
}
export type CronJobStatus = Immutable<batchV1.CronJobStatus>
export interface CronJob extends StoredObject<'batch/v1', 'CronJob'> {
  readonly spec: CronJobSpec
  readonly status: CronJobStatus
}

export const CRON_JOBS = resourceRef<CronJob>('batch', 'cronjobs', 'CronJob')
