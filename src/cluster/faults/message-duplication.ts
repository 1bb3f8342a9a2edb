// Duplicates a percentage of the Raft messages between two groups of hosts.
import type { Fault } from './shared/fault.ts'
import { integerParameter, percentParameter } from './shared/fault.ts'
import { ONE_WAY, planRaftLinkFault } from './shared/links.ts'

export const messageDuplication: Fault = {
  name: 'message-duplication',
  targets: ['link', 'member'],
  parameters: {
    percent: percentParameter(50, { en: 'Duplicated messages, in percent', 'zh-CN': '重复比例（%）' }),
    oneWay: ONE_WAY,
  },
  title: { en: 'Duplicate Raft messages', 'zh-CN': '重复 Raft 消息' },
  explains: {
    en: 'Raft has to cope with messages that arrive twice. Other traffic is unaffected, because TCP discards duplicates.',
    'zh-CN': 'Raft 必须能承受重复到达的消息。其他流量由 TCP 保证不会重复。',
  },
  labels: {
    done: { en: 'started duplicating messages: …', 'zh-CN': '让 … 的网络重复发送消息' },
    heal: {
      do: { en: 'Stop duplicating messages: …', 'zh-CN': '结束 … 的消息重复' },
      done: { en: 'stopped duplicating messages: …', 'zh-CN': '结束了 … 的消息重复' },
    },
  },
  plan(target, parameters, inventory) {
    const duplicatePercent = integerParameter(messageDuplication, parameters, 'percent')
    return planRaftLinkFault(inventory, target, parameters.oneWay === true, (link) => ({
      op: 'duplicate',
      ...link,
      percent: duplicatePercent,
    }))
  },
}
