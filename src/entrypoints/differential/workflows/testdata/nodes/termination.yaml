# Hooks and Pod termination. Based on "Container Lifecycle Hooks", "Termination of Pods" and upstream's hook node tests.
- name: delete-polite
  steps:
    - { create: pods/web, container: &polite { sh: trap 'exit 0' TERM; sleep 999 & wait } }
    - &runs { see: web 1/1 Running }
    - &delete { delete: pods/web }
    - &gone { see: web gone }
- name: delete-slow
  steps: [{ create: pods/web, container: { sh: trap 'sleep 8; exit 0' TERM; sleep 999 & wait } }, *runs, *delete, *gone]
- name: delete-exits-badly
  steps: [{ create: pods/web, container: { sh: trap 'exit 143' TERM; sleep 999 & wait } }, *runs, *delete, *gone]
- name: delete-ignored
  steps: [{ create: pods/web, container: &deaf { sh: sleep 999 } }, *runs, *delete, *gone]
- name: delete-short-grace
  steps: [{ create: pods/web, pod: { terminationGracePeriodSeconds: 6 }, container: *deaf }, *runs, *delete, *gone]
- name: delete-no-grace
  steps: [{ create: pods/web, pod: { terminationGracePeriodSeconds: 0 }, container: *deaf }, *runs, *delete, *gone]
- name: delete-now
  steps: [{ create: pods/web, container: *deaf }, *runs, { delete: pods/web, gracePeriodSeconds: 1 }, *gone]
- name: delete-by-force
  steps: [{ create: pods/web, container: *deaf }, *runs, { delete: pods/web, gracePeriodSeconds: 0 }, *gone, &rest { wait: 5 }]
- name: delete-again-sooner
  steps: [{ create: pods/web, container: *deaf }, *runs, *delete, *rest, { delete: pods/web, gracePeriodSeconds: 8 }, *gone]
- name: delete-two-containers
  steps:
    - { create: pods/web, pod: { terminationGracePeriodSeconds: 10, containers: [{ name: app, <<: *polite }, { name: helper, <<: *deaf }] } }
    - { see: web 2/2 Running }
    - *delete
    - *gone
- name: delete-completed
  steps: [{ create: pods/web, pod: { restartPolicy: Never }, container: { sh: sleep 3 } }, { see: web 0/1 Completed }, *rest, *delete, *gone]
- name: delete-in-back-off
  steps: [{ create: pods/web, container: { sh: sleep 3; exit 1 } }, { see: web 0/1 CrashLoopBackOff 2 }, *delete, *gone]
- name: delete-while-pull-fails
  steps: [{ create: pods/web, container: { image: 'busybox:0.404' } }, { see: web 0/1 ErrImagePull }, *delete, *gone]
- name: delete-with-finalizer
  steps: [{ create: pods/web, metadata: { finalizers: [example.com/hold] }, container: *polite }, *runs, *delete, { wait: 10 }]
- name: delete-turns-unready
  steps:
    - create: pods/web
      pod: { terminationGracePeriodSeconds: 16 }
      container:
        sh: touch /tmp/ok; trap 'rm /tmp/ok; sleep 999' TERM; sleep 999 & wait
        readinessProbe: { exec: { command: [test, -e, /tmp/ok] }, periodSeconds: 2 }
    - *runs
    - *delete
    - *gone
- name: delete-stops-liveness
  steps:
    - create: pods/web
      pod: { terminationGracePeriodSeconds: 12 }
      container:
        sh: touch /tmp/ok; trap 'rm /tmp/ok; sleep 999' TERM; sleep 999 & wait
        livenessProbe: { exec: { command: [test, -e, /tmp/ok] }, periodSeconds: 2, failureThreshold: 1 }
    - *runs
    - *rest
    - *delete
    - *gone
- name: evicted-by-api
  steps: [{ create: pods/web, container: *polite }, *runs, { evict: pods/web }, *gone]
- name: pre-stop-command
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { preStop: { exec: { command: [sleep, '7'] } } } } }, *runs, *delete, *gone]
- name: pre-stop-sleep
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { preStop: { sleep: { seconds: 7 } } } } }, *runs, *delete, *gone]
- name: pre-stop-too-long
  steps:
    - { create: pods/web, pod: { terminationGracePeriodSeconds: 6 }, container: { <<: *deaf, lifecycle: { preStop: { exec: { command: [sleep, '99'] } } } } }
    - *runs
    - *delete
    - *gone
- name: pre-stop-fails
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { preStop: { exec: { command: ['false'] } } } } }, *runs, *delete, *gone]
- name: pre-stop-http-refused
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { preStop: { httpGet: { port: 8080 } } } } }, *runs, *delete, *gone]
- name: pre-stop-before-restart
  steps:
    - create: pods/web
      container: { <<: *polite, lifecycle: { preStop: { sleep: { seconds: 8 } } }, livenessProbe: { exec: { command: ['false'] }, periodSeconds: 5, failureThreshold: 1 } }
    - { see: web 1/1 Running 1 }
- name: post-start-writes
  steps:
    - { create: pods/web, container: { sh: sleep 3; cat /tmp/note; sleep 999, lifecycle: { postStart: { exec: { command: [sh, -c, echo hooked > /tmp/note] } } } } }
    - *runs
    - *rest
    - { logs: web }
- name: post-start-slow
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { postStart: { exec: { command: [sleep, '10'] } } } } }, *runs]
- name: post-start-sleep
  steps: [{ create: pods/web, container: { <<: *polite, lifecycle: { postStart: { sleep: { seconds: 6 } } } } }, *runs]
- name: post-start-fails
  steps:
    - { create: pods/web, container: { <<: *polite, lifecycle: &failing { postStart: { exec: { command: [sh, -c, sleep 1; exit 1] } } } } }
    - { see: web 0/1 CrashLoopBackOff 2 }
- name: post-start-fails-never
  steps: [{ create: pods/web, pod: { restartPolicy: Never }, container: { <<: *polite, lifecycle: *failing } }, { wait: 15 }]
- name: post-start-http-refused
  steps: [{ create: pods/web, pod: { restartPolicy: Never }, container: { sh: trap 'exit 0' TERM; sleep 5 & wait, lifecycle: { postStart: { httpGet: { port: 8080 } } } } }, { wait: 15 }]
