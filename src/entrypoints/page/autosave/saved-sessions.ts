// Finds, reads and deletes the saved sessions.

import type { RecordResult } from '../../../session/shared/records/record-format.ts'
import { parseRecord, readRecord } from '../../../session/shared/records/record-format.ts'
import {
  changeRecords,
  getUnparsed,
  listReadable,
  UnreadableStorageError,
} from '../../../ui/store/database.ts'
import type { Listing } from '../../../ui/store/storage.ts'
import { listStoredKeys, readUnparsed, removeStored } from '../../../ui/store/storage.ts'
import type { SavedSession, SavedSources } from './session-format.ts'
import { sessionFormat, sourcesFormat } from './session-format.ts'
import { getSourcesKey, getStem, SESSION_PREFIX, toDeletion } from './session-keys.ts'
import { listTabRecords, removeTabRecord, removeTabRecords } from './session-version-0.ts'
import { discardUnconfirmed, retryRefused } from './session-writer.ts'
import { tellOtherTabs } from './tab-channel.ts'

/** How long a session without work stays, for a reload of its page. */
const RELOAD_MILLIS = 7 * 24 * 60 * 60_000

export interface SessionEntry {
  readonly key: string
  readonly session: SavedSession
}

/**
 * Moves the sessions in Web Storage to the database: those of version 0, and those that a closing page had no time to
 * write. Returns them if the database refuses.
 */
async function collectFromWebStorage(): Promise<readonly (readonly [string, unknown])[]> {
  const localKeys = listStoredKeys(SESSION_PREFIX)
  const records = [...localKeys.map((key) => [key, readUnparsed(key)] as const), ...listTabRecords()]
  if (records.length === 0 || !(await changeRecords(records))) return records
  for (const key of localKeys) removeStored(key)
  removeTabRecords()
  return []
}

/** Returns the sessions under the prefix as they are stored. */
export async function listSessionRecords(prefix = SESSION_PREFIX): Promise<Listing> {
  const refused = (await collectFromWebStorage()).filter(([key]) => key.startsWith(prefix))
  const { records, isComplete } = await listReadable(prefix)
  return { records: new Map([...records, ...refused]), isComplete }
}

const readNewestFirst = (records: ReadonlyMap<string, unknown>): readonly SessionEntry[] =>
  [...records]
    .flatMap(([key, stored]) => {
      const session = readRecord(sessionFormat, stored)
      return session === null ? [] : [{ key, session }]
    })
    .sort((a, b) => b.session.changedAt - a.session.changedAt)

/** Returns the readable sessions with work, newest first. Deletes the others once they are too old for a reload. */
export async function listWork(): Promise<readonly SessionEntry[]> {
  const entries = readNewestFirst((await listSessionRecords()).records)
  const expired = entries.filter(
    ({ session }) => !session.isWork && session.changedAt < Date.now() - RELOAD_MILLIS,
  )
  if (expired.length > 0) await changeRecords(expired.flatMap(({ key }) => toDeletion(key)))
  return entries.filter(({ session }) => session.isWork)
}

/**
 * Follows a session that has moved to another key. Returns null if it has been deleted, and rejects with
 * `UnreadableStorageError` if that is unknown.
 */
export async function loadSession(key: string): Promise<RecordResult<SessionEntry> | null> {
  const { records, isComplete } = await listSessionRecords(getStem(key))
  const foundKey = records.has(key) ? key : (readNewestFirst(records)[0]?.key ?? [...records.keys()][0])
  if (foundKey === undefined && !isComplete) throw new UnreadableStorageError()
  if (foundKey === undefined) return null
  const result = parseRecord(sessionFormat, records.get(foundKey))
  return result.status === 'ok' ? { status: 'ok', value: { key: foundKey, session: result.value } } : result
}

/** Returns undefined if the session has no source files, and null if they can't be read. */
export async function loadSources(key: string): Promise<SavedSources | null | undefined> {
  const stored = await getUnparsed(getSourcesKey(key)).catch(() => null)
  return stored === undefined ? undefined : readRecord(sourcesFormat, stored)
}

/** Also deletes the copies that the database has refused. Resolves with false if the session stays. */
export async function deleteSession(key: string): Promise<boolean> {
  discardUnconfirmed(key)
  const isCopyRemoved = removeStored(key)
  removeTabRecord(key)
  const isDeleted = await changeRecords(toDeletion(key))
  // A tab that still shows the session saves all of it again.
  tellOtherTabs({ moved: key })
  retryRefused()
  return isCopyRemoved && isDeleted
}
