// Names the files that a fix has changed, for saving. A file with placeholders never gets the name of a user's file,
// because it would overwrite the real Secret values.

import type { FolderFiles } from '../../../session/protocol/calls.ts'
import type { UserApplication } from '../../store/user-files.ts'

export interface FixedFile {
  readonly path: string
  readonly content: FolderFiles[string]
  readonly isRedacted: boolean
}

function markRedacted(path: string, takenPaths: Set<string>): string {
  const marked = path.replace(/(?:\.[^./]*)?$/, '.redacted$&')
  if (takenPaths.has(marked)) return markRedacted(marked, takenPaths)
  takenPaths.add(marked)
  return marked
}

export function listFixedFiles(
  { files, fixedPaths }: Pick<UserApplication, 'files' | 'fixedPaths'>,
  redactedPaths: readonly string[],
): readonly FixedFile[] {
  const takenPaths = new Set(Object.keys(files))
  return fixedPaths.map((path) => {
    const isRedacted = redactedPaths.includes(path)
    return {
      path: isRedacted ? markRedacted(path, takenPaths) : path,
      content: files[path] ?? '',
      isRedacted,
    }
  })
}
