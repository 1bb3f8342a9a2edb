# Jobs and CronJobs. A container terminates if its command is `exit`.
- name: job-completes
  steps:
    - create: jobs/work
      spec: { completions: 3, parallelism: 2 }
      container: &succeeds { image: 'busybox:1.36', command: [sh, -c, exit 0] }
    - &complete { until: jobs/work, shows: '"Complete"' }
- name: job-indexed
  steps:
    - { create: jobs/work, spec: { completions: 2, parallelism: 2, completionMode: Indexed }, container: *succeeds }
    - *complete
- name: job-backoff-limit
  steps:
    - create: jobs/work
      spec: { backoffLimit: 1 }
      container: &fails { image: 'busybox:1.36', command: [sh, -c, exit 3] }
    - &failed { until: jobs/work, shows: '"Failed"' }
- name: job-backoff-per-index
  steps:
    - create: jobs/work
      spec: { completions: 3, parallelism: 3, completionMode: Indexed, backoffLimitPerIndex: 0 }
      container: { image: 'busybox:1.36', command: [sh, -c, exit $JOB_COMPLETION_INDEX] }
    - *failed
- name: job-failure-policy
  steps:
    - create: jobs/work
      spec: { podFailurePolicy: { rules: [{ action: FailJob, onExitCodes: { operator: In, values: [3] } }] } }
      container: *fails
    - *failed
- name: job-deadline
  steps:
    - { create: jobs/work }
    - { patch: jobs/work, spec: { activeDeadlineSeconds: 1 } }
    - *failed
- name: job-suspended
  steps:
    - { create: jobs/work }
    - { patch: jobs/work, spec: { suspend: true } }
- name: job-resumed
  steps:
    - { create: jobs/work, spec: { suspend: true }, container: *succeeds }
    - { patch: jobs/work, spec: { suspend: false } }
    - *complete
- name: job-time-to-live
  steps:
    - { create: jobs/work, spec: { ttlSecondsAfterFinished: 2 }, container: *succeeds }
    - { until: jobs/work, shows: NotFound }
- name: job-orphans
  steps:
    - { create: jobs/work }
    - { delete: jobs/work }
- name: cronjob-runs
  steps:
    - { create: cronjobs/report, spec: { schedule: &yearly '0 0 1 1 *' }, container: *succeeds }
    # The controller then starts exactly one Job for the missed New Year's run, however long the workflow takes.
    - &late { patch: cronjobs/report/status, status: { lastScheduleTime: '2020-06-01T00:00:00Z' } }
    - { until: cronjobs/report, shows: lastSuccessfulTime }
- name: cronjob-history-limit
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, successfulJobsHistoryLimit: 0 }, container: *succeeds }
    - *late
    - { until: cronjobs/report, shows: lastSuccessfulTime }
- name: cronjob-suspended
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, suspend: true } }
    - *late
- name: job-less-parallel
  steps:
    - { create: jobs/work, spec: { parallelism: 2 } }
    - { patch: jobs/work, spec: { parallelism: 1 } }
- name: job-loses-pod
  steps:
    - { create: jobs/work, spec: { podReplacementPolicy: Failed, template: { metadata: { labels: { app: work } } } } }
    # The container exits with 0 when it is stopped.
    - { delete: pods/@work }
    - *complete
- name: job-success-policy
  steps:
    - create: jobs/work
      spec: { completions: 2, completionMode: Indexed, successPolicy: { rules: [{ succeededIndexes: '0' }] } }
      container: *succeeds
    - *complete
- name: job-ignores-disruption
  steps:
    - create: jobs/work
      spec:
        backoffLimit: 0
        podFailurePolicy: { rules: [{ action: Ignore, onPodConditions: [{ type: DisruptionTarget }] }] }
        template: &labelled { metadata: { labels: { app: work } } }
      pod: &unscheduled { schedulerName: nobody }
    - { evict: pods/@work }
    # The Pod garbage collector marks the Pod as Failed, and the Job controller then backs off.
    - { until: events, shows: 'Created pod.*Created pod' }
