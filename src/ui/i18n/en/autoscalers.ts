// Messages that explain how a HorizontalPodAutoscaler calculates its replica count.

export const autoscalers = {
  range: (min: number, max: number) => `min ${min} · max ${max}`,
  replicas: 'replicas',
  utilization: { cpu: 'CPU utilization', memory: 'memory utilization', unknown: 'metric' },
  usage: { cpu: 'CPU usage', memory: 'memory usage' },
  target: 'target',
  result: 'desired',
  stays: (count: number) => `stays at ${count}`,
  scales: (from: number, to: number) => `scales ${from} → ${to}`,
  // The reasons why the HPA may not scale to the calculated replica count.
  rules: {
    none: '',
    tolerance: 'within tolerance',
    estimated: 'some metrics missing',
    stabilization: 'stabilization window',
    rate: 'limited by scaling policy',
    min: 'limited by minReplicas',
    max: 'limited by maxReplicas',
  },
  missingMetrics: (count: number) =>
    count === 1 ? '1 Pod has no metrics yet' : `${count} Pods have no metrics yet`,
  down: (time: string) => `scales down in ${time}`,
  up: (time: string) => `scales up in ${time}`,
  idle: 'not scaling',
  problems: {
    new: 'no metrics yet',
    'no-request': 'missing resource request',
    'no-metrics': 'metrics unavailable',
    'no-target': 'scale target not found',
    'no-replicas': 'disabled at 0 replicas',
  },
}
