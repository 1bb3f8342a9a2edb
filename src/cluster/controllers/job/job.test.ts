import { expect, test } from 'vitest'
import { JobCluster, listTrueConditions } from '../testing/job-cluster.ts'
import { JOB_TRACKING_FINALIZER } from './job-state.ts'

const failedConditions = (reason: string): string[] => [`FailureTarget ${reason}`, `Failed ${reason}`]
const COMPLETE = ['SuccessCriteriaMet CompletionsReached', 'Complete CompletionsReached']

test('a Job completes when its Pod succeeds, and records the Pod before removing its finalizer', () => {
  const cluster = new JobCluster()
  cluster.createJob()
  const [pod] = cluster.pods()
  expect(pod?.metadata).toMatchObject({
    finalizers: [JOB_TRACKING_FINALIZER],
    labels: { 'job-name': 'work' },
  })
  expect(cluster.job().status).toMatchObject({ active: 1, ready: 0, terminating: 0 })
  const since = cluster.now
  cluster.terminatePod(pod!)
  cluster.runFor(3)
  const jobStatusPath = '/apis/batch/v1/namespaces/default/jobs/work/status'
  expect(cluster.writes(since).map((line) => line.slice(4))).toEqual([
    `PUT ${jobStatusPath}`,
    `PATCH /api/v1/namespaces/default/pods/${pod?.metadata.name}`,
    `PUT ${jobStatusPath}`,
    'POST /api/v1/namespaces/default/events Completed: Job completed',
  ])
  const { status } = cluster.job()
  expect(status).toMatchObject({ succeeded: 1, uncountedTerminatedPods: {}, ready: 0 })
  expect(status.completionTime).toBeDefined()
  expect(listTrueConditions(cluster.job())).toEqual(COMPLETE)
  expect(cluster.pods()[0]?.metadata.finalizers).toBeUndefined()
})

test('limits active Pods by parallelism and by the remaining completions', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completions: 5, parallelism: 2 })
  const activeCounts: number[] = []
  while (listTrueConditions(cluster.job()).length === 0 && activeCounts.length < 9) {
    activeCounts.push(cluster.activePods().length)
    cluster.terminateAllPods()
    cluster.runFor(3)
  }
  expect(activeCounts).toEqual([2, 2, 1])
  expect(cluster.job().status).toMatchObject({ succeeded: 5 })
})

test('a work queue Job lets the remaining Pods finish after one succeeds', () => {
  const cluster = new JobCluster()
  cluster.createJob({ parallelism: 3 })
  const [first] = cluster.activePods()
  cluster.terminatePod(first!)
  cluster.runFor(3)
  expect(cluster.activePods()).toHaveLength(2)
  expect(listTrueConditions(cluster.job())).toEqual([])
  cluster.terminateAllPods()
  cluster.runFor(3)
  expect(cluster.job().status).toMatchObject({ succeeded: 3 })
  expect(listTrueConditions(cluster.job())).toEqual(COMPLETE)
})

test('backs off for 10 s, 20 s and 40 s, then fails at backoffLimit', () => {
  const cluster = new JobCluster()
  cluster.createJob({ backoffLimit: 3 })
  const delays: number[] = []
  for (let failures = 0; failures < 4; failures++) {
    cluster.terminateAllPods(1)
    const since = cluster.now
    while (cluster.activePods().length === 0 && cluster.now < since + 60_000_000) cluster.runFor(1)
    delays.push(Math.round((cluster.now - since) / 1_000_000))
  }
  // Round the delays, because container timestamps have one-second resolution. The final 60 is the loop's
  // timeout, because the last Pod is not replaced.
  expect(delays.map((wait) => Math.round(wait / 10) * 10)).toEqual([10, 20, 40, 60])
  expect(cluster.job().status).toMatchObject({ failed: 4 })
  expect(listTrueConditions(cluster.job())).toEqual(failedConditions('BackoffLimitExceeded'))
})

