// Describes each machine's network partitions, and whether it is reserved for the control plane.

import type { HostView } from '../../projections/diagram-state.ts'
import type { DiagramTables } from '../../projections/diagram-tables.ts'
import type { ApplicationMachine, ApplicationView } from '../../protocol/application-view.ts'

type Tables = Pick<DiagramTables, 'faults' | 'hosts' | 'nodes'>

function describeMachine({ faults, nodes }: Tables, { name, role, up }: HostView): ApplicationMachine {
  const node = nodes.get(name)
  const partitions = faults
    .values()
    .map(({ partitionSides = [] }) => partitionSides)
    .filter((sides) => sides.some((side) => side.includes(name)))
  return {
    isIsolated: partitions.some((sides) => sides.length === 1),
    unreachablePeers: partitions.flatMap((sides) => sides.filter((side) => !side.includes(name)).flat()),
    isReservedForControlPlane:
      up && role === 'control-plane' && node?.ready === 'True' && node.acceptedPods === 'tolerant',
  }
}

export const describeMachines = (diagram: Tables): ApplicationView['machines'] =>
  Object.fromEntries(diagram.hosts.values().map((host) => [host.name, describeMachine(diagram, host)]))
