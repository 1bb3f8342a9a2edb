// Writes all saved work to one file, and merges such a file into this browser's. Unlike a link or an export, a backup
// is for its owner, so it keeps the passwords in typed commands.

import { fromBase64Url, toBase64Url } from '../../../session/shared/records/base64url.ts'
import { parseRecord, readRecord, toRecord } from '../../../session/shared/records/record-format.ts'
import { getNested } from '../../../simulator/json.ts'
import { PROGRESS_KEY, progressFormat } from '../../../ui/course/learning-path/progress-format.ts'
import { syncProgress } from '../../../ui/course/learning-path/progress-store.ts'
import { changeRecords } from '../../../ui/store/database.ts'
import { useUnsavedKeys, writeStored } from '../../../ui/store/storage.ts'
import { listUnconfirmedChanges, waitForWrites } from '../autosave/session-writer.ts'
import { backupFormat } from './backup-format.ts'
import type { Collection } from './collections.ts'
import { COLLECTIONS, listRecords } from './collections.ts'

/** No file has a path with a null character, so this key can't be mistaken for one. */
const BYTES_KEY = '\0base64url'

const encodeBytes = (_key: string, value: unknown): unknown =>
  value instanceof Uint8Array ? { [BYTES_KEY]: toBase64Url(value) } : value

function decodeBytes(_key: string, value: unknown): unknown {
  const encoded = getNested(value, BYTES_KEY)
  return typeof encoded === 'string' ? fromBase64Url(encoded) : value
}

/** Includes the sessions and the progress that storage has refused, because a backup is then their only copy. */
export async function createBackup(): Promise<string> {
  await waitForWrites()
  const unconfirmed = listUnconfirmedChanges()
  const records: (readonly [string, unknown])[] = []
  for (const collection of COLLECTIONS) records.push(...(await listRecords(collection)))
  records.push(...unconfirmed)
  if (useUnsavedKeys.getState()[PROGRESS_KEY] === 'unavailable')
    records.push([PROGRESS_KEY, toRecord(progressFormat, syncProgress())])
  return JSON.stringify(
    { vitrineBackup: toRecord(backupFormat, { records: Object.fromEntries(records) }) },
    encodeBytes,
  )
}

/** With `partial`, some records are damaged or there is no space for them. With `newer`, nothing has changed. */
export type BackupOutcome = 'restored' | 'partial' | 'newer' | 'invalid'

function parseBackup(text: string) {
  try {
    return parseRecord(backupFormat, getNested(JSON.parse(text, decodeBytes), 'vitrineBackup'))
  } catch {
    return null
  }
}

/** @param localRecords the collection's records, to which the stored one is added */
async function storeImported(
  collection: Collection,
  key: string,
  imported: object,
  localRecords: Map<string, unknown>,
): Promise<boolean> {
  const { format, area, merge, copy } = collection
  const stored = localRecords.get(key)
  if (parseRecord(format, stored).status === 'newer') return false
  const local = stored === undefined ? null : readRecord(format, stored)
  const copied = local && copy?.(local, imported)
  if (copied != null) return storeImported(collection, ...copied, localRecords)
  const value = local === null ? imported : (merge?.(local, imported) ?? local)
  if (value === local) return true
  localRecords.set(key, toRecord(format, value))
  return area === 'database'
    ? changeRecords([[key, toRecord(format, value)]])
    : writeStored(format, key, value)
}

/** Adds the backup's records. Nothing in this browser is lost. */
export async function restoreBackup(text: string): Promise<BackupOutcome> {
  const backup = parseBackup(text)
  if (backup?.status !== 'ok') return backup?.status === 'newer' ? 'newer' : 'invalid'
  const entries = Object.entries(backup.value.records).map(([key, stored]) => {
    const collection = COLLECTIONS.find(({ prefix }) => key.startsWith(prefix))
    return collection && { key, collection, result: parseRecord(collection.format, stored) }
  })
  if (entries.some((entry) => entry === undefined || entry.result.status === 'newer')) return 'newer'
  let isComplete = true
  for (const collection of COLLECTIONS) {
    const localRecords = new Map(await listRecords(collection))
    for (const entry of entries) {
      if (entry?.collection !== collection) continue
      const { key, result } = entry
      if (result.status !== 'ok' || !(await storeImported(collection, key, result.value, localRecords)))
        isComplete = false
    }
  }
  syncProgress()
  return isComplete ? 'restored' : 'partial'
}
