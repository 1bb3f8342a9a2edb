// Keeps records in Web Storage, which is synchronous, so a page can start from them. Large records are in
// `database.ts`. Storage may be blocked or full, or hold the records of a newer release, which are never overwritten.

import { create } from 'zustand'
import type { RecordFormat } from '../../session/shared/records/record-format.ts'
import { migrateRecord, readRecord, toRecord } from '../../session/shared/records/record-format.ts'
import { parseJson } from '../../simulator/json.ts'

export type StorageArea = 'localStorage' | 'sessionStorage'

/** Other sites may share the origin, so all of Vitrine's keys begin with this. */
export const KEY_PREFIX = 'vitrine.'

export type WriteFailure = 'unavailable' | 'newer'

/** The keys whose latest write failed, so that the page can warn about them. */
export const useUnsavedKeys = create<Readonly<Record<string, WriteFailure>>>(() => ({}))

export function trackWrite(key: string, failure: WriteFailure | undefined): boolean {
  const unsaved = useUnsavedKeys.getState()
  if (unsaved[key] === failure) return failure === undefined
  const others = Object.entries(unsaved).filter(([otherKey]) => otherKey !== key)
  useUnsavedKeys.setState(
    Object.fromEntries(failure === undefined ? others : [...others, [key, failure]]),
    true,
  )
  return failure === undefined
}

/** What localStorage has refused, by key. A backup is the only way to keep these records. */
export const useRefusedRecords = create<ReadonlyMap<string, unknown>>(() => new Map())

/** @param record undefined once the key has been written or deleted */
export function trackRefusal(key: string, record: unknown): boolean {
  const records = new Map(useRefusedRecords.getState())
  if (record !== undefined) useRefusedRecords.setState(records.set(key, record), true)
  else if (records.delete(key)) useRefusedRecords.setState(records, true)
  return trackWrite(key, record === undefined ? undefined : 'unavailable')
}

export const listRefusedRecords = (prefix: string): readonly (readonly [string, unknown])[] =>
  [...useRefusedRecords.getState()].filter(([key]) => key.startsWith(prefix))

let isSealed = false

/** Drops all further writes of this page, which would otherwise save again what the user has just deleted. */
export function sealStorage(): void {
  isSealed = true
}

export const isStorageSealed = (): boolean => isSealed

export function readStoredText(key: string, area: StorageArea = 'localStorage'): string | null {
  try {
    return globalThis[area].getItem(key)
  } catch {
    return null
  }
}

/** Returns the record as it is stored. Undefined if there is none, and null if it isn't JSON. */
export function readUnparsed(key: string, area: StorageArea = 'localStorage'): unknown {
  const text = readStoredText(key, area)
  return text === null ? undefined : (parseJson(text) ?? null)
}

/** Returns null if the record is missing or can't be read. */
export function readStored<Value>(
  format: RecordFormat<Value>,
  key: string,
  area?: StorageArea,
): Value | null {
  const stored = readUnparsed(key, area)
  return stored === undefined ? null : readRecord(format, stored)
}

/** Returns false if the write fails; the previous record then stays. */
export function writeStored<Value extends object>(
  format: Pick<RecordFormat<Value>, 'version'>,
  key: string,
  value: Value,
  area: StorageArea = 'localStorage',
): boolean {
  if (isSealed) return true
  if (migrateRecord({ ...format, migrations: {} }, readUnparsed(key, area)).status === 'newer')
    return trackWrite(key, 'newer')
  const record = toRecord(format, value)
  try {
    globalThis[area].setItem(key, JSON.stringify(record))
  } catch {
    return area === 'localStorage' ? trackRefusal(key, record) : trackWrite(key, 'unavailable')
  }
  return trackRefusal(key, undefined)
}

/** Returns false if the record stays. */
export function removeStored(key: string, area: StorageArea = 'localStorage'): boolean {
  trackRefusal(key, undefined)
  try {
    if (readStoredText(key, area) !== null) globalThis[area].removeItem(key)
    return true
  } catch {
    return false
  }
}

export interface Listing {
  /** The records by key, as they are stored. */
  readonly records: ReadonlyMap<string, unknown>
  /** False if storage has failed, so that there may be other records. */
  readonly isComplete: boolean
}

export function listStored(prefix: string, area: StorageArea = 'localStorage'): Listing {
  try {
    const storage = globalThis[area]
    const keys = Object.keys(storage).filter((key) => key.startsWith(prefix))
    const records = new Map(keys.map((key) => [key, parseJson(storage.getItem(key) ?? '') ?? null]))
    return { records, isComplete: true }
  } catch {
    return { records: new Map(), isComplete: false }
  }
}

export function listStoredKeys(prefix: string, area: StorageArea = 'localStorage'): readonly string[] {
  try {
    return Object.keys(globalThis[area]).filter((key) => key.startsWith(prefix))
  } catch {
    return []
  }
}
