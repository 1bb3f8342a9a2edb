// Shorter forms of views for large clusters, by name. All other views stay the same.
import type { ContentsView } from './contents-view.ts'
import type { Table } from './tables.ts'
import type { ClientTraffic } from './traffic.ts'
import { summedUp } from './traffic-sums.ts'

const NO_CONTENTS: ContentsView = {
  pods: {},
  nodeVolumes: [],
  sources: [],
  claims: [],
  volumes: [],
  storageClasses: [],
}

export const fleetViews: Readonly<Record<string, (state: unknown) => unknown>> = {
  // The tiles of a large cluster have no room for it, and each frame would carry all Pods.
  contents: () => NO_CONTENTS,
  traffic: (state) => summedUp(state as Table<ClientTraffic>),
}
