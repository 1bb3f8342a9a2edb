// The interface of a folder of exercises, implemented for servers, local folders and ZIP files.

import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import { findGitHubRawUrls } from '../../../../../session/shared/folder-files.ts'

export interface ExerciseFolder {
  readonly paths: readonly string[]
  /** Returns the files' contents, keyed by path. */
  read(paths: readonly string[]): Promise<FolderFiles>
}

/**
 * Returns the files of one exercise, keyed by path relative to its folder. Files that it downloads from the
 * same repository are included, keyed by URL.
 */
export async function readExerciseFiles(folder: ExerciseFolder, path: string): Promise<FolderFiles> {
  const prefix = path === '' ? '' : `${path}/`
  const exercisePaths = folder.paths.filter((file) => file.startsWith(prefix))
  const files = Object.entries(await folder.read(exercisePaths))
  // A file counts as a download if a raw GitHub URL in the exercise points to a path in this folder.
  const downloads = [...findGitHubRawUrls(files)].filter(([, repoPath]) => folder.paths.includes(repoPath))
  const downloadedFiles = await folder.read(downloads.map(([, repoPath]) => repoPath))
  return Object.fromEntries([
    ...files.map(([file, bytes]) => [file.slice(prefix.length), bytes]),
    ...downloads.map(([url, repoPath]) => [url, downloadedFiles[repoPath]]),
  ])
}

/** True for `index.json` and `structure.json` files, which define the exercises and their order. */
export const isIndexFile = (path: string): boolean => /(?:^|\/)(?:index|structure)\.json$/.test(path)

export const readIndexFiles = (folder: ExerciseFolder): Promise<FolderFiles> =>
  folder.read(folder.paths.filter(isIndexFile))
