// Loads the files of the exercise or incident that a URL refers to.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import type { PracticeRoute } from '../../../../ui/store/route.ts'
import { findExercise } from './folders/index.ts'

/** Resolves to null if the exercise doesn't exist. */
export async function loadExerciseFiles(route: PracticeRoute): Promise<FolderFiles | null> {
  if (route.page === 'exercise') return findExercise(route)
  // Over HTTP/1.1, a browser has six connections, so another early request would delay an exercise's largest file.
  const { findIncident } = await import('../incident/find-incident.ts')
  return findIncident(route.number, route.level)
}
