// Sentences about Jobs: finished Pods, failures, and the end.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { findCondition, isConditionTrue } from '../../../sim/api/conditions.ts'
import type { KubeObject, Pod } from '../../../sim/api/objects.ts'
import type { Job } from '../../../sim/apiserver/kinds/index.ts'
import { authorOf, objectsOf, ownerOf } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { count, plain, text } from '../texts.ts'
import type { Change } from './change.ts'
import { tellRun } from './cron-jobs.ts'

/** The CronJob behind a Job, as `namespace/name`. */
const scheduleOf = (job: KubeObject): string | undefined => {
  const owner = ownerOf(job)
  return owner?.kind === 'CronJob' ? `${job.metadata.namespace}/${owner.name}` : undefined
}

/** The CronJob behind a Pod, as `namespace/name`. */
export function scheduleOfPod(pod: Pod, story: Story): string | undefined {
  const owner = ownerOf(pod)
  if (owner?.kind !== 'Job') return undefined
  const job = objectsOf<Job>(story, 'jobs').find(({ metadata }) => metadata.uid === owner.uid)
  return job === undefined ? undefined : scheduleOf(job)
}

export function tellJob(change: Change<Job>, scene: Scene): readonly Telling[] {
  const { object: job, previous, key } = change
  if (job === null) return previous === null ? [] : deleted(change, previous, scene)
  const schedule = scheduleOf(job)
  if (previous === null) return schedule === undefined ? [] : tellRun(change, job, schedule, scene)
  const about = [key, ...(schedule === undefined ? [] : [schedule])]
  return newsOf(job, previous).map((news) => {
    if (schedule === undefined) return { about, bySubject: true, ...news, key: `${news.key}/${key}` }
    // The next Job brings the same sentences. The card's name comes from the start of a Job.
    const { short, tone, ...rest } = news
    const trouble = tone === 'trouble' && short !== undefined ? { short, tone } : {}
    return { about, bySubject: true, ...rest, ...trouble, key: `${news.key}/${schedule}`, repeats: true }
  })
}

type News = Omit<Telling, 'about'>

function newsOf(job: Job, previous: Job): readonly News[] {
  const name = job.metadata.name
  const [now, before] = [job.status, previous.status]
  const became = (type: string): boolean =>
    isConditionTrue(now.conditions, type) && !isConditionTrue(before.conditions, type)
  if (became('Complete')) return [complete(job)]
  if (became('Failed')) return [failed(job)]
  const wasSuspended = isConditionTrue(before.conditions, 'Suspended')
  if (became('Suspended') || (wasSuspended && !isConditionTrue(now.conditions, 'Suspended')))
    return [suspended(name, !wasSuspended)]
  const isEnding = ['SuccessCriteriaMet', 'FailureTarget'].some((type) =>
    isConditionTrue(now.conditions, type),
  )
  if (isEnding) return []
  return [
    ...((now.succeeded ?? 0) > (before.succeeded ?? 0) ? [progress(job)] : []),
    ...((now.failed ?? 0) > (before.failed ?? 0) ? [retry(job)] : []),
  ]
}

const doneOf = ({ spec, status }: Job): readonly [number, number] => [
  status.succeeded ?? 0,
  spec.completions ?? 1,
]

function complete(job: Job): News {
  const [done, wanted] = doneOf(job)
  const { name } = job.metadata
  return {
    key: 'done',
    grows: true,
    tone: 'good',
    short: text('complete', '已完成'),
    say: () =>
      done === 1
        ? text(`The Job ${name} is complete: its Pod succeeded.`, `Job ${name} 已完成：Pod 成功结束。`)
        : text(
            `The Job ${name} is complete: ${done} of ${Math.max(done, wanted)} Pods succeeded.`,
            `Job ${name} 已完成：${Math.max(done, wanted)} 个 Pod 中有 ${done} 个成功结束。`,
          ),
    why: text(
      'A Deployment wants its Pods to run forever, and a Job wants them to finish. Finished Pods stay, so that you can read their logs.',
      'Deployment 的 Pod 要一直运行，Job 的 Pod 要运行到结束。结束后 Pod 会留着，方便查看日志。',
    ),
  }
}

