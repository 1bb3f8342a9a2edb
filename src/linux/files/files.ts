// The file system that a program sees: its image's files, a writable layer on top, and mounted volumes.
// Models an overlay file system with mounts. Omits hard links and devices.

import type { JsonObject } from '../../simulator/json.ts'
import type { Micros } from '../../simulator/micros.ts'
import { countStored } from '../../simulator/work-meter.ts'
import type { Identity, Owner } from './identity.ts'
import { hasPermission, READ, ROOT as SUPERUSER, WRITE } from './identity.ts'

/** `at` is the modification time. A `link` is a symlink. */
export type FileEntry =
  /** `bytes` is the size of a file that is longer than its text. The rest is zeros. */
  | (Owner & {
      readonly kind: 'file'
      readonly text: string
      readonly bytes?: number
      /** Set if the trailing zeros are a hole, which uses no disk space. */
      readonly isSparse?: true
      /** The parsed content of a manifest, for code that can't read YAML. */
      readonly document?: JsonObject
      readonly mode: number
      readonly at: Micros
    })
  | (Owner & { readonly kind: 'directory'; readonly mode: number; readonly at: Micros })
  | { readonly kind: 'link'; readonly target: string; readonly at: Micros }
  /** A whiteout, which marks an entry of the image as deleted. */
  | { readonly kind: 'gone' }

/**
 * Frozen entries keyed by path from the tree's root. A key may end in a slash: for example, `/` in a view
 * from `rootedAt('/data')` has the key `/data/`.
 */
export type FileTree = Map<string, FileEntry>

export interface Mount {
  /** The mount point. An empty string for the root mount of a `rootedAt` view. */
  readonly path: string
  readonly tree: FileTree
  /** The subtree that is mounted (`subPath`), or an empty string for the entire tree. */
  readonly root: string
  readonly readOnly: boolean
  /** The contents of a single-file mount before its first write. */
  readonly initial?: FileEntry
  /** `fsGroup`: new files belong to this group. */
  readonly group?: number
  /** The device name in the output of `mount` and `df`. */
  readonly source: string
  /** The size in bytes, if the mount has its own file system. Absent if it shares the node's disk. */
  readonly capacity?: number
  /** The image's files below `tree`, if this is another container's root. */
  readonly lowerLayer?: ReadonlyMap<string, FileEntry>
  /** Set if nobody may read or write anything in it. */
  readonly isDenied?: true
}

/** The failure of a system call; `message` is errno's text. */
export class FileError extends Error {}

export const DEV_NULL = '/dev/null'
const NOT_FOUND = 'No such file or directory'
const PERMISSION_DENIED = 'Permission denied'
const MAX_LINKS = 16
/** The maximum length of a file, or of any other string in a process, in characters. */
export const MAX_TEXT_LENGTH = 4_194_304
/**
 * Limits on the entry count and total text length of a tree. Writes of up to `SMALL_FILE_LENGTH` characters
 * skip the length check.
 */
const MAX_ENTRIES = 10_000
const SMALL_FILE_LENGTH = 4_096
const MAX_TREE_LENGTH = 16 * MAX_TEXT_LENGTH
/** Writing or removing a file of at least this size makes the node recompute its disk usage. */
const LARGE_FILE_BYTES = 1_000_000

/** Matches an empty name, `.` or `..` after a slash. */
const REDUNDANT_PART = /\/\.{0,2}(?:\/|$)/

