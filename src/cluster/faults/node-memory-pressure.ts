// Simulates a program outside any Pod that consumes a node's memory for the duration of the fault.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { planHostImpairment } from './shared/impairments.ts'

export const nodeMemoryPressure: Fault = {
  name: 'node-memory-pressure',
  targets: ['node'],
  parameters: {
    availableMebibytes: {
      type: 'integer',
      default: 50,
      minimum: 0,
      maximum: 99,
      description: { en: 'Available memory, in MiB', 'zh-CN': '剩余内存（MiB）' },
    },
  },
  title: { en: 'Exhaust memory', 'zh-CN': '内存压力' },
  explains: {
    en: 'The kubelet reports MemoryPressure, so the node is tainted. It evicts Pods one at a time to reclaim memory.',
    'zh-CN': 'kubelet 发现可用内存不足：上报 MemoryPressure，节点随之带上污点，Pod 被逐个驱逐。',
  },
  labels: {
    done: { en: 'exhausted memory on …', 'zh-CN': '耗尽了 … 的内存' },
    heal: {
      do: { en: 'Free memory on …', 'zh-CN': '释放 … 的内存' },
      done: { en: 'freed memory on …', 'zh-CN': '释放了 … 的内存' },
    },
  },
  plan: (target, parameters, inventory) =>
    planHostImpairment(
      inventory,
      target,
      ['kubelet'],
      'memory-available',
      integerParameter(nodeMemoryPressure, parameters, 'availableMebibytes'),
    ),
}
