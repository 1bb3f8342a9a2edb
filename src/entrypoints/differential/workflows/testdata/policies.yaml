# Quotas, LimitRanges, disruption budgets, aggregated roles, and volumes.
- name: quota-counts
  steps:
    - { create: resourcequotas/limit, spec: { hard: { pods: '2', services: '1', configmaps: '5' } } }
    - { create: services/web }
    - { create: services/second }
    - { create: replicasets/web, spec: { replicas: 2 } }
    - { create: pods/third }
- name: quota-needs-requests
  steps:
    - { create: resourcequotas/limit, spec: { hard: { requests.cpu: 100m, limits.memory: 1Gi } } }
    - { create: pods/bare }
    - { create: pods/small, container: { resources: &small { limits: { cpu: 10m, memory: 32Mi } } } }
    - { create: pods/large, container: { resources: { limits: { cpu: 95m, memory: 32Mi } } } }
- name: quota-released
  steps:
    - { create: resourcequotas/limit, spec: { hard: { pods: '1' }, scopes: [BestEffort] } }
    - { create: pods/first }
    - { create: pods/other, container: { resources: *small } }
    - { delete: pods/first }
- name: limitrange-defaults
  steps:
    - create: limitranges/usual
      spec: { limits: [{ type: Container, defaultRequest: { cpu: 5m }, max: { cpu: 50m, memory: 64Mi } }] }
    - { create: pods/bare }
    - { create: pods/large, container: { resources: { limits: { cpu: '1' } } } }
- name: budget-allows
  steps:
    - { create: deployments/web, spec: { replicas: 2 } }
    - { create: poddisruptionbudgets/web, spec: { maxUnavailable: 1 } }
    - { evict: pods/@web }
- name: budget-refuses
  steps:
    - { create: pods/web }
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 1 } }
    - { evict: pods/web }
- name: budget-without-pods
  steps:
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 50% } }
- name: roles-aggregated
  steps:
    - { create: clusterroles/$NS, aggregationRule: { clusterRoleSelectors: [{ matchLabels: { part-of: $NS } }] } }
    - create: clusterroles/$NS:pods
      metadata: &part { labels: { part-of: $NS } }
      rules: [{ apiGroups: [''], resources: [pods], verbs: [get] }]
    - { create: 'clusterroles/$NS:jobs', metadata: *part, rules: [{ apiGroups: [batch], resources: [jobs], verbs: [list] }] }
    - { delete: 'clusterroles/$NS:pods' }
- name: volume-smallest-fit
  steps:
    - { create: persistentvolumes/$NS.large, spec: { storageClassName: $NS, capacity: { storage: 5Gi } } }
    - &volume { create: persistentvolumes/$NS, spec: { storageClassName: $NS } }
    - &claim { create: persistentvolumeclaims/data, spec: { storageClassName: $NS } }
- name: volume-released
  steps:
    - *volume
    - *claim
    - { delete: persistentvolumeclaims/data }
- name: volume-protected
  steps:
    - *volume
    - *claim
    - &user { create: pods/web, pod: { volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }] } }
    - { delete: persistentvolumeclaims/data }
    - { delete: persistentvolumes/$NS }
- name: volume-class-missing
  steps:
    - *claim
    - *user
- name: volume-claim-missing
  steps:
    - *user
- name: volume-first-consumer
  steps:
    - { create: storageclasses/$NS, volumeBindingMode: WaitForFirstConsumer }
    - *volume
    - *claim
    - *user
    - { until: pods/web, shows: '"phase":"Running"' }
- name: volume-lost
  steps:
    - *volume
    - *claim
    - { delete: persistentvolumes/$NS }
    - { patch: persistentvolumes/$NS, metadata: { finalizers: null } }
    - { until: persistentvolumeclaims/data, shows: Lost }
- name: volume-none-fits
  steps:
    - { create: persistentvolumeclaims/data, spec: { storageClassName: '', accessModes: [ReadWriteMany] } }
- name: volume-ephemeral
  steps:
    - { create: storageclasses/$NS, volumeBindingMode: WaitForFirstConsumer }
    - create: pods/web
      pod:
        schedulingGates: [{ name: example.com/wait }]
        volumes:
          - name: data
            ephemeral:
              volumeClaimTemplate:
                spec: { storageClassName: $NS, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
- name: quota-storage
  steps:
    - { create: resourcequotas/limit, spec: { hard: { requests.storage: 1500Mi, count/deployments.apps: '0' } } }
    - *claim
    - { <<: *claim, create: persistentvolumeclaims/more }
    - { create: deployments/web }
- name: budget-unmanaged-pod
  steps:
    - { create: pods/web }
    - { create: poddisruptionbudgets/web, spec: { maxUnavailable: 1 } }
