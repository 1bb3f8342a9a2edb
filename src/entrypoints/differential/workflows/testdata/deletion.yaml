# Garbage collection, finalizers, namespaces, ServiceAccounts and custom kinds.
- name: collect-background
  steps:
    - { create: deployments/web }
    - { delete: deployments/web }
- name: collect-orphan
  steps:
    - { create: deployments/web }
    - { delete: deployments/web, propagationPolicy: Orphan }
- name: collect-foreground
  steps:
    - { create: deployments/web }
    - { delete: deployments/web, propagationPolicy: Foreground }
- name: collect-foreground-blocked
  steps:
    - { create: configmaps/owner }
    - create: configmaps/held
      metadata:
        finalizers: &held [example.com/hold]
        ownerReferences:
          - &owner { apiVersion: v1, kind: ConfigMap, name: owner, uid: $UID(configmaps/owner), blockOwnerDeletion: true }
    - { delete: configmaps/owner, propagationPolicy: Foreground }
- name: collect-two-owners
  steps:
    - { create: configmaps/owner }
    - { create: secrets/other }
    - create: configmaps/shared
      metadata: { ownerReferences: [*owner, { apiVersion: v1, kind: Secret, name: other, uid: $UID(secrets/other) }] }
    - { delete: configmaps/owner }
- name: finalizer-removed
  steps:
    - { create: configmaps/held, metadata: { finalizers: *held } }
    - { delete: configmaps/held }
    - { patch: configmaps/held, metadata: { finalizers: [example.com/late] } }
    - { patch: configmaps/held, metadata: &released { finalizers: null } }
- name: namespace-deleted
  steps:
    - { create: deployments/web }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: NotFound }
- name: namespace-held
  steps:
    - { create: configmaps/held, metadata: { finalizers: *held } }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: SomeFinalizersRemain }
    - { create: configmaps/late }
- name: namespace-defaults-return
  steps:
    - { delete: serviceaccounts/default }
    - { delete: configmaps/kube-root-ca.crt }
- name: account-token
  steps:
    - { create: serviceaccounts/robot }
    - &token
      create: secrets/robot
      type: kubernetes.io/service-account-token
      metadata: { annotations: { kubernetes.io/service-account.name: robot } }
- name: account-deleted
  steps:
    - { create: serviceaccounts/robot }
    - *token
    - { delete: serviceaccounts/robot }
- name: account-missing
  steps:
    - *token
    - { create: replicasets/web, pod: { serviceAccountName: robot } }
- name: definition-held
  steps:
    - &define { create: customresourcedefinitions/widgets.$NS.example.com, spec: { group: $NS.example.com } }
    - { create: widgets/held, metadata: { finalizers: *held } }
    - { create: widgets/free }
    - &undefine { delete: customresourcedefinitions/widgets.$NS.example.com }
    - { until: widgets/free, shows: NotFound }
    - { create: widgets/late }
- name: definition-returns-empty
  steps:
    - *define
    - { create: widgets/held, metadata: { finalizers: *held } }
    - *undefine
    - { patch: widgets/held, metadata: *released }
    - { until: customresourcedefinitions/widgets.$NS.example.com, shows: NotFound }
    - *define
- name: custom-owner
  steps:
    - *define
    - { create: widgets/owner }
    - create: configmaps/part
      metadata:
        ownerReferences: [{ apiVersion: $NS.example.com/v1, kind: Widget, name: owner, uid: $UID(widgets/owner) }]
    - { delete: widgets/owner }
    - { until: configmaps/part, shows: NotFound }
- name: collect-missing-owner
  steps:
    - { create: configmaps/owner }
    - { create: configmaps/stale, metadata: { ownerReferences: [{ <<: *owner, uid: earlier }] } }
    - { create: configmaps/foreign, metadata: { ownerReferences: [{ apiVersion: example.com/v1, kind: Unknown, name: owner, uid: unknown }] } }
- name: collect-across-namespaces
  steps:
    - { create: configmaps/owner }
    - { create: clusterroles/$NS, metadata: { ownerReferences: [*owner] } }
    - { create: priorityclasses/$NS, value: 1 }
    - create: configmaps/part
      metadata: { ownerReferences: [{ apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, name: $NS, uid: $UID(priorityclasses/$NS) }] }
    - { delete: configmaps/owner }
    - { delete: priorityclasses/$NS }
- name: collect-solid-owner
  steps:
    - { create: configmaps/owner }
    - { create: secrets/other }
    - create: configmaps/shared
      metadata: { ownerReferences: [*owner, { apiVersion: v1, kind: Secret, name: other, uid: $UID(secrets/other) }] }
    - &foreground { delete: configmaps/owner, propagationPolicy: Foreground }
- name: collect-not-blocking
  steps:
    - { create: configmaps/owner }
    - { create: configmaps/held, metadata: { finalizers: *held, ownerReferences: [{ <<: *owner, blockOwnerDeletion: false }] } }
    - *foreground
- name: collect-policy-changes
  steps:
    - { create: configmaps/owner, metadata: { finalizers: *held } }
    - { create: configmaps/part, metadata: { ownerReferences: [*owner] } }
    - { delete: configmaps/owner, propagationPolicy: Background }
    - { delete: configmaps/owner, propagationPolicy: Orphan }
- name: collect-cycle
  steps:
    - { create: configmaps/owner }
    - { create: configmaps/part, metadata: { ownerReferences: [*owner] } }
    - { patch: configmaps/owner, metadata: { ownerReferences: [{ <<: *owner, name: part, uid: $UID(configmaps/part) }] } }
    - *foreground
- name: collect-with-definition
  steps:
    - *define
    - { create: widgets/owner }
    - create: configmaps/part
      metadata:
        ownerReferences: [{ apiVersion: $NS.example.com/v1, kind: Widget, name: owner, uid: $UID(widgets/owner) }]
    # The garbage collector must discover the kind before it is deleted.
    - { create: widgets/gone, metadata: { ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: gone, uid: gone }] } }
    - { until: widgets/gone, shows: NotFound }
    - *undefine
    - { until: configmaps/part, shows: NotFound }
- name: namespace-pods-first
  steps:
    - { create: pods/held, metadata: { finalizers: *held } }
    - { create: configmaps/settings }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: NamespaceDeletionContentFailure }
- name: namespace-released
  steps:
    - { create: configmaps/held, metadata: { finalizers: *held } }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: SomeFinalizersRemain }
    - { delete: namespaces/$NS }
    - { patch: configmaps/held, metadata: *released }
    - { until: namespaces/$NS, shows: NotFound }
- name: namespace-own-finalizer
  steps:
    - { patch: namespaces/$NS, metadata: { finalizers: *held } }
    - { create: configmaps/settings }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: '"spec":\{\}' }
- name: namespace-protected
  steps:
    - { patch: namespaces/$NS, metadata: { labels: { kubernetes.io/metadata.name: other } }, spec: { finalizers: [] } }
    - { delete: namespaces/kube-public }
- name: namespace-releases-volume
  steps:
    - { create: persistentvolumes/$NS, spec: { storageClassName: $NS } }
    - { create: persistentvolumeclaims/data, spec: { storageClassName: $NS } }
    - { delete: namespaces/$NS }
    - { until: namespaces/$NS, shows: NotFound }
