// Finds the files of the exercise that an address names: one of a folder, or a night.

import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import type { PageAddress } from '../../../../ui/page-frame/page-address.ts'
import { findNight } from '../incident/find-night.ts'
import { findExercise } from './folders/index.ts'

/** Null: it is not there. */
export const filesFor = ({
  night,
  level,
  ...place
}: Pick<PageAddress, 'night' | 'level' | 'exercise' | 'exercises'>): Promise<FolderFiles | null> =>
  night === null ? findExercise(place) : findNight(night, level ?? 1)
