// Loads the exercises of a folder in the order defined by their author.

import { useEffect, useState } from 'react'
import type { CourseItem } from '../../../../session/protocol/views.ts'
import { exerciseIdOf } from '../../../../ui/course/learning-path/progress.ts'
import { useProgress } from '../../../../ui/course/learning-path/progress-store.ts'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { call } from '../../../../ui/store/backend.ts'
import { quoteError } from '../../../../ui/store/error-message.ts'
import { readIndexFiles } from './folders/folder.ts'
import { findFolder, folderNameOf } from './folders/index.ts'

/** The loaded course or an error message. Null while the folder is loading, or if it wasn't requested. */
export type CourseResult = { readonly course: CourseItem } | { readonly error: string } | null

/** @param folderLocation the value of the `exercises` URL parameter, or null to defer loading */
export function useCourse(folderLocation: string | null): CourseResult {
  const texts = useTexts(practiceTexts).exercise
  const [result, setResult] = useState<CourseResult>(null)
  useEffect(() => {
    if (folderLocation === null) return
    const loadCourse = async (): Promise<CourseResult> => {
      const folder = await findFolder(folderLocation)
      if (folder === null) return { error: texts.notFound(folderNameOf(folderLocation)) }
      const course = await call('course', await readIndexFiles(folder))
      return course.items?.length === 0 ? { error: texts.noExercise } : { course }
    }
    loadCourse().then(setResult, (error: unknown) => setResult({ error: quoteError(error) }))
  }, [folderLocation, texts])
  return result
}

/** Returns all exercises of a course, including those of nested courses. */
export const flattenExercises = (item: CourseItem): readonly CourseItem[] =>
  item.items === null ? [item] : item.items.flatMap(flattenExercises)

/**
 * Returns the first unsolved exercise after the one at `currentPath`, wrapping around. Returns undefined if
 * there is none or the course isn't loaded.
 */
export function useNextExercise(
  folderLocation: string,
  result: CourseResult,
  currentPath = '',
): CourseItem | undefined {
  const solvedIds = useProgress((progress) => progress.exercises)
  if (result === null || 'error' in result) return undefined
  const allExercises = flattenExercises(result.course)
  const startIndex = allExercises.findIndex(({ path }) => path === currentPath) + 1
  return [...allExercises.slice(startIndex), ...allExercises.slice(0, startIndex)].find(
    ({ path }) => path !== currentPath && !solvedIds.includes(exerciseIdOf(folderLocation, path)),
  )
}
