// EndpointSlice. Models kubernetes/pkg/registry/discovery/endpointslice.

import { semanticEqual } from '../../../../simulator/json.ts'
import type { EndpointSlice } from '../../../api/objects.ts'
import { ENDPOINT_SLICES } from '../../../api/resources.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { endpointSliceValidation } from './validation.ts'

const MAX_LISTED_ITEMS = 3

export const endpointSliceKind = defineKind(ENDPOINT_SLICES, {
  columns: [NAME_COLUMN, textColumn('AddressType'), textColumn('Ports'), textColumn('Endpoints'), AGE_COLUMN],
  applyDefaults: (slice) => {
    const defaulted = fillDefaults(slice, { endpoints: [] })
    if (defaulted.ports === undefined) return defaulted
    return withField(
      defaulted,
      'ports',
      mapCopyOnWrite(defaulted.ports, (port) => fillDefaults(port, { name: '', protocol: 'TCP' })),
    )
  },
  prepareForCreate: (slice) => withMeta(slice, { generation: 1 }),
  prepareForUpdate: (slice, old) => {
    const changed =
      !semanticEqual(slice.endpoints, old.endpoints) ||
      !semanticEqual(slice.ports, old.ports) ||
      !semanticEqual(slice.metadata.labels, old.metadata.labels) ||
      !semanticEqual(slice.metadata.annotations, old.metadata.annotations)
    return bumpGeneration(slice, old, changed)
  },
  ...endpointSliceValidation,
  warnings: ({ addressType }) =>
    addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : [],
  row: (slice, now) => [
    slice.metadata.name,
    slice.addressType,
    formatPorts(slice),
    formatEndpoints(slice),
    ageOf(slice, now),
  ],
})

function formatPorts(slice: EndpointSlice): string {
  return formatTruncatedList(
    (slice.ports ?? []).map((port) => String(port.port ?? port.name ?? '*')),
    '<unset>',
  )
}

function formatEndpoints(slice: EndpointSlice): string {
  return formatTruncatedList(
    slice.endpoints.flatMap((endpoint) => endpoint.addresses),
    '<unset>',
  )
}

function formatTruncatedList(items: readonly string[], emptyText: string): string {
  if (items.length === 0) return emptyText
  const rest = items.length > MAX_LISTED_ITEMS ? ` + ${items.length - MAX_LISTED_ITEMS} more...` : ''
  return `${items.slice(0, MAX_LISTED_ITEMS).join(',')}${rest}`
}
