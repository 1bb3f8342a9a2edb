// The formula of a HorizontalPodAutoscaler.

import type { autoscalers as english } from '../en/autoscalers.ts'
import type { Texts } from '../texts.ts'

export const autoscalers: Texts<typeof english> = {
  range: (min, max) => `最少 ${min} · 最多 ${max}`,
  replicas: '副本数',
  use: { cpu: 'CPU 用量', memory: '内存用量', unknown: '用量' },
  goal: '目标值',
  result: '需要',
  stays: (count) => `保持 ${count} 个`,
  scales: (from, to) => `${to > from ? '扩容' : '缩容'} ${from} → ${to}`,
  rules: {
    none: '',
    tolerance: '和目标值相差不大',
    guessed: '等所有 Pod 都有指标',
    stabilization: '参考最近几次的结果',
    rate: '一次只能调整这么多',
    min: '不能少于 minReplicas',
    max: '不能超过 maxReplicas',
  },
  guessed: (count) => `${count} 个 Pod 还没有指标`,
  down: (time) => `再过 ${time} 才缩容`,
  up: (time) => `再过 ${time} 才扩容`,
  idle: '不做调整',
  problems: {
    new: '还没有指标',
    'no-request': '有容器没写资源请求',
    'no-metrics': '取不到指标',
    'no-target': '找不到要扩缩的对象',
    'no-replicas': '副本数为 0，不再扩缩',
  },
}
