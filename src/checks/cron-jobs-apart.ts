// Checks that a CronJob with `concurrencyPolicy: Forbid` never runs two Jobs at the same time.
import type { KubeObject } from '../cluster/api/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import { hasCondition } from './conditions.ts'
import type { RecordedStore, StoreChange } from './recorded-store.ts'

type CronJob = KubeObject & { readonly spec: { readonly concurrencyPolicy?: string } }

const cronJobUidOf = ({ metadata }: KubeObject): string | undefined =>
  metadata.ownerReferences?.find(({ kind }) => kind === 'CronJob')?.uid

const isFinishedOrDeleting = (job: KubeObject): boolean =>
  job.metadata.deletionTimestamp !== undefined || hasCondition(job, 'Complete', 'Failed')

function checkConcurrencyPolicy(
  recorded: RecordedStore,
  { key, resource, object, previous }: StoreChange,
): ViolationMessages {
  const ownerUid = object === null ? undefined : cronJobUidOf(object)
  if (resource !== 'jobs' || previous !== undefined || ownerUid === undefined) return NO_VIOLATIONS
  const cronJob = [...recorded.getByResource('cronjobs').values()].find(
    ({ object: candidate }) => candidate.metadata.uid === ownerUid,
  )
  if ((cronJob?.object as CronJob | undefined)?.spec.concurrencyPolicy !== 'Forbid') return NO_VIOLATIONS
  const activeJob = [...recorded.getByResource('jobs').values()].find(
    (job) => job.key !== key && cronJobUidOf(job.object) === ownerUid && !isFinishedOrDeleting(job.object),
  )
  return activeJob === undefined ? NO_VIOLATIONS : [`${key} started while ${activeJob.key} was running`]
}

export const cronJobsDoNotOverlap: Check = {
  name: 'cron-jobs-apart',
  title: { en: 'CronJobs respect their concurrency policy', 'zh-CN': 'CronJob 遵守并发策略' },
  description: {
    en: 'With the concurrency policy Forbid, a CronJob starts no Job while the previous one is running.',
    'zh-CN': '并发策略为 Forbid 时，上一个 Job 还在运行，CronJob 就不会启动新的 Job。',
  },
  start: (recorded) => ({ onChange: (change) => checkConcurrencyPolicy(recorded, change) }),
}
