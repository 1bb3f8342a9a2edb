// Resets all connections between two groups of hosts, like a firewall that lost its connection state.
import type { Fault } from './shared/fault.ts'
import { LINK_TARGETS, resolveLinkSides } from './shared/links.ts'

export const connectionsCut: Fault = {
  name: 'connections-cut',
  targets: LINK_TARGETS,
  parameters: {},
  title: { en: 'Reset connections', 'zh-CN': '重置连接' },
  explains: {
    en: 'Both ends get a TCP reset, and all data in flight is lost. They can reconnect at once.',
    'zh-CN': '两端都会收到 TCP RST，传输中的数据全部丢失。随后可以立即重新建立连接。',
  },
  labels: {
    done: { en: 'reset the connections of …', 'zh-CN': '重置了 … 的连接' },
  },
  plan(target, _parameters, inventory) {
    const lookup = resolveLinkSides(inventory, target)
    if (!lookup.ok) return lookup
    return { ok: true, primitives: [{ op: 'cut', ...lookup.sides }], heal: [] }
  },
}
