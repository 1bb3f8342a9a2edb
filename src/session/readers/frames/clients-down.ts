// Detects that a Service receives no requests because the container runtime is down or frozen on every host
// that runs its clients.

import type { DiagramTables } from '../../projections/diagram-tables.ts'
import { isOperational } from '../../projections/outage.ts'
import type { ServiceTraffic } from '../../projections/service-requests.ts'

type RequestStream = Pick<ServiceTraffic, 'perSecond' | 'machines'>

export function listServicesWithoutClients(
  { hosts, processes }: Pick<DiagramTables, 'hosts' | 'processes'>,
  services: Readonly<Record<string, RequestStream>>,
): readonly string[] {
  const canRunClients = (host: string): boolean => {
    const runtime = processes.get(`${host}/containerd`)
    return runtime !== undefined && isOperational(runtime)
  }
  const areClientsDown = ({ perSecond, machines }: RequestStream): boolean => {
    if (perSecond === 0 || machines === null) return false
    if (machines.length > 0) return !machines.some(canRunClients)
    return !hosts.values().some(({ name, role }) => role === 'node' && canRunClients(name))
  }
  return Object.entries(services).flatMap(([name, stream]) => (areClientsDown(stream) ? [name] : []))
}
