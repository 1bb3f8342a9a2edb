// Slows every disk write on a host: fsync for an etcd member, and snapshots and image layers for a container
// runtime.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { planHostImpairment } from './shared/impairments.ts'

export const diskSlow: Fault = {
  name: 'disk-slow',
  targets: ['node', 'member'],
  parameters: {
    milliseconds: {
      type: 'integer',
      default: 200,
      minimum: 1,
      maximum: 30000,
      description: {
        en: 'Extra write latency, in milliseconds',
        'zh-CN': '额外写入延迟（毫秒）',
      },
    },
  },
  title: { en: 'Slow the disk', 'zh-CN': '磁盘变慢' },
  explains: {
    en: 'Each write to disk takes longer. An etcd member doesn’t acknowledge an entry until it’s on disk.',
    'zh-CN': '每次写盘都会变慢。etcd 成员要等数据落盘才确认写入。',
  },
  labels: {
    do: { en: 'Slow the disk of …', 'zh-CN': '让 … 的磁盘变慢' },
    done: { en: 'slowed the disk of …', 'zh-CN': '让 … 的磁盘变慢了' },
    heal: {
      do: { en: 'Fix the disk of …', 'zh-CN': '修复 … 的磁盘' },
      done: { en: 'fixed the disk of …', 'zh-CN': '修复了 … 的磁盘' },
    },
  },
  plan: (target, parameters, inventory) =>
    planHostImpairment(
      inventory,
      target,
      ['etcd', 'containerd'],
      'disk-slow',
      integerParameter(diskSlow, parameters, 'milliseconds') * 1_000,
    ),
}
