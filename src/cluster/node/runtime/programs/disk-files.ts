// The files on network disks. No process simulates the storage system, so each node that has mounted a disk
// keeps a copy in a directory. On mount, a node takes the newest copy, even from a node that is powered off.
// For a shared volume, each node also sends its changes to the other nodes.

import type { FileEntry } from '../../../../linux/files/files.ts'
import { deepEqual } from '../../../../simulator/json.ts'
import { deepFreeze } from '../../../../simulator/plain-data.ts'
import type { Context, ProcessId } from '../../../../simulator/process.ts'
import { processId } from '../../../../simulator/process.ts'
import { listNodeNames } from '../../../network/addresses.ts'
import type { CriMethods } from '../cri.ts'
import type { SharedFilesMessage } from './disk-operations.ts'
import { reportChangedPaths } from './file-reports.ts'
import { diskOf, makeDirectories } from './node-disk.ts'
import type { DiskCopy, Programs } from './program-state.ts'
import { NODE_FILES } from './program-state.ts'

type FileEntries = Readonly<Record<string, FileEntry>>

const listEntries = ({ volumes }: Programs, directory: string): FileEntries =>
  Object.fromEntries(
    [...(volumes.get(NODE_FILES) ?? [])].filter(([path]) => `${path}/`.startsWith(`${directory}/`)),
  )

function diffEntries(before: FileEntries, after: FileEntries): SharedFilesMessage['changes'] {
  const paths = Object.keys({ ...before, ...after }).filter((path) => !deepEqual(before[path], after[path]))
  return Object.fromEntries(paths.map((path) => [path, after[path] ?? null]))
}

function applyChanges(files: Map<string, FileEntry>, changes: SharedFilesMessage['changes']): void {
  for (const [path, entry] of Object.entries(changes)) {
    if (entry === null) files.delete(path)
    else files.set(path, entry)
  }
}

interface PeerCopy {
  readonly runtime: ProcessId
  readonly programs: Programs
  readonly copy: DiskCopy
}

function findPeerCopies(directory: string, context: Context): PeerCopy[] {
  return listNodeNames(context, Number.POSITIVE_INFINITY).flatMap((node) => {
    const runtime = processId(`${node}/containerd`)
    // Reads the other node's disk instead of a storage server. Unlike a real node, this one therefore learns
    // which nodes have mounted the volume, and sees writes that a partitioned or powered-off node could not
    // have flushed.
    const programs = context.remoteDisk('containerd', runtime)?.programs
    const copy = programs?.diskCopies.get(directory)
    return runtime === context.self || programs == null || copy === undefined
      ? []
      : [{ runtime, programs, copy }]
  })
}

function mountDisk(
  programs: Programs,
  { volume, folder: directory, isShared }: CriMethods['MountDisk']['call'],
  context: Context,
): void {
  const files = diskOf(programs)
  const localCopy = programs.diskCopies.get(directory)
  if (localCopy === undefined) {
    makeDirectories(files, directory)
    files.set(directory, Object.freeze({ kind: 'directory', mode: 0o777, at: context.clock }))
  }
  const [newest] = findPeerCopies(directory, context).sort((a, b) => b.copy.at - a.copy.at)
  if (newest !== undefined && newest.copy.at > (localCopy?.at ?? -1))
    applyChanges(
      files,
      diffEntries(listEntries(programs, directory), listEntries(newest.programs, directory)),
    )
  const sharedFiles = isShared ? listEntries(programs, directory) : null
  programs.diskCopies.set(directory, deepFreeze({ at: context.now, sharedFiles }))
  programs.directories.set(volume, directory)
}

function shareChanges(programs: Programs, directory: string, context: Context): void {
  const before = programs.diskCopies.get(directory)?.sharedFiles
  if (before == null) return
  const sharedFiles = listEntries(programs, directory)
  programs.diskCopies.set(directory, deepFreeze({ at: context.now, sharedFiles }))
  const message: SharedFilesMessage = {
    type: 'shared-files',
    folder: directory,
    changes: diffEntries(before, sharedFiles),
  }
  for (const { runtime } of findPeerCopies(directory, context)) context.send(runtime, deepFreeze(message))
}

function applyRemoteChanges(
  programs: Programs,
  { folder: directory, changes }: SharedFilesMessage,
  context: Context,
): void {
  const copy = programs.diskCopies.get(directory)
  if (copy?.sharedFiles == null) return
  const sharedFiles = new Map(Object.entries(copy.sharedFiles))
  applyChanges(sharedFiles, changes)
  applyChanges(diskOf(programs), changes)
  programs.diskCopies.set(directory, deepFreeze({ ...copy, sharedFiles: Object.fromEntries(sharedFiles) }))
  reportChangedPaths(programs, Object.keys(changes), context)
}

export const DISK_FILES = { mountDisk, shareChanges, applyRemoteChanges }
