// A process is killed and stays down until it is restored.
import type { Fault } from './shared/fault.ts'
import { findProcess, rejectUnknownProcess } from './shared/fault.ts'

export const processDown: Fault = {
  name: 'process-down',
  targets: ['process', 'member'],
  parameters: {},
  title: { en: 'Stop (no restart)', 'zh-CN': '停止，不再重启' },
  explains: {
    en: 'The process dies, and nothing restarts it. Its machine closes the connections, so its peers notice at once.',
    'zh-CN': '进程停止且不再重启。主机会关闭该进程的连接，所以对端能立即发现。',
  },
  labels: {
    action: { en: 'Stop', 'zh-CN': '停止' },
    do: { en: 'Stop …', 'zh-CN': '停止 …' },
    done: { en: 'stopped …', 'zh-CN': '停止了 …' },
    heal: {
      do: { en: 'Start … again', 'zh-CN': '重新启动 …' },
      done: { en: 'started … again', 'zh-CN': '重新启动了 …' },
    },
  },
  plan(target, _parameters, inventory) {
    const process = findProcess(inventory, target)
    if (process === undefined) return rejectUnknownProcess(inventory, target)
    return {
      ok: true,
      primitives: [{ op: 'crash', process, reason: 'killed' }],
      heal: [{ op: 'start', process }],
    }
  },
}
