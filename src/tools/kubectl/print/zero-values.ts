// Commands such as `kubectl set` decode a manifest into a Go struct, so their output has the struct's empty
// fields, such as `strategy: {}` and `status: {}`.
import { listAlwaysPresentFields } from '../../../cluster/api/managed-fields/shape.ts'
import type { FieldType } from '../../../cluster/api/schema/schema.ts'
import { getStructFields } from '../../../cluster/api/schema/schema.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'

/** The scalar and list fields that lack `omitempty`, by Go type. */
const ZERO_VALUES: Readonly<Record<string, JsonObject>> = {
  DaemonSetStatus: {
    currentNumberScheduled: 0,
    desiredNumberScheduled: 0,
    numberMisscheduled: 0,
    numberReady: 0,
  },
  Event: {
    eventTime: null,
    firstTimestamp: null,
    lastTimestamp: null,
    reportingComponent: '',
    reportingInstance: '',
  },
  HorizontalPodAutoscalerStatus: { currentMetrics: null, desiredReplicas: 0 },
  PodDisruptionBudgetStatus: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
  ReplicaSetStatus: { replicas: 0 },
  ReplicationControllerStatus: { replicas: 0 },
  StatefulSetSpec: { serviceName: '' },
  StatefulSetStatus: { availableReplicas: 0, replicas: 0 },
}

function fillValue(type: FieldType, value: Json): Json {
  if (type.form === 'list' && isJsonArray(value)) return value.map((item) => fillValue(type.item, item))
  return type.form === 'struct' && isJsonObject(value) ? withZeroValues(type.name, value) : value
}

/** @param typeName a kind or another Go type. An object of an unknown type is left as it is. */
export function withZeroValues(typeName: string, object: JsonObject): JsonObject {
  const filled: Record<string, Json> = { ...getOwn(ZERO_VALUES, typeName), ...object }
  const alwaysPresent = listAlwaysPresentFields(typeName)
  for (const [name, field] of getStructFields(typeName) ?? []) {
    const defaultsToEmpty = field.form === 'struct' && alwaysPresent.includes(name)
    const value = object[name] ?? (defaultsToEmpty ? {} : undefined)
    if (value !== undefined) filled[name] = fillValue(field, value)
  }
  return filled
}
