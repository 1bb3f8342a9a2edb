# `rehearsal.test.ts` passes each workflow's objects to `vitrine rehearse` and expects the real cluster's verdict.
# Node 2 is the only node in zone-b, so its evicted Pods are replaced in zone-a.
- name: rehearse-anti-affinity
  cluster: cloud
  placesPods: true
  steps:
    - &apart
      create: deployments/web
      spec: &three { replicas: 3 }
      pod:
        affinity:
          podAntiAffinity: &onePerNode
            requiredDuringSchedulingIgnoredDuringExecution:
              - { topologyKey: kubernetes.io/hostname, labelSelector: &web { matchLabels: { app: web } } }
    - &service { create: services/web }
    - &ready { until: deployments/web, shows: '"availableReplicas":3' }
    - &rollOut { rollOut: deployments/web }
- name: rehearse-anti-affinity-cured
  cluster: cloud
  placesPods: true
  steps:
    - { <<: *apart, spec: { <<: *three, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }
    - *service
    - *ready
    - *rollOut
- name: rehearse-host-port
  cluster: cloud
  placesPods: true
  steps:
    - { create: deployments/web, spec: *three, container: { ports: [{ containerPort: 80, hostPort: 8071 }] } }
    - *ready
    - *rollOut
- name: rehearse-disk-attached
  cluster: cloud
  placesPods: true
  steps:
    - { create: persistentvolumeclaims/data }
    - create: deployments/web
      pod:
        volumes: &disk [{ name: data, persistentVolumeClaim: { claimName: data } }]
        affinity:
          podAntiAffinity: *onePerNode
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - { weight: 100, preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] } }
      container: &mounts { volumeMounts: [{ name: data, mountPath: /data }] }
    - { until: deployments/web, shows: '"availableReplicas":1' }
    - *rollOut
    - { until: events, shows: Multi-Attach }
- name: rehearse-disk-zone
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { create: persistentvolumeclaims/data }
    - create: statefulsets/web
      pod:
        volumes: *disk
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - { weight: 100, preference: { matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [zone-b] }] } }
      container: *mounts
    - *service
    - { until: statefulsets/web, shows: '"availableReplicas":1' }
    - &drain { drain: node-2 }
- name: rehearse-spread
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - create: deployments/web
      spec: *three
      pod:
        topologySpreadConstraints:
          - &spread { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: *web }
    - *service
    - *ready
    - *drain
- name: rehearse-spread-cured
  cluster: cloud
  isAlone: true
  steps:
    - &spreadOverOpenNodes
      create: deployments/web
      spec: *three
      pod: { topologySpreadConstraints: [{ <<: *spread, nodeTaintsPolicy: Honor }] }
    - *ready
    - *drain
- name: rehearse-budget
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - *spreadOverOpenNodes
    - *ready
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 3 } }
    - *drain
- name: rehearse-budget-cured
  cluster: cloud
  isAlone: true
  steps:
    - *spreadOverOpenNodes
    - *ready
    - { create: poddisruptionbudgets/web, spec: { maxUnavailable: 1 } }
    - *drain
# Pods outlive their workflow, so one of the next two workflows exhausts CPU and the other exhausts memory.
- name: rehearse-no-room-rollout
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { create: deployments/web, spec: *three, container: { resources: { requests: { cpu: '2500m' } } } }
    - *ready
    - *rollOut
- name: rehearse-no-room-drain
  cluster: cloud
  placesPods: true
  isAlone: true
  steps:
    - { create: deployments/web, spec: *three, container: { resources: { requests: { memory: 10Gi } } } }
    - *service
    - *ready
    - *drain
