// Validates listeners, rules and backend references. Both the status and the routing rules use these results,
// so the proxy serves exactly what the status reports as valid. Models the state/graph package of NGINX
// Gateway Fabric 1.6.

import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import type {
  BackendRef,
  Gateway,
  HttpRoute,
  Listener,
  ObjectReference,
  ReferenceGrant,
  RouteRule,
} from '../../api/groups/gateway.ts'
import { GATEWAY_GROUP } from '../../api/groups/gateway.ts'
import { VITRINE_WARNING_PREFIX } from '../../api/ignored-fields.ts'
import type { KubeObject, Labels, Secret, Service } from '../../api/objects.ts'

/** The objects that Gateways and routes depend on. Services and Secrets are keyed by `namespace/name`. */
export interface ClusterState {
  readonly services: ReadonlyMap<string, Service>
  readonly secrets: ReadonlyMap<string, Secret>
  readonly namespaces: NamespaceLabels
  readonly grants: readonly ReferenceGrant[]
}

/** The labels of each namespace. */
export type NamespaceLabels = ReadonlyMap<string, Labels>

/** Null if the validation has passed. */
export type ConditionFailure = readonly [reason: string, message: string] | null

/** Returns the `namespace/name` of the object that `owner` refers to. */
export const resolveKey = (
  owner: KubeObject,
  { namespace = owner.metadata.namespace, name }: ObjectReference,
): string => `${namespace}/${name}`

const formatUnsupported = (path: string, value: string, ...supported: readonly string[]): string =>
  `${path}: Unsupported value: "${value}": supported values: "${supported.join('", "')}"`

/** Returns the error if `ref` names anything but the expected kind of the core API group. */
function checkKind(ref: ObjectReference, expected: string, path: string): string | null {
  const { group = '', kind = expected } = ref
  if (!isCoreGroup(group)) return formatUnsupported(`${path}.group`, group, '')
  return kind === expected ? null : formatUnsupported(`${path}.kind`, kind, expected)
}

const isCoreGroup = (group: string): boolean => group === '' || group === 'core'

/** A reference to another namespace requires a ReferenceGrant in that namespace. */
function isRefAllowed(
  owner: KubeObject,
  kind: string,
  ref: ObjectReference,
  { grants }: ClusterState,
): boolean {
  const { namespace = owner.metadata.namespace, name } = ref
  if (namespace === owner.metadata.namespace) return true
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec.from.some(
        (from) =>
          from.group === GATEWAY_GROUP &&
          from.kind === owner.kind &&
          from.namespace === owner.metadata.namespace,
      ) &&
      spec.to.some((to) => isCoreGroup(to.group) && to.kind === kind && (to.name ?? name) === name),
  )
}

const PROTOCOLS = ['HTTP', 'HTTPS']
const ROUTE_KINDS = ['HTTPRoute', 'GRPCRoute']

export function validateListener(
  listener: Listener,
  gateway: Gateway,
  clusterState: ClusterState,
): ConditionFailure {
  const { protocol, port, tls, allowedRoutes: { kinds = [], namespaces } = {} } = listener
  if (protocol === 'TLS')
    return ['UnsupportedProtocol', `${VITRINE_WARNING_PREFIX}TLS passthrough is not simulated`]
  if (!PROTOCOLS.includes(protocol))
    return ['UnsupportedProtocol', formatUnsupported('protocol', protocol, ...PROTOCOLS, 'TLS')]
  const invalidKind = kinds.find(({ kind }) => !ROUTE_KINDS.includes(kind))?.kind
  if (invalidKind !== undefined)
    return [
      'InvalidRouteKinds',
      `Unsupported route kind for protocol ${protocol} "${GATEWAY_GROUP}/${invalidKind}"`,
    ]
  if (namespaces?.from === 'Selector' && namespaces.selector === undefined)
    return ['UnsupportedValue', 'allowedRoutes.namespaces.selector: Required value']
  const conflicts = (other: Listener): boolean =>
    other.port === port && other.protocol !== protocol && PROTOCOLS.includes(other.protocol)
  if (gateway.spec.listeners?.some(conflicts))
    return ['ProtocolConflict', `Multiple listeners for the same port ${port} specify incompatible protocols`]
  if (protocol === 'HTTPS') return validateTls(listener, gateway, clusterState)
  return tls === undefined
    ? null
    : ['UnsupportedValue', 'tls: Forbidden: tls is not supported for HTTP listener']
}

