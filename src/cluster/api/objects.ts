// Types for Kubernetes objects. Field types come from `kubernetes-types` and are made immutable, because
// etcd, the watch cache and all informers share objects by reference. `Pod`, `Node` and the others describe
// objects as the apiserver returns them, with name, uid, resourceVersion and creationTimestamp set. Clients
// send a `Draft<Pod>`.
import type * as appsV1 from 'kubernetes-types/apps/v1'
import type * as coordinationV1 from 'kubernetes-types/coordination/v1'
import type * as coreV1 from 'kubernetes-types/core/v1'
import type * as discoveryV1 from 'kubernetes-types/discovery/v1'
import type * as metaV1 from 'kubernetes-types/meta/v1'
import type { JsonObject } from '../../simulator/json.ts'

declare const brand: unique symbol
export type Uid = string & { readonly [brand]: 'Uid' }
/**
 * A decimal number as a string. Clients compare it for equality only. etcd and the watch cache may also
 * compare it numerically.
 */
export type ResourceVersion = string & { readonly [brand]: 'ResourceVersion' }
/**
 * `namespace/name`, or `name` for a cluster-scoped object, as returned by client-go's `MetaNamespaceKeyFunc`.
 */
export type ObjectKey = string & { readonly [brand]: 'ObjectKey' }

// Casts from plain strings to the branded types.
export const asUid = (text: string): Uid => text as Uid
export const asResourceVersion = (text: string | number): ResourceVersion => String(text) as ResourceVersion
export const asObjectKey = (text: string): ObjectKey => text as ObjectKey

export type Immutable<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends ReadonlyArray<infer Item>
    ? readonly Immutable<Item>[]
    : { readonly [Field in keyof T]: Immutable<T[Field]> }

export interface OwnerReference {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly uid: Uid
  readonly controller?: boolean
  readonly blockOwnerDeletion?: boolean
}

export type Labels = Readonly<Record<string, string>>

export interface ObjectMeta {
  readonly name: string
  readonly generateName?: string
  readonly namespace?: string
  readonly uid: Uid
  readonly resourceVersion: ResourceVersion
  readonly generation?: number
  readonly creationTimestamp: string
  readonly deletionTimestamp?: string
  readonly deletionGracePeriodSeconds?: number
  readonly labels?: Labels
  readonly annotations?: Labels
  readonly ownerReferences?: readonly OwnerReference[]
  readonly finalizers?: readonly string[]
  readonly managedFields?: readonly Immutable<metaV1.ManagedFieldsEntry>[]
}

export interface NamespacedMeta extends ObjectMeta {
  readonly namespace: string
}

/** The fields that every stored object has. */
export interface KubeObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: ObjectMeta
}

/**
 * Casts JSON to the type of an API object (the inverse of `asJson`). It neither validates nor copies, so
 * `json` must have been decoded against the schema of `T`, served by the apiserver, or assembled from the
 * fields of such objects.
 */
export function asApiObject<T extends { readonly kind?: string } = KubeObject>(json: JsonObject): NoInfer<T> {
  return json as T
}

/**
 * An object that has not been stored yet. The apiserver fills in its metadata, and the kind's strategy sets
 * its status.
 */
export type Draft<T extends KubeObject> = Omit<T, 'metadata' | 'status'> & {
  readonly metadata: Partial<T['metadata']>
  readonly status?: T extends { readonly status?: infer Status } ? Partial<Status> : never
}

export interface ListMeta {
  readonly resourceVersion: ResourceVersion
  readonly continue?: string
  readonly remainingItemCount?: number
}

export interface KubeList<T = KubeObject> {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: ListMeta
  readonly items: readonly T[]
}

/** The base type for stored objects of a given API version and kind. */
export interface StoredObject<
  Version extends string,
  Kind extends string,
  Meta extends ObjectMeta = NamespacedMeta,
> extends KubeObject {
  readonly apiVersion: Version
  readonly kind: Kind
  readonly metadata: Meta
}

