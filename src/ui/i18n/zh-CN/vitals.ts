// What a Pod on the Map shows of its containers: their use of CPU and memory, and their probes.

import type { vitals as english } from '../en/vitals.ts'
import type { Texts } from '../texts.ts'

export const vitals: Texts<typeof english> = {
  resources: { cpu: 'CPU', memory: '内存' },
  request: '请求',
  limit: '限制',
  noRequest: '未设请求',
  noLimit: '未设限制',
  throttled: '被限流',
  killed: (exitCode) => `被杀：${exitCode}`,
  answersIn: (seconds) => `每页 ${seconds} 秒`,
  restarts: (count) => `↻ 重启 ${count} 次`,
  nodeMemory: (used, capacity) => `内存 ${used} / ${capacity}`,
}
