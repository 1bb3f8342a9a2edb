// Resolves the exercise folder in the page's URL, and builds such URLs.

import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import { BUILT_IN_EXERCISES } from '../../../../../ui/course/learning-path/path.ts'
import { buildLocalizedUrl } from '../../../../../ui/store/page-url.ts'
import type { ExerciseLocation } from '../../../../../ui/store/route.ts'
import type { ExerciseFolder } from './folder.ts'
import { readExerciseFiles } from './folder.ts'
import { loadImportedFolder } from './imported.ts'
import { loadServedExercise, loadServedFolder } from './served.ts'

const IMPORTED_PREFIX = 'opened:'
export const BUILT_IN_FOLDER = BUILT_IN_EXERCISES

/** @param name the name of a folder that the user has imported */
export const toImportedLocation = (name: string): string => IMPORTED_PREFIX + name

/** True for a folder imported from the user's disk, which can't be shared by link. */
export const isImportedFolder = (folderLocation: string): boolean =>
  folderLocation.startsWith(IMPORTED_PREFIX)

export const folderNameOf = (folderLocation: string): string => folderLocation.replace(IMPORTED_PREFIX, '')

/** Resolves to null if the folder doesn't exist or its server has no file list. */
export const findFolder = (folderLocation: string): Promise<ExerciseFolder | null> =>
  isImportedFolder(folderLocation)
    ? loadImportedFolder(folderLocation.slice(IMPORTED_PREFIX.length))
    : loadServedFolder(folderLocation)

/** Loads the files of the exercise at a location. Resolves to null if it doesn't exist. */
export async function findExercise({ exercise, exercises }: ExerciseLocation): Promise<FolderFiles | null> {
  if (exercises === null) return exercise === null ? null : loadServedExercise(exercise)
  const folder = await findFolder(exercises)
  const files = folder === null ? {} : await readExerciseFiles(folder, exercise ?? '')
  return Object.keys(files).length === 0 ? null : files
}

/**
 * Returns the URL of an exercise, or of the exercise list if `exercise` is null. Preserves the page's
 * language.
 */
export const buildExerciseUrl = (exercises: string, exercise: string | null): string =>
  buildLocalizedUrl({ exercises, ...(exercise === null ? {} : { exercise }) })
