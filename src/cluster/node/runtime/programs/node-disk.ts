// The node's file system. Pods that mount the same directory share its files, which outlive the Pods. A login
// shell on the node sees the same files.

import type { FileEntry, FileTree } from '../../../../linux/files/files.ts'
import { buildFileTree, joinPath, parentOf } from '../../../../linux/files/files.ts'
import type { Micros } from '../../../../simulator/micros.ts'
import type { Context, Delivery, Message } from '../../../../simulator/process.ts'
import { processId } from '../../../../simulator/process.ts'
import { KUBELET_CONFIG, KUBELET_CONFIG_PATH } from '../../../api/kubelet-config.ts'
import type { ContainerdState } from '../runtime-state.ts'
import type { ContainerdDisk } from '../store.ts'
import { NODE_FILE_CONTENTS } from './default-node-files.ts'
import { ensurePrograms } from './ensure-programs.ts'
import { reportChangedPaths } from './file-reports.ts'
import type { Programs } from './program-state.ts'
import { NODE_FILES } from './program-state.ts'

const DEFAULT_DIRECTORIES = [
  'boot',
  'dev',
  'etc/kubernetes/manifests',
  'home',
  'media',
  'mnt',
  'opt',
  'proc',
  'root',
  'run/containerd',
  'srv',
  'sys/fs/cgroup',
  'tmp',
  'usr/bin',
  'usr/lib/modules',
  'usr/local',
  'usr/share',
  'var/lib/containerd',
  'var/lib/kubelet/pods',
  'var/lib/kubelet/plugins',
  'var/lib/kubelet/plugins_registry',
  'var/lib/kubelet/device-plugins',
  'var/log/containers',
  'var/log/pods',
]

/** On modern Linux, these legacy paths are symlinks into `/usr` and `/run`. */
const LINKS = { '/bin': 'usr/bin', '/sbin': 'usr/bin', '/lib': 'usr/lib', '/var/run': '/run' }

/** Resolves a path through the symlinks in `LINKS`. */
export function resolveLegacyPath(path: string): string {
  const [link, target] =
    Object.entries(LINKS).find(([linkPath]) => `${path}/`.startsWith(`${linkPath}/`)) ?? []
  return link === undefined ? path : joinPath('/', target + path.slice(link.length))
}

/** Returns the node's writable file tree, creating it on first use. */
export function diskOf({ volumes }: Programs): FileTree {
  let disk = volumes.get(NODE_FILES)
  if (disk === undefined) {
    disk = newDisk(NODE_FILE_CONTENTS)
    volumes.set(NODE_FILES, disk)
  }
  return disk
}

/** Creates a disk with the default directories and the given files. */
export function newDisk(contents: Readonly<Record<string, string>>): FileTree {
  // Each directory is created as the parent of a temporary file named `.`.
  const disk = buildFileTree({
    ...Object.fromEntries(DEFAULT_DIRECTORIES.map((path) => [`/${path}/.`, ''])),
    ...contents,
  })
  for (const key of [...disk.keys()]) if (key.endsWith('/.')) disk.delete(key)
  for (const [path, target] of Object.entries(LINKS))
    disk.set(path, Object.freeze({ kind: 'link', target, at: 0 as Micros }))
  return disk
}

/** Shared by all nodes whose files are unmodified, because every kubelet reads them every few seconds. */
const DEFAULT_NODE_FILES: ReadonlyMap<string, FileEntry> = newDisk(NODE_FILE_CONTENTS)

/** Returns a read-only view of the node's files, for other processes on the node. */
export const readNodeFiles = ({ programs }: ContainerdDisk): ReadonlyMap<string, FileEntry> =>
  programs?.volumes.get(NODE_FILES) ?? DEFAULT_NODE_FILES

/** File changes made by a user on the node. A null entry is a deleted file. */
export interface NodeFilesMessage extends Message {
  readonly type: 'node-files'
  readonly changes: readonly (readonly [path: string, entry: FileEntry | null])[]
}

/** Confirms that files have been written to the node's disk. */
export interface NodeFilesWrittenMessage extends Message {
  readonly type: 'node-files-written'
  readonly changes: NodeFilesMessage['changes']
}

export const CNI_CONFIG_DIR = '/etc/cni/net.d'

/** Returns true if the node has a CNI configuration file. */
export function hasNetworkPlugin(files: ReadonlyMap<string, FileEntry>): boolean {
  for (const path of files.keys())
    if (parentOf(path) === CNI_CONFIG_DIR && /\.(?:conf|conflist|json)$/.test(path)) return true
  return false
}

/**
 * Returns `staticPodPath` from the kubelet's configuration, or undefined if it isn't set. If the file was
 * removed, uses the default configuration, because a running kubelet has already read it.
 */
export function getStaticPodPath(files: ReadonlyMap<string, FileEntry>): string | undefined {
  const config = files.get(KUBELET_CONFIG_PATH)
  const text = config?.kind === 'file' ? config.text : KUBELET_CONFIG
  return /^staticPodPath: *["']?([^"'\s]+?)\/?["']? *$/m.exec(text)?.[1]
}

export function writeNodeFiles(
  state: ContainerdState,
  { from, message: { changes } }: Delivery<NodeFilesMessage>,
  context: Context,
): void {
  const disk = diskOf(ensurePrograms(state))
  for (const [path, entry] of changes) {
    if (entry === null) disk.delete(path)
    else disk.set(path, entry)
  }
  reportChangedPaths(
    ensurePrograms(state),
    changes.map(([path]) => path),
    context,
  )
  const ack: NodeFilesWrittenMessage = { type: 'node-files-written', changes }
  context.send(from, ack)
  // Notify the kubelet of changes to static Pod manifests and to the CNI configuration.
  const kubelet = processId(`${context.host}/kubelet`)
  const directory = getStaticPodPath(disk)
  const hasChangesIn = (dir: string | undefined): boolean => changes.some(([path]) => parentOf(path) === dir)
  if (!context.hasProcess(kubelet)) return
  if (hasChangesIn(directory)) context.send(kubelet, { type: 'manifests' })
  if (hasChangesIn(CNI_CONFIG_DIR)) context.send(kubelet, { type: 'network' })
}

/** Creates a directory and its missing parents. Does nothing if the path exists. */
export function makeDirectories(tree: FileTree, path: string): void {
  // A `gone` entry marks a deleted path.
  const isMissing = (key: string): boolean => (tree.get(key)?.kind ?? 'gone') === 'gone'
  if (path === '' || !isMissing(path)) return
  for (const [key, entry] of buildFileTree({ [`${path}/.`]: '' }))
    if (!key.endsWith('/.') && isMissing(key)) tree.set(key, entry)
}
