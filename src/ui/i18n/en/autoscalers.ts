// The formula of a HorizontalPodAutoscaler.

export const autoscalers = {
  range: (min: number, max: number) => `min ${min} · max ${max}`,
  replicas: 'replicas',
  use: { cpu: 'CPU use', memory: 'memory use', unknown: 'use' },
  goal: 'target',
  result: 'needed',
  stays: (count: number) => `stays at ${count}`,
  scales: (from: number, to: number) => `scales ${from} → ${to}`,
  rules: {
    none: '',
    tolerance: 'close enough to the target',
    guessed: 'waits for figures of all Pods',
    stabilization: 'follows recent results',
    rate: 'no more in one step',
    min: 'never below minReplicas',
    max: 'never above maxReplicas',
  },
  guessed: (count: number) =>
    count === 1 ? '1 Pod has no figures yet' : `${count} Pods have no figures yet`,
  down: (time: string) => `scales down in ${time}`,
  up: (time: string) => `scales up in ${time}`,
  idle: 'changes nothing',
  problems: {
    new: 'no figures yet',
    'no-request': 'a container has no request',
    'no-metrics': 'it gets no metrics',
    'no-target': 'it can’t find its workload',
    'no-replicas': 'it’s off at 0 replicas',
  },
}
