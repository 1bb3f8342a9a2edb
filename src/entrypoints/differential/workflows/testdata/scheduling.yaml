# Scheduling decisions and messages, and node updates. Only `schedule-preemption` reserves much of a node's capacity.
- name: schedule-selector
  placesPods: true
  steps:
    - { create: pods/placed, pod: { nodeSelector: &second { kubernetes.io/hostname: node-2 } } }
    - { create: pods/nowhere, pod: { nodeSelector: { disk: tape } } }
- name: schedule-toleration
  placesPods: true
  steps:
    - { create: pods/refused, pod: { nodeSelector: &control { node-role.kubernetes.io/control-plane: '' } } }
    - { create: pods/tolerant, pod: { nodeSelector: *control, tolerations: [{ operator: Exists }] } }
- name: schedule-too-large
  steps:
    - { create: pods/large, container: { resources: { requests: { cpu: '64', memory: 1Ti } } } }
- name: schedule-affinity
  placesPods: true
  steps:
    - { create: pods/web, pod: { nodeSelector: *second } }
    - create: pods/cache
      pod:
        affinity:
          podAffinity: &beside
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: &web { matchLabels: { app: web } } }
- name: schedule-anti-affinity
  placesPods: true
  steps:
    - { create: replicasets/web, spec: { replicas: 3 }, pod: { affinity: { podAntiAffinity: *beside } } }
    - { create: pods/apart, pod: { affinity: { podAntiAffinity: *beside } } }
- name: schedule-spread
  placesPods: true
  steps:
    - create: replicasets/web
      spec: { replicas: 3 }
      pod:
        topologySpreadConstraints:
          - &spread { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: *web }
    - { create: pods/fourth, pod: { topologySpreadConstraints: [{ <<: *spread, topologyKey: rack }] } }
- name: schedule-host-port
  placesPods: true
  steps:
    - &port { create: pods/first, pod: { nodeSelector: *second }, container: { ports: [{ containerPort: 80, hostPort: 8080 }] } }
    - { <<: *port, create: pods/second }
- name: schedule-gates
  steps:
    - { create: pods/held, pod: &gated { schedulingGates: [{ name: example.com/wait }] } }
    - { create: pods/freed, pod: *gated }
    - { patch: pods/freed, pod: { schedulingGates: [{ name: example.com/wait, $patch: delete }] } }
- name: schedule-preemption
  placesPods: true
  steps:
    - { create: priorityclasses/$NS, value: 1000 }
    - create: pods/low
      pod: { nodeSelector: &third { kubernetes.io/hostname: node-3 } }
      container: &most { resources: { requests: { cpu: 1200m } } }
    - { create: pods/high, pod: { nodeSelector: *third, priorityClassName: $NS }, container: *most }
    - { until: pods/high, shows: '"phase":"Running"' }
- name: node-cordoned
  placesPods: true
  isAlone: true
  steps:
    - { patch: nodes/node-2, spec: { unschedulable: true } }
    - { create: pods/web, pod: { nodeSelector: *second } }
    - { patch: nodes/node-2, spec: { unschedulable: false } }
    - { until: pods/web, shows: '"phase":"Running"' }
- name: node-tainted
  placesPods: true
  isAlone: true
  steps:
    - create: pods/evicted
      pod: { nodeSelector: *control, tolerations: [&master { key: node-role.kubernetes.io/control-plane, operator: Exists }] }
    - { create: pods/tolerant, pod: { nodeSelector: *control, tolerations: [*master, { key: repair, operator: Exists }] } }
    - patch: nodes/control-plane-1
      spec: { taints: [&taint { key: node-role.kubernetes.io/control-plane, effect: NoSchedule }, { key: repair, effect: NoExecute }] }
    - { patch: nodes/control-plane-1, spec: { taints: [*taint] } }
- name: schedule-resized-while-pending
  # A Pod deletion in another workflow would also trigger the retry.
  isAlone: true
  steps:
    - { create: pods/large, container: { resources: { requests: { cpu: '64' } } } }
    - { patch: pods/large/resize, container: { resources: { requests: { cpu: 10m } } } }
- name: schedule-relabeled-while-pending
  placesPods: true
  steps:
    - { create: pods/first, pod: { affinity: { podAffinity: *beside } } }
    - { patch: pods/first, metadata: { labels: { app: cache } } }
    - { create: pods/web, pod: { nodeSelector: *second } }
    - create: pods/cache
      pod:
        affinity: { podAffinity: *beside }
        topologySpreadConstraints: [{ <<: *spread, labelSelector: { matchLabels: { app: cache } } }]
- name: schedule-shared-claim
  placesPods: true
  steps:
    - { create: storageclasses/$NS, volumeBindingMode: WaitForFirstConsumer }
    - { create: persistentvolumes/$NS, spec: { storageClassName: $NS } }
    - &claim { create: persistentvolumeclaims/data, spec: { storageClassName: $NS } }
    - create: replicasets/web
      spec: { replicas: 3 }
      pod: &mounts { nodeSelector: *second, volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] }
    - { until: replicasets/web, shows: '"readyReplicas":3' }
- name: schedule-selected-node-removed
  placesPods: true
  steps:
    - { create: storageclasses/$NS, provisioner: example.com/disks, volumeBindingMode: WaitForFirstConsumer }
    - *claim
    - { create: pods/web, pod: *mounts }
    - { patch: persistentvolumeclaims/data, metadata: { annotations: { volume.kubernetes.io/selected-node: null } } }
    - { until: persistentvolumeclaims/data, shows: 'selected-node":"node-2' }
