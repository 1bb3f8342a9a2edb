// Mounts a path on the node as a volume after checking its type. The path is resolved as it would be in a
// login shell on the node. Models the checks of the hostPath plugin in pkg/volume.

import { Files, joinPath, parentOf } from '../../../../linux/files/files.ts'
import type { FileType } from '../../../../linux/shell/devices.ts'
import { getFileType } from '../../../../linux/shell/devices.ts'
import type { Context } from '../../../../simulator/process.ts'
import { LOCAL_PATH_VOLUME_DIR, MINIKUBE_VOLUME_DIR } from '../../../api/volumes/objects.ts'
import { getNodeModule } from '../../lazy.ts'
import type { CriMethods, CriResult } from '../cri.ts'
import { criFailure, EMPTY_RESULT } from '../effects.ts'
import type { ContainerdState } from '../runtime-state.ts'
import { ensurePrograms } from './ensure-programs.ts'
import { diskOf, makeDirectories } from './node-disk.ts'

const EXPECTED_FILE_TYPES: Readonly<Record<string, FileType>> = {
  Directory: 'directory',
  DirectoryOrCreate: 'directory',
  File: 'file',
  FileOrCreate: 'file',
  Socket: 'socket',
  CharDevice: 'character device',
  BlockDevice: 'block device',
}

export function mountDirectory(
  state: ContainerdState,
  { volume, path: requestedPath, type }: CriMethods['MountDirectory']['call'],
  context: Context,
): CriResult {
  const programs = ensurePrograms(state)
  const disk = diskOf(programs)
  // A volume provisioner's directories are never among the machine's generated files. Skip those files, so
  // that lessons with PersistentVolumeClaims don't have to load the lazy module `node`.
  const isProvisioned = [LOCAL_PATH_VOLUME_DIR, MINIKUBE_VOLUME_DIR].some((directory) =>
    requestedPath.startsWith(`${directory}/`),
  )
  const onDisk = new Files(new Map(), disk, [], context.clock)
  const files =
    isProvisioned || onDisk.find(joinPath('/', requestedPath)) !== undefined
      ? onDisk
      : new Files(getNodeModule(context).buildBaseFiles(state.disk, context), disk, [], context.clock)
  const path = files.realPath(joinPath('/', requestedPath))
  const isNew = files.find(path) === undefined
  if (isNew && type === 'DirectoryOrCreate') {
    makeDirectories(disk, path)
    // The provisioner's helper Pod, which isn't simulated, makes a new volume world-writable.
    if (path.startsWith(`${LOCAL_PATH_VOLUME_DIR}/`))
      disk.set(path, Object.freeze({ kind: 'directory', mode: 0o777, at: context.clock }))
  }
  if (isNew && type === 'FileOrCreate') {
    if (!files.isDirectory(parentOf(path)))
      return criFailure('Unknown', `open ${requestedPath}: no such file or directory`)
    makeDirectories(disk, parentOf(path))
    disk.set(path, Object.freeze({ kind: 'file', text: '', mode: 0o644, at: context.clock }))
  }
  const entry = files.find(path)
  const expectedType = EXPECTED_FILE_TYPES[type]
  if (expectedType !== undefined && getFileType(path, entry) !== expectedType) {
    const typeName = expectedType === 'socket' ? 'socket file' : expectedType
    return criFailure('Unknown', `hostPath type check failed: ${requestedPath} is not a ${typeName}`)
  }
  // Give the Pod a copy of a file that the machine generates, because storing it on the disk would shadow
  // later versions.
  if (entry?.kind === 'file' && !disk.has(path)) programs.volumes.set(volume, new Map([['', entry]]))
  else programs.directories.set(volume, path)
  return EMPTY_RESULT
}
