// Overloads the apiserver, so that API Priority and Fairness rejects requests.
import type { Fault } from './shared/fault.ts'
import { integerParameter, percentParameter, resolveProcessTarget } from './shared/fault.ts'
import { planImpairment } from './shared/impairments.ts'

export const apiserverOverload: Fault = {
  name: 'apiserver-overload',
  targets: ['process'],
  kinds: ['kube-apiserver'],
  parameters: {
    percent: percentParameter(80, {
      en: 'Rejected requests, in percent',
      'zh-CN': '被拒绝请求的比例（%）',
    }),
  },
  title: { en: 'Overload kube-apiserver (429)', 'zh-CN': 'kube-apiserver 过载（429）' },
  explains: {
    en: 'API Priority and Fairness rejects requests with 429 and Retry-After. Leases and node status updates have separate priority levels.',
    'zh-CN':
      '优先级与公平性（APF）以 429 和 Retry-After 拒绝请求。Lease 和 kubelet 的节点上报有专用的席位，不受影响。',
  },
  labels: {
    done: { en: 'overloaded …', 'zh-CN': '让 … 过载了' },
    heal: {
      do: { en: 'Stop overloading …', 'zh-CN': '解除 … 的过载' },
      done: { en: 'stopped overloading …', 'zh-CN': '解除了 … 的过载' },
    },
  },
  plan(target, parameters, inventory) {
    const lookup = resolveProcessTarget(apiserverOverload, inventory, target)
    if (!lookup.ok) return lookup
    return planImpairment(
      [lookup.process],
      'overload',
      integerParameter(apiserverOverload, parameters, 'percent'),
    )
  },
}
