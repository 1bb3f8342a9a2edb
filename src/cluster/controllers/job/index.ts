// Runs a Job's Pods until enough have succeeded, counting each Pod exactly once. Models
// pkg/controller/job/job_controller.go.

import { minutes, seconds } from '../../../simulator/micros.ts'
import { JOBS } from '../../api/groups/batch.ts'
import { PODS } from '../../api/resources.ts'
import type { Controller } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'
import { splitPodReplacement, workloadInformer } from '../workload/owners.ts'
import { onJobChange, onPodChange } from './event-handlers.ts'
import { isOrphanKey, syncOrphanPod } from './finalizers.ts'

const syncJob = lazySync('syncJob')

export const jobController: Controller = {
  name: 'job-controller',
  serviceAccount: 'job-controller',
  component: 'job-controller',
  workers: 5,
  informers: [workloadInformer(JOBS), podInformer],
  onChange(change, tools) {
    if (change.ref !== PODS) onJobChange(change, tools)
    else for (const podChange of splitPodReplacement(change)) onPodChange(podChange, tools)
  },
  sync: (key) => (isOrphanKey(key) ? syncOrphanPod(key) : syncJob(key)),
  // DefaultJobApiBackOff and MaxJobApiBackOff. The controller doesn't watch quotas or ServiceAccounts, so only
  // a retry discovers that a rejected Pod would now be admitted.
  baseRetryMicros: seconds(1),
  maxRetryMicros: minutes(1),
}
