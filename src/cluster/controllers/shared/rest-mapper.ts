// Finds the API resource that a reference such as `scaleTargetRef` names. Models client-go's RESTMapper, which
// caches discovery. Here, the common kinds are known in advance, and each lookup of another kind is a request.

import type { Task } from '../../../simulator/task.ts'
import { REPLICATION_CONTROLLERS, STATEFUL_SETS } from '../../api/groups/apps.ts'
import type { KubeObject } from '../../api/objects.ts'
import { parseGroupVersion } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { DEPLOYMENTS, REPLICA_SETS } from '../../api/resources.ts'
import { api } from '../../client/index.ts'
import { CUSTOM_RESOURCE_DEFINITIONS, listCustomKinds } from './custom-kinds.ts'
import { cache } from './effects.ts'

export type ScalableObject = KubeObject & { readonly spec: { readonly replicas?: number } }

/** The built-in kinds that have a `scale` subresource. */
export const SCALABLE_KINDS: readonly ResourceRef<ScalableObject>[] = [
  REPLICA_SETS,
  REPLICATION_CONTROLLERS,
  STATEFUL_SETS,
  DEPLOYMENTS,
]

interface APIResourceList {
  readonly resources: readonly {
    readonly name: string
    readonly kind: string
    readonly namespaced: boolean
  }[]
}

/** Returns the resource, or upstream's error message if the apiserver doesn't serve the kind. */
export function* findResource(apiVersion: string, kind: string): Task<ResourceRef<KubeObject> | string> {
  const { group, version } = parseGroupVersion(apiVersion)
  const isMatch = (ref: ResourceRef<KubeObject>): boolean => ref.kind === kind && ref.group === group
  const cachedRef =
    SCALABLE_KINDS.find(isMatch) ??
    listCustomKinds(yield* cache.list(CUSTOM_RESOURCE_DEFINITIONS)).find(isMatch)
  if (cachedRef !== undefined) return cachedRef
  const path = group === '' ? `/api/${version}` : `/apis/${group}/${version}`
  const result = yield* api.raw({ method: 'GET', path, query: {}, headers: { accept: 'application/json' } })
  const resources = result.ok ? ((result.object as Partial<APIResourceList>).resources ?? []) : []
  // A subresource, such as `jobs/status`, has the same kind as its resource.
  const resource = resources.find((candidate) => candidate.kind === kind && !candidate.name.includes('/'))
  if (resource === undefined) return `no matches for kind "${kind}" in group "${group}"`
  return { group, version, kind, resource: resource.name, namespaced: resource.namespaced }
}
