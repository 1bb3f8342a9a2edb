// Blocks the VXLAN port to and from a node, as a firewall or a cloud security group might.
import type { Fault } from './shared/fault.ts'
import { planHostImpairment } from './shared/impairments.ts'

export const vxlanBlocked: Fault = {
  name: 'vxlan-blocked',
  targets: ['node'],
  parameters: {},
  title: { en: 'Block the VXLAN port', 'zh-CN': '屏蔽 VXLAN 端口' },
  explains: {
    en: 'A firewall drops UDP 8472 to and from this node. Its Pods still reach each other, but no Pod on another node. The node stays Ready.',
    'zh-CN':
      '防火墙屏蔽这个节点的 UDP 8472 端口。节点上的 Pod 之间还能互通，但连不上其他节点的 Pod。节点仍是 Ready。',
  },
  labels: {
    done: { en: 'blocked the VXLAN port on …', 'zh-CN': '屏蔽了 … 的 VXLAN 端口' },
    heal: {
      do: { en: 'Open the VXLAN port on …', 'zh-CN': '放行 … 的 VXLAN 端口' },
      done: { en: 'opened the VXLAN port on …', 'zh-CN': '放行了 … 的 VXLAN 端口' },
    },
  },
  plan: (target, _parameters, inventory) => planHostImpairment(inventory, target, ['cni'], 'vxlan-blocked'),
}
