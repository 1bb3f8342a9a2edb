# Workflows written independently of the simulator. Based on the Pod lifecycle documentation and upstream's node tests.
- name: restart-keeps-only-volumes
  steps:
    - create: pods/web
      pod: { volumes: &scratch [{ name: scratch, emptyDir: {} }] }
      container:
        sh: 'echo run >> /tmp/runs; echo run >> /scratch/runs; wc -l < /tmp/runs; wc -l < /scratch/runs; if [ -e /scratch/ran ]; then sleep 999; fi; touch /scratch/ran; sleep 4; exit 9'
        volumeMounts: &mounted [{ name: scratch, mountPath: /scratch }]
    - &restarted { see: web 1/1 Running 1 }
    - &rest { wait: 5 }
    - { logs: web }
    - { logs: web?previous=true }
- name: on-failure-retries-one-of-two
  steps:
    - create: pods/web
      pod:
        restartPolicy: OnFailure
        volumes: *scratch
        containers:
          - { name: app, sh: sleep 4 }
          - { name: helper, sh: 'sleep 8; if [ -e /scratch/ran ]; then exit 0; fi; touch /scratch/ran; exit 5', volumeMounts: *mounted }
    - { until: pods/web, shows: '"phase":"Succeeded"' }
    - *rest
- name: deadline-during-init
  steps:
    - create: pods/web
      pod: { activeDeadlineSeconds: 8, initContainers: [{ name: setup, sh: &polite trap 'exit 0' TERM; sleep 999 & wait }] }
      container: &app { sh: *polite }
    - { until: pods/web, shows: DeadlineExceeded }
    - { wait: 8 }
- name: init-awaits-secret
  steps:
    - create: pods/web
      pod: { initContainers: [{ name: setup, sh: echo $DB_USER; sleep 3, envFrom: [{ prefix: DB_, secretRef: { name: login } }] }] }
      container: *app
    - { see: 'web 0/1 Init:CreateContainerConfigError' }
    - { create: secrets/login, stringData: { USER: clerk } }
    - &runs { see: web 1/1 Running }
    - *rest
    - { logs: web?container=setup }
- name: init-fails-beside-sidecar
  steps:
    - create: pods/web
      pod:
        restartPolicy: Never
        initContainers: [&sidecar { name: side, restartPolicy: Always, sh: *polite }, { name: setup, sh: echo no schema; sleep 5; exit 4, terminationMessagePolicy: FallbackToLogsOnError }]
      container: *app
    - { until: pods/web, shows: '"phase":"Failed"' }
    - *rest
    - { logs: web?container=app }
- name: sidecars-stop-in-reverse
  steps:
    - create: pods/web
      pod:
        volumes: *scratch
        initContainers:
          - { <<: *sidecar, name: first, sh: trap 'echo first >> /scratch/order; cat /scratch/order; sleep 10; exit 0' TERM; sleep 999 & wait, volumeMounts: *mounted }
          - { <<: *sidecar, name: second, sh: trap 'sleep 3; echo second >> /scratch/order; exit 0' TERM; sleep 999 & wait, volumeMounts: *mounted }
      container: { sh: trap 'sleep 4; echo app >> /scratch/order; exit 0' TERM; sleep 999 & wait, volumeMounts: *mounted }
    - { see: web 3/3 Running }
    - { wait: 2 }
    - &delete { delete: pods/web }
    - { wait: 12 }
    - { logs: web?container=first }
    - &gone { see: web gone }
- name: sidecar-hook-holds-app
  steps:
    - create: pods/web
      pod:
        volumes: *scratch
        initContainers:
          - { <<: *sidecar, volumeMounts: *mounted, lifecycle: { postStart: { exec: { command: [sh, -c, sleep 6; echo proxy is up > /scratch/note] } } } }
      container: { sh: cat /scratch/note; sleep 999, volumeMounts: *mounted }
    - &both { see: web 2/2 Running }
    - *rest
    - { logs: web?container=app }
- name: sidecar-starts-second-time
  steps:
    - create: pods/web
      pod:
        restartPolicy: Never
        volumes: *scratch
        initContainers:
          - <<: *sidecar
            sh: 'trap "exit 1" TERM; if [ -e /scratch/ran ]; then touch /tmp/ok; fi; touch /scratch/ran; sleep 999 & wait'
            volumeMounts: *mounted
            startupProbe: { exec: &has-file { command: [test, -e, /tmp/ok] }, initialDelaySeconds: 2, periodSeconds: 3, failureThreshold: 2 }
      container: *app
    - *both
    - *rest
- name: sidecar-deleted-before-startup
  steps:
    - create: pods/web
      pod:
        initContainers:
          - { <<: *sidecar, startupProbe: { tcpSocket: { port: 8080 }, periodSeconds: 3, failureThreshold: 50 }, lifecycle: { preStop: { sleep: { seconds: 4 } } } }
      container: *app
    - { wait: 10 }
    - *delete
    - *gone