test('retries a rejected Pod at least once a minute', () => {
  const cluster = new JobCluster()
  cluster.createJob({}, { serviceAccountName: 'worker' })
  cluster.runFor(300)
  expect(cluster.pods()).toEqual([])
  cluster.request('POST', '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'worker' } })
  cluster.runFor(65)
  expect(cluster.activePods()).toHaveLength(1)
})

test('a successful Pod resets the backoff', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completions: 3, parallelism: 1 })
  for (const exitCode of [1, 0, 1]) {
    cluster.terminateAllPods(exitCode)
    cluster.runFor(13)
    expect(cluster.activePods()).toHaveLength(1)
  }
})

test('terminates all Pods after activeDeadlineSeconds', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completions: 2, parallelism: 2, activeDeadlineSeconds: 20 })
  cluster.runFor(15)
  expect(cluster.activePods()).toHaveLength(2)
  cluster.runFor(10)
  expect(cluster.pods()).toEqual([])
  expect(cluster.job().status).toMatchObject({ failed: 2 })
  expect(listTrueConditions(cluster.job())).toEqual(failedConditions('DeadlineExceeded'))
})

test('a suspended Job has no Pods, and resuming it restarts the deadline', () => {
  const cluster = new JobCluster()
  cluster.createJob({ suspend: true, activeDeadlineSeconds: 30 })
  expect(cluster.pods()).toEqual([])
  expect(listTrueConditions(cluster.job())).toEqual(['Suspended JobSuspended'])
  expect(cluster.job().status.startTime).toBeUndefined()
  cluster.patchSpec('jobs/work', { suspend: false })
  cluster.runFor(3)
  const { startTime } = cluster.job().status
  expect(cluster.activePods()).toHaveLength(1)
  cluster.patchSpec('jobs/work', { suspend: true })
  cluster.runFor(40)
  expect(cluster.pods()).toEqual([])
  expect(cluster.job().status.failed).toBeUndefined()
  cluster.patchSpec('jobs/work', { suspend: false })
  cluster.runFor(3)
  expect(cluster.activePods()).toHaveLength(1)
  expect(cluster.job().status.startTime).not.toBe(startTime)
  expect(listTrueConditions(cluster.job())).toEqual([])
})

test('podFailurePolicy can ignore a failure or fail the Job', () => {
  const onExitCodes = (code: number) => ({ operator: 'In', values: [code] })
  const rules = [
    { action: 'Ignore', onExitCodes: onExitCodes(3) },
    { action: 'FailJob', onExitCodes: onExitCodes(42) },
  ]
  const cluster = new JobCluster()
  cluster.createJob({ backoffLimit: 0, podFailurePolicy: { rules } })
  cluster.terminateAllPods(3)
  cluster.runFor(15)
  expect(listTrueConditions(cluster.job())).toEqual([])
  expect(cluster.job().status.failed).toBeUndefined()
  const [pod] = cluster.activePods()
  cluster.terminateAllPods(42)
  cluster.runFor(3)
  expect(listTrueConditions(cluster.job())).toEqual(failedConditions('PodFailurePolicy'))
  expect(cluster.job().status.conditions?.[0]?.message).toBe(
    `Container a for pod default/${pod?.metadata.name} failed with exit code 42 matching FailJob rule at index 1`,
  )
})

test('an Indexed Job passes each Pod its index and needs one success per index', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completionMode: 'Indexed', completions: 4, parallelism: 3 })
  const [first, second, third] = cluster
    .activePods()
    .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
  expect(first).toMatchObject({
    metadata: {
      name: expect.stringMatching(/^work-0-.{5}$/),
      labels: { 'batch.kubernetes.io/job-completion-index': '0' },
      annotations: { 'batch.kubernetes.io/job-completion-index': '0' },
    },
    spec: { hostname: 'work-0', containers: [{ env: [{ name: 'JOB_COMPLETION_INDEX' }] }] },
  })
  cluster.terminatePod(first!)
  cluster.terminatePod(second!, 1)
  cluster.terminatePod(third!)
  cluster.runFor(13)
  expect(cluster.job().status).toMatchObject({ completedIndexes: '0,2', succeeded: 2, failed: 1 })
  expect(
    cluster
      .activePods()
      .map(({ spec }) => spec.hostname)
      .sort(),
  ).toEqual(['work-1', 'work-3'])
  cluster.terminateAllPods()
  cluster.runFor(3)
  expect(cluster.job().status).toMatchObject({ completedIndexes: '0-3', succeeded: 4 })
  expect(listTrueConditions(cluster.job())).toEqual(COMPLETE)
})

