// Validates Endpoints.

import { isDNS1123Label, isDNS1123Subdomain, isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { EndpointAddress, EndpointPort, Endpoints } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, invalid, required } from '../../../api/schema/field-errors.ts'
import { validateIP } from '../../pod-spec/dns-validation.ts'
import {
  PROTOCOLS,
  validateEnum,
  validateFormatIfSet,
  validatePortNumber,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateEndpointIP } from '../shared/endpoint-ip.ts'

const SUBSETS = FieldPath.root('subsets')

export const endpointsValidation: Partial<KindValidation<Endpoints>> = {
  validate: validateSubsets,
  validateUpdate: validateSubsets,
}

function validateSubsets({ subsets = [] }: Endpoints): readonly FieldError[] {
  return subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }, index) => {
    const path = SUBSETS.index(index)
    const hasNoAddresses = addresses.length + notReadyAddresses.length === 0
    return [
      ...(hasNoAddresses ? [required(path, 'must specify `addresses` or `notReadyAddresses`')] : []),
      ...addresses.flatMap((address, i) => validateAddress(address, path.child('addresses').index(i))),
      ...notReadyAddresses.flatMap((address, i) =>
        validateAddress(address, path.child('notReadyAddresses').index(i)),
      ),
      ...ports.flatMap((port, i) => validatePort(port, ports.length > 1, path.child('ports').index(i))),
    ]
  })
}

function validateAddress(
  { ip = '', hostname = '', nodeName }: EndpointAddress,
  path: FieldPath,
): FieldError[] {
  const ipErrors = validateIP(ip, path.child('ip'))
  return [
    ...ipErrors,
    ...(hostname === '' ? [] : isDNS1123Label(hostname)).map((message) =>
      invalid(path.child('hostname'), hostname, message),
    ),
    ...(nodeName === undefined ? [] : isDNS1123Subdomain(nodeName)).map((message) =>
      invalid(path.child('nodeName'), nodeName, message),
    ),
    ...(ipErrors.length > 0
      ? [invalid(path.child('ip'), ip, 'must be a valid IP address')]
      : validateEndpointIP(ip, path.child('ip'))),
  ]
}

function validatePort(
  { name = '', port = 0, protocol, appProtocol }: EndpointPort,
  requireName: boolean,
  path: FieldPath,
): FieldError[] {
  return [
    ...(name === '' && requireName ? [required(path.child('name'))] : []),
    ...(name === '' ? [] : isDNS1123Label(name)).map((message) => invalid(path.child('name'), name, message)),
    ...validatePortNumber(port, path.child('port')),
    ...validateEnum(protocol, PROTOCOLS, path.child('protocol')),
    ...validateFormatIfSet(appProtocol, isQualifiedName, path.child('appProtocol')),
  ]
}
