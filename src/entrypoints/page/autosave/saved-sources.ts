// Saves the files that the user's application was built from. Computers may be shared, so the stored copy has its
// Secret values replaced.

import { useRedactedPaths } from '../../../ui/page/user-files/redacted-paths.ts'
import type { UserApplication } from '../../../ui/store/user-files.ts'
import { redactFiles, useUserFiles } from '../../../ui/store/user-files.ts'
import { useView } from '../../../ui/store/view.ts'
import type { SavedSources } from './session-format.ts'
import type { SessionWriter } from './session-writer.ts'

/** The latest application of each writer. Typing is faster than the worker, so earlier states are skipped. */
const requested = new WeakMap<SessionWriter, UserApplication>()
const busyWriters = new Set<SessionWriter>()
const failedWriters = new WeakSet<SessionWriter>()

async function redact(application: UserApplication, restoredPaths: readonly string[]): Promise<SavedSources> {
  const { files, appliedFiles, fixedPaths, machines, report } = application
  const changedAt = Date.now()
  const redacted = await redactFiles(files)
  const redactedPaths = Object.keys(files).filter(
    (path) =>
      restoredPaths.includes(path) || (typeof redacted[path] === 'string' && redacted[path] !== files[path]),
  )
  const sources = { changedAt, files: redacted, fixedPaths, redactedPaths, machines, report }
  return files === appliedFiles ? sources : { ...sources, appliedFiles: await redactFiles(appliedFiles) }
}

export async function saveSources(writer: SessionWriter, application: UserApplication): Promise<void> {
  if (requested.get(writer) === application) return
  requested.set(writer, application)
  if (busyWriters.has(writer)) return
  busyWriters.add(writer)
  // Another application may open before the loop ends.
  const { paths } = useRedactedPaths.getState()
  for (let done: UserApplication | undefined; done !== requested.get(writer); ) {
    done = requested.get(writer) ?? application
    try {
      writer.writeSources(await redact(done, paths))
      failedWriters.delete(writer)
    } catch {
      failedWriters.add(writer)
    }
  }
  busyWriters.delete(writer)
}

export function hasUnsavedSources(writer: SessionWriter, application: UserApplication | null): boolean {
  const saved = requested.get(writer)
  const isOutdated = saved !== undefined && application !== null && saved.files !== application.files
  return isOutdated || busyWriters.has(writer) || failedWriters.has(writer) || writer.hasUnwrittenSources
}

/** Makes the saved files those of the cluster that has just opened. */
export function restoreSources({
  changedAt: _changedAt,
  appliedFiles,
  redactedPaths,
  ...sources
}: SavedSources): void {
  const { scenario } = useView.getState()
  useUserFiles.setState({
    application: { ...sources, appliedFiles: appliedFiles ?? sources.files, scenario },
  })
  useRedactedPaths.setState({ paths: redactedPaths ?? Object.keys(sources.files) })
}
