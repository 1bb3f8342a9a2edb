// A host loses power: its processes die at once and its peers are not notified.
import type { Fault } from './shared/fault.ts'
import { findHost, rejectUnknownHost } from './shared/fault.ts'

export const hostDown: Fault = {
  name: 'host-down',
  targets: ['host', 'node', 'member'],
  parameters: {},
  title: { en: 'Cut the power', 'zh-CN': '断电' },
  explains: {
    en: 'Everything on the machine stops at once, without a graceful shutdown. Other components only notice when its heartbeats stop.',
    'zh-CN': '机器上的所有进程立即停止，不会优雅终止。其他组件要等心跳中断才会发现。',
  },
  labels: {
    action: { en: 'Cut the power', 'zh-CN': '切断电源' },
    do: { en: 'Cut the power to …', 'zh-CN': '切断 … 的电源' },
    done: { en: 'cut the power to …', 'zh-CN': '切断了 … 的电源' },
    heal: {
      do: { en: 'Turn … back on', 'zh-CN': '恢复 … 的供电' },
      done: { en: 'turned … back on', 'zh-CN': '恢复了 … 的供电' },
    },
  },
  plan(target, _parameters, inventory) {
    const host = findHost(inventory, target)
    if (host === undefined) return rejectUnknownHost(inventory, target)
    return { ok: true, primitives: [{ op: 'power-off', host }], heal: [{ op: 'power-on', host }] }
  },
}