export interface Namespace extends StoredObject<'v1', 'Namespace', ObjectMeta> {
  readonly spec: Immutable<coreV1.NamespaceSpec>
  readonly status: Immutable<coreV1.NamespaceStatus>
}

export type NodeSpec = Immutable<coreV1.NodeSpec>
export type NodeStatus = Immutable<coreV1.NodeStatus>
export interface Node extends StoredObject<'v1', 'Node', ObjectMeta> {
  readonly spec: NodeSpec
  readonly status: NodeStatus
}

export type PodSpec = Immutable<coreV1.PodSpec>
export type PodStatus = Immutable<coreV1.PodStatus> & { readonly observedGeneration?: number }
export interface Pod extends StoredObject<'v1', 'Pod'> {
  readonly spec: PodSpec
  readonly status: PodStatus
}

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown'

export type PodTemplateSpec = Immutable<Omit<coreV1.PodTemplateSpec, 'metadata'>> & {
  readonly metadata?: Partial<ObjectMeta>
}

export interface ReplicaSetSpec extends Omit<Immutable<appsV1.ReplicaSetSpec>, 'template'> {
  readonly template: PodTemplateSpec
}
export type ReplicaSetStatus = Immutable<appsV1.ReplicaSetStatus> & { readonly terminatingReplicas?: number }
export interface ReplicaSet extends StoredObject<'apps/v1', 'ReplicaSet'> {
  readonly spec: ReplicaSetSpec
  readonly status: ReplicaSetStatus
}

export interface DeploymentSpec extends Omit<Immutable<appsV1.DeploymentSpec>, 'template'> {
  readonly template: PodTemplateSpec
}
export type DeploymentStatus = Immutable<appsV1.DeploymentStatus> & { readonly terminatingReplicas?: number }
export interface Deployment extends StoredObject<'apps/v1', 'Deployment'> {
  readonly spec: DeploymentSpec
  readonly status: DeploymentStatus
}

export type ServiceSpec = Immutable<coreV1.ServiceSpec>
export interface Service extends StoredObject<'v1', 'Service'> {
  readonly spec: ServiceSpec
  readonly status: Immutable<coreV1.ServiceStatus>
}

export interface EndpointSlice extends StoredObject<'discovery.k8s.io/v1', 'EndpointSlice'> {
  readonly addressType: string
  readonly endpoints: readonly Endpoint[]
  readonly ports?: readonly EndpointPort[]
}

/** The legacy predecessor of EndpointSlices, with one object per Service. */
export interface Endpoints extends StoredObject<'v1', 'Endpoints'> {
  readonly subsets?: readonly EndpointSubset[]
}

export interface ConfigMap extends StoredObject<'v1', 'ConfigMap'> {
  readonly data?: Labels
  readonly binaryData?: Labels
  readonly immutable?: boolean
}

export interface Secret extends StoredObject<'v1', 'Secret'> {
  readonly data?: Labels
  readonly stringData?: Labels
  readonly immutable?: boolean
  readonly type?: string
}

export interface ServiceAccount extends StoredObject<'v1', 'ServiceAccount'> {
  readonly automountServiceAccountToken?: boolean
  readonly imagePullSecrets?: readonly Immutable<coreV1.LocalObjectReference>[]
  readonly secrets?: readonly ObjectReference[]
}

export type LeaseSpec = Immutable<coordinationV1.LeaseSpec>
export interface Lease extends StoredObject<'coordination.k8s.io/v1', 'Lease'> {
  readonly spec: LeaseSpec
}

export interface Event
  extends StoredObject<'v1', 'Event'>,
    Immutable<Omit<coreV1.Event, 'apiVersion' | 'kind' | 'metadata'>> {}

/** The body that the scheduler posts to the `pods/binding` subresource. It is not stored as an object. */
export interface Binding {
  readonly apiVersion: 'v1'
  readonly kind: 'Binding'
  readonly metadata: Partial<NamespacedMeta>
  readonly target: ObjectReference
}

