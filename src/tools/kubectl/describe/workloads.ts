// Implements `kubectl describe` for workloads with a Pod template. Models DeploymentDescriber,
// ReplicaSetDescriber and others.

import { asApiObject, parseGroupVersion } from '../../../cluster/api/objects.ts'
import { getControllerOf } from '../../../cluster/api/owner-references.ts'
import { PODS } from '../../../cluster/api/resources.ts'
import type { WorkloadWithSelector } from '../../../cluster/api/selectors/label-selector.ts'
import { formatSelector, getPodSelector } from '../../../cluster/api/selectors/label-selector.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { getArray, getMap, getNumber, getString, nameOf, namespaceOf } from '../../shared/fields.ts'
import { listOwnedReplicaSets, matchesDeploymentTemplate } from '../workloads/replica-sets.ts'
import { describeTemplateContainers } from './container.ts'
import type { Describer } from './describer.ts'
import {
  formatAnnotationLines,
  formatControlledBy,
  formatLabelLines,
  formatRfc1123Time,
  line,
  orNone,
} from './formatting.ts'
import { formatPlacement, formatSpreadConstraints } from './pod.ts'
import { describeVolumes } from './volumes.ts'

export const formatPodSelector = (object: JsonObject): string =>
  orNone(formatSelector(getPodSelector(asApiObject<WorkloadWithSelector>(object))))

const replicasOf = (object: JsonObject): number => getNumber(object, 'spec', 'replicas')

/** The `Pod Template` section of a workload. */
export function describePodTemplate(object: JsonObject): string {
  const template = getMap(object, 'spec', 'template')
  const spec = getMap(template, 'spec')
  const annotations = getMap(template, 'metadata', 'annotations')
  const optionalLine = (title: string, field: string): string =>
    getString(spec, field) === '' ? '' : line(1, `${title}:\t${getString(spec, field)}`)
  return [
    line(0, 'Pod Template:'),
    formatLabelLines('Labels', getMap(template, 'metadata', 'labels'), 1),
    Object.keys(annotations).length === 0 ? '' : formatAnnotationLines('Annotations', annotations, 1),
    optionalLine('Service Account', 'serviceAccountName'),
    describeTemplateContainers('Init Containers', getArray(spec, 'initContainers')),
    describeTemplateContainers('Containers', getArray(spec, 'containers')),
    describeVolumes(spec, 1),
    formatSpreadConstraints(spec, 1),
    optionalLine('Priority Class Name', 'priorityClassName'),
    formatPlacement(spec, 1),
  ].join('')
}

function describeConditions(object: JsonObject): string {
  const conditions = getArray(object, 'status', 'conditions')
  if (conditions.length === 0) return ''
  const rows = conditions.map((condition) =>
    line(
      1,
      `${getString(condition, 'type')} \t${getString(condition, 'status')}\t${getString(condition, 'reason')}`,
    ),
  )
  return (
    line(0, 'Conditions:') + line(1, 'Type\tStatus\tReason') + line(1, '----\t------\t------') + rows.join('')
  )
}

export const describeDeployment: Describer = function* (deployment) {
  const strategy = getString(deployment, 'spec', 'strategy', 'type')
  const rollingUpdate = getMap(deployment, 'spec', 'strategy', 'rollingUpdate')
  const statusCount = (field: string): number => getNumber(deployment, 'status', field)
  return [
    line(0, `Name:\t${nameOf(deployment)}`),
    line(0, `Namespace:\t${namespaceOf(deployment) ?? ''}`),
    line(
      0,
      `CreationTimestamp:\t${formatRfc1123Time(getString(deployment, 'metadata', 'creationTimestamp'))}`,
    ),
    formatLabelLines('Labels', getMap(deployment, 'metadata', 'labels')),
    formatAnnotationLines('Annotations', getMap(deployment, 'metadata', 'annotations')),
    line(0, `Selector:\t${formatPodSelector(deployment)}`),
    line(
      0,
      `Replicas:\t${replicasOf(deployment)} desired | ${statusCount('updatedReplicas')} updated | ${statusCount('replicas')} total | ${statusCount('availableReplicas')} available | ${statusCount('unavailableReplicas')} unavailable`,
    ),
    line(0, `StrategyType:\t${strategy}`),
    line(0, `MinReadySeconds:\t${getNumber(deployment, 'spec', 'minReadySeconds')}`),
    strategy === 'RollingUpdate'
      ? line(
          0,
          `RollingUpdateStrategy:\t${getString(rollingUpdate, 'maxUnavailable')} max unavailable, ${getString(rollingUpdate, 'maxSurge')} max surge`,
        )
      : '',
    describePodTemplate(deployment),
    describeConditions(deployment),
    yield* describeReplicaSets(deployment),
  ].join('')
}

function* describeReplicaSets(deployment: JsonObject): Task<string> {
  const listResult = yield* listOwnedReplicaSets(deployment)
  if (!listResult.ok || listResult.object.length === 0) return ''
  const newReplicaSet = listResult.object.find((replicaSet) =>
    matchesDeploymentTemplate(replicaSet, deployment),
  )
  const describe = (replicaSet: JsonObject): string =>
    `${nameOf(replicaSet)} (${getNumber(replicaSet, 'status', 'replicas')}/${replicasOf(replicaSet)} replicas created)`
  const oldReplicaSets = listResult.object.filter((replicaSet) => replicaSet !== newReplicaSet)
  return (
    line(0, `OldReplicaSets:\t${orNone(oldReplicaSets.map(describe).join(', '))}`) +
    line(0, `NewReplicaSet:\t${newReplicaSet === undefined ? '<none>' : describe(newReplicaSet)}`)
  )
}

/** Formats the `Pods Status` line, which counts the workload's Pods by phase. */
export function* describePodsStatus(workload: JsonObject): Task<string> {
  const uid = getString(workload, 'metadata', 'uid')
  const listResult = yield* api.list(PODS, namespaceOf(workload), {
    labelSelector: formatPodSelector(workload),
  })
  const pods = listResult.ok ? listResult.object.items : []
  const ownedPods = pods.filter((pod) => getControllerOf(pod)?.uid === uid)
  const count = (phase: string): number => ownedPods.filter((pod) => pod.status.phase === phase).length
  return line(
    0,
    `Pods Status:\t${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`,
  )
}

/**
 * Describes a workload that has no dedicated describer, using the common sections and the extra lines that
 * its kind definition provides through `details`.
 */
export const describeWorkload: Describer = function* (workload) {
  const { group, version } = parseGroupVersion(getString(workload, 'apiVersion'))
  const kind = KINDS.byKind(group, version, getString(workload, 'kind'))
  const details = kind?.details?.(asApiObject(workload))
  return [
    line(0, `Name:\t${nameOf(workload)}`),
    line(0, `Namespace:\t${namespaceOf(workload) ?? ''}`),
    line(0, `Selector:\t${formatPodSelector(workload)}`),
    ...(details?.selectors ?? []).map((content) => line(0, content)),
    formatLabelLines('Labels', getMap(workload, 'metadata', 'labels')),
    formatAnnotationLines('Annotations', getMap(workload, 'metadata', 'annotations')),
    formatControlledBy(workload),
    ...(details?.counts ?? []).map((content) => line(0, content)),
    yield* describePodsStatus(workload),
    describePodTemplate(workload),
    describeConditions(workload),
  ].join('')
}
