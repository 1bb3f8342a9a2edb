// The runtime's operations on network disks. Few clusters use such disks, so the implementation
// (`disk-files.ts`) is loaded lazily.

import type { FileEntry } from '../../../../linux/files/files.ts'
import type { Context, Message } from '../../../../simulator/process.ts'
import type { CriMethods } from '../cri.ts'
import type { Programs } from './program-state.ts'

/** Changes that another node made to a shared volume. A null entry is a deleted file. */
export interface SharedFilesMessage extends Message {
  readonly type: 'shared-files'
  readonly folder: string
  readonly changes: Readonly<Record<string, FileEntry | null>>
}

export interface DiskFiles {
  mountDisk(programs: Programs, call: CriMethods['MountDisk']['call'], context: Context): void
  /** Call this after a program writes to the disk's directory. */
  shareChanges(programs: Programs, directory: string, context: Context): void
  applyRemoteChanges(programs: Programs, message: SharedFilesMessage, context: Context): void
}
