// Delays messages between two groups of hosts, in one or both directions.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { LINK_TARGETS, ONE_WAY, planLinkFault } from './shared/links.ts'

export const latency: Fault = {
  name: 'latency',
  targets: LINK_TARGETS,
  parameters: {
    milliseconds: {
      type: 'integer',
      default: 200,
      minimum: 1,
      maximum: 60000,
      description: { en: 'Extra delay, in milliseconds', 'zh-CN': '额外延迟（毫秒）' },
    },
    oneWay: ONE_WAY,
  },
  title: { en: 'Slow the network', 'zh-CN': '网络变慢' },
  explains: {
    en: 'Every message between the two sides takes longer.',
    'zh-CN': '两端之间的所有消息都会延迟到达。',
  },
  labels: {
    done: { en: 'added network latency: …', 'zh-CN': '让 … 的网络变慢' },
    heal: {
      do: { en: 'Remove the latency: …', 'zh-CN': '移除 … 的延迟' },
      done: { en: 'removed the latency: …', 'zh-CN': '移除了 … 的延迟' },
    },
  },
  plan(target, parameters, inventory) {
    const extraMicros = integerParameter(latency, parameters, 'milliseconds') * 1_000
    return planLinkFault(inventory, target, parameters.oneWay === true, (link) => ({
      op: 'delay',
      ...link,
      extraMicros,
    }))
  },
}
