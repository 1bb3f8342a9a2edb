// In a large cluster (a fleet), draws a marker on the tile of each node that has a fault. The markers keep
// their size at every zoom level, so they stand out among thousands of tiles. The tile's button describes the
// fault.

import { useMemo } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { useView } from '../../../store/view.ts'
import type { FleetLayout } from './fleet-layout.ts'
import { getTileBox } from './fleet-layout.ts'

/** More markers than this wouldn't be useful to the user. */
const MAX_MARKERS = 500

export function FleetFaults({ fleet }: { readonly fleet: FleetLayout }) {
  const indexByHost = useMemo(() => new Map(fleet.hosts.map((host, index) => [host, index])), [fleet])
  const faultyHosts = useView(
    useShallow(({ diagram }) =>
      [...new Set(Object.values(diagram.faults).flatMap(({ targetHosts }) => targetHosts ?? []))]
        .filter((host) => indexByHost.has(host))
        .slice(0, MAX_MARKERS),
    ),
  )
  return faultyHosts.map((host) => {
    const { x, y, width } = getTileBox(fleet, indexByHost.get(host) ?? 0)
    return (
      <span key={host} className="fleet-fault" aria-hidden="true" style={{ left: x + width, top: y }}>
        ✕
      </span>
    )
  })
}
