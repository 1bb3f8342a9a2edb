// The components that the Lab shows besides the diagram. In a lesson, they appear when the user leaves the script.

import { loadable } from '../../ui/design/loadable.tsx'
import { loadLazyTexts } from '../../ui/i18n/load-texts.ts'
import { KubectlPanel } from '../../ui/page/panels/index.ts'
import { useSettings } from '../../ui/store/settings.ts'

export const Dock = loadable(async () => (await import('./dock.tsx')).Dock)
export const LabBar = loadable(async () => (await import('./lab-bar.tsx')).LabBar)
export const LabColumn = loadable(async () => (await import('../../ui/page/column/lab-column.tsx')).LabColumn)
export const Timeline = loadable(async () => (await import('../../ui/page/timeline/timeline.tsx')).Timeline)

/** Never rejects, because a component that fails to load reports the error where it renders. */
export const loadLabComponents = (): Promise<unknown> =>
  Promise.allSettled([
    ...[Dock, KubectlPanel, Timeline, LabBar, LabColumn].map((component) => component.load()),
    loadLazyTexts(useSettings.getState().language),
  ])