test('with backoffLimitPerIndex, a failed index does not stop the others', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completionMode: 'Indexed', completions: 2, parallelism: 2, backoffLimitPerIndex: 1 })
  for (let attempt = 0; attempt < 2; attempt++) {
    for (const pod of cluster.activePods()) cluster.terminatePod(pod, pod.spec.hostname === 'work-0' ? 1 : 0)
    cluster.runFor(13)
  }
  expect(cluster.job().status).toMatchObject({ completedIndexes: '1', failedIndexes: '0', failed: 2 })
  expect(listTrueConditions(cluster.job())).toEqual(failedConditions('FailedIndexes'))
})

test('successPolicy completes a Job early', () => {
  const cluster = new JobCluster()
  const successPolicy = { rules: [{ succeededIndexes: '0' }] }
  cluster.createJob({ completionMode: 'Indexed', completions: 3, parallelism: 3, successPolicy })
  const leader = cluster.activePods().find(({ spec }) => spec.hostname === 'work-0')
  cluster.terminatePod(leader!)
  cluster.runFor(5)
  expect(listTrueConditions(cluster.job())).toEqual([
    'SuccessCriteriaMet SuccessPolicy',
    'Complete SuccessPolicy',
  ])
  expect(cluster.activePods()).toEqual([])
  expect(cluster.job().status).toMatchObject({ succeeded: 1 })
})

test('counts each Pod exactly once regardless of when the controller crashes', () => {
  for (let moment = 0; moment < 24; moment++) {
    const cluster = new JobCluster()
    cluster.createJob({ completions: 3, parallelism: 3, backoffLimit: 2 })
    const [first, ...others] = cluster.activePods()
    cluster.terminatePod(first!, 1)
    for (const pod of others) cluster.terminatePod(pod)
    // The sync starts after the batch period of 1 s. Steps of 0.7 ms put the crash between its requests.
    cluster.runFor(1 + moment * 0.0007)
    cluster.killManager()
    cluster.runFor(40)
    cluster.terminateAllPods()
    cluster.runFor(5)
    const { succeeded, failed } = cluster.job().status
    expect({ moment, succeeded, failed }).toEqual({ moment, succeeded: 3, failed: 1 })
    expect(listTrueConditions(cluster.job())).toEqual(COMPLETE)
    expect(cluster.pods()).toHaveLength(4)
  }
})

test('deleting a Job removes the tracking finalizers and deletes its Pods', () => {
  const cluster = new JobCluster()
  cluster.createJob({ completions: 2, parallelism: 2 })
  cluster.delete('jobs/work')
  cluster.runFor(5)
  expect(cluster.pods()).toEqual([])
})

test('deleting a Job without a propagation policy orphans its Pods', () => {
  const cluster = new JobCluster()
  cluster.createJob()
  cluster.request('DELETE', '/apis/batch/v1/namespaces/default/jobs/work')
  cluster.runFor(5)
  expect(cluster.jobs()).toEqual([])
  expect(cluster.pods()[0]?.metadata).not.toHaveProperty('finalizers')
})

test('deletes a finished Job after ttlSecondsAfterFinished', () => {
  const cluster = new JobCluster()
  cluster.createJob({ ttlSecondsAfterFinished: 20 })
  cluster.terminateAllPods()
  cluster.runFor(15)
  expect(cluster.jobs()).toHaveLength(1)
  cluster.runFor(10)
  expect(cluster.jobs()).toEqual([])
  expect(cluster.pods()).toEqual([])
})
