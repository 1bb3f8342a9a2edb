// The informers that controllers share, with their indexes. Each controller lists the ones it needs.

import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { KubeObject, Pod, Service } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { getControllerOf } from '../../api/owner-references.ts'
import {
  CONFIG_MAPS,
  DEPLOYMENTS,
  ENDPOINT_SLICES,
  LEASES,
  NAMESPACES,
  NODES,
  PODS,
  REPLICA_SETS,
  SECRETS,
  SERVICE_ACCOUNTS,
  SERVICES,
} from '../../api/resources.ts'
import type { InformerSpec } from '../../client/index.ts'

/** Objects by the UID of their controlling owner. */
export const BY_CONTROLLER = 'by-controller'
/** Objects without a controlling owner, by namespace. */
export const ORPHANS = 'orphans'
export const BY_NAMESPACE = 'by-namespace'
/** Pods by `spec.nodeName`. Unscheduled Pods are indexed under the empty string. */
export const BY_NODE = 'by-node'
/** EndpointSlices by the `namespace/name` of their Service. */
export const BY_SERVICE = 'by-service'

/** Pods by namespace and each of their labels. Use `labelIndexValue` to build the lookup value. */
export const BY_LABEL = 'by-label'
/** Like `BY_LABEL`, for Pods that have an IP. Thousands that a kubelet has rejected can share a label with them. */
export const ADDRESSED_BY_LABEL = 'addressed-by-label'
/** Services by namespace and one label of their selector. */
export const BY_SELECTOR = 'by-selector'
/** Objects by the UID of each of their owners. */
export const BY_OWNER = 'by-owner'

const NO_INDEX_VALUES: readonly string[] = Object.freeze([])

const byController = (object: KubeObject): readonly string[] => {
  const owner = getControllerOf(object)
  return owner === undefined ? NO_INDEX_VALUES : [owner.uid]
}
const orphansByNamespace = (object: KubeObject): readonly string[] =>
  getControllerOf(object) === undefined ? [object.metadata.namespace ?? ''] : NO_INDEX_VALUES
const byNamespace = (object: KubeObject): readonly string[] => [object.metadata.namespace ?? '']
const byNode = (object: KubeObject): readonly string[] => [(object as Pod).spec.nodeName ?? '']
const byService = (object: KubeObject): readonly string[] => {
  const service = object.metadata.labels?.[SERVICE_NAME_LABEL]
  return service === undefined ? [] : [`${object.metadata.namespace ?? ''}/${service}`]
}

const byOwner = (object: KubeObject): readonly string[] =>
  object.metadata.ownerReferences?.map(({ uid }) => uid) ?? []

export const labelIndexValue = (namespace: string, name: string, value: string): string =>
  `${namespace}|${name}=${value}`

const byLabel = ({ metadata: { namespace = '', labels = {} } }: KubeObject): readonly string[] =>
  Object.keys(labels).map((name) => labelIndexValue(namespace, name, labels[name] ?? ''))
const addressedByLabel = (object: KubeObject): readonly string[] =>
  (object as Pod).status.podIP ? byLabel(object) : NO_INDEX_VALUES

/**
 * Returns the `BY_SELECTOR` value of a Service, or undefined if it has no selector. Uses the alphabetically
 * first label, so the result is independent of key order.
 */
export function selectorIndexValue({ metadata, spec }: Service): string | undefined {
  const name = Object.keys(spec.selector ?? {}).sort()[0]
  return name === undefined
    ? undefined
    : labelIndexValue(metadata.namespace, name, spec.selector?.[name] ?? '')
}

/**
 * Returns true if the Service's Endpoints are managed manually. Excludes `default/kubernetes`, whose
 * Endpoints the apiserver manages.
 */
export function hasManualEndpoints(object: KubeObject): boolean {
  const service = object as Service
  return Object.keys(service.spec.selector ?? {}).length === 0 && objectKey(service) !== 'default/kubernetes'
}

const bySelector = (object: KubeObject): readonly string[] => {
  const value = selectorIndexValue(object as Service)
  return value === undefined ? [] : [value]
}

/** The indexes for kinds whose objects can have an owner. */
export const OWNED_OBJECT_INDEXES = {
  [BY_CONTROLLER]: byController,
  [ORPHANS]: orphansByNamespace,
  [BY_NAMESPACE]: byNamespace,
} as const

export const podInformer: InformerSpec = {
  ref: PODS,
  indexes: {
    [BY_CONTROLLER]: byController,
    [ORPHANS]: orphansByNamespace,
    [BY_NODE]: byNode,
    [BY_LABEL]: byLabel,
    [ADDRESSED_BY_LABEL]: addressedByLabel,
  },
}
export const replicaSetInformer: InformerSpec = { ref: REPLICA_SETS, indexes: OWNED_OBJECT_INDEXES }
export const deploymentInformer: InformerSpec = { ref: DEPLOYMENTS, indexes: { [BY_NAMESPACE]: byNamespace } }
export const nodeInformer: InformerSpec = { ref: NODES }
export const leaseInformer: InformerSpec = { ref: LEASES }
export const namespaceInformer: InformerSpec = { ref: NAMESPACES }
export const serviceInformer: InformerSpec = { ref: SERVICES, indexes: { [BY_SELECTOR]: bySelector } }
export const endpointSliceInformer: InformerSpec = {
  ref: ENDPOINT_SLICES,
  indexes: { [BY_SERVICE]: byService },
}
export const serviceAccountInformer: InformerSpec = { ref: SERVICE_ACCOUNTS }
export const configMapInformer: InformerSpec = { ref: CONFIG_MAPS }
export const secretInformer: InformerSpec = { ref: SECRETS }

/** Adds the `BY_OWNER` index to an informer spec. */
export const withOwnerIndex = (spec: InformerSpec): InformerSpec => ({
  ...spec,
  indexes: { ...spec.indexes, [BY_OWNER]: byOwner },
})
