// Compact replacements for some views in large clusters, keyed by view name.
import type { ContentsView } from './contents-view.ts'
import type { Table } from './tables.ts'
import type { ClientTraffic } from './traffic.ts'
import { aggregateNodeTraffic } from './traffic.ts'

const NO_CONTENTS: ContentsView = {
  pods: {},
  nodeVolumes: [],
  sources: [],
  claims: [],
  volumes: [],
  storageClasses: [],
}

export const fleetViews: Readonly<Record<string, (state: unknown) => unknown>> = {
  // A large cluster's node tiles have no space for the contents of containers and volumes, and including
  // those contents would put every Pod in each frame.
  contents: () => NO_CONTENTS,
  traffic: (state) => aggregateNodeTraffic(state as Table<ClientTraffic>),
}
