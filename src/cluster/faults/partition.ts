// Partitions the network between two groups of hosts, in one or both directions.
import type { Fault } from './shared/fault.ts'
import { LINK_TARGETS, ONE_WAY, planLinkFault } from './shared/links.ts'

export const partition: Fault = {
  name: 'partition',
  targets: LINK_TARGETS,
  parameters: {
    oneWay: ONE_WAY,
  },
  title: { en: 'Cut the network', 'zh-CN': '切断网络' },
  explains: {
    en: 'Messages across the partition are lost, but the machines keep running. In this simulation, TCP connections time out after 45 seconds.',
    'zh-CN': '跨越分区的消息都会丢失，但各台机器仍在运行。在本模拟中，TCP 连接 45 秒后超时。',
  },
  labels: {
    do: { en: 'Disconnect …', 'zh-CN': '切断 … 的网络' },
    done: { en: 'disconnected …', 'zh-CN': '切断了 … 的网络' },
    heal: {
      do: { en: 'Reconnect …', 'zh-CN': '重新连接 …' },
      done: { en: 'reconnected …', 'zh-CN': '重新连接了 …' },
    },
  },
  plan: (target, parameters, inventory) =>
    planLinkFault(inventory, target, parameters.oneWay === true, (link) => ({ op: 'block', ...link })),
}
