# Jobs and CronJobs. A container ends if its command is `exit`.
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
    # The controller then makes up for the last New Year, once, however long the story takes.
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
