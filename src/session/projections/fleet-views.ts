// Shorter forms of views for large clusters, by name. All other views stay the same.
import type { Table } from './tables.ts'
import type { ClientTraffic } from './traffic.ts'
import { summedUp } from './traffic-sums.ts'

export const fleetViews: Readonly<Record<string, (state: unknown) => unknown>> = {
  traffic: (state) => summedUp(state as Table<ClientTraffic>),
}
