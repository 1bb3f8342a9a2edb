// Releases up to 0.10.0 keep their records in idb-keyval's default database, which every page of the origin may use and
// clear. This moves them out, and never changes a record of another page.

import { promisifyRequest } from 'idb-keyval'
import { getNested, isJsonObject } from '../../simulator/json.ts'
import { ObjectStore } from './object-store.ts'
import { KEY_PREFIX } from './storage.ts'

const defaultStore = new ObjectStore('keyval-store', 'keyval', 'skip')

const FOLDER_PREFIX = 'exercises '

/** The keys of imported folders don't name Vitrine, so only an exercise's index file identifies such a record. */
function isOwnRecord(key: string, record: unknown): boolean {
  if (key.startsWith(KEY_PREFIX)) return true
  const files = getNested(record, 'formatVersion') === undefined ? record : getNested(record, 'files')
  return (
    isJsonObject(files) && Object.keys(files).some((path) => /(?:^|\/)(?:index|structure)\.json$/.test(path))
  )
}

export async function readEntries(store: IDBObjectStore, prefix: string): Promise<[string, unknown][]> {
  const range = IDBKeyRange.bound(prefix, `${prefix}\uffff`)
  const [keys, records] = await Promise.all([
    promisifyRequest(store.getAllKeys(range)),
    promisifyRequest(store.getAll(range)),
  ])
  return keys.map((key, index) => [String(key), records[index]])
}

/** A transaction commits as soon as it has no request left, so this issues requests until `work` is done. */
async function holdTransaction<Result>(store: IDBObjectStore, work: Promise<Result>): Promise<Result> {
  let isDone = false
  const result = work.finally(() => {
    isDone = true
  })
  while (!isDone) await promisifyRequest(store.count(KEY_PREFIX))
  return result
}

/** Resolves with false if there is no space for the record. Never rejects. */
type Copy = (key: string, record: unknown) => Promise<boolean>

/**
 * One transaction spans the read, the copy and the deletion, so no other tab can move or change the record meanwhile.
 * If the page closes before it commits, the record stays and is copied again.
 */
const moveRecord = (key: string, copy: Copy): Promise<boolean | undefined> =>
  defaultStore.run('readwrite', async (store) => {
    const record: unknown = await promisifyRequest(store.get(key))
    if (record === undefined) return true
    if (!(await holdTransaction(store, copy(key, record)))) return false
    store.delete(key)
    return true
  })

/** The keys that couldn't be moved. */
const remainingKeys = new Set<string>()

/**
 * Moves the records one by one, because there may be no space for two copies of all. Returns those that remain, and
 * rejects if the database can't be read. A tab of an earlier release may add records at any time.
 */
export async function moveOldRecords(copy: Copy): Promise<ReadonlyMap<string, unknown>> {
  const entries = await defaultStore.run('readonly', (store) =>
    Promise.all([KEY_PREFIX, FOLDER_PREFIX].map((prefix) => readEntries(store, prefix))),
  )
  const remaining = new Map(entries?.flat().filter(([key, record]) => isOwnRecord(key, record)))
  for (const key of remaining.keys()) {
    if ((await moveRecord(key, copy).catch(() => false)) === false) break
    remaining.delete(key)
    remainingKeys.delete(key)
  }
  for (const key of remaining.keys()) remainingKeys.add(key)
  return remaining
}

/** Deletes the records among `keys` that couldn't be moved. Rejects if that fails. */
export async function deleteOldRecords(keys: readonly string[]): Promise<void> {
  const oldKeys = keys.filter((key) => remainingKeys.has(key))
  if (oldKeys.length === 0) return
  await defaultStore.run('readwrite', (store) => {
    for (const key of oldKeys) store.delete(key)
  })
  for (const key of oldKeys) remainingKeys.delete(key)
}
