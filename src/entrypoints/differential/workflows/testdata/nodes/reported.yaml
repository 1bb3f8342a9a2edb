# Ten publicly reported misconfigurations and their fixes. Steps before `startRequests` deploy the application; later steps run a
# rollout or a drain. `reported.test.ts` passes the same objects to `vitrine rehearse`, which must reach the same two verdicts.

# github.com/groundlight/edge-endpoint/pull/374
- name: no-pre-stop-cured
  nodes: 3
  isAlone: true
  steps:
    - &service { create: services/web }
    - &web
      create: deployments/web
      spec: &three { replicas: 3 }
      pod: &spread
        topologySpreadConstraints:
          - &even { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: &pods { matchLabels: { app: web } } }
      container: &sound
        sh: trap 'exit 0' TERM; echo ok > /tmp/index.html; sleep ${START:-2} & wait; httpd -f -p 80 -h /tmp & wait
        readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 }
        lifecycle: { preStop: { sleep: { seconds: 3 } } }
    - &ready { until: deployments/web, shows: '"availableReplicas":3' }
    - &rules { wait: 2 }
    - &start { startRequests: web }
    - &release { patch: deployments/web, container: { env: [{ name: VERSION, value: '2' }] } }
    - &rolled
      until: deployments/web
      shows: '^(?=.*"observedGeneration":2)(?=.*"updatedReplicas":3)(?!.*unavailableReplicas)'
      within: 40
      measure: does it end?
    - &stopped { wait: 5 }
    - &stop { stopRequests: web, measure: are requests lost? }
    - &end { delete: deployments/web }
- name: no-pre-stop
  nodes: 3
  isAlone: true
  steps: [*service, { <<: *web, container: { <<: *sound, lifecycle: null } }, *ready, *rules, *start, *release, *rolled, *stopped, *stop, *end]

# github.com/jetstack/version-checker/issues/140
- name: version-in-selector
  nodes: 3
  isAlone: true
  steps:
    - *service
    - { <<: *web, spec: { <<: *three, selector: { matchLabels: &first { version: '1' } }, template: { metadata: { labels: *first } } } }
    - *ready
    - *rules
    - *start
    - { patch: deployments/web, spec: { selector: { matchLabels: &second { version: '2' } }, template: { metadata: { labels: *second } } } }
    - { <<: *rolled, within: 10 }
    - *stop
    - *end
- name: version-in-selector-cured
  nodes: 3
  isAlone: true
  steps:
    - *service
    - { <<: *web, spec: { <<: *three, template: { metadata: { labels: *first } } } }
    - *ready
    - *rules
    - *start
    - { patch: deployments/web, spec: { template: { metadata: { labels: *second } } } }
    - *rolled
    - *stop
    - *end

# github.com/concourse/concourse-chart/issues/130
- name: liveness-kills-slow-start
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *web
    - *ready
    - *rules
    - *start
    - &slow
      patch: deployments/web
      spec: { strategy: { rollingUpdate: { maxSurge: 3 } }, template: { metadata: { annotations: { vitrine.sim/start-seconds: '15' } } } }
      container: &watched { env: [{ name: START, value: '15' }], livenessProbe: { httpGet: { port: 80 }, periodSeconds: 2, failureThreshold: 2 } }
    - *rolled
    - *stop
    - *end
- name: liveness-kills-slow-start-cured
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *web
    - *ready
    - *rules
    - *start
    - { <<: *slow, container: { <<: *watched, startupProbe: { httpGet: { port: 80 }, periodSeconds: 2, failureThreshold: 30 } } }
    - *rolled
    - *stop
    - *end

# github.com/open-metadata/openmetadata-helm-charts/issues/111
- name: hook-needs-new-secret
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *web
    - *ready
    - *rules
    - *start
    - &migration
      create: jobs/migrate
      metadata: &hook { annotations: { helm.sh/hook: pre-upgrade } }
      container: { sh: 'true', envFrom: [{ secretRef: { name: db } }] }
    - &migrated { until: jobs/migrate, shows: '"succeeded":1', within: 20, measure: does it end? }
    - { create: secrets/db }
    - *stop
    - *end
- name: hook-needs-new-secret-cured
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *web
    - *ready
    - *rules
    - *start
    - { create: secrets/db, metadata: { annotations: { helm.sh/hook: pre-upgrade, helm.sh/hook-weight: '-1' } } }
    - *migration
    - *migrated
    - *stop
    - *end

