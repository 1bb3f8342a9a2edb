// The graph of owners and dependents, backed by informer indexes. Upstream builds a separate graph from the
// metadata of every kind (pkg/controller/garbagecollector/graph_builder.go). Both exclude Events, which have
// no owners.

import type { KubeObject, OwnerReference } from '../../api/objects.ts'
import { asObjectKey, buildObjectKey, objectKey, splitKey } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { EVENTS } from '../../api/resources.ts'
import type { InformerSpec } from '../../client/index.ts'
import {
  configMapInformer,
  deploymentInformer,
  endpointSliceInformer,
  leaseInformer,
  namespaceInformer,
  nodeInformer,
  podInformer,
  replicaSetInformer,
  secretInformer,
  serviceAccountInformer,
  serviceInformer,
  withOwnerIndex,
} from '../shared/informers.ts'

/** The kinds that have a typed informer, which other controllers share. */
const TYPED_INFORMERS: readonly InformerSpec[] = [
  podInformer,
  replicaSetInformer,
  deploymentInformer,
  serviceInformer,
  endpointSliceInformer,
  configMapInformer,
  secretInformer,
  serviceAccountInformer,
  leaseInformer,
  nodeInformer,
  namespaceInformer,
]

const groupKindOf = ({ group, kind }: ResourceRef<KubeObject>): string => `${group}/${kind}`
function ownerGroupKind({ apiVersion, kind }: OwnerReference): string {
  const slash = apiVersion.indexOf('/')
  return `${slash < 0 ? '' : apiVersion.slice(0, slash)}/${kind}`
}
const TYPED_REFS: ReadonlySet<ResourceRef<KubeObject>> = new Set(TYPED_INFORMERS.map(({ ref }) => ref))
/**
 * Appends the group, because two groups can use the same resource name. Kinds with a typed informer use the
 * bare name.
 */
const qualifiedResourceName = (ref: ResourceRef<KubeObject>): string =>
  TYPED_REFS.has(ref) ? ref.resource : `${ref.resource}.${ref.group}`

export class OwnerGraph {
  readonly informers: readonly InformerSpec[]
  readonly refs: readonly ResourceRef<KubeObject>[]
  private readonly byKind: ReadonlyMap<string, ResourceRef<KubeObject>>
  private readonly byResource: ReadonlyMap<string, ResourceRef<KubeObject>>
  private readonly watched: readonly ResourceRef<KubeObject>[]
  private readonly lazyKinds: ReadonlyMap<string, ResourceRef<KubeObject>>

  /**
   * @param servedKinds the kinds that the apiserver serves; those without a typed informer get a generic one
   * @param lazyKinds the kinds that are watched only on demand
   */
  constructor(
    servedKinds: readonly ResourceRef<KubeObject>[],
    lazyKinds: readonly ResourceRef<KubeObject>[] = [],
  ) {
    this.lazyKinds = new Map(lazyKinds.map((ref) => [groupKindOf(ref), ref]))
    const excludedKinds = new Set([EVENTS, ...TYPED_REFS].map(groupKindOf))
    const genericInformers = servedKinds
      .filter((ref) => !excludedKinds.has(groupKindOf(ref)))
      .map((ref): InformerSpec => ({ ref }))
    this.informers = [...TYPED_INFORMERS, ...genericInformers].map(withOwnerIndex)
    this.watched = this.informers.map(({ ref }) => ref)
    this.refs = [...this.watched, ...lazyKinds]
    this.byKind = new Map(this.refs.map((ref) => [groupKindOf(ref), ref]))
    this.byResource = new Map(this.refs.map((ref) => [qualifiedResourceName(ref), ref]))
  }

  /** Returns a graph that also covers the kinds defined by CustomResourceDefinitions. */
  withCustomKinds(custom: readonly ResourceRef<KubeObject>[]): OwnerGraph {
    if (custom.length === 0) return this
    const isCached =
      this.cached?.custom.length === custom.length && custom.every((ref, i) => ref === this.cached?.custom[i])
    if (this.cached === undefined || !isCached)
      this.cached = {
        custom,
        graph: new OwnerGraph([...this.watched, ...custom], [...this.lazyKinds.values()]),
      }
    return this.cached.graph
  }

  // cache: the last result of `withCustomKinds`.
  private cached:
    | { readonly custom: readonly ResourceRef<KubeObject>[]; readonly graph: OwnerGraph }
    | undefined

  /** Returns undefined if the owner's kind is not served. Such an owner is assumed to exist. */
  refOf(owner: OwnerReference): ResourceRef<KubeObject> | undefined {
    return this.byKind.get(ownerGroupKind(owner))
  }

  /** Returns the owner's kind if it is watched only on demand. */
  lazyRefOf(owner: OwnerReference): ResourceRef<KubeObject> | undefined {
    return this.lazyKinds.get(ownerGroupKind(owner))
  }

  /** Parses a queue key produced by `itemKey`. Returns undefined for an unknown resource. */
  parseItem(text: string): GraphItem | undefined {
    const separatorIndex = text.indexOf('|')
    const ref = this.byResource.get(text.slice(0, separatorIndex))
    if (ref === undefined) return undefined
    const key = text.slice(separatorIndex + 1)
    const { namespace, name } = splitKey(asObjectKey(key))
    return { ref, namespace: ref.namespaced ? namespace : null, name, key }
  }
}

export function ownerKey(ref: ResourceRef<KubeObject>, owner: OwnerReference, dependent: KubeObject): string {
  return buildObjectKey(ref.namespaced ? dependent.metadata.namespace : undefined, owner.name)
}

/** Identifies a queued object and its resource. */
export interface GraphItem {
  readonly ref: ResourceRef<KubeObject>
  readonly namespace: string | null
  readonly name: string
  /** The key in the informer's cache. */
  readonly key: string
}

export const itemKey = (ref: ResourceRef<KubeObject>, object: KubeObject): string =>
  `${qualifiedResourceName(ref)}|${objectKey(object)}`

export const FOREGROUND_FINALIZER = 'foregroundDeletion'
export const ORPHAN_FINALIZER = 'orphan'

const isBeingDeletedWith = (object: KubeObject, finalizer: string): boolean =>
  object.metadata.deletionTimestamp !== undefined && (object.metadata.finalizers ?? []).includes(finalizer)

/** True if the object waits until its dependents are deleted. */
export const isDeletingDependents = (object: KubeObject): boolean =>
  isBeingDeletedWith(object, FOREGROUND_FINALIZER)
/** True if the object is waiting to be removed from its dependents' owner references. */
export const isOrphaningDependents = (object: KubeObject): boolean =>
  isBeingDeletedWith(object, ORPHAN_FINALIZER)
