// Reads the sessions of version 0 from the tab's sessionStorage. It keeps those that others have replaced in one
// list, and its editors' drafts under their exercise.

import { migrateFields, readRecord, toRecord } from '../../../session/shared/records/record-format.ts'
import { editorDraftFormat } from '../../../ui/store/editor-draft-format.ts'
import { listStoredKeys, readStored, readUnparsed, removeStored } from '../../../ui/store/storage.ts'
import { sessionFormat } from './session-format.ts'
import { createSessionKey, SESSION_PREFIX } from './session-keys.ts'

const REPLACED_KEY = 'vitrine.replaced-session'
const EDITOR_PREFIX = 'vitrine.draft '

/** A replaced session has no key, so it gets one for as long as the page is open. */
const replacedKeys = new Map<string, string>()

function getReplacedKey(stored: unknown): string {
  const text = JSON.stringify(stored)
  const key = replacedKeys.get(text) ?? createSessionKey()
  replacedKeys.set(text, key)
  return key
}

const listReplaced = (): readonly unknown[] => [readUnparsed(REPLACED_KEY, 'sessionStorage') ?? []].flat()

/** The replaced sessions were on offer, whether or not the user had changed them. */
const asWork = migrateFields((stored) => ({ ...stored, isUnchanged: false }))

function withDrafts(stored: unknown): unknown {
  const session = readRecord(sessionFormat, stored)
  if (session === null) return stored
  const prefix = `${EDITOR_PREFIX}${new URLSearchParams(session.query).get('exercise') ?? ''} `
  const drafts = listStoredKeys(prefix, 'sessionStorage').flatMap((key) => {
    const draft = readStored(editorDraftFormat, key, 'sessionStorage')
    return draft === null ? [] : [[key.slice(prefix.length), draft] as const]
  })
  return toRecord(sessionFormat, { ...session, editorDrafts: Object.fromEntries(drafts) })
}

export const listTabRecords = (): readonly (readonly [string, unknown])[] => [
  ...listStoredKeys(SESSION_PREFIX, 'sessionStorage').map(
    (key) => [key, withDrafts(readUnparsed(key, 'sessionStorage'))] as const,
  ),
  ...listReplaced().map((stored) => [getReplacedKey(stored), asWork(stored)] as const),
]

export function removeTabRecord(key: string): void {
  removeStored(key, 'sessionStorage')
  const replaced = listReplaced()
  const kept = replaced.filter((stored) => getReplacedKey(stored) !== key)
  if (kept.length < replaced.length) sessionStorage.setItem(REPLACED_KEY, JSON.stringify(kept))
  // Sessions may share a draft, so the drafts go with the last one.
  if (listTabRecords().length === 0) removeTabRecords()
}

export function removeTabRecords(): void {
  for (const prefix of [SESSION_PREFIX, REPLACED_KEY, EDITOR_PREFIX])
    for (const key of listStoredKeys(prefix, 'sessionStorage')) removeStored(key, 'sessionStorage')
}
