// Pod. Models kubernetes/pkg/registry/core/pod/strategy.go and its printer.

import { assignOrCopy, shallowCopyWithout, shallowMerge } from '../../../../simulator/json.ts'
import type { ObjectMeta, Pod, PodCondition, PodSpec } from '../../../api/objects.ts'
import { formatPodStatusCells } from '../../../api/pod-cells.ts'
import { PODS } from '../../../api/resources.ts'
import { FieldPath } from '../../../api/schema/field-errors.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { applyLabelKeys, computeQosClass, defaultPod } from '../../pod-spec/index.ts'
import { PassedSpecs } from '../../pod-spec/passed-specs.ts'
import { nameWarnings, podWarnings } from '../../pod-spec/warnings.ts'
import { withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn, wideColumn } from '../shared/columns.ts'
import { podValidation } from './validation.ts'

export const podKind = defineKind(PODS, {
  shortNames: ['po'],
  categories: ['all'],
  subresources: [
    'status',
    'binding',
    'eviction',
    'log',
    'exec',
    'attach',
    'portforward',
    'ephemeralcontainers',
    'proxy',
    'resize',
  ],
  selectableFields: {
    'spec.nodeName': (pod) => pod.spec.nodeName ?? '',
    'spec.restartPolicy': (pod) => pod.spec.restartPolicy ?? '',
    'spec.schedulerName': (pod) => pod.spec.schedulerName ?? '',
    'spec.serviceAccountName': (pod) => pod.spec.serviceAccountName ?? '',
    'spec.hostNetwork': (pod) => String(pod.spec.hostNetwork ?? false),
    'status.phase': (pod) => pod.status.phase ?? '',
    'status.podIP': (pod) => pod.status.podIP ?? '',
    'status.podIPs': (pod) => (pod.status.podIPs ?? []).map((address) => address.ip ?? '').join(','),
    'status.nominatedNodeName': (pod) => pod.status.nominatedNodeName ?? '',
  },
  columns: [
    NAME_COLUMN,
    textColumn('Ready'),
    textColumn('Status'),
    textColumn('Restarts'),
    AGE_COLUMN,
    wideColumn('IP'),
    wideColumn('Node'),
    wideColumn('Nominated Node'),
    wideColumn('Readiness Gates'),
  ],
  applyDefaults: (pod, alreadyDefaulted) => defaultPod(pod, alreadyDefaulted),
  prepareForCreate: (pod) => {
    const conditions = buildGatedConditions(pod)
    const status = {
      phase: 'Pending',
      qosClass: computeQosClass(pod.spec),
      ...(conditions === undefined ? {} : { conditions }),
    }
    const metadata = assignOrCopy(pod.metadata, { generation: 1 })
    const spec = applyLabelKeys(pod.spec, metadata.labels)
    return assignOrCopy(pod, { metadata, spec, status })
  },
  prepareForUpdate: (input, old) => {
    const pod =
      input.spec === old.spec ? input : withField(input, 'spec', preservePriority(old.spec, input.spec))
    const changed = !hasSameSpec(pod, old)
    return shallowMerge(bumpGeneration(pod, old, changed), { status: old.status })
  },
  // A status update cannot change the spec or the owner references.
  prepareForStatusUpdate: (pod, old) => {
    const qosClass = old.status.qosClass ?? computeQosClass(old.spec)
    const status = pod.status?.qosClass === qosClass ? pod.status : shallowMerge(pod.status, { qosClass })
    return shallowMerge(pod, { metadata: buildStatusUpdateMeta(pod, old), spec: old.spec, status })
  },
  ...podValidation,
  warnings: (pod, old) => (old === undefined ? warningsOnCreate(pod) : NO_WARNINGS),
  row: (pod, now) => {
    const { ready, status, restarts } = formatPodStatusCells(pod, now)
    const gates = pod.spec.readinessGates ?? []
    const passedGates = gates.filter((gate) =>
      pod.status.conditions?.some(
        (condition) => condition.type === gate.conditionType && condition.status === 'True',
      ),
    )
    return [
      pod.metadata.name,
      ready,
      status,
      restarts,
      ageOf(pod, now),
      orNone(pod.status.podIP ?? pod.status.podIPs?.[0]?.ip),
      orNone(pod.spec.nodeName),
      orNone(pod.status.nominatedNodeName),
      gates.length === 0 ? '<none>' : `${passedGates.length}/${gates.length}`,
    ]
  },
})

/**
 * If an update omits `priority` or `preemptionPolicy`, restores the value that admission set. Models
 * upstream's Priority plugin.
 */
const preservePriority = ({ priority, preemptionPolicy }: PodSpec, spec: PodSpec): PodSpec =>
  withField(
    withField(spec, 'priority', spec.priority ?? priority),
    'preemptionPolicy',
    spec.preemptionPolicy ?? preemptionPolicy,
  )

function buildStatusUpdateMeta(pod: Pod, old: Pod): ObjectMeta {
  const metadata = shallowCopyWithout(pod.metadata, 'ownerReferences', 'deletionTimestamp')
  const { ownerReferences, deletionTimestamp, generation } = old.metadata
  if (ownerReferences !== undefined) metadata.ownerReferences = ownerReferences
  if (deletionTimestamp !== undefined) metadata.deletionTimestamp = deletionTimestamp
  if (generation !== undefined) metadata.generation = generation
  return metadata
}

const NO_WARNINGS: readonly string[] = Object.freeze([])

// cache: specs that caused no warnings after admission.
const specsWithoutWarnings = new PassedSpecs()

function warningsOnCreate(pod: Pod): readonly string[] {
  const hostnameWarnings = nameWarnings(pod.metadata, "the Pod's hostname")
  const findWarnings = () => podWarnings(pod, FieldPath.EMPTY)
  // Annotations can cause warnings too, and they aren't part of the cache key.
  const warnings =
    pod.metadata.annotations === undefined
      ? specsWithoutWarnings.check(pod.spec, findWarnings)
      : findWarnings()
  return [...hostnameWarnings, ...warnings]
}

function buildGatedConditions(pod: Pod): readonly PodCondition[] | undefined {
  if ((pod.spec.schedulingGates ?? []).length === 0) return undefined
  const message = 'Scheduling is blocked due to non-empty scheduling gates'
  const { creationTimestamp: lastTransitionTime } = pod.metadata
  return [{ type: 'PodScheduled', status: 'False', lastTransitionTime, reason: 'SchedulingGated', message }]
}