export type Affinity = Immutable<coreV1.Affinity>
export type Container = Immutable<coreV1.Container>
export type ContainerImage = Immutable<coreV1.ContainerImage>
export type ContainerPort = Immutable<coreV1.ContainerPort>
export type ContainerState = Immutable<coreV1.ContainerState>
export type ContainerStatus = Immutable<coreV1.ContainerStatus>
export type DeploymentCondition = Immutable<appsV1.DeploymentCondition>
export type Endpoint = Immutable<discoveryV1.Endpoint & { hints?: { forNodes?: discoveryV1.ForZone[] } }>
export type EndpointAddress = Immutable<coreV1.EndpointAddress>
export type EndpointSubset = Immutable<coreV1.EndpointSubset>
export type EndpointPort = Immutable<discoveryV1.EndpointPort>
export type LabelSelector = Immutable<metaV1.LabelSelector>
export type LabelSelectorRequirement = Immutable<metaV1.LabelSelectorRequirement>
export type NodeCondition = Immutable<coreV1.NodeCondition>
export type NodeSelectorTerm = Immutable<coreV1.NodeSelectorTerm>
export type ObjectReference = Immutable<coreV1.ObjectReference>
export type PodCondition = Immutable<coreV1.PodCondition>
export type Probe = Immutable<coreV1.Probe>
export type ReplicaSetCondition = Immutable<appsV1.ReplicaSetCondition>
export type ResourceRequirements = Immutable<coreV1.ResourceRequirements>
export type ServicePort = Immutable<coreV1.ServicePort>
export type Taint = Immutable<coreV1.Taint>
export type Toleration = Immutable<coreV1.Toleration>
export type Volume = Immutable<coreV1.Volume>

/**
 * Checks for a kind in the core group. Other groups can have a kind with the same name, such as Knative's
 * Service.
 */
export const isCoreKind = (
  { group, kind }: { readonly group: string; readonly kind: string },
  expectedKind: string,
): boolean => kind === expectedKind && group === ''

/** Like `isCoreKind`, but takes an object. */
export const isCoreObject = ({ apiVersion, kind }: KubeObject, expectedKind: string): boolean =>
  kind === expectedKind && apiVersion === 'v1'

export function objectKey(object: KubeObject): ObjectKey {
  return buildObjectKey(object.metadata.namespace, object.metadata.name)
}

const KEY_CACHE_SIZE = 1024
// Caching pays off because every watcher of an object computes the same key.
// cache: at most `KEY_CACHE_SIZE` recent keys, indexed by a hash of the name's suffix.
const keyCache: { readonly namespace: string; readonly name: string; readonly key: ObjectKey }[] = []

/**
 * Builds the key with `join` because keys are long-lived, and V8 represents a concatenation as a rope that
 * retains its parts.
 */
export function buildObjectKey(namespace: string | undefined, name: string): ObjectKey {
  if (namespace === undefined || namespace === '') return asObjectKey(name)
  const { length } = name
  let suffixHash = 0
  for (let i = Math.max(0, length - 3); i < length; i++) suffixHash = suffixHash * 31 + name.charCodeAt(i)
  const index = suffixHash % KEY_CACHE_SIZE
  const cached = keyCache[index]
  if (cached?.name === name && cached.namespace === namespace) return cached.key
  const key = asObjectKey([namespace, name].join('/'))
  keyCache[index] = { namespace, name, key }
  return key
}

export function splitKey(key: ObjectKey): { readonly namespace: string; readonly name: string } {
  const slash = key.indexOf('/')
  if (slash < 0) return { namespace: '', name: key }
  return { namespace: key.slice(0, slash), name: key.slice(slash + 1) }
}

export interface GroupVersion {
  readonly group: string
  readonly version: string
}

/** Splits `apps/v1` into group `apps` and version `v1`. The core group is the empty string. */
export function parseGroupVersion(apiVersion: string): GroupVersion {
  const slash = apiVersion.indexOf('/')
  if (slash < 0) return { group: '', version: apiVersion }
  return { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) }
}

export function apiVersionOf(groupVersion: GroupVersion): string {
  return groupVersion.group === '' ? groupVersion.version : `${groupVersion.group}/${groupVersion.version}`
}
