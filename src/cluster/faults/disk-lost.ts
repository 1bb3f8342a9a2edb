// Destroys an etcd member's disk. Real etcd refuses to restart such a member, because its peers consider it
// already bootstrapped. Healing the fault simulates an operator who removes and re-adds the member.
import type { Fault } from './shared/fault.ts'
import { findProcess, rejectFault, rejectUnknownProcess } from './shared/fault.ts'

export const diskLost: Fault = {
  name: 'disk-lost',
  targets: ['member'],
  parameters: {},
  title: { en: 'Destroy the disk', 'zh-CN': '磁盘损坏' },
  explains: {
    en: 'The member stops, and all its data is lost. When restored, it rejoins with an empty disk and catches up with the leader before it can vote.',
    'zh-CN': '该成员停止，数据全部丢失。恢复后作为空成员加入，先从 Leader 取得全部数据，之后才有投票权。',
  },
  labels: {
    done: { en: 'destroyed the disk of …', 'zh-CN': '损坏了 … 的磁盘' },
    heal: {
      do: { en: 'Give … an empty disk', 'zh-CN': '给 … 更换空磁盘' },
      done: { en: 'gave … an empty disk', 'zh-CN': '给 … 更换了空磁盘' },
    },
  },
  plan(target, _parameters, inventory) {
    const process = findProcess(inventory, target)
    if (process === undefined) return rejectUnknownProcess(inventory, target)
    const members = inventory.processes.filter(({ kind }) => kind === 'etcd')
    if (!members.some(({ id }) => id === target))
      return rejectFault(`${target} isn’t an etcd member`, `${target} 不是 etcd 成员`)
    if (members.length < 3)
      return rejectFault(
        `${target} is the only member, so losing its disk would destroy all cluster data`,
        `${target} 是唯一的成员，磁盘损坏后集群数据将永久丢失`,
      )
    const remainingDisks = members.filter(
      ({ id }) => id !== target && inventory.hasLostDisk?.(id) !== true,
    ).length
    const quorum = Math.floor(members.length / 2) + 1
    if (remainingDisks < quorum)
      return rejectFault(
        'without this disk, etcd would lose quorum and could lose committed data',
        '再失去这块磁盘，etcd 就会失去多数派，已提交的数据可能丢失',
      )
    return {
      ok: true,
      primitives: [
        { op: 'crash', process, reason: 'disk lost' },
        { op: 'lose-disk', process },
      ],
      heal: [{ op: 'start', process }],
    }
  },
}
