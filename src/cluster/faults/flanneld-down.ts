// Stops flanneld on a node. The routes and other entries that it programmed remain in the kernel.
import type { Fault } from './shared/fault.ts'
import { planHostImpairment, withImpairmentSignals } from './shared/impairments.ts'

export const flanneldDown: Fault = {
  name: 'flanneld-down',
  targets: ['node'],
  parameters: {},
  title: { en: 'Stop flanneld', 'zh-CN': '停止 flanneld' },
  explains: {
    en: 'The routes stay in the kernel, so packets still flow. But the node gets no route to a new node, and has none at all after a reboot.',
    'zh-CN':
      '路由还在内核里，数据包照常转发。但这个节点得不到通往新节点的路由；重启之后，原有的路由也会消失。',
  },
  labels: {
    done: { en: 'stopped flanneld on …', 'zh-CN': '停止了 … 上的 flanneld' },
    heal: {
      do: { en: 'Start flanneld on …', 'zh-CN': '启动 … 上的 flanneld' },
      done: { en: 'started flanneld on …', 'zh-CN': '启动了 … 上的 flanneld' },
    },
  },
  plan: (target, _parameters, inventory) =>
    withImpairmentSignals(planHostImpairment(inventory, target, ['cni'], 'flanneld-down')),
}
