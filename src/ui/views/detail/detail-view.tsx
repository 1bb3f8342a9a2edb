// A lesson's detail view in the Application view: one expanded shape in a plain frame. The browser lays out
// the shapes, and wires and messages are drawn between their measured boxes (`frame/frame.tsx`). The `fleet`
// view shows a very large cluster.

import type { ComponentType, ReactNode } from 'react'
import type { DetailView } from '../../../session/protocol/detail-views.ts'
import { loadable } from '../../design/loadable.tsx'
import { Row } from './row/row.tsx'

/** These views are loaded lazily, because most lessons need at most one of them. */
const LAZY_VIEWS = {
  pod: loadable(async () => (await import('./pod/pod.tsx')).PodDetailView),
  files: loadable(async () => (await import('./files/files.tsx')).FilesDetailView),
  gauges: loadable(async () => (await import('./gauges/gauges.tsx')).Gauges),
  load: loadable(async () => (await import('./load/load.tsx')).Load),
  lists: loadable(async () => (await import('./lists/lists.tsx')).EndpointLists),
  terminals: loadable(async () => (await import('./terminals/terminals.tsx')).Terminals),
  scores: loadable(async () => (await import('./scores/scores.tsx')).Scores),
  programs: loadable(async () => (await import('./programs/node-processes.tsx')).NodeProcesses),
  disks: loadable(async () => (await import('./disks/disks.tsx')).Disks),
  routes: loadable(async () => (await import('./routes/routes.tsx')).Routes),
  releases: loadable(async () => (await import('./releases/releases.tsx')).Releases),
  security: loadable(async () => (await import('./security/security.tsx')).Security),
}

const Fleet = loadable(async () => (await import('./fleet/fleet.tsx')).FleetDetailView)

export async function loadDetailView(name: DetailView | 'fleet'): Promise<void> {
  if (name === 'fleet') await Fleet.load()
  else if (name !== 'row') await LAZY_VIEWS[name].load()
}

interface Props {
  readonly name: DetailView | 'fleet'
  /** The power switches for a fleet's control plane. */
  readonly tools?: ReactNode
}

export function DetailViewContent({ name, tools }: Props) {
  if (name === 'fleet') return <Fleet tools={tools} />
  const ViewComponent: ComponentType = name === 'row' ? Row : LAZY_VIEWS[name]
  return <ViewComponent />
}
