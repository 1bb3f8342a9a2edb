// A control plane with the Job-related controllers. Tests terminate each Pod explicitly.

import { formatTime } from '../../../linux/encodings/time.ts'
import type { CronJob, Job } from '../../api/groups/batch.ts'
import { CRON_JOBS, JOBS } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'
import { PODS } from '../../api/resources.ts'
import { Cluster } from './cluster.ts'

const BATCH_PATH = '/apis/batch/v1/namespaces/default'
const CONTROLLERS = [
  'job-controller',
  'cronjob-controller',
  'ttl-after-finished-controller',
  'garbage-collector-controller',
  'serviceaccount-controller',
]

export class JobCluster extends Cluster {
  constructor() {
    super(CONTROLLERS, {}, [PODS, JOBS, CRON_JOBS])
  }

  createJob(spec: object = {}, podSpec: object = {}): void {
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }], ...podSpec } }
    this.request('POST', `${BATCH_PATH}/jobs`, { metadata: { name: 'work' }, spec: { template, ...spec } })
    this.runFor(3)
  }

  createCronJob(spec: object = {}): void {
    const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'a' }] } }
    const body = {
      metadata: { name: 'tick' },
      spec: { schedule: '* * * * *', jobTemplate: { spec: { template } }, ...spec },
    }
    this.request('POST', `${BATCH_PATH}/cronjobs`, body)
  }

  job(name = 'work'): Job {
    return this.request<Job>('GET', `${BATCH_PATH}/jobs/${name}`)
  }

  jobs(): readonly Job[] {
    return this.list<Job>(`${BATCH_PATH}/jobs`)
  }

  cronJob(): CronJob {
    return this.request<CronJob>('GET', `${BATCH_PATH}/cronjobs/tick`)
  }

  patchSpec(path: 'jobs/work' | 'cronjobs/tick', spec: object): void {
    this.request('PATCH', `${BATCH_PATH}/${path}`, { spec })
  }

  delete(path: string): void {
    this.request('DELETE', `${BATCH_PATH}/${path}`, { propagationPolicy: 'Background' })
  }

  /** Returns the Pods that are neither terminal nor being deleted. */
  activePods(): readonly Pod[] {
    return this.pods().filter(
      ({ metadata, status }) =>
        metadata.deletionTimestamp === undefined && !['Succeeded', 'Failed'].includes(status.phase ?? ''),
    )
  }

  /** Reports that the Pod's only container terminated with `exitCode`, as its kubelet would. */
  terminatePod({ metadata: { name } }: Pod, exitCode = 0): void {
    const terminated = { exitCode, finishedAt: formatTime(this.now), startedAt: formatTime(this.now) }
    const containerStatuses = [
      { name: 'a', image: 'a', imageID: '', ready: false, restartCount: 0, state: { terminated } },
    ]
    const status = { phase: exitCode === 0 ? 'Succeeded' : 'Failed', containerStatuses }
    this.request('PATCH', `/api/v1/namespaces/default/pods/${name}/status`, { status })
  }

  terminateAllPods(exitCode = 0): void {
    for (const pod of this.activePods()) this.terminatePod(pod, exitCode)
  }
}

/** Formats each true condition as its type and reason, such as `Complete CompletionsReached`. */
export const listTrueConditions = ({ status: { conditions = [] } }: Job): readonly string[] =>
  conditions.filter(({ status }) => status === 'True').map(({ type, reason }) => `${type} ${reason}`)
