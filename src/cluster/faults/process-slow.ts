// Starves a process of CPU, so that each message and timer takes longer and the rest queue up.
import type { Fault } from './shared/fault.ts'
import { findProcess, integerParameter, rejectUnknownProcess } from './shared/fault.ts'
import { planImpairment } from './shared/impairments.ts'

export const processSlow: Fault = {
  name: 'process-slow',
  targets: ['process', 'member'],
  parameters: {
    milliseconds: {
      type: 'integer',
      default: 50,
      minimum: 1,
      maximum: 10000,
      description: {
        en: 'Time for each message and timer, in milliseconds',
        'zh-CN': '处理每条消息或每个定时器的时间（毫秒）',
      },
    },
  },
  title: { en: 'Slow the process', 'zh-CN': '进程变慢' },
  explains: {
    en: 'The process handles messages slowly, one at a time, so they queue up.',
    'zh-CN': '进程逐条处理消息且速度缓慢，导致消息积压。',
  },
  labels: {
    done: { en: 'slowed … down', 'zh-CN': '让 … 变慢了' },
    heal: {
      do: { en: 'Speed … up again', 'zh-CN': '恢复 … 的速度' },
      done: { en: 'sped … up again', 'zh-CN': '恢复了 … 的速度' },
    },
  },
  plan(target, parameters, inventory) {
    const process = findProcess(inventory, target)
    if (process === undefined) return rejectUnknownProcess(inventory, target)
    return planImpairment(
      [process],
      'slow',
      integerParameter(processSlow, parameters, 'milliseconds') * 1_000,
    )
  },
}
