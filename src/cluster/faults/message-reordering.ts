// Reorders the Raft messages between two groups of hosts.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { ONE_WAY, planRaftLinkFault } from './shared/links.ts'

export const messageReordering: Fault = {
  name: 'message-reordering',
  targets: ['link', 'member'],
  parameters: {
    milliseconds: {
      type: 'integer',
      default: 50,
      minimum: 1,
      maximum: 5000,
      description: { en: 'Longest delay, in milliseconds', 'zh-CN': '最长延迟（毫秒）' },
    },
    oneWay: ONE_WAY,
  },
  title: { en: 'Reorder Raft messages', 'zh-CN': '打乱 Raft 消息顺序' },
  explains: {
    en: 'Each Raft message gets a random delay, so later ones can overtake earlier ones. TCP keeps other traffic in order.',
    'zh-CN': '每条 Raft 消息的延迟各不相同，后发的可能先到。其他流量由 TCP 保证顺序。',
  },
  labels: {
    done: { en: 'started reordering messages: …', 'zh-CN': '让 … 的网络打乱消息顺序' },
    heal: {
      do: { en: 'Stop reordering messages: …', 'zh-CN': '结束 … 的消息乱序' },
      done: { en: 'stopped reordering messages: …', 'zh-CN': '结束了 … 的消息乱序' },
    },
  },
  plan(target, parameters, inventory) {
    const spreadMicros = integerParameter(messageReordering, parameters, 'milliseconds') * 1_000
    return planRaftLinkFault(inventory, target, parameters.oneWay === true, (link) => ({
      op: 'reorder',
      ...link,
      spreadMicros,
    }))
  },
}
