// A process crashes, and its supervisor (systemd, or the kubelet for static Pods) starts it again.
import type { Fault } from './shared/fault.ts'
import { findProcess, integerParameter, rejectUnknownProcess } from './shared/fault.ts'

export const processCrash: Fault = {
  name: 'process-crash',
  targets: ['process', 'member'],
  parameters: {
    restartSeconds: {
      type: 'integer',
      default: 2,
      minimum: 0,
      maximum: 600,
      description: { en: 'Restart delay, in seconds', 'zh-CN': '重启延迟（秒）' },
    },
  },
  title: { en: 'Crash (auto-restart)', 'zh-CN': '崩溃（会自动重启）' },
  explains: {
    en: 'The process dies, and its supervisor restarts it a little later. Only data on disk survives.',
    'zh-CN': '进程崩溃，稍后由 systemd 或 kubelet 重启。只有写入磁盘的内容得以保留。',
  },
  labels: {
    done: { en: 'crashed …', 'zh-CN': '让 … 崩溃了' },
  },
  plan(target, parameters, inventory) {
    const process = findProcess(inventory, target)
    if (process === undefined) return rejectUnknownProcess(inventory, target)
    const restartAfterMicros = integerParameter(processCrash, parameters, 'restartSeconds') * 1_000_000
    return {
      ok: true,
      primitives: [{ op: 'crash', process, reason: 'crashed', restartAfterMicros }],
      heal: [],
    }
  },
}
