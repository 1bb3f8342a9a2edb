// Folders and ZIP files that the reader has opened. The browser stores them, so that they are still there after a reload or on
// another day.

import { unzip } from 'fflate'
import { del, get, keys, set } from 'idb-keyval'
import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import { isOfTools, withLinks } from '../../../../../session/protocol/folder-files.ts'
import type { ExerciseFolder } from './folder.ts'
import { MAX_BYTES, MAX_FILES } from './folder.ts'

/** Keys of other things in the same store begin otherwise. */
const PREFIX = 'exercises '

export async function openedFolder(name: string): Promise<ExerciseFolder | null> {
  const files = await get<FolderFiles>(PREFIX + name)
  if (files === undefined) return null
  return {
    paths: Object.keys(files),
    read: async (paths) =>
      Object.fromEntries(paths.flatMap((path) => (files[path] === undefined ? [] : [[path, files[path]]]))),
  }
}

/** The names of all folders that the reader has opened. Empty if the browser refuses its storage. */
export async function openedNames(): Promise<readonly string[]> {
  try {
    return (await keys<string>())
      .filter((key) => key.startsWith(PREFIX))
      .map((key) => key.slice(PREFIX.length))
  } catch {
    return []
  }
}

export const forgetFolder = (name: string): Promise<void> => del(PREFIX + name)

/** A folder that is to be opened, with the part of its files that exercises can use. */
export interface Given {
  readonly name: string
  readonly files: FolderFiles
}

export async function keepFolder({ name, files }: Given): Promise<void> {
  await set(PREFIX + name, files)
}

class Basket {
  readonly files: Record<string, Uint8Array> = {}
  private bytes = 0
  private count = 0

  /** Throws `RangeError` if the folder is too large. */
  async add(
    path: string,
    file: { readonly size: number; arrayBuffer(): Promise<ArrayBuffer> },
  ): Promise<void> {
    if (isOfTools(path)) return
    this.bytes += file.size
    if (this.bytes > MAX_BYTES || ++this.count > MAX_FILES) throw new RangeError(path)
    this.files[path] = new Uint8Array(await file.arrayBuffer())
  }
}

/** Reads the files of a folder picker. */
export async function fromPicker(list: FileList): Promise<Given> {
  const basket = new Basket()
  const [first] = list
  for (const file of list) await basket.add(withoutFirst(file.webkitRelativePath), file)
  return { name: first?.webkitRelativePath.split('/')[0] ?? '', files: basket.files }
}

const withoutFirst = (path: string): string => path.slice(path.indexOf('/') + 1)

export async function fromZip(file: File): Promise<Given> {
  const packed = new Uint8Array(await file.arrayBuffer())
  let bytes = 0
  const all = await new Promise<Record<string, Uint8Array>>((resolve, reject) => {
    unzip(
      packed,
      {
        filter: ({ name, originalSize }) => {
          if (isOfTools(name) || name.endsWith('/')) return false
          bytes += originalSize
          if (bytes > MAX_BYTES) throw new RangeError(name)
          return true
        },
      },
      (error, files) => (error === null ? resolve(files) : reject(error)),
    )
  })
  const paths = Object.keys(all)
  // Archives of a repository have one folder around everything.
  const [around = ''] = paths[0]?.split('/') ?? []
  const isWrapped = paths.every((path) => path.startsWith(`${around}/`))
  const files = isWrapped
    ? Object.fromEntries(Object.entries(all).map(([path, text]) => [withoutFirst(path), text]))
    : all
  return { name: file.name.replace(/\.zip$/i, ''), files: withLinks(files) }
}

/** Reads a dropped folder or ZIP file. Null: something else was dropped. */
export async function fromDrop({ items }: DataTransfer): Promise<Given | null> {
  const [item] = items
  const entry = item?.webkitGetAsEntry() ?? null
  if (entry === null) return null
  if (entry.isFile) {
    const file = item?.getAsFile() ?? null
    return file !== null && /\.zip$/i.test(file.name) ? fromZip(file) : null
  }
  const basket = new Basket()
  await walk(entry as FileSystemDirectoryEntry, '', basket)
  return { name: entry.name, files: basket.files }
}

async function walk(directory: FileSystemDirectoryEntry, below: string, basket: Basket): Promise<void> {
  const reader = directory.createReader()
  // A browser gives a hundred entries at a time.
  for (;;) {
    const entries = await new Promise<readonly FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject)
    })
    if (entries.length === 0) return
    for (const entry of entries) {
      const path = `${below}${entry.name}`
      if (isOfTools(path)) continue
      if (entry.isDirectory) await walk(entry as FileSystemDirectoryEntry, `${path}/`, basket)
      else await basket.add(path, await fileOf(entry as FileSystemFileEntry))
    }
  }
}

const fileOf = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => {
    entry.file(resolve, reject)
  })
