// Sentences about CronJobs: the time of the next Job, and its start.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { nextDue, parseSchedule } from '../../../sim/api/cron/schedule.ts'
import { localTime, timeZone } from '../../../sim/api/cron/time-zone.ts'
import type { CronJob, Job } from '../../../sim/apiserver/kinds/index.ts'
import { objectAt } from '../scene.ts'
import type { Scene, Telling } from '../story.ts'
import { lasting, text } from '../texts.ts'
import type { Change } from './change.ts'

interface Next {
  /** `09:30`, in the time zone of the CronJob. */
  readonly clock: string
  readonly micros: number
}

/** `00:02` alone would be read as the page's own clock, which counts minutes and seconds. */
const timeOfDay = (clock: string): Text =>
  text(`${clock} o’clock`, `${Number(clock.slice(0, 2))} 点 ${clock.slice(3)} 分`)

/** Null: never. */
function nextOf({ spec }: CronJob, after: number): Next | null {
  const schedule = parseSchedule(spec.schedule)
  const zone = timeZone(spec.timeZone ?? 'UTC')
  const next = 'error' in schedule || zone === undefined ? null : nextDue(schedule, zone, after)
  if (next === null || zone === undefined) return null
  return { clock: localTime(zone, next).slice(11, 16), micros: next - after }
}

export function tellCronJob({ event, object, previous, key }: Change<CronJob>): readonly Telling[] {
  if (object === null) return []
  const { suspend, schedule } = object.spec
  const isNew = previous === null || previous.spec.suspend !== suspend || previous.spec.schedule !== schedule
  if (!isNew) return []
  const name = shortName(key)
  const next = suspend === true ? null : nextOf(object, event.at)
  const common = { key: `waits/${key}`, about: [key] }
  if (next === null) {
    const say = () =>
      text(`The CronJob ${name} starts no Jobs for now.`, `CronJob ${name} 暂时不会启动 Job。`)
    return [{ ...common, short: text('suspended', '已挂起'), say }]
  }
  const left = lasting(next.micros)
  return [
    {
      ...common,
      say: () =>
        text(
          `Nothing happens yet: ${name} is due at ${timeOfDay(next.clock).en}, in ${left.en}.`,
          `还没到时间：${name} 将在 ${timeOfDay(next.clock)['zh-CN']}执行，还有 ${left['zh-CN']}。`,
        ),
      why: text(
        'The CronJob controller reads the schedule and watches the clock. Each time it creates a Job, and the Job gets its Pods.',
        'CronJob 控制器对照时间表看时钟，每到时间就创建一个 Job，Job 控制器再创建 Pod。',
      ),
    },
  ]
}

/** A sentence about a Job that a CronJob created. */
export function tellRun(
  change: Change<Job>,
  job: Job,
  schedule: string,
  { story }: Scene,
): readonly Telling[] {
  const cronJob = objectAt<CronJob>(story, `cronjobs/${schedule}`)
  const due = job.metadata.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp']
  if (cronJob === undefined || due === undefined) return []
  const next = nextOf(cronJob, change.event.at)
  const clock = timeOfDay(due.slice(11, 16))
  const left = next === null ? null : lasting(Math.round(next.micros / 1_000_000) * 1_000_000)
  return [
    {
      key: `due/${schedule}`,
      about: [change.key, schedule],
      bySubject: true,
      repeats: true,
      happened: {
        of: schedule,
        say: text(
          `The CronJob ${shortName(schedule)} started a Job`,
          `CronJob ${shortName(schedule)} 启动了一个 Job`,
        ),
      },
      short: text('Job started', 'Job 已启动'),
      say: () =>
        text(
          `It’s ${clock.en}: the CronJob ${shortName(schedule)} starts a Job.${left === null ? '' : ` The next one is due in ${left.en}.`}`,
          `${clock['zh-CN']}到了：CronJob ${shortName(schedule)} 启动一个 Job。${left === null ? '' : `${left['zh-CN']}后启动下一个。`}`,
        ),
    },
  ]
}
