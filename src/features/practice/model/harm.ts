// Finds the harm that commands have done to others: deleted objects, lost data, and stopped programs.

import type { KubeObject } from '../../../cluster/api/objects.ts'
import { PROVISIONED_BY } from '../../../cluster/api/volumes/objects.ts'
import type { StorageEvent } from '../../../session/projections/newest-writes.ts'
import type { Table } from '../../../session/projections/tables.ts'
import type { Harm } from '../../../session/protocol/exercise-view.ts'

/** By their keys in etcd. */
export type MadeObjects = ReadonlyMap<string, KubeObject>

/** They come and go by themselves. */
const PASSING = new Set([
  'Event',
  'Lease',
  'Endpoints',
  'EndpointSlice',
  'Node',
  'CSINode',
  'IPAddress',
  'VolumeAttachment',
])

/** Leaves out objects that controllers created, because controllers recreate them. */
export function objectsMadeByPeople(writes: Table<StorageEvent>): MadeObjects {
  const found = new Map<string, KubeObject>()
  for (const [key, { op, object }] of writes.entries()) {
    // The apiserver also stores ranges of addresses, which are no objects.
    const one = object as Partial<KubeObject> | null
    if (op === 'delete' || one?.metadata === undefined) continue
    const { kind = '', metadata } = one
    // A volume that was provisioned belongs to its claim.
    const isMade =
      (metadata.ownerReferences ?? []).length > 0 || metadata.annotations?.[PROVISIONED_BY] !== undefined
    if (!PASSING.has(kind) && !isMade) found.set(key, one as KubeObject)
  }
  return found
}

export function harmSince(before: MadeObjects, writes: Table<StorageEvent>): readonly Harm[] {
  const now = objectsMadeByPeople(writes)
  return [...before].flatMap(([key, old]) => {
    const how = howChanged(old, now.get(key))
    const { name, namespace = '' } = old.metadata
    return how === null ? [] : [{ kind: old.kind, name, namespace, how }]
  })
}

function howChanged(old: KubeObject, now: KubeObject | undefined): Harm['how'] | null {
  if (now === undefined) return 'gone'
  if (old.kind === 'PersistentVolumeClaim' && old.metadata.uid !== now.metadata.uid) return 'emptied'
  return copiesOf(old) > 0 && copiesOf(now) === 0 ? 'stopped' : null
}

/** The number of Pods that a workload asks for. */
function copiesOf(workload: KubeObject): number {
  const { spec } = workload as { readonly spec?: Readonly<Record<string, unknown>> }
  const { replicas, parallelism, suspend } = spec ?? {}
  if (suspend === true) return 0
  return Number(replicas ?? parallelism ?? 0)
}
