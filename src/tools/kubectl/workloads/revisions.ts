// Reads the revision history of a workload. Deployments store it in ReplicaSets, and other workloads in
// ControllerRevisions. Models history.go in polymorphichelpers.

import { CONTROLLER_REVISIONS } from '../../../cluster/api/groups/apps.ts'
import type { KubeObject, LabelSelector } from '../../../cluster/api/objects.ts'
import { formatSelector, selectorFromObject } from '../../../cluster/api/selectors/label-selector.ts'
import type { Rollout } from '../../../cluster/apiserver/kinds/index.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import {
  asJsonObject,
  findControllerRef,
  getField,
  getMap,
  getNumber,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import type { ResourceInfo } from '../objects.ts'
import { withTypeMeta } from '../objects.ts'
import { listOwnedReplicaSets } from './replica-sets.ts'

/** The annotation with the revision's number, on a Deployment and its ReplicaSets. */
export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision'

export interface Revision {
  readonly number: number
  /** The object that stores the revision, with the template in its spec. */
  readonly sourceObject: JsonObject
  /**
   * The strategic merge patch that restores the revision, or null if a rollback replaces the template
   * instead.
   */
  readonly patch: JsonObject | null
}

/** Lists the workload's revisions in ascending order of revision number. */
export function* listRevisions(
  { object }: ResourceInfo,
  { revisions: historyKind }: Rollout<KubeObject>,
): Task<readonly Revision[]> {
  const history =
    historyKind === 'ReplicaSet'
      ? yield* listReplicaSetRevisions(object)
      : yield* listControllerRevisions(object)
  return history.filter(({ number }) => number > 0).sort((a, b) => a.number - b.number)
}

function* listReplicaSetRevisions(deployment: JsonObject): Task<readonly Revision[]> {
  const listResult = yield* listOwnedReplicaSets(deployment)
  if (!listResult.ok)
    throw failure(
      `failed to retrieve replica sets from deployment ${nameOf(deployment)}: ${listResult.status.message ?? ''}`,
    )
  return listResult.object.map((replicaSet) => ({
    number: Number(getString(replicaSet, 'metadata', 'annotations', REVISION_ANNOTATION) || '0'),
    sourceObject: replicaSet,
    patch: null,
  }))
}

function* listControllerRevisions(workload: JsonObject): Task<readonly Revision[]> {
  const selector = getField(workload, 'spec', 'selector') as LabelSelector | undefined
  const labelSelector = formatSelector(selectorFromObject(selector))
  const listResult = yield* api.list(CONTROLLER_REVISIONS, namespaceOf(workload), { labelSelector })
  if (!listResult.ok) throw apiFailure(listResult.status)
  const uid = getString(workload, 'metadata', 'uid')
  return listResult.object.items
    .map((revision) => withTypeMeta(CONTROLLER_REVISIONS, asJsonObject(revision)))
    .filter((revision) => getString(findControllerRef(revision), 'uid') === uid)
    .map((revision) => {
      const { $patch: _directive, ...template } = getMap(revision, 'data', 'spec', 'template')
      return {
        number: getNumber(revision, 'revision'),
        sourceObject: { ...revision, spec: { template } },
        patch: getMap(revision, 'data'),
      }
    })
}
