# Zones. Nodes 1 and 3 are in zone-a, and node 2 is in zone-b.
- name: zone-spread
  cluster: cloud
  steps:
    - create: replicasets/web
      spec: { replicas: 4 }
      pod:
        topologySpreadConstraints:
          - &spread { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: &web { matchLabels: { app: web } } }
    # The endpoints show the zones.
    - { create: services/web, spec: { trafficDistribution: PreferClose } }
- name: zone-too-few
  cluster: cloud
  steps:
    - { create: replicasets/web, spec: { replicas: 2 }, pod: { topologySpreadConstraints: [{ <<: *spread, minDomains: 3 }] } }
    - { patch: replicasets/web/scale, spec: { replicas: 3 } }
- name: zone-anti-affinity
  cluster: cloud
  steps:
    - create: deployments/web
      spec: { replicas: 2 }
      pod:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: topology.kubernetes.io/zone, labelSelector: *web }]
    - { patch: deployments/web, container: { image: 'registry.k8s.io/pause:3.9' } }
- name: zone-hints-automatic
  cluster: cloud
  placesPods: true
  steps:
    - &everywhere { create: daemonsets/web }
    - { create: services/web, metadata: &automatic { annotations: { service.kubernetes.io/topology-mode: Auto } } }
- name: zone-hints-too-few
  cluster: cloud
  placesPods: true
  steps:
    - { create: pods/web, pod: { nodeSelector: { topology.kubernetes.io/zone: zone-b } } }
    - { create: services/web, metadata: *automatic }
- name: zone-hints-change
  cluster: cloud
  placesPods: true
  steps:
    - *everywhere
    - { create: services/web, spec: { trafficDistribution: PreferSameZone } }
    - { create: services/node, spec: { selector: { app: web }, trafficDistribution: PreferSameNode } }
    - { patch: services/web, spec: { trafficDistribution: null } }
- name: zone-volume-label
  cluster: cloud
  placesPods: true
  steps:
    - { create: storageclasses/$NS }
    - { create: persistentvolumes/$NS, metadata: { labels: { topology.kubernetes.io/zone: zone-b } }, spec: { storageClassName: $NS } }
    - { create: persistentvolumeclaims/data, spec: { storageClassName: $NS } }
    - { create: pods/web, pod: &mounts { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
    - { create: pods/elsewhere, pod: { <<: *mounts, nodeSelector: { topology.kubernetes.io/zone: zone-a } } }