/** Resolves `path` against `directory` to a normalized absolute path, without following symlinks. */
export const joinPath = (directory: string, path: string): string => {
  const joined = path.startsWith('/') ? path : `${directory}/${path}`
  if (joined.startsWith('/') && !REDUNDANT_PART.test(joined)) return joined
  const parts: string[] = []
  for (const part of joined.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}`
}

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')))
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

interface TreeLocation {
  readonly tree: FileTree
  readonly key: string
  readonly readOnly: boolean
  /** Null if the path is not inside a mount. */
  readonly mount: Mount | null
}

/**
 * Returns the key of `path` in the lower layer. In a `rootedAt` view, only the upper layer's keys are
 * prefixed with the root directory.
 */
const getLowerKey = (path: string, { key, mount }: TreeLocation): string => (mount?.path === '' ? path : key)

export class Files {
  private readonly lowerLayer: ReadonlyMap<string, FileEntry>
  private readonly upperLayer: FileTree
  private readonly readOnly: boolean
  readonly mounts: readonly Mount[]
  private readonly now: Micros
  private readonly user: Identity
  /** True if a large amount of data was written or removed. */
  hasLargeChanges = false
  /**
   * The paths of the mounts in which files were written or removed. An empty string means outside any mount.
   */
  readonly writtenMounts = new Set<string>()
  /** Returns the mounts under `/proc/NAME`. They are looked up on first use, and `mounts` doesn't list them. */
  mountProcess?: (name: string) => readonly Mount[]
  private processMounts?: Map<string, readonly Mount[]>

  /**
   * @param lowerLayer the image's files, which never change
   * @param upperLayer the files written on top of them
   * @param mounts if two have the same path, the later one wins
   */
  constructor(
    lowerLayer: ReadonlyMap<string, FileEntry>,
    upperLayer: FileTree,
    mounts: readonly Mount[],
    now: Micros,
    readOnly = false,
    user = SUPERUSER,
  ) {
    this.lowerLayer = lowerLayer
    this.upperLayer = upperLayer
    this.mounts = mounts
    this.now = now
    this.readOnly = readOnly
    this.user = user
  }

  /**
   * Returns a view with `path` as its root, like chroot.
   * @param lowerLayer the read-only layer of the new view
   */
  rootedAt(path: string, lowerLayer: ReadonlyMap<string, FileEntry>): Files {
    const { tree, key, readOnly } = this.locate(path)
    const root = key.replace(/^\/$/, '')
    const rootMount: Mount = { path: '', tree, root, readOnly, source: 'overlay' }
    return new Files(lowerLayer, tree, root === '' ? [] : [rootMount], this.now, readOnly, this.user)
  }

  /** Returns the mounts that make this file system appear at `path` in another one. */
  mountAt(path: string): readonly Mount[] {
    const { upperLayer: tree, lowerLayer, readOnly } = this
    const mounts = this.mounts.map((mount) => ({ ...mount, path: path + mount.path }))
    return [{ path, tree, lowerLayer, root: '', readOnly, source: 'overlay' }, ...mounts]
  }

  /**
   * Returns the size and free bytes of the file system that contains `path`, or undefined if `path` is on the
   * node's disk.
   */
  spaceAt(path: string): { readonly bytes: number; readonly free: number } | undefined {
    return getMountSpace(this.locate(this.realPath(path)).mount)
  }

  /** Looks up an entry, following symlinks. Returns undefined if it doesn't exist. */
  find(path: string, followFinalLink = true): FileEntry | undefined {
    const resolvedPath = this.resolve(path, followFinalLink)
    return resolvedPath === undefined ? undefined : this.entryAt(resolvedPath)
  }

  isDirectory(path: string): boolean {
    return this.find(path)?.kind === 'directory'
  }

  read(path: string): string {
    const entry = this.find(path)
    if (entry === DENIED_DIRECTORY) throw new FileError(PERMISSION_DENIED)
    if (entry?.kind !== 'file') throw new FileError(entry === undefined ? NOT_FOUND : 'Is a directory')
    if (!this.hasPermission(entry, READ)) throw new FileError(PERMISSION_DENIED)
    const zeros = (entry.bytes ?? 0) - entry.text.length
    // Only materialize the trailing zeros if there are at most `LARGE_FILE_BYTES` of them.
    return zeros > 0 && zeros <= LARGE_FILE_BYTES ? entry.text + '\0'.repeat(zeros) : entry.text
  }

  /** Lists the names in a directory, in byte order. */
  list(path: string): readonly string[] {
    const directory = this.resolve(path, true)
    const entry = directory === undefined ? undefined : this.entryAt(directory)
    if (directory === undefined || entry === undefined) throw new FileError(NOT_FOUND)
    if (entry === DENIED_DIRECTORY) throw new FileError(PERMISSION_DENIED)
    if (entry.kind !== 'directory') throw new FileError('Not a directory')
    const location = this.locate(directory)
    const names = new Set<string>()
    const lowerLayer = this.lowerLayerOf(location)
    if (lowerLayer !== undefined) addChildren(names, lowerLayer, getLowerKey(directory, location))
    addChildren(names, location.tree, location.key)
    const prefix = directory === '/' ? '/' : `${directory}/`
    for (const mount of this.mountsFor(directory))
      if (mount.path.startsWith(prefix)) names.add(mount.path.slice(prefix.length).split('/')[0] ?? '')
    return [...names].filter((name) => this.entryAt(prefix + name) !== undefined).sort(compareBytewise)
  }

  write(path: string, text: string, { append = false, mode = 0o644 } = {}): void {
    const resolvedPath = this.resolveWriteTarget(path)
    if (resolvedPath === DEV_NULL) return
    const old = this.entryAt(resolvedPath)
    if (old?.kind === 'directory') throw new FileError('Is a directory')
    const existingText = append && old?.kind === 'file' ? old.text : ''
    // Exceeding the length limit is reported as a full disk.
    if (existingText.length + text.length > MAX_TEXT_LENGTH) throw new FileError('No space left on device')
    countStored(text.length)
    const baseEntry = old?.kind === 'file' ? old : { mode }
    const sizeFields =
      append && 'bytes' in baseEntry ? { ...baseEntry, bytes: (baseEntry.bytes ?? 0) + text.length } : {}
    this.put(resolvedPath, {
      ...sizeFields,
      kind: 'file',
      text: existingText + text,
      mode: baseEntry.mode,
      at: this.now,
    })
  }

  /** Creates a zero-filled file and stores only its length. The caller must check for free disk space. */
  allocate(path: string, bytes: number, isSparse = false): void {
    const resolvedPath = this.resolveWriteTarget(path)
    if (resolvedPath === DEV_NULL) return
    if (this.entryAt(resolvedPath)?.kind === 'directory') throw new FileError('Is a directory')
    const sparseFields = isSparse ? { isSparse } : {}
    this.put(resolvedPath, { ...sparseFields, kind: 'file', text: '', bytes, mode: 0o644, at: this.now })
  }

  makeDirectory(path: string, mode = 0o755): void {
    const resolvedPath = this.resolveWriteTarget(path)
    if (this.entryAt(resolvedPath) !== undefined) throw new FileError('File exists')
    this.put(resolvedPath, { kind: 'directory', mode, at: this.now })
  }

  link(path: string, target: string): void {
    const resolvedPath = this.resolveWriteTarget(path, false)
    if (this.entryAt(resolvedPath) !== undefined) throw new FileError('File exists')
    this.put(resolvedPath, { kind: 'link', target, at: this.now })
  }

  /** Replaces the entry at `path`, without following a final symlink. */
  replace(path: string, entry: FileEntry): void {
    this.put(this.resolveWriteTarget(path, false), entry)
  }

  /** Removes a file, or a directory recursively. */
  remove(path: string): void {
    const resolvedPath = this.resolve(path, false)
    const entry = resolvedPath === undefined ? undefined : this.entryAt(resolvedPath)
    if (resolvedPath === undefined || entry === undefined) throw new FileError(NOT_FOUND)
    if (this.mounts.some((mount) => mount.path === resolvedPath))
      throw new FileError('Device or resource busy')
    if (entry.kind === 'directory')
      for (const name of this.list(resolvedPath))
        this.remove(resolvedPath === '/' ? `/${name}` : `${resolvedPath}/${name}`)
    const location = this.locate(resolvedPath)
    const { tree, key, readOnly } = location
    if (readOnly) throw new FileError('Read-only file system')
    this.checkParent(resolvedPath)
    this.hasLargeChanges ||= getSizeOnDisk(entry) >= LARGE_FILE_BYTES
    this.writtenMounts.add(location.mount?.path ?? '')
    if (this.lowerLayerOf(location)?.has(getLowerKey(resolvedPath, location))) tree.set(key, WHITEOUT)
    else tree.delete(key)
  }

  /** Makes the current user the owner of a new entry, using the mount's group if it has one. */
  private withDefaultOwner(entry: FileEntry, mount: Mount | null): FileEntry {
    const { uid, gid } = this.user
    const group = mount?.group ?? gid
    if ((uid === 0 && group === 0) || !('mode' in entry)) return entry
    return { ...entry, uid, gid: group }
  }

  /**
   * Adds an entry that the image is assumed to contain, for images that the simulator doesn't model. Returns
   * false for paths in volumes or in directories that are populated at runtime, or if the tree is full.
   */
  addAssumedEntry(path: string, entry: FileEntry): boolean {
    const { tree, key, mount } = this.locate(path)
    if (mount !== null || RUNTIME_PATH_PATTERN.test(path) || tree.size >= MAX_ENTRIES) return false
    for (let ancestor = parentOf(path); this.entryAt(ancestor) === undefined; ancestor = parentOf(ancestor))
      tree.set(ancestor, DEFAULT_DIRECTORY)
    tree.set(key, entry)
    return true
  }

  /** Returns true if the current user has the permission (`READ` or `WRITE`) on the entry. */
  hasPermission(entry: FileEntry, permission: number): boolean {
    return !('mode' in entry) || hasPermission(this.user, entry, permission)
  }

  private checkParent(path: string): void {
    const parent = this.entryAt(parentOf(path))
    if (parent !== undefined && !this.hasPermission(parent, WRITE)) throw new FileError(PERMISSION_DENIED)
  }

  private put(path: string, newEntry: FileEntry): void {
    const { tree, key, readOnly, mount } = this.locate(path)
    if (readOnly) throw new FileError('Read-only file system')
    const old = this.entryAt(path)
    if (old === undefined) this.checkParent(path)
    else if (!this.hasPermission(old, WRITE)) throw new FileError(PERMISSION_DENIED)
    const entry = old === undefined ? this.withDefaultOwner(newEntry, mount) : withOwnerOf(old, newEntry)
    const addedBytes = getSizeOnDisk(entry) - getSizeOnDisk(old)
    const isFull = addedBytes > (getMountSpace(mount)?.free ?? Number.POSITIVE_INFINITY)
    const hasTooManyEntries = tree.size >= MAX_ENTRIES && !tree.has(key)
    if (isFull || hasTooManyEntries || !fitsInTree(tree, key, entry))
      throw new FileError('No space left on device')
    this.hasLargeChanges ||=
      getSizeOnDisk(entry) >= LARGE_FILE_BYTES || getSizeOnDisk(tree.get(key)) >= LARGE_FILE_BYTES
    this.writtenMounts.add(mount?.path ?? '')
    tree.set(key, Object.freeze(entry))
  }

  /**
   * Resolves the symlinks in a path that is about to be written. Throws `FileError` if the parent directory
   * doesn't exist.
   */
  private resolveWriteTarget(path: string, followFinalLink = true): string {
    const resolvedPath = this.resolve(path, followFinalLink)
    if (resolvedPath === undefined) throw new FileError('Too many levels of symbolic links')
    // It exists in every file system, even in one without a `/dev` directory.
    if (resolvedPath === DEV_NULL) return resolvedPath
    const parent = this.entryAt(parentOf(resolvedPath))
    if (parent === undefined) throw new FileError(NOT_FOUND)
    if (parent === DENIED_DIRECTORY) throw new FileError(PERMISSION_DENIED)
    if (parent.kind !== 'directory') throw new FileError('Not a directory')
    return resolvedPath
  }

  /**
   * Resolves all symlinks in the path. Returns the path unchanged if there are too many levels of symlinks.
   */
  realPath(path: string): string {
    return this.resolve(path, true) ?? path
  }

  private resolve(path: string, followFinalLink: boolean): string | undefined {
    let remainingLinks = MAX_LINKS
    // The next name is last.
    const parts = path.split('/').reverse()
    let resolvedPath = ''
    for (let part = parts.pop(); part !== undefined; part = parts.pop()) {
      if (part === '') continue
      const next = `${resolvedPath}/${part}`
      const entry = this.entryAt(next)
      if (entry?.kind === 'link' && (followFinalLink || parts.some((name) => name !== ''))) {
        if (remainingLinks-- === 0) return undefined
        for (const name of joinPath(resolvedPath, entry.target).split('/').reverse()) parts.push(name)
        resolvedPath = ''
      } else resolvedPath = next
    }
    return resolvedPath === '' ? '/' : resolvedPath
  }

  private entryAt(path: string): FileEntry | undefined {
    if (path === DEV_NULL) return DEV_NULL_ENTRY
    const location = this.locate(path)
    const { tree, key, mount } = location
    if (mount?.isDenied) return DENIED_DIRECTORY
    const entry = tree.get(key)
    if (entry !== undefined) return entry.kind === 'gone' ? undefined : entry
    if (mount?.initial !== undefined && path === mount.path) return mount.initial
    if (key === '/' || key === '') return mount === null ? DEFAULT_DIRECTORY : getMountRootEntry(mount)
    const lowerLayer = this.lowerLayerOf(location)
    return lowerLayer && (lowerLayer.get(getLowerKey(path, location)) ?? this.findImplicitDirectory(path))
  }

  private lowerLayerOf({ tree, mount }: TreeLocation): ReadonlyMap<string, FileEntry> | undefined {
    return tree === this.upperLayer ? this.lowerLayer : mount?.lowerLayer
  }

  private mountsFor(path: string): readonly Mount[] {
    const name = this.mountProcess && /^\/proc\/(\d+|self)(?:\/|$)/.exec(path)?.[1]
    if (name === undefined) return this.mounts
    this.processMounts ??= new Map()
    if (!this.processMounts.has(name)) this.processMounts.set(name, this.mountProcess?.(name) ?? [])
    return this.processMounts.get(name) ?? []
  }

  /** The parent directories of a mount exist implicitly. */
  private findImplicitDirectory(path: string): FileEntry | undefined {
    return this.mountsFor(path).some((mount) => mount.path.startsWith(`${path}/`))
      ? DEFAULT_DIRECTORY
      : undefined
  }

  private locate(path: string): TreeLocation {
    let bestMount: Mount | undefined
    for (const mount of this.mountsFor(path))
      if (
        path.startsWith(mount.path) &&
        (path[mount.path.length] ?? '/') === '/' &&
        (bestMount === undefined || mount.path.length >= bestMount.path.length)
      )
        bestMount = mount
    if (bestMount === undefined)
      return { tree: this.upperLayer, key: path, readOnly: this.readOnly, mount: null }
    const key = bestMount.root + path.slice(bestMount.path.length)
    return { tree: bestMount.tree, key, readOnly: bestMount.readOnly, mount: bestMount }
  }
}

const RUNTIME_PATH_PATTERN = /^\/(?:dev|mnt|proc|run|sys|tmp|var\/run)(?:\/|$)/
const WHITEOUT: FileEntry = Object.freeze({ kind: 'gone' })
const DEV_NULL_ENTRY: FileEntry = Object.freeze({ kind: 'file', text: '', mode: 0o666, at: 0 as Micros })
/** Stands for every path in a denied mount. */
const DENIED_DIRECTORY: FileEntry = Object.freeze({ kind: 'directory', mode: 0, at: 0 as Micros })
const DEFAULT_DIRECTORY: FileEntry = Object.freeze({ kind: 'directory', mode: 0o755, at: 0 as Micros })

/** Preserves the owner of a file that is overwritten. */
function withOwnerOf(old: FileEntry, entry: FileEntry): FileEntry {
  if (!('mode' in old && 'mode' in entry) || (old.uid === undefined && old.gid === undefined)) return entry
  const { uid = 0, gid = 0 } = old
  return { uid, gid, ...entry }
}

/** Returns the root directory of a volume, which is world-writable unless the mount is read-only. */
export const getMountRootEntry = ({ group, readOnly }: Pick<Mount, 'group' | 'readOnly'>): FileEntry => {
  if (readOnly) return DEFAULT_DIRECTORY
  return group === undefined
    ? WORLD_WRITABLE_DIRECTORY
    : { ...WORLD_WRITABLE_DIRECTORY, mode: 0o2777, gid: group }
}
const WORLD_WRITABLE_DIRECTORY = Object.freeze({ kind: 'directory', mode: 0o777, at: 0 as Micros })

const getMountSpace = (mount: Mount | null) =>
  mount?.capacity === undefined
    ? undefined
    : { bytes: mount.capacity, free: mount.capacity - getTreeSize(mount.tree) }

function fitsInTree(tree: FileTree, key: string, entry: FileEntry): boolean {
  let sum = textLengthOf(entry)
  if (sum <= SMALL_FILE_LENGTH) return true
  for (const [path, other] of tree) if (path !== key) sum += textLengthOf(other)
  return sum <= MAX_TREE_LENGTH
}

const textLengthOf = (entry: FileEntry): number => (entry.kind === 'file' ? entry.text.length : 0)

/** Runs `action` and returns the message of any `FileError`, or an empty string on success. */
export function catchFileError(action: () => void): string {
  try {
    action()
    return ''
  } catch (error) {
    if (error instanceof FileError) return error.message
    throw error
  }
}

/** Creates a directory and its missing parents. Throws `FileError`. */
export function mkdirAll(files: Files, path: string): void {
  if (files.isDirectory(path)) return
  mkdirAll(files, parentOf(path))
  files.makeDirectory(path)
}

/** Returns the approximate size on disk in bytes, or 0 if the entry isn't a file. */
export const getSizeOnDisk = (entry: FileEntry | undefined): number => {
  if (entry?.kind !== 'file') return 0
  return entry.isSparse === true ? entry.text.length : (entry.bytes ?? entry.text.length)
}

/** The size of all files in a tree, in bytes. */
export function getTreeSize(tree: FileTree): number {
  let sum = 0
  for (const entry of tree.values()) sum += getSizeOnDisk(entry)
  return sum
}

function addChildren(names: Set<string>, tree: ReadonlyMap<string, FileEntry>, directory: string): void {
  const prefix = directory === '/' ? '/' : `${directory}/`
  for (const path of tree.keys())
    if (path.startsWith(prefix) && path.length > prefix.length)
      names.add(path.slice(prefix.length).split('/')[0] ?? '')
}

export const compareBytewise = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const WORLD_WRITABLE_PATHS: ReadonlySet<string> = new Set(['/tmp', '/var/tmp', '/dev', '/dev/shm'])

/** Builds a tree from file contents keyed by path, creating the parent directories. */
export function buildFileTree(
  contents: Readonly<Record<string, string>>,
  mode = 0o644,
  at = 0 as Micros,
): FileTree {
  const tree: FileTree = new Map()
  for (const [path, text] of Object.entries(contents)) {
    for (let parent = parentOf(path); parent !== '/' && !tree.has(parent); parent = parentOf(parent))
      tree.set(
        parent,
        Object.freeze({ kind: 'directory', mode: WORLD_WRITABLE_PATHS.has(parent) ? 0o777 : 0o755, at }),
      )
    tree.set(path, Object.freeze(createEntry(path, text, mode, at)))
  }
  return tree
}

/** A path that ends with a slash is an empty directory. */
const createEntry = (path: string, text: string, mode: number, at: Micros): FileEntry =>
  path.endsWith('/')
    ? { kind: 'directory', mode: WORLD_WRITABLE_PATHS.has(path.slice(0, -1)) ? 0o777 : 0o755, at }
    : { kind: 'file', text, mode, at }
