// Skews a host's wall clock. This only affects timestamps, because durations use a monotonic clock.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { ALL_PROCESS_KINDS, planHostImpairment } from './shared/impairments.ts'

export const clockSkew: Fault = {
  name: 'clock-skew',
  targets: ['host', 'node', 'member'],
  parameters: {
    seconds: {
      type: 'integer',
      default: -120,
      minimum: -86400,
      maximum: 86400,
      description: {
        en: 'Clock offset, in seconds (negative if behind)',
        'zh-CN': '偏移量（秒），负数表示滞后',
      },
    },
  },
  title: { en: 'Skew the clock', 'zh-CN': '时钟偏移' },
  explains: {
    en: 'Every timestamp that this machine writes is wrong. If a node’s clock jumps back, it looks as if the node had stopped renewing its Lease.',
    'zh-CN': '这台机器生成的时间戳都有偏差。节点的时钟回拨后，看起来就像不再续租。',
  },
  labels: {
    done: { en: 'skewed the clock on …', 'zh-CN': '让 … 的时钟发生偏移' },
    heal: {
      do: { en: 'Fix the clock on …', 'zh-CN': '校准 … 的时钟' },
      done: { en: 'fixed the clock on …', 'zh-CN': '校准了 … 的时钟' },
    },
  },
  plan: (target, parameters, inventory) =>
    planHostImpairment(
      inventory,
      target,
      ALL_PROCESS_KINDS,
      'clock-skew',
      integerParameter(clockSkew, parameters, 'seconds') * 1_000_000,
    ),
}
