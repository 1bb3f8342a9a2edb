// Folders and ZIP files that the user has imported. They are stored in the browser, so they persist across
// reloads and visits.

import { extractZip, SizeBudget } from '../../../../../linux/encodings/decompress.ts'
import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import {
  isToolingPath,
  MAX_FOLDER_BYTES,
  MAX_INPUT_FILES,
  resolveSymlinks,
} from '../../../../../session/shared/folder-files.ts'
import { NEWER_RECORD, parseRecord, toRecord } from '../../../../../session/shared/records/record-format.ts'
import type { InputFile } from '../../../../../ui/page/frame/input-files.ts'
import { changeRecords, getUnparsed, listUnparsed } from '../../../../../ui/store/database.ts'
import { useSettings } from '../../../../../ui/store/settings.ts'
import type { ExerciseFolder } from './folder.ts'
import { FOLDER_PREFIX, folderFormat } from './folder-format.ts'

export async function loadImportedFolder(name: string): Promise<ExerciseFolder | null> {
  const stored = parseRecord(folderFormat, await getUnparsed(FOLDER_PREFIX + name))
  if (stored.status === 'newer') throw new Error(NEWER_RECORD[useSettings.getState().language])
  if (stored.status === 'damaged') return null
  const { files } = stored.value
  return {
    paths: Object.keys(files),
    read: async (paths) =>
      Object.fromEntries(paths.flatMap((path) => (files[path] === undefined ? [] : [[path, files[path]]]))),
  }
}

/** Returns the names of all imported folders. Rejects with `UnreadableStorageError`. */
export const listImportedFolders = async (): Promise<readonly string[]> =>
  [...(await listUnparsed(FOLDER_PREFIX)).keys()].map((key) => key.slice(FOLDER_PREFIX.length))

/** Resolves with false if the folder stays. */
export const deleteImportedFolder = (name: string): Promise<boolean> =>
  changeRecords([[FOLDER_PREFIX + name, undefined]])

/** A folder to import, reduced to the files that exercises can use. */
export interface ImportedFolder {
  readonly name: string
  readonly files: FolderFiles
}

export async function saveImportedFolder({ name, files }: ImportedFolder): Promise<void> {
  const isSaved = await changeRecords([[FOLDER_PREFIX + name, toRecord(folderFormat, { files })]])
  if (!isSaved) throw new Error('browser storage is blocked or full')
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
