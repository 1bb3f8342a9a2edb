// A process stops doing anything, as under SIGSTOP or a long garbage collection; its connections stay open.
import type { Fault } from './shared/fault.ts'
import { findProcess, rejectUnknownProcess } from './shared/fault.ts'

export const processFrozen: Fault = {
  name: 'process-frozen',
  targets: ['process', 'member'],
  parameters: {},
  title: { en: 'Freeze', 'zh-CN': '冻结' },
  explains: {
    en: 'The process hangs with its connections open. Everything that arrives waits until it’s unfrozen.',
    'zh-CN': '进程无响应，但连接不会断开。收到的消息会排队，直到进程恢复。',
  },
  labels: {
    done: { en: 'froze …', 'zh-CN': '冻结了 …' },
    heal: {
      do: { en: 'Unfreeze …', 'zh-CN': '恢复 … 的运行' },
      done: { en: 'unfroze …', 'zh-CN': '恢复了 … 的运行' },
    },
  },
  plan(target, _parameters, inventory) {
    const process = findProcess(inventory, target)
    if (process === undefined) return rejectUnknownProcess(inventory, target)
    return { ok: true, primitives: [{ op: 'freeze', process }], heal: [{ op: 'thaw', process }] }
  },
}
