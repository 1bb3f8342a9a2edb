// Validates NetworkPolicies. Models kubernetes/pkg/apis/networking/validation.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { isCIDR, isValidCIDR, splitCIDR } from '../../../api/formats/ip-formats.ts'
import type { NetworkPolicy, NetworkPolicySpec } from '../../../api/groups/networking.ts'
import type { Immutable } from '../../../api/objects.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, required } from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormat,
  validatePortNumber,
  validatePortReference,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { isSameIPFamily } from '../shared/ip-families.ts'
import type { Port } from './definition.ts'

type Peer = Immutable<networkingV1.NetworkPolicyPeer>

export const networkPolicyValidation: Partial<KindValidation<NetworkPolicy>> = {
  validate: ({ spec }) => validateSpec(spec),
  validateUpdate: ({ spec }) => validateSpec(spec),
}

const TYPES = ['Ingress', 'Egress']

function validateSpec({ podSelector, policyTypes = [], ingress, egress }: NetworkPolicySpec): FieldError[] {
  const typesPath = SPEC.child('policyTypes')
  return [
    ...validateLabelSelector(podSelector, SPEC.child('podSelector')),
    ...validateEach(ingress, SPEC.child('ingress'), ({ ports, from }, fieldPath) => [
      ...validateEach(ports, fieldPath.child('ports'), validatePort),
      ...validateEach(from, fieldPath.child('from'), validatePeer),
    ]),
    ...validateEach(egress, SPEC.child('egress'), ({ ports, to }, fieldPath) => [
      ...validateEach(ports, fieldPath.child('ports'), validatePort),
      ...validateEach(to, fieldPath.child('to'), validatePeer),
    ]),
    ...(policyTypes.length > 2
      ? [invalid(typesPath, policyTypes, 'may not specify more than two policyTypes')]
      : validateEach(policyTypes, typesPath, (type, fieldPath) => validateEnumIfSet(type, TYPES, fieldPath))),
  ]
}

function validatePort({ protocol, port, endPort }: Port, path: FieldPath): FieldError[] {
  const errors = validateEnumIfSet(protocol, ['TCP', 'UDP', 'SCTP'], path.child('protocol'))
  if (port !== undefined) addErrors(errors, validatePortReference(port, path.child('port')))
  if (endPort === undefined) return errors
  const fieldPath = path.child('endPort')
  if (typeof port !== 'number')
    return [
      ...errors,
      invalid(
        fieldPath,
        endPort,
        `may not be specified when \`port\` is ${port === undefined ? 'not specified' : 'non-numeric'}`,
      ),
    ]
  if (endPort < port) errors.push(invalid(fieldPath, port, 'must be greater than or equal to `port`'))
  return [...errors, ...validatePortNumber(endPort, fieldPath)]
}

function validatePeer({ ipBlock, podSelector, namespaceSelector }: Peer, path: FieldPath): FieldError[] {
  const errors = Object.entries({ podSelector, namespaceSelector }).flatMap(([field, selector]) =>
    selector === undefined ? [] : validateLabelSelector(selector, path.child(field)),
  )
  const hasSelector = podSelector !== undefined || namespaceSelector !== undefined
  if (ipBlock === undefined) return hasSelector ? errors : [required(path, 'must specify a peer')]
  addErrors(errors, validateBlock(ipBlock, path.child('ipBlock')))
  return hasSelector ? [...errors, forbidden(path, 'may not specify both ipBlock and another peer')] : errors
}

function validateBlock({ cidr, except }: NonNullable<Peer['ipBlock']>, path: FieldPath): FieldError[] {
  const errors = validateRequiredFormat(cidr, isValidCIDR, path.child('cidr'))
  if (errors.length > 0) return errors
  const { network: blockPrefixBits } = splitCIDR(cidr)
  return validateEach(except, path.child('except'), (exceptCidr, fieldPath) => {
    if (!isCIDR(exceptCidr)) return validateFormat(exceptCidr, isValidCIDR, fieldPath)
    const { network: exceptPrefixBits } = splitCIDR(exceptCidr)
    const isStrictSubset =
      isSameIPFamily(exceptCidr, cidr) &&
      exceptPrefixBits.startsWith(blockPrefixBits) &&
      exceptPrefixBits !== blockPrefixBits
    return isStrictSubset ? [] : [invalid(fieldPath, exceptCidr, 'must be a strict subset of `cidr`')]
  })
}