function progress(job: Job): News {
  const [done, wanted] = doneOf(job)
  const { name } = job.metadata
  return {
    key: 'done',
    repeats: true,
    short: text(`${done} of ${wanted} done`, `${done}/${wanted} 已完成`),
    say: () =>
      text(
        `${name} needs ${wanted} finished Pods, and has ${done}.`,
        `${name} 需要 ${wanted} 个 Pod 成功结束，已有 ${done} 个。`,
      ),
  }
}

/** The delay doubles with each failure since the last success. */
function retry({ metadata: { name }, spec, status }: Job): News {
  const failures = count(status.failed ?? 0, 'Pod')
  const limit = spec.backoffLimit ?? 6
  return {
    key: 'failed',
    repeats: true,
    tone: 'trouble',
    short: text(`${status.failed} failed`, `${status.failed} 个失败`),
    say: () =>
      text(
        `${failures.en} of ${name} failed. The Job tries again, and waits longer each time.`,
        `${name} 有 ${failures['zh-CN']}失败了。Job 会重试，间隔越来越长。`,
      ),
    why: text(
      `It waits 10 s at first, then twice as long after each failure. After ${limit + 1} failed Pods it gives up (backoffLimit).`,
      `第一次等 10 秒，之后每失败一次，等待时间加倍。失败 ${limit + 1} 个 Pod 就不再重试（backoffLimit）。`,
    ),
  }
}

function failed(job: Job): News {
  const { reason = '', message = '' } = findCondition(job.status.conditions, 'Failed') ?? {}
  return {
    key: 'over',
    tone: 'trouble',
    short: text('failed', '失败'),
    say: () => whyFailed(job, reason, message),
  }
}

function whyFailed({ metadata: { name }, spec, status }: Job, reason: string, message: string): Text {
  const failures = count(status.failed ?? 0, 'Pod')
  if (reason === 'BackoffLimitExceeded')
    return text(
      `The Job ${name} gives up: ${failures.en} failed, and that’s its limit.`,
      `Job ${name} 不再重试：${failures['zh-CN']}失败，达到了上限。`,
    )
  if (reason === 'DeadlineExceeded')
    return text(
      `The Job ${name} took longer than ${spec.activeDeadlineSeconds} s. Its Pods are stopped, and it counts as failed.`,
      `Job ${name} 用时超过 ${spec.activeDeadlineSeconds} 秒，Pod 已停止，Job 算作失败。`,
    )
  return text(`The Job ${name} failed: ${message}.`, `Job ${name} 失败：${message}。`)
}

const suspended = (name: string, isSuspended: boolean): News => ({
  key: 'suspended',
  short: isSuspended ? text('suspended', '已挂起') : text('resumed', '已恢复'),
  say: () =>
    isSuspended
      ? text(
          `The Job ${name} is suspended: it has no Pods until it’s resumed.`,
          `Job ${name} 已挂起：恢复之前没有 Pod。`,
        )
      : text(`The Job ${name} is resumed, with new Pods.`, `Job ${name} 恢复执行，并创建新的 Pod。`),
})

function deleted(change: Change<Job>, job: Job, scene: Scene): readonly Telling[] {
  const { controller } = authorOf(scene, change.event)
  const schedule = scheduleOf(job)
  const name = shortName(change.key)
  if (controller === 'ttl-after-finished-controller') {
    const seconds = job.spec.ttlSecondsAfterFinished ?? 0
    const say = (): Text =>
      text(
        `The Job ${name} finished ${seconds} s ago. Now it’s deleted with its Pods, as its ttlSecondsAfterFinished says.`,
        `Job ${name} 已结束 ${seconds} 秒，按 ttlSecondsAfterFinished 的设置，连同 Pod 一起删除。`,
      )
    return [{ key: `expired/${change.key}`, about: [change.key], short: plain(''), say }]
  }
  if (controller !== 'cronjob-controller' || schedule === undefined) return []
  return [
    {
      key: `trimmed/${schedule}`,
      about: [schedule],
      repeats: true,
      say: () =>
        text(
          `The oldest Job of ${shortName(schedule)}, ${name}, is deleted: only the newest are kept.`,
          `${shortName(schedule)} 最早的 Job ${name} 已删除，只保留最新的几个。`,
        ),
    },
  ]
}