# github.com/BerriAI/litellm/issues/19940
- name: service-selects-job
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *web
    - *ready
    - *rules
    - *start
    - { create: jobs/migrate, metadata: *hook, spec: { template: { metadata: { labels: { app: web } } } }, container: { sh: sleep 5 } }
    - *migrated
    - *stop
    - *end
- name: service-selects-job-cured
  nodes: 3
  isAlone: true
  steps: [*service, *web, *ready, *rules, *start, { create: jobs/migrate, metadata: *hook, container: { sh: sleep 5 } }, *migrated, *stop, *end]

# github.com/argoproj/argo-cd/issues/16627
- name: anti-affinity-blocks-surge
  nodes: 3
  isAlone: true
  steps:
    - *service
    - &apart
      <<: *web
      pod: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: *pods }] } } }
    - *ready
    - *rules
    - *start
    - *release
    - { <<: *rolled, within: 20 }
    - *stop
    - *end
- name: anti-affinity-blocks-surge-cured
  nodes: 3
  isAlone: true
  steps:
    - *service
    - { <<: *apart, spec: { <<: *three, strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }
    - *ready
    - *rules
    - *start
    - *release
    - { <<: *rolled, within: 60 }
    - *stop
    - *end

# github.com/gardener/gardener-extension-shoot-dns-service/pull/176
- name: two-budgets
  nodes: 3
  isAlone: true
  steps:
    - *service
    - &budget { create: poddisruptionbudgets/web, spec: { maxUnavailable: 1 } }
    - { create: poddisruptionbudgets/other, spec: { maxUnavailable: 1, selector: *pods } }
    - *web
    - *ready
    - *rules
    - *start
    - &drain { empty: node-2, within: 25, measure: does it end? }
    - *stop
    - *end
    - &open { patch: nodes/node-2, spec: { unschedulable: null } }
- name: two-budgets-cured
  nodes: 3
  isAlone: true
  steps: [*service, *budget, *web, *ready, *rules, *start, *drain, *stop, *end, *open]

# github.com/projectcalico/calico/issues/6136
- name: tolerates-cordon
  nodes: 3
  isAlone: true
  steps: [*service, *budget, { <<: *web, pod: { <<: *spread, tolerations: [{ operator: Exists }] } }, *ready, *rules, *start, *drain, *stop, *end, *open]
- name: tolerates-cordon-cured
  nodes: 3
  isAlone: true
  steps:
    [*service, *budget, { <<: *web, pod: { <<: *spread, tolerations: [{ key: dedicated, operator: Exists }] } }, *ready, *rules, *start, *drain, *stop, *end, *open]

# github.com/lightdash/helm-charts/pull/146
- name: budget-allows-nothing
  nodes: 3
  isAlone: true
  steps:
    - *service
    - { create: poddisruptionbudgets/web, spec: { minAvailable: 1 } }
    - &single
      <<: *web
      spec: { replicas: 1 }
      pod:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - { weight: 100, preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-2] }] } }
      container: { <<: *sound, lifecycle: null }
    - &single-ready { until: deployments/web, shows: '"availableReplicas":1' }
    - *rules
    - *start
    - *drain
    - *stop
    - *end
    - *open
- name: budget-allows-nothing-cured
  nodes: 3
  isAlone: true
  steps: [*service, *budget, *single, *single-ready, *rules, *start, *drain, *stopped, *stop, *end, *open]

# github.com/kubernetes/kubernetes/issues/106127
- name: spread-counts-cordoned-node
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *budget
    - <<: *web
      spec: &six { replicas: 6 }
      pod:
        topologySpreadConstraints: [&strict { <<: *even, whenUnsatisfiable: DoNotSchedule }]
        # Exclude the control plane Node from the topology spread, because only the simulated cluster has one.
        affinity: &workers
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1, node-2, node-3] }] }]
    - &six-ready { until: deployments/web, shows: '"availableReplicas":6' }
    - *rules
    - *start
    - *drain
    - *stop
    - *end
    - *open
- name: spread-counts-cordoned-node-cured
  nodes: 3
  isAlone: true
  steps:
    - *service
    - *budget
    - { <<: *web, spec: *six, pod: { topologySpreadConstraints: [{ <<: *strict, nodeTaintsPolicy: Honor }], affinity: *workers } }
    - *six-ready
    - *rules
    - *start
    - *drain
    - *stop
    - *end
    - *open
