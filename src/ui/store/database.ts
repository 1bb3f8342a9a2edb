// Keeps large records in IndexedDB: sessions, their files and imported exercises. Small ones are in `storage.ts`.

import { createStore, promisifyRequest } from 'idb-keyval'
import { isStorageSealed } from './storage.ts'

/** These are the library's default names, so other sites on the same origin may use this store too. */
const withStore = createStore('keyval-store', 'keyval')

/** Returns the records under a key or a key's prefix as they are stored, or none if the database is blocked. */
export async function listUnparsed(prefix: string): Promise<ReadonlyMap<string, unknown>> {
  try {
    return await withStore('readonly', async (store) => {
      const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`)
      const [keys, records] = await Promise.all([
        promisifyRequest(store.getAllKeys(range)),
        promisifyRequest(store.getAll(range)),
      ])
      return new Map(keys.map((key, index) => [String(key), records[index]]))
    })
  } catch {
    return new Map()
  }
}

export const getUnparsed = async (key: string): Promise<unknown> => (await listUnparsed(key)).get(key)

/**
 * Applies all changes or none. Resolves with false if the database is blocked or full.
 * @param changes the records by key, as `toRecord` returns them. Undefined deletes one.
 */
export async function changeRecords(
  changes: Iterable<readonly [key: string, record: unknown]>,
): Promise<boolean> {
  try {
    await withStore('readwrite', (store) => {
      for (const [key, record] of changes) {
        if (record === undefined) store.delete(key)
        else if (!isStorageSealed()) store.put(record, key)
      }
      return promisifyRequest(store.transaction)
    })
  } catch {
    return false
  }
  return true
}
