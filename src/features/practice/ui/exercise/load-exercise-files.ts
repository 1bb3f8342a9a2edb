// Loads the files of the exercise or incident that a URL refers to.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import type { PracticeRoute } from '../../../../ui/store/route.ts'
import { findIncident } from '../incident/find-incident.ts'
import { findExercise } from './folders/index.ts'

/** Resolves to null if the exercise doesn't exist. */
export const loadExerciseFiles = (route: PracticeRoute): Promise<FolderFiles | null> =>
  route.page === 'exercise' ? findExercise(route) : findIncident(route.number, route.level)
