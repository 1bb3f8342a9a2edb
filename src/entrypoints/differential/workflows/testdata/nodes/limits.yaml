# Limits, evictions, logs and termination messages. Based on upstream's task pages and node tests for the OOM killer and local storage.
- name: out-of-memory
  steps:
    # PID 1 must allocate the memory, because with cgroup v1 the OOM killer kills a single process.
    - { create: pods/web, container: &greedy { sh: sleep 3; exec tail /dev/zero, resources: { limits: { memory: 32Mi } } } }
    - { see: web 0/1 CrashLoopBackOff 2 }
- name: out-of-memory-never
  steps: [{ create: pods/web, pod: &never { restartPolicy: Never }, container: *greedy }, { see: web 0/1 OOMKilled }, &rest { wait: 5 }]
- name: init-out-of-memory
  steps:
    - { create: pods/web, pod: { <<: *never, initContainers: [{ name: setup, <<: *greedy }] }, container: &polite { sh: trap 'exit 0' TERM; sleep 999 & wait } }
    - { see: 'web 0/1 Init:OOMKilled' }
    - *rest
- name: guaranteed
  steps: [{ create: pods/web, container: { <<: *polite, resources: &small { limits: { cpu: 100m, memory: 64Mi } } } }, &runs { see: web 1/1 Running }, *rest]
- name: burstable
  steps: [{ create: pods/web, container: { <<: *polite, resources: { requests: { cpu: 50m, memory: 16Mi } } } }, *runs, *rest]
- name: resized-in-place
  steps:
    - { create: pods/web, container: { <<: *polite, resources: *small } }
    - *runs
    - &resize { patch: pods/web/resize, container: { resources: { requests: { memory: 96Mi }, limits: { memory: 96Mi } } } }
    - { wait: 10 }
- name: resized-by-restart
  steps:
    - { create: pods/web, container: { <<: *polite, resources: *small, resizePolicy: [{ resourceName: memory, restartPolicy: RestartContainer }] } }
    - *runs
    - *resize
    - { see: web 1/1 Running 1 }
    - *rest
- name: rejected-for-selector
  steps: [{ create: pods/web, pod: { nodeName: node-1, nodeSelector: { disk: gold } }, container: *polite }, *rest]
- name: rejected-for-port
  steps:
    - { create: pods/first, container: &has-port { <<: *polite, ports: [{ containerPort: 80, hostPort: 18080 }] } }
    - { see: first 1/1 Running }
    - { create: pods/web, pod: { nodeName: node-1 }, container: *has-port }
    - *rest
- name: memory-volume-full
  steps:
    - create: pods/web
      pod: { volumes: [{ name: scratch, emptyDir: { medium: Memory, sizeLimit: 10Mi } }] }
      container:
        sh: dd if=/dev/zero of=/scratch/file bs=1M count=30 2>&1 | grep space; sleep 999
        volumeMounts: &mounted [{ name: scratch, mountPath: /scratch }]
    - { wait: 130 }
    - { logs: web }
- name: volume-over-limit
  steps:
    - create: pods/web
      pod: { volumes: [{ name: scratch, emptyDir: { sizeLimit: 10Mi } }] }
      container: { sh: dd if=/dev/zero of=/scratch/file bs=1M count=30; sleep 999, volumeMounts: *mounted }
    - &evicted { until: pods/web, shows: Evicted }
    - *rest
- name: storage-over-limit
  steps:
    - { create: pods/web, container: { sh: dd if=/dev/zero of=/tmp/file bs=1M count=30; sleep 999, resources: { limits: { ephemeral-storage: 10Mi } } } }
    - *evicted
    - *rest
- name: message-from-file
  steps: [{ create: pods/web, pod: *never, container: { sh: sleep 3; echo Sleep expired > /dev/termination-log } }, &completed { see: web 0/1 Completed }, *rest]
- name: message-from-own-path
  steps:
    - { create: pods/web, pod: *never, container: { sh: sleep 3; printf broken > /tmp/why; exit 1, terminationMessagePath: /tmp/why } }
    - &failed { see: web 0/1 Error }
    - *rest
- name: message-from-logs
  steps: [{ create: pods/web, pod: *never, container: { sh: echo one; echo two; sleep 3; exit 1, terminationMessagePolicy: FallbackToLogsOnError } }, *failed, *rest]
- name: message-not-from-logs
  steps: [{ create: pods/web, pod: *never, container: { sh: echo one; sleep 3, terminationMessagePolicy: FallbackToLogsOnError } }, *completed, *rest]
- name: message-in-last-state
  steps: [{ create: pods/web, container: { sh: sleep 6; echo no database > /dev/termination-log; exit 3 } }, { see: web 1/1 Running 1 }]
- name: logs-of-both-streams
  steps: [{ create: pods/web, container: { sh: echo out; sleep 1; echo err >&2; sleep 1; printf unfinished; sleep 999 } }, *runs, *rest, { logs: web }]
- name: logs-cut
  steps:
    - { create: pods/web, container: { sh: 'for i in 1 2 3 4 5; do echo line $i; done; sleep 999' } }
    - *runs
    - *rest
    - { logs: web?tailLines=2 }
    - { logs: web?limitBytes=10 }
    - { logs: web?sinceSeconds=2 }
    - { logs: web?previous=true }
- name: logs-in-back-off
  steps:
    - create: pods/web
      pod: { volumes: [{ name: scratch, emptyDir: {} }] }
      container: { sh: echo x >> /scratch/runs; wc -l < /scratch/runs; sleep 3; exit 1, volumeMounts: *mounted }
    - { see: web 0/1 CrashLoopBackOff 2 }
    - { logs: web }
    - { logs: web?previous=true }
- name: logs-need-a-container
  steps:
    - { create: pods/web, pod: { containers: [{ name: app, sh: echo app; sleep 999 }, { name: helper, sh: echo helper; sleep 999 }] } }
    - { see: web 2/2 Running }
    - { logs: web }
    - { logs: web?container=helper }
    - { logs: web?container=other }
- name: logs-while-terminating
  steps:
    - { create: pods/web, container: { sh: trap 'echo stopping; sleep 8; exit 0' TERM; echo started; sleep 999 & wait } }
    - *runs
    - { delete: pods/web }
    - { wait: 3 }
    - { logs: web }
    - { see: web gone }
