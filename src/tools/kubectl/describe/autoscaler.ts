// `kubectl describe` for HorizontalPodAutoscalers and PodDisruptionBudgets. Models their describers in
// kubectl/pkg/describe.
import { api } from '../../../cluster/client/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { apiFailure } from '../../shared/failure.ts'
import {
  asJsonObject,
  getArray,
  getField,
  getMap,
  getNumber,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import { findType } from '../resource-types.ts'
import type { Describer } from './describer.ts'
import { formatMetadataLines, formatRfc1123Time, line } from './formatting.ts'
import { formatPodSelector } from './workloads.ts'

export const describeAutoscaler: Describer = function* (object) {
  if (getString(object, 'apiVersion') !== 'autoscaling/v1') return formatAutoscaler(object)
  // Only autoscaling/v2 lists the metrics and the conditions.
  const result = yield* api.get(yield* findType('hpa'), namespaceOf(object), nameOf(object))
  if (!result.ok) throw apiFailure(result.status)
  return formatAutoscaler(asJsonObject(result.object))
}

function formatAutoscaler(autoscaler: JsonObject): string {
  const target = getMap(autoscaler, 'spec', 'scaleTargetRef')
  const kind = getString(target, 'kind')
  const behavior = getField(autoscaler, 'spec', 'behavior')
  const [current, desired] = ['currentReplicas', 'desiredReplicas'].map((field) =>
    getNumber(autoscaler, 'status', field),
  )
  return [
    formatMetadataLines(autoscaler),
    line(
      0,
      `CreationTimestamp:\t${formatRfc1123Time(getString(autoscaler, 'metadata', 'creationTimestamp'))}`,
    ),
    line(0, `Reference:\t${kind}/${getString(target, 'name')}`),
    line(0, 'Metrics:\t( current / target )'),
    ...getArray(autoscaler, 'spec', 'metrics').map((metric, i) =>
      formatMetric(metric, getArray(autoscaler, 'status', 'currentMetrics')[i]),
    ),
    line(0, `Min replicas:\t${getString(autoscaler, 'spec', 'minReplicas') || '<unset>'}`),
    line(0, `Max replicas:\t${getString(autoscaler, 'spec', 'maxReplicas')}`),
    behavior === undefined ? '' : line(0, 'Behavior:'),
    formatScalingRules('Scale Up', getMap(autoscaler, 'spec', 'behavior', 'scaleUp')),
    formatScalingRules('Scale Down', getMap(autoscaler, 'spec', 'behavior', 'scaleDown')),
    line(0, `${kind} pods:\t${current} current / ${desired} desired`),
    formatConditions(autoscaler),
  ].join('')
}

/** Formats the label of a metric. Keyed by the source field of the MetricSpec. */
const METRIC_LABEL_FORMATTERS: Readonly<Record<string, (source: Json) => string>> = {
  resource: (source) => `resource ${getString(source, 'name')} on pods`,
  containerResource: (source) =>
    `resource ${getString(source, 'name')} of container "${getString(source, 'container')}" on pods`,
  pods: (source) => `"${getString(source, 'metric', 'name')}" on pods`,
  object: (source) =>
    `"${getString(source, 'metric', 'name')}" on ${getString(source, 'describedObject', 'kind')}/${getString(source, 'describedObject', 'name')} `,
  external: (source) => `"${getString(source, 'metric', 'name')}" `,
}

function formatMetric(metric: Json, metricStatus: Json = {}): string {
  const sourceField = Object.keys(METRIC_LABEL_FORMATTERS).find(
    (name) => getField(metric, name) !== undefined,
  )
  if (sourceField === undefined) return line(1, `<unknown metric type "${getString(metric, 'type')}">`)
  const label = METRIC_LABEL_FORMATTERS[sourceField]?.(getField(metric, sourceField) ?? {}) ?? ''
  const targetField = (field: string): string => getString(metric, sourceField, 'target', field)
  const currentField = (field: string): string => getString(metricStatus, sourceField, 'current', field)
  const isObjectOrExternal = sourceField === 'object' || sourceField === 'external'
  const average = targetField('averageValue')
  if (average !== '') {
    const labelSuffix = isObjectOrExternal ? '(target average value)' : ''
    return line(1, `${label}${labelSuffix}:\t${currentField('averageValue') || '<unknown>'} / ${average}`)
  }
  if (isObjectOrExternal)
    return line(
      1,
      `${label}(target value):\t${currentField('value') || '<unknown>'} / ${targetField('value')}`,
    )
  const utilization = currentField('averageUtilization')
  const currentUsage = utilization === '' ? '<unknown>' : `${utilization}% (${currentField('averageValue')})`
  const target = targetField('averageUtilization')
  return line(
    1,
    `${label}  (as a percentage of request):\t${currentUsage} / ${target === '' ? '<auto>' : `${target}%`}`,
  )
}

function formatScalingRules(title: string, rules: JsonObject): string {
  if (Object.keys(rules).length === 0) return ''
  const window = getString(rules, 'stabilizationWindowSeconds')
  return [
    line(1, `${title}:`),
    window === '' ? '' : line(2, `Stabilization Window: ${window} seconds`),
    line(2, `Select Policy: ${getString(rules, 'selectPolicy') || 'Max'}`),
    line(2, 'Policies:'),
    ...getArray(rules, 'policies').map((policy) =>
      line(
        3,
        `- Type: ${getString(policy, 'type')}\tValue: ${getString(policy, 'value')}\tPeriod: ${getString(policy, 'periodSeconds')} seconds`,
      ),
    ),
  ].join('')
}

function formatConditions(autoscaler: JsonObject): string {
  const conditions = getArray(autoscaler, 'status', 'conditions')
  if (conditions.length === 0) return ''
  const rows = conditions.map((condition) =>
    line(1, ['type', 'status', 'reason', 'message'].map((field) => getString(condition, field)).join('\t')),
  )
  const header = line(1, 'Type\tStatus\tReason\tMessage') + line(1, '----\t------\t------\t-------')
  return line(0, 'Conditions:') + header + rows.join('')
}

export const describePodDisruptionBudget: Describer = (budget) => {
  const count = (field: string): number => getNumber(budget, 'status', field)
  const hasMinAvailable = getField(budget, 'spec', 'minAvailable') !== undefined
  const [title, field] = hasMinAvailable
    ? ['Min available', 'minAvailable']
    : ['Max unavailable', 'maxUnavailable']
  const amount = getString(budget, 'spec', field)
  return [
    line(0, `Name:\t${nameOf(budget)}`),
    line(0, `Namespace:\t${namespaceOf(budget) ?? ''}`),
    amount === '' ? '' : line(0, `${title}:\t${amount}`),
    line(
      0,
      `Selector:\t${getField(budget, 'spec', 'selector') === undefined ? '<unset>' : formatPodSelector(budget)}`,
    ),
    line(0, 'Status:'),
    line(2, `Allowed disruptions:\t${count('disruptionsAllowed')}`),
    line(2, `Current:\t${count('currentHealthy')}`),
    line(2, `Desired:\t${count('desiredHealthy')}`),
    line(2, `Total:\t${count('expectedPods')}`),
  ].join('')
}
