// The describer for Pods. Models PodDescriber.

import type { LabelSelector } from '../../../cluster/api/objects.ts'
import { formatSelector, selectorFromObject } from '../../../cluster/api/selectors/label-selector.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import {
  byStringField,
  getArray,
  getField,
  getMap,
  getNumber,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import { formatTimeSince } from '../print/event-age.ts'
import { describePodContainers } from './container.ts'
import type { Describer } from './describer.ts'
import {
  formatAnnotationLines,
  formatControlledBy,
  formatLabelLines,
  formatResourceList,
  formatRfc1123Time,
  formatSeccompProfile,
  line,
  multiline,
} from './formatting.ts'
import { describeVolumes } from './volumes.ts'

export const describePod: Describer = (pod, nowMicros) => {
  const node = getString(pod, 'spec', 'nodeName')
  const startTime = getString(pod, 'status', 'startTime')
  const ips = getArray(pod, 'status', 'podIPs').map((ip) => `IP:\t${getString(ip, 'ip')}`)
  const spec = getMap(pod, 'spec')
  const optionalLine = (title: string, ...path: readonly string[]): string =>
    getString(pod, ...path) === '' ? '' : line(0, `${title}:\t${getString(pod, ...path)}`)
  return [
    line(0, `Name:\t${nameOf(pod)}`),
    line(0, `Namespace:\t${namespaceOf(pod) ?? ''}`),
    optionalLine('Priority', 'spec', 'priority'),
    optionalLine('Priority Class Name', 'spec', 'priorityClassName'),
    optionalLine('Runtime Class Name', 'spec', 'runtimeClassName'),
    optionalLine('Service Account', 'spec', 'serviceAccountName'),
    line(0, `Node:\t${node === '' ? '<none>' : `${node}/${getString(pod, 'status', 'hostIP')}`}`),
    startTime === '' ? '' : line(0, `Start Time:\t${formatRfc1123Time(startTime)}`),
    formatLabelLines('Labels', getMap(pod, 'metadata', 'labels')),
    formatAnnotationLines('Annotations', getMap(pod, 'metadata', 'annotations')),
    formatPhase(pod, nowMicros),
    optionalLine('Reason', 'status', 'reason'),
    optionalLine('Message', 'status', 'message'),
    formatSeccompProfile(0, spec),
    line(0, `IP:\t${getString(pod, 'status', 'podIP')}`),
    ips.length === 0 ? line(0, 'IPs:\t<none>') : line(0, 'IPs:') + ips.map((ip) => line(1, ip)).join(''),
    formatControlledBy(pod),
    optionalLine('NominatedNodeName', 'status', 'nominatedNodeName'),
    spec.resources === undefined ? '' : line(0, 'Resources:'),
    formatResourceList(1, 'Limits', getMap(spec, 'resources', 'limits')),
    formatResourceList(1, 'Requests', getMap(spec, 'resources', 'requests')),
    describePodContainers('Init Containers', pod, 'initContainers'),
    describePodContainers('Containers', pod, 'containers'),
    describePodContainers('Ephemeral Containers', pod, 'ephemeralContainers'),
    formatConditions(pod),
    describeVolumes(spec),
    line(0, `QoS Class:\t${getString(pod, 'status', 'qosClass')}`),
    formatPlacement(spec),
    formatSpreadConstraints(spec),
  ].join('')
}

function formatPhase(pod: JsonObject, nowMicros: number): string {
  const deletionTimestamp = getString(pod, 'metadata', 'deletionTimestamp')
  const phase = getString(pod, 'status', 'phase')
  if (deletionTimestamp === '' || phase === 'Failed' || phase === 'Succeeded')
    return line(0, `Status:\t${phase}`)
  return (
    line(0, `Status:\tTerminating (lasts ${formatTimeSince(deletionTimestamp, nowMicros)})`) +
    line(0, `Termination Grace Period:\t${getNumber(pod, 'metadata', 'deletionGracePeriodSeconds')}s`)
  )
}

/** Formats the node selector and tolerations of a Pod or Pod template. */
export function formatPlacement(spec: JsonObject, level = 0): string {
  const tolerations = [...getArray(spec, 'tolerations')].sort(byStringField('key'))
  return (
    formatLabelLines('Node-Selectors', getMap(spec, 'nodeSelector'), level) +
    multiline(level, 'Tolerations', tolerations.map(formatToleration))
  )
}

export function formatSpreadConstraints(spec: JsonObject, level = 0): string {
  const constraints = [...getArray(spec, 'topologySpreadConstraints')].sort(byStringField('topologyKey'))
  return constraints.length === 0
    ? ''
    : multiline(level, 'Topology Spread Constraints', constraints.map(formatSpreadConstraint))
}

function formatSpreadConstraint(constraint: Json): string {
  const selector = getField(constraint, 'labelSelector')
  const selectorSuffix =
    selector === undefined
      ? ''
      : ` for selector ${formatSelector(selectorFromObject(selector as LabelSelector)) || '<none>'}`
  return `${getString(constraint, 'topologyKey')}:${getString(constraint, 'whenUnsatisfiable')} when max skew ${getString(constraint, 'maxSkew')} is exceeded${selectorSuffix}`
}

function formatConditions(pod: JsonObject): string {
  const conditions = getArray(pod, 'status', 'conditions')
  const formatTable = (title: string, rows: readonly (readonly string[])[]): string => {
    if (rows.length === 0) return ''
    const lines = rows.map(([type, status]) => line(1, `${type} \t${status} `))
    return line(0, title) + line(1, 'Type\tStatus') + lines.join('')
  }
  const gates = getArray(pod, 'spec', 'readinessGates').map((gate) => getString(gate, 'conditionType'))
  const statusOf = (type: string): string =>
    getString(
      conditions.find((condition) => getString(condition, 'type') === type),
      'status',
    ) || '<none>'
  const gateRows = gates.map((type) => [type, statusOf(type)])
  const conditionRows = conditions.map((condition) => [
    getString(condition, 'type'),
    getString(condition, 'status'),
  ])
  return formatTable('Readiness Gates:', gateRows) + formatTable('Conditions:', conditionRows)
}

function formatToleration(toleration: Json): string {
  const [key, value, effect] = [
    getString(toleration, 'key'),
    getString(toleration, 'value'),
    getString(toleration, 'effect'),
  ]
  const taint = `${key}${value === '' ? '' : `=${value}`}${effect === '' ? '' : `:${effect}`}`
  const showsOperator = getString(toleration, 'operator') === 'Exists' && value === ''
  const separator = taint === '' ? '' : ' '
  const operatorSuffix = showsOperator ? `${separator}op=Exists` : ''
  const seconds = getField(toleration, 'tolerationSeconds')
  return `${taint}${operatorSuffix}${seconds === undefined ? '' : ` for ${String(seconds)}s`}`
}
