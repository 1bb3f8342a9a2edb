// The `apps` API group: DaemonSets, StatefulSets and their revisions. Deployments and ReplicaSets are in
// `../objects.ts`. ReplicationControllers belong to the core group, but share their code with ReplicaSets.

import type * as appsV1 from 'kubernetes-types/apps/v1'
import type * as coreV1 from 'kubernetes-types/core/v1'
import type { Json } from '../../../simulator/json.ts'
import type { Immutable, KubeObject, PodTemplateSpec, ReplicaSetStatus, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'
import type { WorkloadWithSelector } from '../selectors/label-selector.ts'

export interface DaemonSetSpec extends Omit<Immutable<appsV1.DaemonSetSpec>, 'template'> {
  readonly template: PodTemplateSpec
}
export type DaemonSetStatus = Immutable<appsV1.DaemonSetStatus>
export interface DaemonSet extends StoredObject<'apps/v1', 'DaemonSet'> {
  readonly spec: DaemonSetSpec
  readonly status: DaemonSetStatus
}

export const DAEMON_SETS = resourceRef<DaemonSet>('apps', 'daemonsets', 'DaemonSet')

/**
 * The annotation that counts template changes. Pods carry its value in a label, for clients that predate
 * ControllerRevisions.
 */
export const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation'

export interface StatefulSetSpec extends Omit<Immutable<appsV1.StatefulSetSpec>, 'template'> {
  readonly template: PodTemplateSpec
}
export type StatefulSetStatus = Immutable<appsV1.StatefulSetStatus>
export interface StatefulSet extends StoredObject<'apps/v1', 'StatefulSet'> {
  readonly spec: StatefulSetSpec
  readonly status: StatefulSetStatus
}

export const STATEFUL_SETS = resourceRef<StatefulSet>('apps', 'statefulsets', 'StatefulSet')

export interface ControllerRevision extends StoredObject<'apps/v1', 'ControllerRevision'> {
  /** The patch that restores the owner's template to this revision. */
  readonly data: Json
  readonly revision: number
}

export const CONTROLLER_REVISIONS = resourceRef<ControllerRevision>(
  'apps',
  'controllerrevisions',
  'ControllerRevision',
)

interface ReplicationControllerSpec extends Omit<Immutable<coreV1.ReplicationControllerSpec>, 'template'> {
  readonly template: PodTemplateSpec
}

export interface ReplicationController extends StoredObject<'v1', 'ReplicationController'> {
  readonly spec: ReplicationControllerSpec
  readonly status: Immutable<coreV1.ReplicationControllerStatus>
}

export const REPLICATION_CONTROLLERS = resourceRef<ReplicationController>(
  '',
  'replicationcontrollers',
  'ReplicationController',
)

export interface ReplicaSetLike extends KubeObject, WorkloadWithSelector {
  readonly spec: WorkloadWithSelector['spec'] & {
    readonly replicas?: number
    readonly minReadySeconds?: number
    readonly template: PodTemplateSpec
  }
  readonly status: ReplicaSetStatus
}
