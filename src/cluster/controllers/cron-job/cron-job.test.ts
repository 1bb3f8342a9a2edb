import { expect, test } from 'vitest'
import { formatTime, parseTime } from '../../../linux/encodings/time.ts'
import { parseSchedule } from '../../api/cron/schedule.ts'
import { findTimeZone } from '../../api/cron/time-zone.ts'
import type { CronJob } from '../../api/groups/batch.ts'
import { JobCluster } from '../testing/job-cluster.ts'
import { microsUntilNextSchedule, mostRecentScheduleTime } from './schedule-times.ts'

const listEvents = (cluster: JobCluster): string[] =>
  cluster.writes().flatMap((line) => / (\w+: .*)$/.exec(line)?.[1] ?? [])

test('creates a Job every minute and keeps the most recent ones', () => {
  const cluster = new JobCluster()
  cluster.createCronJob()
  const startTimes: string[] = []
  for (let minute = 0; minute < 5; minute++) {
    cluster.runFor(60)
    startTimes.push(...cluster.activePods().map(({ metadata }) => metadata.creationTimestamp.slice(11, 19)))
    cluster.terminateAllPods()
    cluster.runFor(3)
  }
  expect(startTimes).toEqual(['00:01:00', '00:02:00', '00:03:00', '00:04:00', '00:05:00'])
  expect(cluster.jobs()).toHaveLength(3)
  expect(cluster.pods()).toHaveLength(3)
  const [oldest] = cluster.jobs()
  // The name suffix is the scheduled time in minutes since the Unix epoch.
  expect(oldest?.metadata).toMatchObject({
    name: 'tick-29453763',
    annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': '2026-01-01T00:03:00Z' },
    ownerReferences: [{ kind: 'CronJob', name: 'tick' }],
  })
  const { status } = cluster.cronJob()
  expect(status.lastScheduleTime).toBe('2026-01-01T00:05:00Z')
  expect(status.lastSuccessfulTime).toMatch(/^2026-01-01T00:05:/)
  expect(status.active).toBeUndefined()
  expect(listEvents(cluster)).toContain(
    'SawCompletedJob: Saw completed job: tick-29453761, condition: Complete',
  )
  expect(listEvents(cluster)).toContain('SuccessfulDelete: Deleted job tick-29453762')
})

test.each([
  ['Allow', 3, 3],
  ['Forbid', 1, 1],
  ['Replace', 1, 3],
])(
  'with long-running Jobs, concurrencyPolicy %s leaves %d active after three minutes',
  (concurrencyPolicy, activeCount, createdCount) => {
    const cluster = new JobCluster()
    cluster.createCronJob({ concurrencyPolicy })
    cluster.runFor(185)
    expect(cluster.jobs()).toHaveLength(activeCount)
    expect(cluster.activePods()).toHaveLength(activeCount)
    expect(cluster.cronJob().status.active).toHaveLength(activeCount)
    expect(
      listEvents(cluster).filter((event) => event.startsWith('SuccessfulCreate: Created job')),
    ).toHaveLength(createdCount)
  },
)

test('creates no Jobs while suspended, and runs only the last missed schedule on resume', () => {
  const cluster = new JobCluster()
  cluster.createCronJob({ suspend: true })
  cluster.runFor(190)
  expect(cluster.jobs()).toEqual([])
  cluster.patchSpec('cronjobs/tick', { suspend: false })
  cluster.runFor(3)
  expect(cluster.cronJob().status.lastScheduleTime).toBe('2026-01-01T00:03:00Z')
  expect(cluster.jobs()).toHaveLength(1)
})

test('skips a run that is missed by more than startingDeadlineSeconds', () => {
  const cluster = new JobCluster()
  cluster.createCronJob({ suspend: true, startingDeadlineSeconds: 20 })
  cluster.runFor(90)
  cluster.patchSpec('cronjobs/tick', { suspend: false })
  cluster.runFor(3)
  expect(cluster.jobs()).toEqual([])
  cluster.runFor(40)
  expect(cluster.jobs()).toHaveLength(1)
})

test('a schedule change takes effect immediately', () => {
  const cluster = new JobCluster()
  cluster.createCronJob({ schedule: '@daily' })
  cluster.runFor(10)
  cluster.patchSpec('cronjobs/tick', { schedule: '*/2 * * * *' })
  cluster.runFor(115)
  expect(cluster.jobs().map(({ metadata }) => metadata.creationTimestamp)).toEqual(['2026-01-01T00:02:00Z'])
})

test('does not duplicate a Job if the controller crashes after creating it', () => {
  for (let offsetMillis = 0; offsetMillis < 8; offsetMillis++) {
    const cluster = new JobCluster()
    cluster.createCronJob()
    cluster.runFor(60 - cluster.now / 1_000_000 + 0.1 + offsetMillis * 0.001)
    cluster.killManager()
    cluster.runFor(30)
    expect(cluster.jobs()).toHaveLength(1)
    expect(cluster.cronJob().status.active).toHaveLength(1)
  }
})

test.each([
  ['* * * * *', '00:00:30', '00:00:59', 'none', false],
  ['* * * * *', '00:00:30', '00:01:00', '00:01:00', false],
  ['* * * * *', '00:00:30', '00:04:59', '00:04:00', false],
  ['0 * * * *', '00:00:30', '23:30:00', '23:00:00', false],
  ['* * * * *', '00:00:30', '03:00:10', '03:00:00', true],
  ['30 6-16/4 * * *', '00:00:00', '18:00:00', '14:30:00', false],
  ['30 6-16/4 * * *', '00:00:00', '20:00:00', 'none', false],
])(
  'schedule %s, last run at %s and checked at %s, is due for %s',
  (text, since, now, expectedTime, missedTooMany) => {
    const at = (time: string): number => parseTime(`2026-01-01T${time}Z`) ?? 0
    const schedule = parseSchedule(text)
    if ('error' in schedule) throw new Error(schedule.error)
    const cronJob = { metadata: {}, spec: {}, status: { lastScheduleTime: formatTime(at(since)) } } as CronJob
    const due = mostRecentScheduleTime(cronJob, schedule, findTimeZone('UTC')!, at(now))
    expect(due).toEqual({ scheduledAt: expectedTime === 'none' ? null : at(expectedTime), missedTooMany })
    expect(microsUntilNextSchedule(cronJob, schedule, findTimeZone('UTC')!, at(now))).toBeGreaterThan(0)
  },
)

test('a changed schedule starts at its next time without catching up on earlier ones', () => {
  const cluster = new JobCluster()
  cluster.createCronJob({ schedule: '0 0 1 6 *' })
  cluster.runFor(90)
  cluster.patchSpec('cronjobs/tick', { schedule: '* * * * *' })
  cluster.runFor(10)
  expect(cluster.jobs()).toEqual([])
  cluster.runFor(30)
  expect(cluster.cronJob().status.lastScheduleTime).toBe('2026-01-01T00:02:00Z')
})

test('an @every schedule keeps its times when the CronJob is resumed', () => {
  const cluster = new JobCluster()
  cluster.createCronJob({ schedule: '@every 1m', suspend: true })
  cluster.runFor(40)
  cluster.patchSpec('cronjobs/tick', { suspend: false })
  cluster.runFor(15)
  expect(cluster.jobs()).toEqual([])
  cluster.runFor(10)
  expect(cluster.jobs()).toHaveLength(1)
})
