# Restart policies and back-off. Based on "Pod Lifecycle" and upstream's container runtime node tests.
- name: never-succeeds
  steps:
    - { create: pods/web, pod: &never { restartPolicy: Never }, container: { sh: sleep 3 } }
    - { see: web 0/1 Completed }
    - &rest { wait: 5 }
- name: never-fails
  steps: [{ create: pods/web, pod: *never, container: { sh: sleep 3; exit 7 } }, { see: web 0/1 Error }, *rest]
- name: never-ends-at-once
  steps: [{ create: pods/web, pod: *never, container: { sh: 'true' } }, { see: web 0/1 Completed }, *rest]
- name: on-failure-succeeds
  steps:
    - { create: pods/web, pod: &on-failure { restartPolicy: OnFailure }, container: { sh: sleep 3 } }
    - { see: web 0/1 Completed }
    - *rest
- name: on-failure-keeps-failing
  steps: [{ create: pods/web, pod: *on-failure, container: { sh: sleep 3; exit 1 } }, { see: web 0/1 CrashLoopBackOff 2 }]
- name: on-failure-third-time-lucky
  steps:
    - create: pods/web
      pod: { <<: *on-failure, volumes: &scratch [{ name: scratch, emptyDir: {} }] }
      container:
        sh: echo x >> /scratch/runs; sleep 3; test $(wc -l < /scratch/runs) -ge 3
        volumeMounts: &mounted [{ name: scratch, mountPath: /scratch }]
    - { see: web 0/1 Completed 2 }
    - *rest
- name: always-crashes
  steps: [{ create: pods/web, container: { sh: sleep 3; exit 1 } }, { see: web 0/1 CrashLoopBackOff 3 }]
- name: always-crashes-at-once
  steps: [{ create: pods/web, container: { sh: exit 2 } }, { see: web 0/1 CrashLoopBackOff 2 }]
- name: always-completes
  steps: [{ create: pods/web, container: { sh: sleep 3 } }, { see: web 0/1 CrashLoopBackOff 2 }]
- name: shell-without-input
  steps: [{ create: pods/web, container: { image: 'busybox:1.36' } }, { see: web 0/1 CrashLoopBackOff 2 }]
- name: shell-with-input
  steps: [{ create: pods/web, container: { image: 'busybox:1.36', stdin: true, tty: true } }, { see: web 1/1 Running }, *rest]
- name: crashes-once
  steps:
    - create: pods/web
      pod: { volumes: *scratch }
      container: { sh: 'if [ -e /scratch/ran ]; then sleep 999; fi; touch /scratch/ran; sleep 4; exit 1', volumeMounts: *mounted }
    - { see: web 1/1 Running 1 }
    - *rest
- name: crashes-after-a-while
  steps: [{ create: pods/web, container: { sh: sleep 15; exit 1 } }, { see: web 1/1 Running 2 }, *rest]
- name: command-missing
  steps:
    - { create: pods/web, container: { image: 'busybox:1.36', command: [/no/such/program] } }
    - { see: web 0/1 CrashLoopBackOff 2 }
- name: command-missing-never
  steps:
    - { create: pods/web, pod: *never, container: { image: 'busybox:1.36', command: [bash] } }
    - { see: web 0/1 StartError }
    - *rest
- name: command-not-executable
  steps:
    - { create: pods/web, pod: *never, container: { image: 'busybox:1.36', command: [/etc/passwd] } }
    - { see: web 0/1 StartError }
    - *rest
- name: script-lacks-program
  steps: [{ create: pods/web, pod: *never, container: { sh: sleep 3; nonesuch } }, { see: web 0/1 Error }, *rest, { logs: web }]
- name: one-of-two-crashes
  steps:
    - { create: pods/web, pod: { containers: [{ name: app, sh: sleep 999 }, { name: helper, sh: sleep 3; exit 1 }] } }
    - { see: web 1/2 CrashLoopBackOff 2 }
- name: one-of-two-completes
  steps:
    - { create: pods/web, pod: { <<: *never, containers: [{ name: app, sh: sleep 999 }, { name: helper, sh: sleep 4 }] } }
    - { see: web 1/2 }
    - *rest
- name: one-of-two-fails-for-good
  steps:
    - { create: pods/web, pod: { <<: *never, containers: [{ name: app, sh: sleep 10 }, { name: helper, sh: sleep 4; exit 1 }] } }
    - { see: web 1/2 }
    - { look: pods/web, at: status.phase }
    - { see: web 0/2 }
    - *rest
- name: container-policy-never
  steps:
    - { create: pods/web, pod: { containers: [{ name: app, sh: sleep 999 }, { name: once, sh: sleep 4; exit 1, restartPolicy: Never }] } }
    - { see: web 1/2 }
    - *rest
- name: restart-rule-matches
  steps:
    - create: pods/web
      pod: { <<: *never, volumes: *scratch }
      container:
        sh: 'sleep 3; if [ -e /scratch/ran ]; then exit 1; fi; touch /scratch/ran; exit 42'
        volumeMounts: *mounted
        restartPolicy: Never
        restartPolicyRules: [{ action: Restart, exitCodes: { operator: In, values: [42] } }]
    - { see: web 0/1 Error 1 }
    - *rest
- name: image-changed
  steps:
    - { create: pods/web, container: { sh: &polite trap 'exit 0' TERM; sleep 999 & wait } }
    - { see: web 1/1 Running }
    - { patch: pods/web, container: { image: 'busybox:1.35' } }
    - { see: web 1/1 Running 1 }
    - *rest
- name: image-changed-to-missing
  steps:
    - { create: pods/web, container: { sh: *polite } }
    - { see: web 1/1 Running }
    - { patch: pods/web, container: { image: 'busybox:0.404' } }
    - { wait: 60 }
- name: deadline-exceeded
  steps: [{ create: pods/web, pod: { activeDeadlineSeconds: 8 }, container: { sh: *polite } }, { until: pods/web, shows: DeadlineExceeded }, *rest]
- name: job-completes
  steps: [{ create: jobs/work, container: { sh: sleep 3 } }, { until: jobs/work, shows: '"Complete"' }, *rest]
