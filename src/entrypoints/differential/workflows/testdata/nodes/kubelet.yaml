# Kubelet restarts. Based on upstream's node restart tests.
- name: kubelet-restarts
  isAlone: true
  steps:
    - { create: pods/web, container: &polite { sh: trap 'exit 0' TERM; sleep 999 & wait } }
    - &runs { see: web 1/1 Running }
    - { create: pods/done, pod: { restartPolicy: Never }, container: { sh: sleep 3 } }
    - { see: done 0/1 Completed }
    - { wait: 4 }
    - &stop { stopKubelet: node-1 }
    - { wait: 5 }
    - &start { startKubelet: node-1 }
    - { wait: 12 }
- name: kubelet-misses-changes
  isAlone: true
  steps:
    - { create: pods/old, container: *polite }
    - { see: old 1/1 Running }
    - { create: pods/web, container: { sh: sleep 20; exit 1 } }
    - *runs
    - *stop
    - { wait: 3 }
    - { delete: pods/old }
    - { create: pods/new, container: *polite }
    - { wait: 20 }
    - { logs: web }
    - *start
    - { wait: 12 }
- name: kubelet-restarts-with-probes
  isAlone: true
  steps:
    - create: pods/web
      pod: { initContainers: [{ name: setup, sh: sleep 2 }] }
      container: { <<: *polite, readinessProbe: { exec: { command: ['true'] }, periodSeconds: 5 } }
    - *runs
    - { wait: 12 }
    - *stop
    - { wait: 3 }
    - *start
    - { wait: 15 }
- name: kubelet-forgets-back-off
  isAlone: true
  steps:
    - { create: pods/web, container: { sh: sleep 4; exit 1 } }
    - { see: web 0/1 Error 3 }
    - *stop
    - { wait: 3 }
    - *start
    - { see: web 1/1 Running 4 }
