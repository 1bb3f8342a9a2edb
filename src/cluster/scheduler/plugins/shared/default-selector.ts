// Builds the selector for default topology spreading from a Pod's Services and its ReplicaSet, StatefulSet or
// ReplicationController. Models plugins/helper/spread.go.
import { getOwn } from '../../../../simulator/json.ts'
import { REPLICATION_CONTROLLERS, STATEFUL_SETS } from '../../../api/groups/apps.ts'
import type { KubeObject, Labels, Pod } from '../../../api/objects.ts'
import { apiVersionOf, buildObjectKey } from '../../../api/objects.ts'
import { getControllerOf } from '../../../api/owner-references.ts'
import type { ResourceRef } from '../../../api/resources.ts'
import { REPLICA_SETS, SERVICES } from '../../../api/resources.ts'
import type { Selector, WorkloadWithSelector } from '../../../api/selectors/label-selector.ts'
import { getPodSelector, selectorFromMap } from '../../../api/selectors/label-selector.ts'
import type { ObjectLister } from '../../framework/plugin.ts'

const WORKLOAD_RESOURCES: readonly ResourceRef<KubeObject & WorkloadWithSelector>[] = [
  REPLICA_SETS,
  STATEFUL_SETS,
  REPLICATION_CONTROLLERS,
]

/** Returns an empty selector if no Service or controller selects the Pod. */
export function defaultSelector(pod: Pod, objects: ObjectLister): Selector {
  const { namespace, labels = {} } = pod.metadata
  const serviceLabels: Record<string, string> = {}
  for (const { metadata, spec } of objects.list(SERVICES))
    if (
      metadata.namespace === namespace &&
      spec.selector !== undefined &&
      matchesLabels(labels, spec.selector)
    )
      Object.assign(serviceLabels, spec.selector)
  const serviceRequirements = selectorFromMap(serviceLabels).requirements
  const owner = getControllerOf(pod)
  const ref = WORKLOAD_RESOURCES.find(
    (resource) => resource.kind === owner?.kind && apiVersionOf(resource) === owner.apiVersion,
  )
  const workload =
    ref === undefined || owner === undefined
      ? undefined
      : objects.get(ref, buildObjectKey(namespace, owner.name))
  const workloadRequirements = workload === undefined ? [] : getPodSelector(workload).requirements
  return { requirements: [...serviceRequirements, ...workloadRequirements], matchesNothing: false }
}

const matchesLabels = (labels: Labels, selector: Labels): boolean =>
  Object.keys(selector).every((name) => getOwn(labels, name) === selector[name])
