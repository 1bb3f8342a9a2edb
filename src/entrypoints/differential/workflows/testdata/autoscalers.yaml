# HorizontalPodAutoscalers. An annotation sets a Pod's usage, which `fake-metrics.ts` also reports. The real HPA ignores the CPU
# usage of a Pod that has just become ready, so workflows either end at a replica limit or scale on memory.
- name: autoscaler-scales-up
  steps:
    - &busy
      create: deployments/web
      spec: { template: { metadata: { annotations: { vitrine.sim/cpu: 20m, vitrine.sim/memory: 8Mi } } } }
      container: { resources: { requests: { cpu: 10m, memory: 16Mi } } }
    - &measured { until: podmetrics, shows: containers }
    - { create: horizontalpodautoscalers/web, spec: { maxReplicas: 2 } }
    - &limited { until: horizontalpodautoscalers/web, shows: '^(?=.*"currentReplicas":2).*ReadyForNewScale' }
- name: autoscaler-within-tolerance
  steps:
    - *busy
    - *measured
    - create: horizontalpodautoscalers/web
      spec: { maxReplicas: 3, metrics: [&memory { type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 47 } } }] }
    - &active { until: horizontalpodautoscalers/web, shows: ScalingActive }
- name: autoscaler-stabilizes
  steps:
    - *busy
    - &two { patch: deployments/web/scale, spec: { replicas: 2 } }
    - create: horizontalpodautoscalers/web
      spec: &idle
        maxReplicas: 3
        metrics: [{ type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: 64Mi } } }]
    - *active
- name: autoscaler-scales-down
  steps:
    - *busy
    - *two
    - { create: horizontalpodautoscalers/web, spec: { <<: *idle, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } } }
    - { until: horizontalpodautoscalers/web, shows: '"currentReplicas":1' }
- name: autoscaler-rate-limited
  steps:
    - *busy
    - *measured
    - create: horizontalpodautoscalers/web
      spec:
        maxReplicas: 9
        metrics: [{ type: ContainerResource, containerResource: { name: memory, container: app, target: { type: Utilization, averageUtilization: 10 } } }]
        behavior: { scaleUp: { policies: [{ type: Pods, value: 1, periodSeconds: 1800 }] } }
    - *limited
- name: autoscaler-below-minimum
  steps:
    - *busy
    - { create: horizontalpodautoscalers/web, spec: { <<: *idle, minReplicas: 2 } }
    - { until: horizontalpodautoscalers/web, shows: '^(?=.*"currentReplicas":2).*ValidMetricFound' }
- name: autoscaler-without-requests
  steps:
    - { create: deployments/web }
    - *measured
    - { create: horizontalpodautoscalers/web, spec: { maxReplicas: 3 } }
    - *active
- name: autoscaler-at-zero
  steps:
    - { create: deployments/web, spec: { replicas: 0 } }
    - { create: horizontalpodautoscalers/web, spec: { maxReplicas: 3 } }
    - *active
- name: autoscaler-without-target
  steps:
    - { create: horizontalpodautoscalers/web, spec: { maxReplicas: 3 } }
    - { until: horizontalpodautoscalers/web, shows: AbleToScale }
- name: autoscaler-one-metric-fails
  steps:
    - *busy
    - *measured
    - create: horizontalpodautoscalers/web
      spec:
        maxReplicas: 3
        metrics: [*memory, { type: External, external: { metric: { name: queue }, target: { type: Value, value: '5' } } }]
    - *active
