// Reports whether the page shows all tools, which it does if the user has opened the Lab or the scenario has
// no lesson.

import { useMode } from './mode.ts'
import { mayHaveLesson, useView } from './view.ts'

export function useShowsLabTools(): boolean {
  const wantsLabTools = useMode(({ wantsLabTools }) => wantsLabTools)
  const hasLesson = useView(mayHaveLesson)
  return wantsLabTools || !hasLesson
}
