// Reports root causes in a Pod template and offers a rollback to a revision without them.

import type { Container, KubeObject, Pod, PodSpec, ReplicaSet } from '../../../../cluster/api/objects.ts'
import { revisionOf } from '../../../../cluster/controllers/deployment/revisions.ts'
import { containersOf } from '../../../projections/pod-references.ts'
import type { RootKind } from '../../../protocol/problem-kinds.ts'
import type { Fix } from '../../../protocol/problem-view.ts'
import type { ClusterIndex } from '../cluster.ts'
import { controllerOf } from '../cluster.ts'
import type { Findings } from '../finding.ts'
import { rootCause } from '../finding.ts'
import { subjectOf } from '../subject.ts'
import { fixes } from '../texts/fixes.ts'
import type { ProblemArgs } from '../texts/index.ts'
import { hasBrokenTemplate } from './broken-templates.ts'

interface TemplatedWorkload extends KubeObject {
  readonly spec?: { readonly paused?: boolean; readonly template?: { readonly spec?: PodSpec } }
  readonly status?: { readonly updateRevision?: string }
}

/** Selects the part of a Pod spec that is responsible for a root cause. */
type Aspect = (spec: PodSpec) => unknown

export const findContainer = (spec: PodSpec, name: string): Container | undefined =>
  containersOf({ spec }).find((container) => container.name === name)

/** True if `kubectl set` and `kubectl patch` can change the template of this workload. */
export const isEditable = ({ kind }: KubeObject): boolean =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)

const differInAspect = (left: PodSpec | undefined, right: PodSpec | undefined, aspect: Aspect): boolean =>
  left !== undefined && right !== undefined && JSON.stringify(aspect(left)) !== JSON.stringify(aspect(right))

/**
 * Builds a fix that rolls a Deployment back to the newest revision that differs in `aspect`, preferring one
 * with ready Pods, and skipping those that have a fault of their own. Returns undefined for other kinds, or if there is no such revision.
 */
export function buildRollbackFix(
  cluster: ClusterIndex,
  workload: TemplatedWorkload,
  aspect: Aspect,
): Fix | undefined {
  if (workload.kind !== 'Deployment') return undefined
  const replicaSets = cluster
    .ownedBy<ReplicaSet>(workload, 'ReplicaSet')
    .toSorted((a, b) => revisionOf(b) - revisionOf(a))
  const currentSpec = workload.spec?.template?.spec
  const candidates = replicaSets.filter(({ spec }) => differInAspect(spec.template.spec, currentSpec, aspect))
  const currentImages = currentSpec ? containersOf({ spec: currentSpec }).map(({ image }) => image) : []
  const target =
    candidates.find(({ status }) => (status.readyReplicas ?? 0) > 0) ??
    candidates.find((candidate) => !hasBrokenTemplate(cluster, candidate, currentImages))
  if (target === undefined) return undefined
  // `kubectl rollout undo` defaults to the previous revision.
  const isPreviousRevision = target === replicaSets[1]
  return fixes.rollBack(
    subjectOf(workload),
    isPreviousRevision ? null : String(revisionOf(target)),
    workload.spec?.paused === true,
  )
}

/**
 * Reports a root cause in a Pod's template. The finding is about the workload, and marks the Pod in the
 * diagram (`pins`). If the template has since been corrected, reports whatever prevents the old Pod from
 * being replaced.
 * @param buildFixes Builds the fixes from the workload and its rollback fix, if there is one.
 */
export function templateRootCause<Kind extends RootKind>(
  cluster: ClusterIndex,
  pod: Pod,
  aspect: Aspect,
  [kind, args]: readonly [Kind, ProblemArgs<Kind>],
  buildFixes: (workload: KubeObject, rollbackFix: Fix | undefined) => readonly (Fix | undefined)[] = (
    _,
    rollbackFix,
  ) => [rollbackFix],
): Findings {
  const workload: TemplatedWorkload = cluster.workloadOf(pod)
  const [subject, podSubject] = [subjectOf(workload), subjectOf(pod)]
  const desiredSpec = workload.spec?.template?.spec
  const isOutdated = pod.metadata.labels?.['controller-revision-hash'] !== workload.status?.updateRevision
  if (workload.kind === 'StatefulSet' && isOutdated && differInAspect(pod.spec, desiredSpec, aspect))
    return [rootCause('outdated-pod', podSubject, {}, { fixes: [fixes.deletePod(podSubject)] })]
  const replicaSet = cluster.get<ReplicaSet>(
    'ReplicaSet',
    pod.metadata.namespace,
    controllerOf(pod)?.name ?? '',
  )
  if (workload.kind === 'Deployment' && differInAspect(replicaSet?.spec.template.spec, desiredSpec, aspect))
    return workload.spec?.paused === true
      ? [rootCause('paused', subject, {}, { fixes: [fixes.resume(subject)] })]
      : []
  return [
    rootCause(kind, subject, args, {
      fixes: buildFixes(workload, buildRollbackFix(cluster, workload, aspect)),
      pins: [podSubject],
    }),
  ]
}
