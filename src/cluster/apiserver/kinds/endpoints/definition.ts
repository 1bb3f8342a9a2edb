// Endpoints, the predecessor of EndpointSlice, with one object per Service. Models registry/core/endpoint and
// its printer.

import type { EndpointSubset, Endpoints } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { endpointsValidation } from './validation.ts'

const MAX_VISIBLE_ENDPOINTS = 3
const ENDPOINTS = resourceRef<Endpoints>('', 'endpoints', 'Endpoints')

export const endpointsKind = defineKind(ENDPOINTS, {
  shortNames: ['ep'],
  deprecationWarning: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  allowCreateOnUpdate: true,
  columns: [NAME_COLUMN, textColumn('Endpoints'), AGE_COLUMN],
  applyDefaults: (endpoints) =>
    endpoints.subsets === undefined
      ? endpoints
      : withField(endpoints, 'subsets', mapCopyOnWrite(endpoints.subsets, withDefaultProtocols)),
  ...endpointsValidation,
  row: (endpoints, now) => [endpoints.metadata.name, formatEndpoints(endpoints), ageOf(endpoints, now)],
})

const withDefaultProtocols = (subset: EndpointSubset): EndpointSubset =>
  subset.ports === undefined
    ? subset
    : withField(
        subset,
        'ports',
        mapCopyOnWrite(subset.ports, (port) => fillDefaults(port, { protocol: 'TCP' })),
      )

function formatEndpoints({ subsets = [] }: Endpoints): string {
  const hostPorts = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports.length === 0
      ? addresses.map(({ ip }) => ip)
      : ports.flatMap(({ port }) => addresses.map(({ ip }) => `${ip}:${port}`)),
  )
  // If the selector matches only unready Pods, there is a subset, and the cell is empty.
  if (subsets.length === 0) return '<none>'
  const rest =
    hostPorts.length > MAX_VISIBLE_ENDPOINTS ? ` + ${hostPorts.length - MAX_VISIBLE_ENDPOINTS} more...` : ''
  return `${hostPorts.slice(0, MAX_VISIBLE_ENDPOINTS).join(',')}${rest}`
}
