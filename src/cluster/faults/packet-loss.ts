// Drops a percentage of the packets between two groups of hosts.
import type { Fault } from './shared/fault.ts'
import { integerParameter, percentParameter } from './shared/fault.ts'
import { LINK_TARGETS, ONE_WAY, planLinkFault } from './shared/links.ts'

export const packetLoss: Fault = {
  name: 'packet-loss',
  targets: LINK_TARGETS,
  parameters: {
    percent: percentParameter(20, { en: 'Packet loss, in percent', 'zh-CN': '丢包率（%）' }),
    oneWay: ONE_WAY,
  },
  title: { en: 'Drop packets', 'zh-CN': '丢包' },
  explains: {
    en: 'TCP retransmits lost data, so most messages are only delayed. In this simulation, Raft messages are dropped instead.',
    'zh-CN': 'TCP 会重传丢失的数据，所以大多数消息只会延迟到达。在本模拟中，Raft 消息会直接丢失。',
  },
  labels: {
    done: { en: 'introduced packet loss: …', 'zh-CN': '让 … 的网络丢包' },
    heal: {
      do: { en: 'Stop packet loss: …', 'zh-CN': '结束 … 的丢包' },
      done: { en: 'stopped packet loss: …', 'zh-CN': '结束了 … 的丢包' },
    },
  },
  plan(target, parameters, inventory) {
    const lossPercent = integerParameter(packetLoss, parameters, 'percent')
    // With 100% loss, retransmission never succeeds, so block the link instead.
    return planLinkFault(inventory, target, parameters.oneWay === true, (link) =>
      lossPercent === 100 ? { op: 'block', ...link } : { op: 'lose', ...link, percent: lossPercent },
    )
  },
}
