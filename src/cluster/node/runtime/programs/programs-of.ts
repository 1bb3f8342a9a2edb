// The programs of a node are there from the first one on: most nodes of a large cluster have none.
import type { ContainerdState } from '../runtime-state.ts'
import type { Programs } from './program-state.ts'
import { noPrograms } from './program-state.ts'

export function programsOf({ disk }: ContainerdState): Programs {
  disk.programs ??= noPrograms()
  return disk.programs
}
