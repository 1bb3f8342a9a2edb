// Lists a machine's files for a snapshot. A script takes several snapshots per command, so each list shares its
// unchanged parts with the previous one. The trace then freezes, hashes and stores those parts only once.

import type { FileEntry, FileTree } from '../../../linux/files/files.ts'
import type { MachineSnapshot } from './machine-calls.ts'

type FileList = MachineSnapshot['files']

/** The order of the fields counts, because it affects the digest. */
function isSameEntry(a: FileEntry, b: FileEntry): boolean {
  if (a === b) return true
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)] as [(keyof FileEntry)[], string[]]
  return (
    keys.length === otherKeys.length &&
    keys.every((key, index) => key === otherKeys[index] && a[key] === b[key])
  )
}

/** Returns a list that equals `[...tree]`, whatever `previous` contains. */
export function listFiles(tree: FileTree, previous: FileList = []): FileList {
  const list = [...tree].map((file, index) => {
    const old = previous[index]
    return old?.[0] === file[0] && isSameEntry(old[1], file[1]) ? old : file
  })
  return list.length === previous.length && list.every((file, index) => file === previous[index])
    ? previous
    : list
}
