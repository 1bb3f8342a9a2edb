// Sets `net.bridge.bridge-nf-call-iptables` to 0 on a node, so that bridged packets bypass netfilter.
import type { Fault } from './shared/fault.ts'
import { planHostImpairment, withImpairmentSignals } from './shared/impairments.ts'

export const brNetfilterOff: Fault = {
  name: 'br-netfilter-off',
  targets: ['node'],
  parameters: {},
  title: { en: 'Turn off br_netfilter', 'zh-CN': '关闭 br_netfilter' },
  explains: {
    en: 'Packets between Pods on this node bypass conntrack. A Pod’s request to a Service fails if the rules pick a Pod on the same node.',
    'zh-CN':
      '这个节点上 Pod 之间的数据包不再经过 conntrack。Pod 访问 Service 时，只要选中同一节点上的 Pod，请求就会失败。',
  },
  labels: {
    done: { en: 'turned off br_netfilter on …', 'zh-CN': '关闭了 … 的 br_netfilter' },
    heal: {
      do: { en: 'Turn on br_netfilter on …', 'zh-CN': '打开 … 的 br_netfilter' },
      done: { en: 'turned on br_netfilter on …', 'zh-CN': '打开了 … 的 br_netfilter' },
    },
  },
  // The simulated containerd holds the node's kernel settings (see `syncBridgeImpairment`). It needs the
  // signal because it writes the sysctl only when the fault starts or ends.
  plan: (target, _parameters, inventory) =>
    withImpairmentSignals(planHostImpairment(inventory, target, ['containerd'], 'br-netfilter-off')),
}
