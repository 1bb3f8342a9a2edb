// The apiserver has more requests than it may work on: priority and fairness turns requests away.
import type { Fault } from './shared/fault.ts'
import { findProcessFor, integerParameter, percent } from './shared/fault.ts'
import { impairing } from './shared/impairments.ts'

export const apiserverOverload: Fault = {
  name: 'apiserver-overload',
  targets: ['process'],
  kinds: ['kube-apiserver'],
  parameters: {
    percent: percent(80, { en: 'Share of requests rejected, in percent', 'zh-CN': '被拒绝请求的比例（%）' }),
  },
  title: { en: 'Overload kube-apiserver (429)', 'zh-CN': 'kube-apiserver 过载（429）' },
  explains: {
    en: 'Its priority and fairness queues reject requests with 429 and Retry-After. Leases and the reports of kubelets have seats of their own.',
    'zh-CN':
      '优先级与公平性（APF）以 429 和 Retry-After 拒绝请求。Lease 和 kubelet 的节点上报有专用的席位，不受影响。',
  },
  wording: {
    did: { en: 'overloaded …', 'zh-CN': '让 … 过载了' },
    heal: {
      do: { en: 'Take the load off …', 'zh-CN': '卸下 … 的负载' },
      did: { en: 'took the load off …', 'zh-CN': '卸下了 … 的负载' },
    },
  },
  plan(target, parameters, machines) {
    const found = findProcessFor(apiserverOverload, machines, target)
    if (!found.ok) return found
    return impairing([found.process], 'overload', integerParameter(apiserverOverload, parameters, 'percent'))
  },
}