function validateTls({ tls }: Listener, gateway: Gateway, clusterState: ClusterState): ConditionFailure {
  const { mode = 'Terminate', certificateRefs: refs = [] } = tls ?? {}
  const [ref] = refs
  const path = 'tls.certificateRefs'
  if (mode !== 'Terminate') return ['UnsupportedValue', formatUnsupported('tls.mode', mode, 'Terminate')]
  if (ref === undefined) return ['InvalidCertificateRef', `${path}: Required value`]
  if (refs.length > 1)
    return ['UnsupportedValue', `${path}: Too many: ${refs.length}: must have at most 1 item`]
  const kindError = checkKind(ref, 'Secret', `${path}[0]`)
  if (kindError !== null) return ['InvalidCertificateRef', kindError]
  const key = resolveKey(gateway, ref)
  if (!isRefAllowed(gateway, 'Secret', ref, clusterState))
    return ['RefNotPermitted', `Certificate ref to secret ${key} not permitted by any ReferenceGrant`]
  const error = checkTlsSecret(clusterState.secrets.get(key))
  return error === null ? null : ['InvalidCertificateRef', `${path}[0]: Invalid value: "${key}": ${error}`]
}

function checkTlsSecret(secret: Secret | undefined): string | null {
  if (secret === undefined) return 'secret does not exist'
  if (secret.type !== 'kubernetes.io/tls')
    return `secret type must be "kubernetes.io/tls" not "${secret.type}"`
  const isPem = (name: string): boolean =>
    decodeBase64(secret.data?.[name] ?? '')?.includes('-----BEGIN ') === true
  return isPem('tls.crt') && isPem('tls.key')
    ? null
    : 'TLS secret is invalid: tls: failed to find any PEM data'
}

/** @param path the reference's field path, for the message */
export function validateBackendRef(
  ref: BackendRef,
  route: HttpRoute,
  clusterState: ClusterState,
  path = '',
): ConditionFailure {
  const kindError = checkKind(ref, 'Service', path)
  if (kindError !== null) return ['InvalidKind', kindError]
  const key = resolveKey(route, ref)
  if (!isRefAllowed(route, 'Service', ref, clusterState))
    return [
      'RefNotPermitted',
      `${path}.namespace: Forbidden: Backend ref to Service ${key} not permitted by any ReferenceGrant`,
    ]
  if (ref.port === undefined) return ['UnsupportedValue', `${path}.port: Required value: port cannot be nil`]
  const service = clusterState.services.get(key)
  if (service === undefined) return ['BackendNotFound', `${path}.name: Not found: "${ref.name}"`]
  if (service.spec.ports?.some(({ port }) => port === ref.port)) return null
  return ['BackendNotFound', `no matching port for Service ${ref.name} and port ${ref.port}`]
}

/** Returns the reason why the controller drops a rule, with a path relative to the rule, or null. */
export function findRuleError({ matches = [] }: RouteRule): string | null {
  const unsupported = 'RegularExpression'
  for (const [i, match] of matches.entries()) {
    if (match.path?.type === unsupported)
      return formatUnsupported(`matches[${i}].path.type`, unsupported, 'Exact', 'PathPrefix')
    for (const field of ['headers', 'queryParams'] as const) {
      const index = (match[field] ?? []).findIndex(({ type }) => type === unsupported)
      if (index >= 0) return formatUnsupported(`matches[${i}].${field}[${index}].type`, unsupported, 'Exact')
    }
  }
  return null
}
