// Creates Jobs on a CronJob's schedule. Models pkg/controller/cronjob/cronjob_controllerv2.go.

import type { CronJob } from '../../api/groups/batch.ts'
import { CRON_JOBS, JOBS } from '../../api/groups/batch.ts'
import { objectKey } from '../../api/objects.ts'
import type { Controller } from '../shared/controller.ts'
import { lazySync } from '../shared/lazy.ts'
import { resolveControllerRef, workloadInformer } from '../workload/owners.ts'

/**
 * Appended to a queue key when the schedule changes. The controller then waits for the next scheduled time
 * instead of catching up on earlier ones. Upstream's updateCronJob computes that time in the event handler,
 * but ours leaves it to the sync so that the cron parser can load lazily.
 */
export const RESCHEDULED_KEY_SUFFIX = ' rescheduled'

const isRescheduled = ({ metadata, spec }: CronJob, previous: CronJob | undefined): boolean =>
  previous?.metadata.uid === metadata.uid &&
  (previous.spec.schedule !== spec.schedule || previous.spec.timeZone !== spec.timeZone)

export const cronJobController: Controller = {
  name: 'cronjob-controller',
  serviceAccount: 'cronjob-controller',
  component: 'cronjob-controller',
  workers: 5,
  informers: [workloadInformer(CRON_JOBS), workloadInformer(JOBS)],
  onChange({ ref, object, previous }, tools) {
    if (ref === CRON_JOBS) {
      const key = objectKey(object)
      const hasNewSchedule = isRescheduled(object as CronJob, previous as CronJob | undefined)
      tools.enqueue(hasNewSchedule ? key + RESCHEDULED_KEY_SUFFIX : key)
      return
    }
    // If the Job's owner changed, both CronJobs need a sync.
    for (const job of [object, previous]) {
      const owner: CronJob | undefined = job && resolveControllerRef(CRON_JOBS, job, tools)
      if (owner !== undefined) tools.enqueue(objectKey(owner))
    }
  },
  sync: lazySync('syncCronJob'),
}
