// Validates EndpointSlices. Models kubernetes/pkg/apis/discovery/validation.

import { isIPv4, isIPv6 } from '../../../api/formats/ip-formats.ts'
import {
  isDNS1123Label,
  isDNS1123Subdomain,
  isLabelValue,
  isQualifiedName,
} from '../../../api/formats/name-formats.ts'
import type { Endpoint, EndpointSlice } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  FieldPath,
  invalid,
  notSupported,
  required,
  tooMany,
} from '../../../api/schema/field-errors.ts'
import {
  PROTOCOLS,
  validateEach,
  validateFormat,
  validateFormatIfSet,
  validateFormatOrBlank,
  validateNoDuplicates,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { isBlank, validateImmutableField } from '../../strategy/object-meta.ts'
import { validateEndpointIP } from '../shared/endpoint-ip.ts'

const MAX_ENDPOINTS = 1000
const MAX_PORTS = 20_000
const ADDRESS_TYPE = FieldPath.root('addressType')
const ENDPOINTS = FieldPath.root('endpoints')
const PORTS = FieldPath.root('ports')

export const endpointSliceValidation: Partial<KindValidation<EndpointSlice>> = {
  validate: validateSlice,
  validateUpdate: (slice, old) => [
    ...validateSlice(slice),
    ...validateImmutableField(slice.addressType, old.addressType, ADDRESS_TYPE),
  ],
}

function validateSlice(slice: EndpointSlice): FieldError[] {
  const errors: FieldError[] = []
  const types: readonly string[] = ['FQDN', 'IPv4', 'IPv6']
  if (isBlank(slice.addressType)) errors.push(required(ADDRESS_TYPE))
  else if (!types.includes(slice.addressType))
    errors.push(notSupported(ADDRESS_TYPE, slice.addressType, types))
  if (slice.endpoints.length > MAX_ENDPOINTS)
    errors.push(tooMany(ENDPOINTS, slice.endpoints.length, MAX_ENDPOINTS))
  slice.endpoints.forEach((endpoint, index) => {
    const addressesPath = ENDPOINTS.index(index).child('addresses')
    const addresses = endpoint.addresses ?? []
    if (addresses.length === 0) errors.push(required(addressesPath, 'must contain at least 1 address'))
    addresses.forEach((address, position) => {
      const message = findAddressError(slice.addressType, address)
      if (message !== undefined) errors.push(invalid(addressesPath.index(position), address, message))
      else if (slice.addressType !== 'FQDN')
        addErrors(errors, validateEndpointIP(address, addressesPath.index(position)))
    })
    addErrors(errors, validateNames(endpoint, ENDPOINTS.index(index)))
  })
  const ports = slice.ports ?? []
  if (ports.length > MAX_PORTS) errors.push(tooMany(PORTS, ports.length, MAX_PORTS))
  const names = new Set<string>()
  ports.forEach((port, index) => {
    const name = port.name ?? ''
    if (names.has(name)) errors.push(duplicate(PORTS.index(index).child('name'), name))
    names.add(name)
    addErrors(
      errors,
      validateFormatOrBlank(name, isDNS1123Label, PORTS.index(index).child('name')),
      validateFormatIfSet(port.appProtocol, isQualifiedName, PORTS.index(index).child('appProtocol')),
    )
    if (port.protocol !== undefined && !PROTOCOLS.includes(port.protocol)) {
      errors.push(notSupported(PORTS.index(index).child('protocol'), port.protocol, PROTOCOLS))
    }
  })
  return errors
}

type Hints = Readonly<Partial<Record<'forZones' | 'forNodes', readonly { readonly name: string }[]>>>

function validateNames({ nodeName, hostname, hints }: Endpoint, path: FieldPath): FieldError[] {
  const errors = validateFormatIfSet(nodeName, isDNS1123Subdomain, path.child('nodeName'))
  if (hostname !== undefined)
    addErrors(errors, validateFormat(hostname, isDNS1123Label, path.child('hostname')))
  if (hints === undefined) return errors
  for (const [field, format] of [
    ['forZones', isLabelValue],
    ['forNodes', isDNS1123Subdomain],
  ] as const) {
    const names = (hints as Hints)[field]?.map(({ name }) => name) ?? []
    const listPath = path.child('hints', field)
    addErrors(
      errors,
      validateNoDuplicates(names, listPath, 'name'),
      validateEach(names, listPath, (name, itemPath) => validateFormat(name, format, itemPath.child('name'))),
    )
  }
  return errors
}

function findAddressError(type: string, address: string): string | undefined {
  if (type === 'IPv4') return isIPv4(address) ? undefined : 'must be a valid IPv4 address'
  if (type === 'IPv6' && isIPv6(address) && address !== address.toLowerCase())
    return `must be in canonical form ("${address.toLowerCase()}")`
  if (type === 'IPv6') return isIPv6(address) ? undefined : 'must be a valid IPv6 address'
  return isDNS1123Subdomain(address)[0]
}
