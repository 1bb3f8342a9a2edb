// Writes a session. On a `file:` page, the stored copy has placeholders for the user's secrets, because a browser may
// give all local files the same storage.

import { call } from '../../../ui/store/backend.ts'
import type { SavedSession } from './session-format.ts'
import type { SessionWriter } from './session-writer.ts'

/** The latest session of each writer that waits for the worker, and when its last written one had changed. */
const waiting = new WeakMap<SessionWriter, SavedSession>()
const writtenChanges = new WeakMap<SessionWriter, number>()
const busyWriters = new WeakSet<SessionWriter>()

function mapFiles(session: SavedSession, transform: (path: string, text: string) => string): SavedSession {
  const { files, editorDrafts, lostFiles } = session
  const drafts = Object.entries(editorDrafts).map(([path, { from, text }]) => [
    path,
    { from: transform(path, from), text: transform(path, text) },
  ])
  return {
    ...session,
    files: Object.fromEntries(Object.entries(files).map(([path, text]) => [path, transform(path, text)])),
    editorDrafts: Object.fromEntries(drafts),
    lostFiles: lostFiles.map((file) => ({ ...file, text: transform(file.path, file.text) })),
  }
}

async function redact(session: SavedSession): Promise<SavedSession> {
  const files: [path: string, text: string][] = []
  mapFiles(session, (path, text) => {
    files.push([path, text])
    return text
  })
  const redacted = await call('redactSaved', { text: session.text, timelines: session.timelines, files })
  if (redacted === null) return session
  const { text, timelines } = redacted
  let index = 0
  return {
    ...mapFiles(session, () => redacted.files[index++]?.[1] ?? ''),
    text,
    timelines,
    hasPlaceholders: true,
  }
}

export async function writeSession(writer: SessionWriter, session: SavedSession): Promise<void> {
  if (window.location.protocol !== 'file:') return writer.write(session)
  waiting.set(writer, session)
  if (busyWriters.has(writer)) return
  busyWriters.add(writer)
  for (let next = waiting.get(writer); next !== undefined; next = waiting.get(writer)) {
    // After a failure the session keeps waiting, so that leaving the page asks first.
    const redacted = await redact(next).catch(() => null)
    if (redacted === null) break
    writer.write(redacted)
    writtenChanges.set(writer, next.changedAt)
    if (waiting.get(writer) === next) waiting.delete(writer)
  }
  busyWriters.delete(writer)
}

/** True if an action hasn't reached the writer. Time that merely passes doesn't count. */
export function hasWaitingWork(writer: SessionWriter): boolean {
  const session = waiting.get(writer)
  return session?.isWork === true && session.changedAt !== writtenChanges.get(writer)
}
