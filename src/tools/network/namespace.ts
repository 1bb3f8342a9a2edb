// The network namespace in which a program runs, which is either a machine's or a Pod's. Both are derived
// from the machine's network tables.

import { readClusterProfile } from '../../cluster/api/profile.ts'
import type { BridgePort, MachineNetwork, NetworkTables } from '../../cluster/network/datapath/tables.ts'
import { buildMachineRoutes, buildPodRoutes } from '../../cluster/network/datapath/tables.ts'
import type { MachineCall, MachineResult } from '../../cluster/node/machine/machine-calls.ts'
import type { Route } from '../../linux/network/routes.ts'
import { interruptible, step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { sendMachineRequest } from '../shared/effects.ts'
import { LOCAL_MACHINE } from '../shared/machine-client.ts'
import type { Device, Neighbor } from './devices.ts'
import { listMachineDevices, listMachineNeighbors, listPodDevices, listPodNeighbors } from './devices.ts'

export interface NetworkNamespace {
  readonly devices: readonly Device[]
  readonly routes: readonly Route[]
  readonly neighbors: readonly Neighbor[]
  /** Empty in a Pod, because its packets are processed by the rules in the host namespace. */
  readonly tables: NetworkTables
  /** The Pod's bridge port. Absent in the host namespace. */
  readonly port?: BridgePort
}

/**
 * Sends a request to the local machine. Returns undefined if the machine doesn't respond, or if the program
 * is running on the user's computer.
 */
export function* queryNetworkStack<M extends 'Network' | 'Capture'>(
  call: Extract<MachineCall, { method: M }>,
): Task<MachineResult<M> | undefined> {
  const response = yield* interruptible(sendMachineRequest(LOCAL_MACHINE, call))
  return response === null || response === 'no-such-machine' ? undefined : response
}

/** Creates the network tables of a host that runs no containers. */
const createEmptyTables = (
  hostNetwork: Pick<MachineNetwork, 'name' | 'device' | 'address' | 'gateway'>,
): NetworkTables => ({
  machine: {
    ...hostNetwork,
    bridge: '',
    podCIDR: '',
    leasedAt: 0,
    podNetwork: null,
    proxyMode: null,
    localDns: null,
    filtersBridge: false,
    forwards: false,
  },
  now: 0,
  ports: [],
  peers: [],
  rules: [],
  conntrack: [],
})

/** Puts the default route first. Zero padding makes the other destinations sort numerically. */
const sortKey = ({ destination }: Route): string =>
  destination === 'default' ? '' : destination.replace(/\d+/g, (number) => number.padStart(3, '0'))

const buildHostNamespace = (tables: NetworkTables): NetworkNamespace => ({
  tables,
  devices: listMachineDevices(tables),
  routes: buildMachineRoutes(tables.machine, tables.peers).sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)),
  neighbors: listMachineNeighbors(tables),
})

export const buildPodNamespace = (machine: MachineNetwork, port: BridgePort): NetworkNamespace => ({
  port,
  tables: createEmptyTables(machine),
  devices: listPodDevices(machine, port),
  routes: buildPodRoutes(machine, port.address),
  neighbors: listPodNeighbors(machine),
})

export function* getCurrentNetworkNamespace(): Task<NetworkNamespace> {
  const { name, address } = yield* step((system) => ({ name: system.hostname, address: system.address }))
  const response = yield* queryNetworkStack({ method: 'Network' })
  if (response?.tables) {
    const { tables } = response
    const port = tables.ports.find((candidate) => candidate.address === address)
    return port === undefined ? buildHostNamespace(tables) : buildPodNamespace(tables.machine, port)
  }
  const device = response === undefined ? 'eth0' : (yield* readClusterProfile()).networkDevice
  return buildHostNamespace(
    createEmptyTables({ name, device, address, gateway: address.replace(/\d+$/, '1') }),
  )
}
