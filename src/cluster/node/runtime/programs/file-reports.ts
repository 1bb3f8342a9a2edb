// Traces the contents of a container's writable layer, a volume or a host directory after its files change.

import type { FileEntry } from '../../../../linux/files/files.ts'
import type { Context } from '../../../../simulator/process.ts'
import type { LocalEvent } from '../../../../simulator/trace.ts'
import { getNodeModule } from '../../lazy.ts'
import type { ContainerMount } from '../cri.ts'
import type { ContainerdState } from '../runtime-state.ts'
import type { ContainerRecord } from '../store.ts'
import type { Programs, RunningProgram } from './program-state.ts'
import { NODE_FILES } from './program-state.ts'

type FilesEvent = Extract<LocalEvent, { type: 'files' }>
type FileLocation = Pick<FilesEvent, 'uid' | 'place' | 'name' | 'writer'>

/**
 * Programs may write many large files and the trace retains every report, so a report of their writes only
 * has previews of the newest files.
 */
const MAX_FILES = 8
const MAX_PREVIEW_LENGTH = 80

/** Uses `join` to copy the characters, because a sliced string would keep the whole file in memory. */
const toPreview = (text: string): string => [...text.slice(0, MAX_PREVIEW_LENGTH)].join('')

function previewNewestFiles(
  tree: ReadonlyMap<string, FileEntry> | undefined,
  root = '',
  since = 0,
): FilesEvent['files'] {
  const matches: (readonly [path: string, text: string, at: number])[] = []
  for (const [path, entry] of tree ?? [])
    if (entry.kind === 'file' && entry.at >= since && `${path}/`.startsWith(`${root}/`))
      matches.push([path.slice(root.length), entry.text, entry.at])
  const newest = matches.sort(([, , timeA], [, , timeB]) => timeB - timeA).slice(0, MAX_FILES)
  return Object.fromEntries(newest.map(([path, text]) => [path, toPreview(text)]))
}

function traceFiles(location: FileLocation, files: FilesEvent['files'], context: Context): void {
  const text = Object.entries(files)
    .slice(0, MAX_FILES)
    .map(([path, content]) => `${path}: ${toPreview(content).trim()}`)
    .join(', ')
  context.trace({ type: 'files', ...location, files, text })
}

/** The runtime identifies a volume as `<Pod UID>/<volume name>`. */
function toVolumeLocation(volume: string, writer: string): FileLocation {
  const [uid = '', name = ''] = volume.split('/')
  return { uid, place: 'volume', name, writer }
}

/**
 * Reports a volume that the kubelet populates. Includes the full contents, so that they can be compared with
 * their source.
 */
export function reportVolumeContents(
  { volumes }: Programs,
  volume: string,
  writer: string,
  context: Context,
): void {
  const files: Record<string, string> = {}
  for (const [path, entry] of volumes.get(volume) ?? []) if (entry.kind === 'file') files[path] = entry.text
  traceFiles(toVolumeLocation(volume, writer), files, context)
}

function reportDirectory({ volumes }: Programs, name: string, writer: string, context: Context): void {
  const files = previewNewestFiles(volumes.get(NODE_FILES), name === '/' ? '' : name)
  traceFiles({ uid: '', place: 'directory', name, writer }, files, context)
}

/**
 * Traces the contents of each location that the container wrote to.
 * @param writtenMounts The mount paths under which the container wrote files. A path that matches no
 * configured mount refers to the container's writable layer.
 */
export function reportContainerWrites(
  programs: Programs,
  { status, config }: ContainerRecord,
  writtenMounts: Iterable<string>,
  context: Context,
): void {
  const { name } = status.metadata
  const mounts = [...writtenMounts].map((path) => config?.mounts?.findLast((mount) => mount.path === path))
  for (const mount of new Set(mounts)) {
    const directory = programs.directories.get(mount?.volume ?? '')
    if (mount === undefined) {
      const files = previewNewestFiles(programs.files.get(status.id), '', status.createdAt)
      traceFiles({ uid: status.podUid, place: 'container', name, writer: name }, files, context)
    } else if (directory !== undefined) {
      reportDirectory(programs, directory, name, context)
      if (programs.diskCopies.has(directory))
        getNodeModule(context).diskFiles.shareChanges(programs, directory, context)
    } else
      traceFiles(
        toVolumeLocation(mount.volume, name),
        previewNewestFiles(programs.volumes.get(mount.volume)),
        context,
      )
  }
}

/**
 * Reports a program's writes when it blocks or exits, so that a loop with many writes produces one report.
 */
export function reportProgramWrites(
  { disk }: ContainerdState,
  program: RunningProgram,
  context: Context,
): void {
  const container = disk.containers.get(program.container)
  if (program.writtenMounts.length === 0 || container === undefined || disk.programs === null) return
  reportContainerWrites(disk.programs, container, program.writtenMounts, context)
  program.writtenMounts = []
}

/**
 * Reports the contents of a new container's copied volumes and host directories, which may not have been
 * reported yet.
 */
export function reportMounts(programs: Programs, mounts: readonly ContainerMount[], context: Context): void {
  for (const { volume, copyOf } of mounts) {
    const directory = programs.directories.get(volume)
    if (copyOf !== undefined) reportVolumeContents(programs, volume, '', context)
    else if (directory !== undefined) reportDirectory(programs, directory, '', context)
  }
}

/** Reports each mounted host directory that contains one of the changed paths. */
export function reportChangedPaths(programs: Programs, paths: readonly string[], context: Context): void {
  for (const directory of new Set(programs.directories.values()))
    if (paths.some((path) => `${path}/`.startsWith(`${directory}/`)))
      reportDirectory(programs, directory, '', context)
}
