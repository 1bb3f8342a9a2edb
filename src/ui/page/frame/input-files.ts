// Recursively lists the files that the user has dropped or picked, without reading their contents.

import { isToolingPath, MAX_INPUT_FILES } from '../../../session/shared/folder-files.ts'

declare module 'react' {
  interface InputHTMLAttributes<T> {
    /** Lets the user pick a folder. All browsers support it, but it is missing from React's types. */
    webkitdirectory?: ''
  }
}

export interface InputFile {
  /** A relative path that starts with the name of the selected folder, if any. */
  readonly path: string
  readonly file: File
}

export type DroppedItem = File | FileSystemEntry | FileSystemHandle

export const listPickedFiles = (list: FileList): readonly InputFile[] =>
  [...list]
    .map((file) => ({ path: file.webkitRelativePath || file.name, file }))
    .filter(({ path }) => !isToolingPath(path))

const isFileEntry = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile
const isDirectoryEntry = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory

/** Resolves with the file, or with the items in a folder. */
async function readItem(item: DroppedItem): Promise<File | readonly DroppedItem[]> {
  if (item instanceof File) return item
  if ('isFile' in item) {
    if (isFileEntry(item)) return new Promise<File>((resolve, reject) => item.file(resolve, reject))
    return isDirectoryEntry(item) ? readAllEntries(item) : []
  }
  if (item instanceof FileSystemFileHandle) return item.getFile()
  const children: FileSystemHandle[] = []
  if (item instanceof FileSystemDirectoryHandle) for await (const child of item.values()) children.push(child)
  return children
}

/** @throws RangeError if there are more than `MAX_INPUT_FILES` files */
export async function listDroppedFiles(items: readonly DroppedItem[]): Promise<readonly InputFile[]> {
  const files: InputFile[] = []
  const visit = async (entry: DroppedItem, parentPath: string): Promise<void> => {
    const path = parentPath + entry.name
    if (isToolingPath(path)) return
    if (files.length >= MAX_INPUT_FILES) throw new RangeError(path)
    const content = await readItem(entry)
    if (content instanceof File) files.push({ path, file: content })
    else for (const child of content) await visit(child, `${path}/`)
  }
  for (const entry of items) await visit(entry, '')
  return files
}

async function readAllEntries(directory: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = directory.createReader()
  const allEntries: FileSystemEntry[] = []
  // `readEntries` returns batches of up to 100 entries.
  for (;;) {
    const entries = await new Promise<readonly FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject)
    })
    if (entries.length === 0) return allEntries
    allEntries.push(...entries)
  }
}
