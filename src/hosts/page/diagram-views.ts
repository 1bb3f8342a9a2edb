// The pictures that a page can begin with. A lesson waits only for the one that its first step shows. The others that it uses are
// loaded right after the first frame, so a change of view doesn't wait.

import { loadable } from '../../ui/design/loadable.tsx'

export const ArchitectureView = loadable(
  async () => (await import('../../ui/architecture/architecture-view.tsx')).ArchitectureView,
)
export const MapView = loadable(async () => (await import('../../ui/map/map-view.tsx')).MapView)
export const ApplicationView = loadable(
  async () => (await import('../../ui/application/application-view.tsx')).ApplicationView,
)
