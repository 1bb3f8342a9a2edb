// Keeps large records in IndexedDB: sessions, their files and imported exercises. Small ones are in `storage.ts`.

import { deleteOldRecords, moveOldRecords, readEntries } from './default-database.ts'
import { ObjectStore } from './object-store.ts'
import { useSettings } from './settings.ts'
import type { Listing } from './storage.ts'
import { isStorageSealed } from './storage.ts'
import { UNREADABLE } from './texts.ts'

const recordStore = new ObjectStore('vitrine', 'records', 'create')

/** The database can't be read, so whether a record exists is unknown. */
export class UnreadableStorageError extends Error {
  constructor() {
    super(UNREADABLE[useSettings.getState().language])
  }
}

/** Undefined deletes the record. */
type Change = readonly [key: string, record: unknown]

const hasSucceeded = (operation: Promise<unknown>): Promise<boolean> =>
  operation.then(
    () => true,
    () => false,
  )

const applyChanges = (changes: readonly Change[]): Promise<boolean> =>
  hasSucceeded(
    recordStore.run('readwrite', (store) => {
      for (const [key, record] of changes) {
        if (record === undefined) store.delete(key)
        else if (!isStorageSealed()) store.put(record, key)
      }
    }),
  )

/** Returns as many of the records under a key or a key's prefix as can be read, as they are stored. */
export async function listReadable(prefix: string): Promise<Listing> {
  const old = await moveOldRecords((key, record) => applyChanges([[key, record]])).catch(() => null)
  const current = await recordStore.run('readonly', (store) => readEntries(store, prefix)).catch(() => null)
  // A write deletes the old record, so one that still exists is the later one.
  const entries = [...(current ?? []), ...(old ?? [])].filter(([key]) => key.startsWith(prefix))
  return { records: new Map(entries), isComplete: old !== null && current !== null }
}

/** Like `listReadable`, but rejects with `UnreadableStorageError` if records may be missing. */
export async function listUnparsed(prefix: string): Promise<ReadonlyMap<string, unknown>> {
  const { records, isComplete } = await listReadable(prefix)
  if (!isComplete) throw new UnreadableStorageError()
  return records
}

/** Resolves with undefined if there is no such record, and rejects with `UnreadableStorageError` if there may be one. */
export async function getUnparsed(key: string): Promise<unknown> {
  const { records, isComplete } = await listReadable(key)
  if (!isComplete && !records.has(key)) throw new UnreadableStorageError()
  return records.get(key)
}

/**
 * Applies all changes or none. Resolves with false if the database is blocked or full.
 * @param changes the records by key, as `toRecord` returns them
 */
export async function changeRecords(changes: Iterable<Change>): Promise<boolean> {
  const list = [...changes]
  const isApplied = await applyChanges(list)
  // Deleting old records must work even if they leave no space to create this database.
  if (!isApplied && list.some(([, record]) => record !== undefined)) return false
  return (await hasSucceeded(deleteOldRecords(list.map(([key]) => key)))) && isApplied
}
