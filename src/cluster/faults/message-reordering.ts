// Raft messages between two groups of hosts overtake each other.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { ONE_WAY, onPeerLink } from './shared/sides.ts'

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
    en: 'Each Raft message takes its own time, so later ones can overtake earlier ones. TCP keeps every other protocol in order.',
    'zh-CN': '每条 Raft 消息的延迟各不相同，后发的可能先到。其他协议都由 TCP 保证顺序。',
  },
  wording: {
    did: { en: 'made the network mix up the order of messages: …', 'zh-CN': '让 … 的网络打乱消息顺序' },
    heal: {
      do: { en: 'End the mixed-up messages: …', 'zh-CN': '结束 … 的消息乱序' },
      did: { en: 'ended the mixed-up messages: …', 'zh-CN': '结束了 … 的消息乱序' },
    },
  },
  plan(target, parameters, machines) {
    const spreadMicros = integerParameter(messageReordering, parameters, 'milliseconds') * 1_000
    return onPeerLink(machines, target, parameters.oneWay === true, (link) => ({
      op: 'reorder',
      ...link,
      spreadMicros,
    }))
  },
}