- name: liveness-hangs-once
  steps:
    - create: pods/web
      pod: { volumes: *scratch }
      container:
        sh: 'trap "exit 0" TERM; if [ -e /scratch/ran ]; then touch /tmp/ok; fi; touch /scratch/ran; sleep 999 & wait'
        volumeMounts: *mounted
        livenessProbe: { exec: { command: [sh, -c, test -e /tmp/ok || exec sleep 20] }, initialDelaySeconds: 3, periodSeconds: 4, timeoutSeconds: 2, failureThreshold: 2 }
    - *restarted
    - { wait: 8 }
- name: liveness-recovers-in-time
  steps:
    - create: pods/web
      container:
        sh: echo ok > /tmp/health; httpd -p 8080 -h /tmp; sleep 8; rm /tmp/health; sleep 6; echo ok > /tmp/health; sleep 999
        livenessProbe: { httpGet: { port: 8080, path: /health }, initialDelaySeconds: 3, periodSeconds: 3, failureThreshold: 5 }
        readinessProbe: { httpGet: { port: 8080, path: /health }, initialDelaySeconds: 2, periodSeconds: 2, failureThreshold: 1 }
    - *runs
    - { see: web 0/1 Running }
    - *runs
    - *rest
- name: probes-begin-anew-after-crash
  steps:
    - create: pods/web
      pod: { volumes: *scratch }
      container:
        sh: 'sleep 5; touch /tmp/ok; if [ -e /scratch/ran ]; then sleep 999; fi; touch /scratch/ran; sleep 8; exit 1'
        volumeMounts: *mounted
        startupProbe: { exec: *has-file, periodSeconds: 2, failureThreshold: 10 }
        readinessProbe: { exec: *has-file, periodSeconds: 2 }
        livenessProbe: { exec: *has-file, periodSeconds: 3 }
    - *restarted
    - *rest
- name: startup-grace-ends-pod
  steps:
    - create: pods/web
      pod: { restartPolicy: Never, terminationGracePeriodSeconds: 20 }
      container:
        sh: sleep 999
        startupProbe: { exec: { command: [sh, -c, echo still warming up; exit 2] }, periodSeconds: 3, failureThreshold: 2, terminationGracePeriodSeconds: 4 }
    - &failed { see: web 0/1 Error }
    - *rest
- name: probe-answered-by-neighbour
  steps:
    - create: pods/web
      pod:
        restartPolicy: Never
        containers:
          - { name: app, sh: *polite, readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 3, periodSeconds: 3, failureThreshold: 2 } }
          - { name: server, sh: httpd -p 8080 -h /tmp; sleep 12 }
    - *both
    - { see: web 0/2 }
    - *rest
- name: probe-follows-redirect
  steps:
    - create: pods/web
      container:
        sh: mkdir -p /tmp/www/shop; httpd -p 8080 -h /tmp/www; sleep 8; echo ok > /tmp/www/shop/index.html; sleep 999
        readinessProbe: { httpGet: { port: 8080, path: /shop }, initialDelaySeconds: 2, periodSeconds: 3 }
    - *runs
    - *rest
- name: post-start-holds-next-container
  steps:
    - create: pods/web
      pod:
        volumes: *scratch
        containers:
          - name: app
            sh: *polite
            volumeMounts: *mounted
            lifecycle: { postStart: { exec: { command: [sh, -c, sleep 7; touch /tmp/ok; echo hook ended > /scratch/note] } } }
            livenessProbe: { exec: *has-file, periodSeconds: 2, failureThreshold: 1 }
          - { name: helper, sh: cat /scratch/note; sleep 999, volumeMounts: *mounted }
    - *both
    - *rest
    - { logs: web?container=helper }
- name: post-start-failure-runs-pre-stop
  steps:
    - create: pods/web
      pod: { restartPolicy: Never }
      container:
        sh: trap 'cat /tmp/note; exit 6' TERM; sleep 999 & wait
        lifecycle:
          postStart: { exec: { command: [sh, -c, sleep 2; echo cannot register >&2; exit 3] } }
          preStop: { exec: { command: [sh, -c, echo pre-stop ran > /tmp/note; sleep 2] } }
    - { wait: 18 }
    - { logs: web }
- name: pre-stop-outlasts-container
  steps:
    - create: pods/web
      container:
        sh: until test -e /tmp/quit; do sleep 1; done; sleep 3
        lifecycle: { preStop: { exec: { command: [sh, -c, touch /tmp/quit; sleep 20] } } }
    - *runs
    - { wait: 2 }
    - *delete
    - *gone
