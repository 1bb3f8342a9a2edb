// Finds the ReplicaSets of a Deployment and identifies the one with its current Pod template. Models
// kubectl/pkg/util/deployment.

import type { LabelSelector } from '../../../cluster/api/objects.ts'
import { REPLICA_SETS } from '../../../cluster/api/resources.ts'
import { equalAs } from '../../../cluster/api/schema/typed-equality.ts'
import { formatSelector, selectorFromObject } from '../../../cluster/api/selectors/label-selector.ts'
import type { ApiResult } from '../../../cluster/client/index.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { deepEqual } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import {
  asJsonObject,
  byStringField,
  findControllerRef,
  getField,
  getMap,
  getString,
  namespaceOf,
} from '../../shared/fields.ts'
import { withTypeMeta } from '../objects.ts'

/** Lists the ReplicaSets that the Deployment controls, oldest first. */
export function* listOwnedReplicaSets(deployment: JsonObject): Task<ApiResult<readonly JsonObject[]>> {
  const selector = getField(deployment, 'spec', 'selector') as LabelSelector | undefined
  const listResult = yield* api.list(REPLICA_SETS, namespaceOf(deployment), {
    labelSelector: formatSelector(selectorFromObject(selector)),
  })
  if (!listResult.ok) return listResult
  const uid = getString(deployment, 'metadata', 'uid')
  const ownedReplicaSets = listResult.object.items
    .map((replicaSet) => withTypeMeta(REPLICA_SETS, asJsonObject(replicaSet)))
    .filter((replicaSet) => getString(findControllerRef(replicaSet), 'uid') === uid)
    .sort(byStringField('metadata', 'name'))
    .sort(byStringField('metadata', 'creationTimestamp'))
  return { ok: true, object: ownedReplicaSets }
}

/**
 * Returns the ReplicaSet's Pod template without the `pod-template-hash` label that the Deployment controller
 * added.
 */
export function getTemplateWithoutHash(replicaSet: JsonObject): JsonObject {
  const template = getMap(replicaSet, 'spec', 'template')
  const metadata = getMap(template, 'metadata')
  const { 'pod-template-hash': _hash, ...labels } = getMap(metadata, 'labels')
  return { ...template, metadata: { ...metadata, labels } }
}

export const matchesDeploymentTemplate = (replicaSet: JsonObject, deployment: JsonObject): boolean =>
  equalAs(
    'PodTemplateSpec',
    getTemplateWithoutHash(replicaSet),
    getMap(deployment, 'spec', 'template'),
    deepEqual,
  )
