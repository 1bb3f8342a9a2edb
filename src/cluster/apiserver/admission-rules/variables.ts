// The variables of expressions in policies and webhooks. Models apiserver/pkg/admission/plugin/cel.
import type { JsonObject } from '../../../simulator/json.ts'
import { asJson } from '../../../simulator/json.ts'
import type { AdmissionAttributes, RuleContext } from '../admission-attributes.ts'
import { createAuthorizer } from '../cel/functions/authorization.ts'
import { fromJson } from '../cel/json-values.ts'
import type { Type } from '../cel/types.ts'
import { objectType, parseType, simpleType } from '../cel/types.ts'
import type { Value } from '../cel/values.ts'
import { encodeMapKey, MapValue } from '../cel/values.ts'

const RESOURCE = objectType('kubernetes.GroupVersionResource', 'group:string version:string resource:string')
const KIND = objectType('kubernetes.GroupVersionKind', 'group:string version:string kind:string')
const USER = objectType(
  'kubernetes.UserInfo',
  'username:string uid:string groups:list(string) extra:map(string,list(string))',
)
const REQUEST = objectType(
  'kubernetes.AdmissionRequest',
  'subResource:string requestSubResource:string name:string namespace:string operation:string dryRun:bool options:dyn',
  { kind: KIND, resource: RESOURCE, requestKind: KIND, requestResource: RESOURCE, userInfo: USER },
)
const NAMESPACE = objectType('kubernetes.Namespace', 'kind:string apiVersion:string', {
  metadata: objectType(
    'kubernetes.NamespaceMetadata',
    'name:string generateName:string namespace:string labels:map(string,string) annotations:map(string,string) UID:string creationTimestamp:timestamp deletionGracePeriodSeconds:int deletionTimestamp:timestamp generation:int resourceVersion:string finalizers:list(string)',
  ),
  spec: objectType('kubernetes.NamespaceSpec', 'finalizers:list(string)'),
  status: objectType('kubernetes.NamespaceStatus', 'phase:string'),
})

const DYN = simpleType('dyn')

/** The identifiers available to a webhook's `matchConditions`, which have no `params`. */
export const WEBHOOK_DECLARATIONS: ReadonlyMap<string, Type> = new Map([
  ['object', DYN],
  ['oldObject', DYN],
  ['request', REQUEST],
  ['authorizer', parseType('Authorizer')],
])

export const POLICY_DECLARATIONS: ReadonlyMap<string, Type> = new Map([
  ...WEBHOOK_DECLARATIONS,
  ['namespaceObject', NAMESPACE],
])

export const POLICY_DECLARATIONS_WITH_PARAMS: ReadonlyMap<string, Type> = new Map([
  ...POLICY_DECLARATIONS,
  ['params', DYN],
])

/** Builds the `request` field of an AdmissionReview, without the UID and the objects. */
export function buildAdmissionRequest(request: AdmissionAttributes): JsonObject {
  const { group, version, resource, subresource, kind, name, namespace, operation, user, dryRun } = request
  const hasSubresource = subresource !== ''
  return {
    kind,
    resource: { group, version, resource },
    ...(hasSubresource ? { subResource: subresource } : {}),
    requestKind: kind,
    requestResource: { group, version, resource },
    ...(hasSubresource ? { requestSubResource: subresource } : {}),
    name,
    ...(namespace === '' ? {} : { namespace }),
    operation,
    userInfo: { username: user.name, groups: user.groups },
    dryRun,
    options: request.options,
  }
}

export type VariableResolver = (name: string) => Value | undefined

export function createVariableResolver(request: AdmissionAttributes, context: RuleContext): VariableResolver {
  const { object, oldObject, namespaceObject, user } = request
  const cache = new Map<string, Value>()
  const compute = (name: string): Value | undefined => {
    switch (name) {
      case 'object':
        return fromJson(object)
      case 'oldObject':
        return fromJson(oldObject)
      case 'request':
        return fromJson(buildAdmissionRequest(request), REQUEST)
      case 'namespaceObject':
        return namespaceObject === null ? null : fromJson(asJson(namespaceObject), NAMESPACE)
      case 'authorizer':
        return createAuthorizer(user, context.isAuthorized)
      default:
        return undefined
    }
  }
  return (name) => {
    const value = cache.get(name) ?? compute(name)
    if (value !== undefined) cache.set(name, value)
    return value
  }
}

/** Creates a CEL map, such as `variables`, whose values are computed on first access. */
export const createLazyMap = (members: ReadonlyMap<string, () => Value>): MapValue =>
  new MapValue(new Map([...members].map(([name, compute]) => [encodeMapKey(name), [name, once(compute)]])))

function once(compute: () => Value): () => Value {
  let value: Value | undefined
  return () => {
    value ??= compute()
    return value
  }
}
