// Rejects nodes on which one of the Pod's host ports is already in use. Models plugins/nodeports.

import { getHostPorts, hostPortsConflict, NO_FREE_PORTS } from '../../api/host-ports.ts'
import type { Plugin } from '../framework/plugin.ts'
import type { Status } from '../framework/status.ts'
import { SKIP, unschedulable } from '../framework/status.ts'

const REJECTED: Status = Object.freeze(unschedulable(NO_FREE_PORTS))

export const nodePorts: Plugin = {
  name: 'NodePorts',
  preFilter: ({ hostPorts }) => (hostPorts.length === 0 ? { status: SKIP } : {}),
  filter({ hostPorts }, { usedPorts }) {
    for (const requestedPort of hostPorts)
      for (const usedPort of usedPorts) if (hostPortsConflict(requestedPort, usedPort)) return REJECTED
    return null
  },
  queueingHint(pod, event) {
    if (event.resource === 'node') return event.action === 'add' ? 'queue' : 'skip'
    if (event.resource !== 'assigned-pod' || event.action !== 'delete') return 'skip'
    const freedPorts = getHostPorts(event.pod)
    const isRequestedPortFreed = getHostPorts(pod).some((requestedPort) =>
      freedPorts.some((port) => hostPortsConflict(requestedPort, port)),
    )
    return isRequestedPortFreed ? 'queue' : 'skip'
  },
}
