// Converts to and from autoscaling/v1, whose only metric is CPU utilization. Models
// kubernetes/pkg/apis/autoscaling/v1/conversion.go, without the annotations that preserve other metrics and
// conditions.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { AlternateKind } from '../strategy/alternate-kind.ts'

const objectOrEmpty = (value: Json | undefined): JsonObject => (isJsonObject(value) ? value : {})

/** Converts `targetCPUUtilizationPercentage` to the `metrics` of autoscaling/v2. Null is passed through. */
const cpuTarget = (percent: Json): Json =>
  percent === null
    ? null
    : [
        {
          type: 'Resource',
          resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: percent } },
        },
      ]

/** Finds the CPU utilization in a list of metric specs or statuses. */
function findCpuUtilization(list: Json | undefined, part: 'target' | 'current'): Json | undefined {
  for (const metric of list !== undefined && isJsonArray(list) ? list : []) {
    const { resource } = objectOrEmpty(metric)
    const source = objectOrEmpty(resource)
    if (source.name === 'cpu') return objectOrEmpty(source[part]).averageUtilization
  }
  return undefined
}

const optionalField = (name: string, value: Json | undefined): JsonObject =>
  value === undefined ? {} : { [name]: value }

export const AUTOSCALING_V1_CONVERSION: Omit<AlternateKind, 'definition'> = {
  toStorageVersion(object) {
    const { spec, status: _status, ...objectFields } = object
    const { targetCPUUtilizationPercentage: percent, ...specFields } = objectOrEmpty(spec)
    const convertedFields =
      spec === undefined
        ? {}
        : {
            spec: {
              ...specFields,
              ...optionalField('metrics', percent === undefined ? undefined : cpuTarget(percent)),
            },
          }
    return {
      ...objectFields,
      ...('apiVersion' in object ? { apiVersion: 'autoscaling/v2' } : {}),
      ...convertedFields,
    }
  },
  fromStorageVersion(object) {
    const { metrics, behavior: _behavior, ...spec } = objectOrEmpty(object.spec)
    const { currentMetrics, conditions: _conditions, ...status } = objectOrEmpty(object.status)
    return {
      ...object,
      apiVersion: 'autoscaling/v1',
      spec: {
        ...spec,
        ...optionalField('targetCPUUtilizationPercentage', findCpuUtilization(metrics, 'target')),
      },
      status: {
        ...status,
        ...optionalField('currentCPUUtilizationPercentage', findCpuUtilization(currentMetrics, 'current')),
      },
    }
  },
}
