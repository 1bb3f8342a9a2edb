// Folders and ZIP files that the user has imported. They are stored in the browser, so they persist across
// reloads and visits.

import { del, get, keys, set } from 'idb-keyval'
import { extractZip, SizeBudget } from '../../../../../linux/encodings/decompress.ts'
import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import {
  isToolingPath,
  MAX_FOLDER_BYTES,
  MAX_INPUT_FILES,
  resolveSymlinks,
} from '../../../../../session/shared/folder-files.ts'
import type { InputFile } from '../../../../../ui/page/frame/input-files.ts'
import type { ExerciseFolder } from './folder.ts'

/** Separates these keys from other data in the same store. */
const KEY_PREFIX = 'exercises '

export async function loadImportedFolder(name: string): Promise<ExerciseFolder | null> {
  const files = await get<FolderFiles>(KEY_PREFIX + name)
  if (files === undefined) return null
  return {
    paths: Object.keys(files),
    read: async (paths) =>
      Object.fromEntries(paths.flatMap((path) => (files[path] === undefined ? [] : [[path, files[path]]]))),
  }
}

/** Returns the names of all imported folders, or an empty list if storage is unavailable. */
export async function listImportedFolders(): Promise<readonly string[]> {
  try {
    return (await keys<string>())
      .filter((key) => key.startsWith(KEY_PREFIX))
      .map((key) => key.slice(KEY_PREFIX.length))
  } catch {
    return []
  }
}

export const deleteImportedFolder = (name: string): Promise<void> => del(KEY_PREFIX + name)

/** A folder to import, reduced to the files that exercises can use. */
export interface ImportedFolder {
  readonly name: string
  readonly files: FolderFiles
}

export async function saveImportedFolder({ name, files }: ImportedFolder): Promise<void> {
  await set(KEY_PREFIX + name, files)
}

/** Reads a folder that was picked or dropped. Rejects with `RangeError` if it is too large. */
export async function importFolder(inputFiles: readonly InputFile[]): Promise<ImportedFolder> {
  const totalBytes = inputFiles.reduce((bytes, { file }) => bytes + file.size, 0)
  if (inputFiles.length > MAX_INPUT_FILES || totalBytes > MAX_FOLDER_BYTES)
    throw new RangeError('the folder is too large')
  const files: Record<string, Uint8Array> = {}
  for (const { path, file } of inputFiles)
    files[stripRootFolder(path)] = new Uint8Array(await file.arrayBuffer())
  return { name: inputFiles[0]?.path.split('/')[0] ?? '', files }
}

const stripRootFolder = (path: string): string => path.slice(path.indexOf('/') + 1)

export async function importZip(file: File): Promise<ImportedFolder> {
  const archive = new Uint8Array(await file.arrayBuffer())
  const entries = extractZip(
    archive,
    new SizeBudget(MAX_FOLDER_BYTES),
    (name) => !isToolingPath(name) && !name.endsWith('/'),
  )
  const paths = Object.keys(entries)
  // Repository archives wrap all files in a single root folder.
  const [rootFolder = ''] = paths[0]?.split('/') ?? []
  const isWrapped = paths.every((path) => path.startsWith(`${rootFolder}/`))
  const files = isWrapped
    ? Object.fromEntries(Object.entries(entries).map(([path, bytes]) => [stripRootFolder(path), bytes]))
    : entries
  return { name: file.name.replace(/\.zip$/i, ''), files: resolveSymlinks(files) }
}
