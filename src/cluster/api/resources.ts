// The resources that the simulated clients use: where each is served, and the TypeScript type behind it.
// A real client learns the same from generated clientsets; the apiserver's own registry is `apiserver/kinds`.
import type {
  ConfigMap,
  Deployment,
  EndpointSlice,
  Endpoints,
  Event,
  KubeObject,
  Lease,
  Namespace,
  Node,
  Pod,
  ReplicaSet,
  Secret,
  Service,
  ServiceAccount,
} from './objects.ts'

export interface ResourceRef<T extends KubeObject> {
  /** Empty for the core group. */
  readonly group: string
  readonly version: string
  /** Plural and lower case, as in paths. */
  readonly resource: string
  readonly kind: string
  readonly namespaced: boolean
  /** The name of its informer, where another group may call a resource the same. Absent: the resource. */
  readonly cachedAs?: string
  /** Never set: it ties the type of the objects to the reference. */
  readonly objectType?: T
}

export const cacheName = ({ cachedAs, resource }: ResourceRef<KubeObject>): string => cachedAs ?? resource

/** Makes the one object that stands for a resource: informers and controllers compare resources by identity. */
export function resourceRef<T extends KubeObject>(
  group: string,
  resource: string,
  kind: string,
  namespaced = true,
  version = 'v1',
): ResourceRef<T> {
  return Object.freeze({ group, version, resource, kind, namespaced })
}

export const PODS = resourceRef<Pod>('', 'pods', 'Pod')
export const NODES = resourceRef<Node>('', 'nodes', 'Node', false)
export const REPLICA_SETS = resourceRef<ReplicaSet>('apps', 'replicasets', 'ReplicaSet')
export const DEPLOYMENTS = resourceRef<Deployment>('apps', 'deployments', 'Deployment')
export const SERVICES = resourceRef<Service>('', 'services', 'Service')
export const ENDPOINT_SLICES = resourceRef<EndpointSlice>(
  'discovery.k8s.io',
  'endpointslices',
  'EndpointSlice',
)
export const ENDPOINTS = resourceRef<Endpoints>('', 'endpoints', 'Endpoints')
export const NAMESPACES = resourceRef<Namespace>('', 'namespaces', 'Namespace', false)
export const CONFIG_MAPS = resourceRef<ConfigMap>('', 'configmaps', 'ConfigMap')
export const SECRETS = resourceRef<Secret>('', 'secrets', 'Secret')
export const SERVICE_ACCOUNTS = resourceRef<ServiceAccount>('', 'serviceaccounts', 'ServiceAccount')
export const LEASES = resourceRef<Lease>('coordination.k8s.io', 'leases', 'Lease')
export const EVENTS = resourceRef<Event>('', 'events', 'Event')

function collectionPath({ group, version, resource }: ResourceRef<KubeObject>, namespace: string): string {
  const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`
  return namespace === '' ? `${root}/${resource}` : `${root}/namespaces/${namespace}/${resource}`
}

/** The path of a collection, or of one object of it, or of a subresource of that. */
export function resourcePath(
  ref: ResourceRef<KubeObject>,
  namespace: string | null,
  name?: string,
  subresource?: string,
): string {
  const collection = collectionPath(ref, ref.namespaced ? (namespace ?? '') : '')
  if (name === undefined) return subresource === undefined ? collection : `${collection}/${subresource}`
  return subresource === undefined ? `${collection}/${name}` : `${collection}/${name}/${subresource}`
}
