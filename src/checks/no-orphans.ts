// Checks that, in a settled cluster, every object with owner references has at least one owner that still
// exists.
import type { Check, ViolationMessages } from './check.ts'
import type { RecordedStore } from './recorded-store.ts'

function findOrphans(recorded: RecordedStore): ViolationMessages {
  const uids = new Set<string>()
  for (const { object } of recorded.all()) {
    // The apiserver's internal entries have no metadata.
    const uid = (object as Partial<typeof object>).metadata?.uid
    if (uid !== undefined) uids.add(uid)
  }
  const violations: string[] = []
  for (const { key, object } of recorded.all()) {
    const owners = (object as Partial<typeof object>).metadata?.ownerReferences ?? []
    if (owners.length === 0 || owners.some(({ uid }) => uids.has(uid))) continue
    violations.push(
      `${key} outlives its owner, ${owners.map(({ kind, name }) => `${kind} ${name}`).join(' and ')}`,
    )
  }
  return violations
}

export const noOrphans: Check = {
  name: 'no-orphans',
  title: { en: 'No dependent outlives its owners', 'zh-CN': '不残留孤儿对象' },
  description: {
    en: 'Once the cluster has settled, the garbage collector has deleted every object whose owners no longer exist.',
    'zh-CN': '集群稳定后，属主均不存在的对象都已由垃圾回收器删除。',
  },
  requiresSettledCluster: true,
  start: (recorded) => ({ onSettled: () => findOrphans(recorded) }),
}
