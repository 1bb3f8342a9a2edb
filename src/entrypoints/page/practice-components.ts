// The components needed for the first frame of an exercise. They load while the worker starts.

import { loadable } from '../../ui/design/loadable.tsx'
import { loadLazyTexts } from '../../ui/i18n/load-texts.ts'
import { CommandBar } from '../../ui/page/panels/index.ts'
import { useSettings } from '../../ui/store/settings.ts'

export const ExerciseColumn = loadable(
  async () => (await import('../../features/practice/ui/exercise/exercise-column.tsx')).ExerciseColumn,
)
export const PracticeHeader = loadable(
  async () => (await import('../../features/practice/ui/exercise/practice-header.tsx')).PracticeHeader,
)

const loadIncident = () => import('../../features/practice/ui/incident/index.tsx')
export const IncidentScene = loadable(async () => (await loadIncident()).IncidentScene)
export const IncidentPanel = loadable(async () => (await loadIncident()).IncidentPanel)

export const loadIncidentComponents = (): Promise<unknown> =>
  Promise.allSettled([IncidentScene.load(), IncidentPanel.load()])

/** Never rejects, because a component that fails to load reports the error where it renders. */
export const loadPracticeComponents = (): Promise<unknown> =>
  Promise.allSettled([
    ...[ExerciseColumn, CommandBar, PracticeHeader].map((component) => component.load()),
    loadLazyTexts(useSettings.getState().language),
  ])
