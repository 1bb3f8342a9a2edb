// `kubectl apply --prune` deletes objects that were applied earlier but are no longer in the manifests.
// Models kubectl/pkg/cmd/apply/prune.go, without ApplySets.

import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { failure } from '../../shared/failure.ts'
import { asJsonObject, getString, namespaceOf } from '../../shared/fields.ts'
import { klog } from '../../shared/klog.ts'
import type { Invocation } from '../command.ts'
import { getDryRunStrategy } from '../dry-run.ts'
import { selectorsOf, toObjectTarget, withTypeMeta } from '../objects.ts'
import { createResultPrinter } from '../print/result.ts'
import type { ResourceType } from '../resource-types.ts'
import { findTypeByKind } from '../resource-types.ts'
import { deleteResource } from './delete.ts'
import { getLastAppliedText } from './last-applied.ts'

const DEFAULT_ALLOWLIST = Object.entries({
  core: 'ConfigMap Endpoints PersistentVolumeClaim Pod ReplicationController Secret Service Namespace PersistentVolume',
  batch: 'Job CronJob',
  'networking.k8s.io': 'Ingress',
  apps: 'DaemonSet Deployment ReplicaSet StatefulSet',
}).flatMap(([group, kinds]) => kinds.split(' ').map((kind) => `${group}/v1/${kind}`))

const DEFAULT_ALLOWLIST_DEPRECATION =
  'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.'

/** Returns the types to prune, or none without `--prune`. Throws if the flags are invalid. */
export function* resolvePruneTypes({ flags }: Invocation): Task<readonly ResourceType[]> {
  const hasSelector = flags.text('selector') !== ''
  if (flags.bool('all') && hasSelector) throw failure('cannot set --all and --selector at the same time')
  if (!flags.bool('prune')) return []
  if (!flags.bool('all') && !hasSelector)
    throw failure(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    )
  if (flags.bool('server-side'))
    throw failure("--prune is in alpha and doesn't currently work on objects created by server-side apply")
  const types: ResourceType[] = []
  for (const entry of flags.has('prune-allowlist') ? flags.list('prune-allowlist') : DEFAULT_ALLOWLIST) {
    const [group = '', version = '', kind, extra] = entry.split('/')
    if (kind === undefined || extra !== undefined)
      throw failure(`invalid GroupVersionKind format: ${entry}, please follow <group/version/kind>`)
    const apiVersion = group === 'core' || group === '' ? version : `${group}/${version}`
    const type = yield* findTypeByKind(apiVersion, kind)
    if (type === undefined) throw failure(`no matches for kind "${kind}" in version "${apiVersion}"`)
    types.push(type)
  }
  return types
}

const uidOf = (object: JsonObject): string => getString(object, 'metadata', 'uid')

/** Prunes the namespaces of the `applied` objects, and then the cluster-scoped types. */
export function* prune(
  invocation: Invocation,
  types: readonly ResourceType[],
  applied: readonly JsonObject[],
): Task<void> {
  if (types.length > 0 && !invocation.flags.has('prune-allowlist'))
    yield* klog('W', 'prune.go:71', DEFAULT_ALLOWLIST_DEPRECATION)
  const visitedUids = new Set(applied.map(uidOf))
  const visitedNamespaces = new Set(applied.map(namespaceOf).filter((namespace) => namespace !== null))
  const namespacedTypes = types.filter(({ namespaced }) => namespaced)
  const clusterScopedTypes = types.filter(({ namespaced }) => !namespaced)
  for (const namespace of visitedNamespaces)
    for (const type of namespacedTypes) yield* pruneType(invocation, type, namespace, visitedUids)
  for (const type of clusterScopedTypes) yield* pruneType(invocation, type, null, visitedUids)
}

function* pruneType(
  invocation: Invocation,
  type: ResourceType,
  namespace: string | null,
  visitedUids: ReadonlySet<string>,
): Task<void> {
  const errorPrefix = `error pruning ${type.namespaced ? 'namespaced' : 'nonNamespaced'} object ${type.group}/${type.version}, Kind=${type.kind}`
  const dryRun = getDryRunStrategy(invocation)
  const list = yield* api.list(type, namespace, selectorsOf(invocation))
  if (!list.ok) throw failure(`${errorPrefix}: ${list.status.message}`)
  for (const object of list.object.items.map(asJsonObject)) {
    if (getLastAppliedText(object) === '' || visitedUids.has(uidOf(object))) continue
    if (dryRun !== 'client') {
      const target = toObjectTarget({ type, object })
      const result = yield* deleteResource(target, { propagationPolicy: 'Background' }, dryRun)
      if (!result.ok) throw failure(`${errorPrefix}: ${result.status.message}`)
    }
    yield* createResultPrinter(invocation)(withTypeMeta(type, object), 'pruned')
  }
}
