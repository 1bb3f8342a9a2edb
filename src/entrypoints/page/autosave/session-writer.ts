// Writes the open session to the database, one transaction at a time. A transaction doesn't outlive its page, so a
// closing page leaves whatever is still unconfirmed in localStorage, where `saved-sessions.ts` collects it.

import { toRecord } from '../../../session/shared/records/record-format.ts'
import { deepEqual } from '../../../simulator/json.ts'
import { changeRecords } from '../../../ui/store/database.ts'
import { removeStored, trackWrite, useUnsavedKeys, writeStored } from '../../../ui/store/storage.ts'
import type { SavedSession, SavedSources } from './session-format.ts'
import { sessionFormat, sourcesFormat } from './session-format.ts'
import { getSourcesKey, toDeletion } from './session-keys.ts'
import { tellOtherTabs } from './tab-channel.ts'

/** The writers with changes that the database hasn't confirmed. A replaced session may still be among them. */
const unconfirmed = new Set<SessionWriter>()

/** The copy that a closing page leaves in localStorage has the session's key, and fails or succeeds on its own. */
const getFailureKey = (key: string): string => `database ${key}`

export class SessionWriter {
  readonly key: string
  /** The record that this one continues, until the first write has deleted it. */
  private previousKey: string | undefined
  private session: SavedSession | null = null
  private sources: SavedSources | null = null
  private writtenSources: SavedSources | null = null
  private isDirty = false
  private flushing: Promise<void> | null = null

  constructor(key: string, previousKey?: string) {
    this.key = key
    this.previousKey = previousKey
  }

  get hasUnwrittenSources(): boolean {
    return this.sources !== this.writtenSources
  }

  get flushed(): Promise<void> | null {
    return this.flushing
  }

  /** True if the database has refused the latest write, and the session has work. */
  get hasRefusedWork(): boolean {
    return this.session?.isWork === true && getFailureKey(this.key) in useUnsavedKeys.getState()
  }

  write(session: SavedSession): void {
    if (deepEqual(session, this.session)) return
    this.session = session
    this.schedule()
  }

  writeSources(sources: SavedSources): void {
    this.sources = sources
    this.schedule()
  }

  /** Writes everything again, after another tab has moved the record. */
  rewrite(): void {
    this.writtenSources = null
    this.schedule()
  }

  private schedule(): void {
    if (this.session === null) return
    this.isDirty = true
    unconfirmed.add(this)
    this.flushing ??= this.flush()
  }

  /** The changes that store the session, as `changeRecords` takes them. */
  listChanges(includesSources: boolean): ReadonlyMap<string, unknown> {
    const { key, previousKey, session, sources } = this
    const changes = new Map<string, unknown>(previousKey === undefined ? [] : toDeletion(previousKey))
    if (session !== null) changes.set(key, toRecord(sessionFormat, session))
    if (sources !== null && includesSources) changes.set(getSourcesKey(key), toRecord(sourcesFormat, sources))
    return changes
  }

  private async flush(): Promise<void> {
    let isWritten = false
    while (this.isDirty && this.session !== null) {
      this.isDirty = false
      const { previousKey, sources } = this
      isWritten = await changeRecords(this.listChanges(this.hasUnwrittenSources))
      trackWrite(getFailureKey(this.key), isWritten ? undefined : 'unavailable')
      if (!isWritten) continue
      this.writtenSources = sources
      this.previousKey = undefined
      if (previousKey !== undefined) tellOtherTabs({ moved: previousKey })
    }
    this.flushing = null
    if (!isWritten) return
    unconfirmed.delete(this)
    retryRefused()
  }

  /** Call this when the page is hidden for good, or enters the back/forward cache. */
  static leaveUnconfirmed(): void {
    for (const { key, previousKey, session } of unconfirmed)
      if (session !== null && writeStored(sessionFormat, key, session) && previousKey !== undefined)
        removeStored(previousKey)
  }

  /** A page that has returned from the back/forward cache writes on, and its older copy must not replace that. */
  withdrawLeftCopy(): void {
    removeStored(this.key)
    this.rewrite()
  }
}

/** Resolves when the database has accepted or refused every write so far. */
export async function waitForWrites(): Promise<void> {
  await Promise.all([...unconfirmed].map((writer) => writer.flushed))
}

/** Call this when the database may accept writes again. A replaced session would otherwise never be written. */
export function retryRefused(): void {
  for (const writer of unconfirmed) if (writer.flushed === null) writer.rewrite()
}

export const hasRefusedWork = (): boolean => [...unconfirmed].some((writer) => writer.hasRefusedWork)

/** What the database lacks. Undefined stands for a record that another one continues. */
export const listUnconfirmedChanges = (): readonly (readonly [string, unknown])[] =>
  [...unconfirmed].flatMap((writer) => [...writer.listChanges(true)])

/** Keeps a deleted session from returning when the page closes. */
export function discardUnconfirmed(key: string): void {
  for (const writer of unconfirmed) if (writer.key === key) unconfirmed.delete(writer)
  trackWrite(getFailureKey(key), undefined)
}