- name: pre-stop-http-then-kill
  steps:
    - create: pods/web
      pod: { terminationGracePeriodSeconds: 8 }
      container:
        sh: echo bye > /tmp/drain; httpd -p 8080 -h /tmp; trap 'echo got TERM; sleep 999' TERM; sleep 999 & wait
        ports: [{ name: admin, containerPort: 8080 }]
        lifecycle: { preStop: { httpGet: { port: admin, path: /drain } } }
    - *runs
    - { wait: 3 }
    - *delete
    - { wait: 4 }
    - { logs: web }
    - *gone
- name: delete-while-volume-missing
  steps:
    - create: pods/web
      metadata: { finalizers: [example.com/hold] }
      pod: { volumes: [{ name: settings, secret: { secretName: login } }] }
      container: { sh: *polite, volumeMounts: &settings [{ name: settings, mountPath: /settings }] }
    - { wait: 6 }
    - *delete
    - { wait: 12 }
- name: map-removed-before-restart
  steps:
    - { create: configmaps/settings, data: { MODE: one } }
    - { create: pods/web, container: { sh: echo $MODE; sleep 8; exit 1, envFrom: [{ configMapRef: { name: settings } }] } }
    - *runs
    - { delete: configmaps/settings }
    - { wait: 18 }
    - { logs: web }
- name: projected-optional-comes-late
  steps:
    - { create: configmaps/settings, data: { mode: one } }
    - create: pods/web
      pod:
        volumes:
          - name: settings
            projected:
              sources:
                - { configMap: { name: settings } }
                - { secret: { name: login, optional: true } }
                - { downwardAPI: { items: [{ path: pod, fieldRef: { fieldPath: metadata.name } }] } }
      container: { sh: ls /settings; until test -e /settings/user; do sleep 1; done; cat /settings/user; sleep 999, volumeMounts: *settings }
    - *runs
    - { wait: 3 }
    - { create: secrets/login, stringData: { user: clerk } }
    - { wait: 3 }
    - { patch: pods/web, metadata: { annotations: { nudge: '1' } } }
    - { wait: 8 }
    - { logs: web }
- name: user-overridden-to-root
  steps:
    - create: pods/web
      pod:
        securityContext: { runAsNonRoot: true, runAsUser: 1000 }
        containers:
          - { name: app, sh: id -u; sleep 999 }
          - { name: helper, sh: *polite, securityContext: { runAsUser: 0 } }
    - { see: web 1/2 CreateContainerConfigError }
    - *rest
    - { logs: web?container=app }
    - { logs: web?container=helper }
- name: sidecar-out-of-memory-once
  steps:
    - create: pods/web
      pod:
        volumes: *scratch
        initContainers:
          - <<: *sidecar
            sh: 'if [ -e /scratch/ran ]; then sleep 999; fi; touch /scratch/ran; sleep 7; exec tail /dev/zero'
            volumeMounts: *mounted
            resources: { limits: { memory: 32Mi } }
      container: *app
    - { see: web 2/2 Running 1 }
    - *rest
- name: message-sources-compete
  steps:
    - create: pods/web
      pod:
        restartPolicy: Never
        initContainers: [{ name: setup, sh: printf prepared > /dev/termination-log; sleep 3 }]
        containers:
          - { name: app, sh: echo from the log; printf 'from the file' > /dev/termination-log; sleep 4; exit 2, terminationMessagePolicy: FallbackToLogsOnError }
          - { name: helper, sh: seq 1 100; sleep 8; exit 255, terminationMessagePolicy: FallbackToLogsOnError }
    - { until: pods/web, shows: '"phase":"Failed"' }
    - *rest
    - { logs: 'web?container=helper&tailLines=3' }
- name: job-limit-counts-restarts
  steps:
    - { create: jobs/work, spec: { backoffLimit: 1 }, pod: { restartPolicy: OnFailure }, container: { sh: trap 'exit 1' TERM; sleep 6 & wait; exit 1 } }
    - { until: jobs/work, shows: BackoffLimitExceeded }
    - { wait: 10 }
- name: job-fails-by-code-with-sidecar
  steps:
    - create: jobs/work
      spec: { podFailurePolicy: { rules: [{ action: FailJob, onExitCodes: { containerName: app, operator: In, values: [42] } }] } }
      pod: { initContainers: [*sidecar] }
      container: { sh: sleep 5; exit 42 }
    - { until: jobs/work, shows: '"type":"Failed"' }
    - *rest
- name: job-deadline-runs-pre-stop
  steps:
    - create: jobs/work
      spec: { activeDeadlineSeconds: 10 }
      container: { sh: trap 'exit 143' TERM; sleep 999 & wait, lifecycle: { preStop: { sleep: { seconds: 6 } } } }
    - { until: jobs/work, shows: DeadlineExceeded }
    - { wait: 3 }
    - { look: jobs/work, at: status.terminating }
    - { until: jobs/work, shows: '"type":"Failed"' }
    - *rest