- name: job-fails-index
  steps:
    - create: jobs/work
      spec:
        completions: 2
        parallelism: 2
        completionMode: Indexed
        backoffLimitPerIndex: 3
        podFailurePolicy: { rules: [{ action: FailIndex, onExitCodes: { operator: NotIn, values: [7] } }] }
      container: &failsByIndex { image: 'busybox:1.36', command: [sh, -c, exit $JOB_COMPLETION_INDEX] }
    - *failed
- name: job-max-failed-indexes
  steps:
    - create: jobs/work
      spec: { completions: 4, completionMode: Indexed, backoffLimitPerIndex: 0, maxFailedIndexes: 1 }
      container: *failsByIndex
    - *failed
- name: job-index-retried
  steps:
    - { create: jobs/work, spec: { completions: 1, completionMode: Indexed, backoffLimitPerIndex: 1 }, container: *fails }
    - *failed
- name: job-managed-by-another
  steps:
    - { create: jobs/work, spec: { managedBy: example.com/queue } }
    - { patch: jobs/work, spec: { managedBy: kubernetes.io/job-controller } }
- name: job-elastic
  steps:
    - { create: jobs/work, spec: { completions: 3, parallelism: 3, completionMode: Indexed } }
    - { patch: jobs/work, spec: { completions: 1, parallelism: 1 } }
    - { patch: jobs/work, spec: { completions: 2 } }
- name: job-work-queue
  steps:
    - { create: jobs/work, spec: { parallelism: 2, template: *labelled }, pod: *unscheduled }
    - { patch: pods/@work/status, status: { phase: Succeeded } }
- name: job-failure-stops-others
  steps:
    - { create: jobs/work, spec: { parallelism: 2, completions: 2, backoffLimit: 0, template: *labelled }, pod: *unscheduled }
    - { patch: pods/@work/status, status: { phase: Failed } }
    - *failed
- name: job-placed-while-suspended
  placesPods: true
  steps:
    - { create: jobs/work, spec: { suspend: true } }
    - { patch: jobs/work, pod: { nodeSelector: { kubernetes.io/hostname: node-1 } } }
    - { patch: jobs/work, spec: { suspend: false } }
- name: job-deleted-with-pods
  steps:
    - { create: jobs/work, spec: { parallelism: 2 } }
    - { delete: jobs/work, propagationPolicy: Foreground }
- name: cronjob-forbids
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, concurrencyPolicy: Forbid } }
    - *late
    - &dueAgain { patch: cronjobs/report, spec: { schedule: '1 0 1 1 *' } }
    # Force a sync: after a schedule change alone, the controller waits for the next scheduled time.
    - &touched { patch: cronjobs/report, metadata: { labels: { team: shop } } }
- name: cronjob-replaces
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, concurrencyPolicy: Replace } }
    - *late
    - *dueAgain
    - *touched
- name: cronjob-too-late
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, startingDeadlineSeconds: 10 } }
    - *late
- name: cronjob-failed-history
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, jobTemplate: { spec: { backoffLimit: 0 } } }, container: *fails }
    - *late
    - *dueAgain
    - *touched
- name: cronjob-loses-job
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly, timeZone: Asia/Shanghai, jobTemplate: *labelled } }
    - *late
    - { look: cronjobs/report, at: status.active.0.kind }
    - { delete: jobs/@work, propagationPolicy: Background }
- name: cronjob-manual-job
  steps:
    - { create: cronjobs/report, spec: { schedule: *yearly } }
    - create: jobs/manual
      metadata:
        ownerReferences: [{ apiVersion: batch/v1, kind: CronJob, name: report, uid: $UID(cronjobs/report), controller: true }]
- name: cronjob-impossible-date
  steps:
    - { create: cronjobs/report, spec: { schedule: '0 0 31 2 *' } }
    - { create: cronjobs/edited, spec: { schedule: *yearly } }
    - { patch: cronjobs/edited, spec: { schedule: '0 0 31 4 *' } }
- name: cronjob-irregular-schedule
  steps:
    # The two runs are a minute apart, so the controller searches only the last two minutes for a missed one.
    - { create: cronjobs/report, spec: { schedule: '0,1 0 1 7 *' } }
    - *late
