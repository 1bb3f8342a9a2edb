// Tracks the latest write to each etcd key. This provides the state of every object at the cursor, however
// long ago it was written.
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { Table } from './tables.ts'
import type { View } from './view.ts'

export type StorageEvent = RecordedEvent & { readonly type: 'storage' }

export const newestWrites: View<Table<StorageEvent>> = { initial: Table.of(), reduce: reduceWrite }

function reduceWrite(writes: Table<StorageEvent>, event: TraceEvent): Table<StorageEvent> {
  // A restore reports every key again, possibly with a lower revision.
  if (event.type === 'restored') return newestWrites.initial
  if (isMessage(event) || event.type !== 'storage' || !('revision' in event)) return writes
  // Ignore duplicates, because the other etcd members report the same write later.
  return event.revision > (writes.get(event.key)?.revision ?? 0) ? writes.put(event.key, event) : writes
}
