# Init, sidecar and ephemeral containers. Based on upstream's documentation and container lifecycle node tests.
- name: init-one
  steps:
    - { create: pods/web, pod: { initContainers: [&setup { name: setup, sh: sleep 4 }] }, container: &app { sh: &polite trap 'exit 0' TERM; sleep 999 & wait } }
    - { see: 'web 0/1 Init:0/1' }
    - { wait: 3 }
    - { look: pods/web, at: status.initContainerStatuses }
    - &runs { see: web 1/1 Running }
    - &rest { wait: 5 }
- name: init-three
  steps:
    - { create: pods/web, pod: { initContainers: [*setup, { <<: *setup, name: second }, { <<: *setup, name: third }] }, container: *app }
    - *runs
    - *rest
- name: init-at-once
  steps: [{ create: pods/web, pod: { initContainers: [{ name: setup, sh: 'true' }] }, container: *app }, *runs, *rest]
- name: init-never-ends
  steps: [{ create: pods/web, pod: { initContainers: [{ name: setup, sh: sleep 999 }] }, container: *app }, { wait: 12 }, { logs: web?container=app }]
- name: init-keeps-failing
  steps:
    - { create: pods/web, pod: { initContainers: [&failing { name: setup, sh: sleep 3; exit 1 }] }, container: *app }
    - { see: 'web 0/1 Init:CrashLoopBackOff 2' }
- name: init-fails-never
  steps:
    - { create: pods/web, pod: { restartPolicy: Never, initContainers: [*failing] }, container: *app }
    - { see: 'web 0/1 Init:Error' }
    - *rest
- name: init-second-fails
  steps:
    - { create: pods/web, pod: { initContainers: [{ <<: *setup, name: first }, *failing] }, container: *app }
    - { see: 'web 0/1 Init:CrashLoopBackOff 2' }
- name: init-fails-once
  steps:
    - create: pods/web
      pod:
        volumes: &scratch [{ name: scratch, emptyDir: {} }]
        initContainers:
          - { name: setup, sh: 'sleep 3; [ -e /scratch/ran ] && exit 0; touch /scratch/ran; exit 1', volumeMounts: &mounted [{ name: scratch, mountPath: /scratch }] }
      container: *app
    - *runs
    - *rest
- name: init-image-missing
  steps:
    - { create: pods/web, pod: { initContainers: [{ name: setup, image: 'busybox:0.404' }] }, container: *app }
    - { see: 'web 0/1 Init:ImagePullBackOff' }
- name: init-command-missing
  steps:
    - { create: pods/web, pod: { restartPolicy: Never, initContainers: [{ name: setup, image: 'busybox:1.36', command: [bash] }] }, container: *app }
    - { wait: 12 }
- name: init-hands-over-file
  steps:
    - create: pods/web
      pod: { volumes: *scratch, initContainers: [{ name: setup, sh: echo prepared > /scratch/file; echo done; sleep 3, volumeMounts: *mounted }] }
      container: { sh: cat /scratch/file; sleep 999, volumeMounts: *mounted }
    - *runs
    - *rest
    - { logs: web }
    - { logs: web?container=setup }
- name: init-not-repeated
  steps: [{ create: pods/web, pod: { initContainers: [*setup] }, container: { sh: sleep 3; exit 1 } }, { see: web 0/1 CrashLoopBackOff 2 }]
- name: init-deleted
  steps:
    - { create: pods/web, pod: { initContainers: [{ name: setup, sh: *polite }] }, container: *app }
    - { wait: 6 }
    - { delete: pods/web }
    - &gone { see: web gone }
- name: sidecar-runs
  steps: [{ create: pods/web, pod: { initContainers: [&sidecar { name: side, restartPolicy: Always, sh: *polite }] }, container: *app }, &both { see: web 2/2 Running }, *rest]
- name: sidecar-then-init
  steps: [{ create: pods/web, pod: { initContainers: [*sidecar, *setup] }, container: *app }, *both, *rest]
- name: sidecar-startup-probe
  steps:
    - create: pods/web
      pod:
        initContainers:
          - { <<: *sidecar, sh: sleep 5; touch /tmp/up; sleep 999, startupProbe: { exec: { command: [test, -e, /tmp/up] }, periodSeconds: 2, failureThreshold: 20 } }
      container: *app
    - *both
    - *rest
- name: sidecar-not-ready
  steps:
    - { create: pods/web, pod: { initContainers: [{ <<: *sidecar, readinessProbe: { exec: { command: ['false'] } } }] }, container: *app }
    - { see: web 1/2 Running }
    - *rest
- name: sidecar-crashes
  steps:
    - { create: pods/web, pod: { restartPolicy: Never, initContainers: [{ <<: *sidecar, sh: sleep 6; exit 1 }] }, container: *app }
    - { see: web \S+ \S*CrashLoopBackOff 2 }
- name: sidecar-completes
  steps:
    - { create: pods/web, pod: { initContainers: [{ <<: *sidecar, sh: sleep 8 }] }, container: *app }
    - { see: web 2/2 Running 1 }
    - { wait: 2 }
- name: sidecar-fails-liveness
  steps:
    - create: pods/web
      pod: { initContainers: [{ <<: *sidecar, livenessProbe: { exec: { command: ['false'] }, initialDelaySeconds: 8, periodSeconds: 3, failureThreshold: 1 } }] }
      container: *app
    - { see: web 2/2 Running 1 }
    - { wait: 2 }
- name: sidecar-ends-with-work
  steps:
    - { create: pods/web, pod: { restartPolicy: Never, initContainers: [*sidecar] }, container: { sh: sleep 4 } }
    - { see: web 0/2 Completed }
    - *rest
- name: sidecar-outlives-work
  steps:
    - { create: pods/web, pod: { restartPolicy: Never, terminationGracePeriodSeconds: 8, initContainers: [{ <<: *sidecar, sh: sleep 999 }] }, container: { sh: sleep 4 } }
    - { see: web 0/2 }
    - { see: web 1/2 Completed }
    - { see: web 0/2 }
    - *rest
- name: sidecar-stops-last
  steps:
    - { create: pods/web, pod: { initContainers: [*sidecar] }, container: { sh: trap 'sleep 6; exit 0' TERM; sleep 999 & wait } }
    - *both
    - { delete: pods/web }
    - *gone
- name: ephemeral-container
  steps:
    - { create: pods/web, container: *app }
    - *runs
    - { patch: pods/web/ephemeralcontainers, pod: { ephemeralContainers: [{ name: debugger, sh: echo looked; sleep 2 }] } }
    - { wait: 10 }
    - { logs: web?container=debugger }
