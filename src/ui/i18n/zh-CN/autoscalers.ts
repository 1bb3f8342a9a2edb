// Messages that explain how a HorizontalPodAutoscaler calculates its replica count.

import type { autoscalers as english } from '../en/autoscalers.ts'
import type { Texts } from '../texts.ts'

export const autoscalers: Texts<typeof english> = {
  range: (min, max) => `最少 ${min} · 最多 ${max}`,
  replicas: '副本数',
  utilization: { cpu: 'CPU 利用率', memory: '内存利用率', unknown: '指标' },
  usage: { cpu: 'CPU 用量', memory: '内存用量' },
  target: '目标值',
  result: '期望副本数',
  stays: (count) => `保持 ${count} 个`,
  scales: (from, to) => `${to > from ? '扩容' : '缩容'} ${from} → ${to}`,
  rules: {
    none: '',
    tolerance: '在容差内',
    estimated: '部分指标缺失',
    stabilization: '稳定窗口内',
    rate: '受伸缩策略限制',
    min: '不能少于 minReplicas',
    max: '不能超过 maxReplicas',
  },
  missingMetrics: (count) => `${count} 个 Pod 暂无指标`,
  down: (time) => `${time} 后缩容`,
  up: (time) => `${time} 后扩容`,
  idle: '不做调整',
  problems: {
    new: '暂无指标',
    'no-request': '容器缺少资源请求',
    'no-metrics': '指标不可用',
    'no-target': '找不到伸缩目标',
    'no-replicas': '副本数为 0，伸缩已停用',
  },
}
