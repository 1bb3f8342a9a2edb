# Workload status while Pods terminate slowly. Based on the StatefulSet and Deployment documentation.
- name: set-scales-down
  steps:
    - { create: statefulsets/db, spec: { replicas: 2 }, container: &slow { sh: trap 'sleep 12; exit 0' TERM; sleep 999 & wait } }
    - &both { until: statefulsets/db, shows: '"availableReplicas":2' }
    - { patch: statefulsets/db, spec: { replicas: 1 } }
    - { wait: 5 }
    - &look { look: statefulsets/db, at: status }
    - { see: db-1 gone }
    - { wait: 2 }
    - *look
- name: set-rolls-out
  steps:
    - create: statefulsets/db
      spec: { replicas: 2 }
      container:
        sh: touch /tmp/ok; trap 'rm /tmp/ok; sleep 16; exit 0' TERM; sleep 999 & wait
        readinessProbe: { exec: { command: [test, -e, /tmp/ok] }, periodSeconds: 2 }
    - *both
    - { patch: statefulsets/db, container: { env: [{ name: RELEASE, value: '2' }] } }
    - { wait: 3 }
    - *look
    - { see: db-1 0/1 Terminating }
    - { wait: 3 }
    - *look
- name: set-replaces-deleted-pod
  steps:
    - { create: statefulsets/db, container: *slow }
    - { see: db-0 1/1 Running }
    - { delete: pods/db-0 }
    - { wait: 5 }
    - *look
    - { see: db-0 gone }
    - { see: db-0 1/1 Running }
- name: deployment-counts-terminating
  steps:
    - { create: deployments/web, container: *slow }
    - { until: deployments/web, shows: '"availableReplicas":1' }
    - { patch: deployments/web, spec: { replicas: 0 } }
    - { wait: 5 }
    - { look: deployments/web, at: status.terminatingReplicas }
    - { see: \S+ gone }
