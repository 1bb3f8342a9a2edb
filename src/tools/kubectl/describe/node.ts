// kubectl describe node. Models the NodeDescriber.

import { milliValue, unitValue } from '../../../cluster/api/formats/quantity.ts'
import type { Pod } from '../../../cluster/api/objects.ts'
import { asApiObject } from '../../../cluster/api/objects.ts'
import { computePodResources, formatAmount, sumAmounts } from '../../../cluster/api/quota/amounts.ts'
import { LEASES, PODS } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import {
  asJsonObject,
  byStringField,
  getArray,
  getField,
  getMap,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import { formatTimeSince } from '../print/event-age.ts'
import type { Describer } from './describer.ts'
import {
  formatAnnotationLines,
  formatLabelLines,
  formatResourceList,
  formatRfc1123Time,
  formatTaint,
  line,
  multiline,
  orNone,
} from './formatting.ts'

const ROLE_LABEL_PREFIX = 'node-role.kubernetes.io/'

export const describeNode: Describer = function* (node, nowMicros) {
  const name = nameOf(node)
  const labels = getMap(node, 'metadata', 'labels')
  const roles = Object.keys(labels).map((label) => {
    if (label.startsWith(ROLE_LABEL_PREFIX)) return label.slice(ROLE_LABEL_PREFIX.length)
    return label === 'kubernetes.io/role' ? getString(labels, label) : ''
  })
  const uniqueRoles = [...new Set(roles)].filter((role) => role !== '').sort()
  const podList = yield* api.list(PODS, null, {
    fieldSelector: `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`,
  })
  const pods = podList.ok ? podList.object.items.map((pod) => asJsonObject(pod)) : []
  const info = getMap(node, 'status', 'nodeInfo')
  const podCIDR = getString(node, 'spec', 'podCIDR')
  const providerID = getString(node, 'spec', 'providerID')
  return [
    line(0, `Name:\t${name}`),
    line(0, `Roles:\t${orNone(uniqueRoles.join(','))}`),
    formatLabelLines('Labels', labels),
    formatAnnotationLines('Annotations', getMap(node, 'metadata', 'annotations')),
    line(0, `CreationTimestamp:\t${formatRfc1123Time(getString(node, 'metadata', 'creationTimestamp'))}`),
    multiline(
      0,
      'Taints',
      [...getArray(node, 'spec', 'taints')]
        .sort(byStringField('key'))
        .sort(byStringField('effect'))
        .map(formatTaint),
    ),
    line(0, `Unschedulable:\t${getField(node, 'spec', 'unschedulable') === true}`),
    yield* describeLease(name),
    formatConditions(node),
    line(0, 'Addresses:'),
    ...getArray(node, 'status', 'addresses').map((address) =>
      line(1, `${getString(address, 'type')}:\t${getString(address, 'address')}`),
    ),
    formatResourceList(0, 'Capacity', getMap(node, 'status', 'capacity')),
    formatResourceList(0, 'Allocatable', getMap(node, 'status', 'allocatable')),
    line(0, 'System Info:'),
    ...Object.entries(SYSTEM_INFO).map(([field, title]) => line(1, `${title}:\t${getString(info, field)}`)),
    podCIDR === '' ? '' : line(0, `PodCIDR:\t${podCIDR}`),
    podCIDR === '' ? '' : line(0, `PodCIDRs:\t${getArray(node, 'spec', 'podCIDRs').join(',') || podCIDR}`),
    providerID === '' ? '' : line(0, `ProviderID:\t${providerID}`),
    describeNodeResources(pods, getMap(node, 'status', 'allocatable'), nowMicros),
  ].join('')
}

const SYSTEM_INFO: Readonly<Record<string, string>> = {
  machineID: 'Machine ID',
  systemUUID: 'System UUID',
  bootID: 'Boot ID',
  kernelVersion: 'Kernel Version',
  osImage: 'OS Image',
  operatingSystem: 'Operating System',
  architecture: 'Architecture',
  containerRuntimeVersion: 'Container Runtime Version',
  kubeletVersion: 'Kubelet Version',
  kubeProxyVersion: 'Kube-Proxy Version',
}

function* describeLease(name: string): Task<string> {
  const result = yield* api.get(LEASES, 'kube-node-lease', name)
  if (!result.ok) return line(0, `Lease:\tFailed to get lease: ${result.status.message ?? ''}`)
  const lease = asJsonObject(result.object)
  const holder = getString(lease, 'spec', 'holderIdentity')
  const formatLeaseTime = (field: string): string => {
    const timestamp = getString(lease, 'spec', field)
    return timestamp === '' ? '<unset>' : formatRfc1123Time(timestamp)
  }
  return [
    line(0, 'Lease:'),
    line(1, `HolderIdentity:\t${holder === '' ? '<unset>' : holder}`),
    line(1, `AcquireTime:\t${formatLeaseTime('acquireTime')}`),
    line(1, `RenewTime:\t${formatLeaseTime('renewTime')}`),
  ].join('')
}

function formatConditions(node: JsonObject): string {
  const rows = getArray(node, 'status', 'conditions').map((condition) => {
    const cell = (field: string): string => getString(condition, field)
    const times = ['lastHeartbeatTime', 'lastTransitionTime'].map((field) => formatRfc1123Time(cell(field)))
    return line(1, [cell('type'), cell('status'), ...times, cell('reason'), cell('message')].join(' \t'))
  })
  if (rows.length === 0) return ''
  const header = line(1, 'Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage')
  return (
    line(0, 'Conditions:') +
    header +
    line(1, '----\t------\t-----------------\t------------------\t------\t-------') +
    rows.join('')
  )
}

function describeNodeResources(
  pods: readonly JsonObject[],
  allocatable: JsonObject,
  nowMicros: number,
): string {
  const withPercentage = (name: string, amount: string): string => {
    const parseAmount = name === 'cpu' ? milliValue : unitValue
    const available = parseAmount(getString(allocatable, name) || '0')
    const percent = available === 0 ? 0 : Math.trunc((parseAmount(amount) * 100) / available)
    return `${amount} (${percent}%)`
  }
  const podResources = pods.map((pod) => ({
    pod,
    requests: computePodResources(asApiObject<Pod>(pod).spec, 'requests'),
    limits: computePodResources(asApiObject<Pod>(pod).spec, 'limits'),
  }))
  const rows = podResources.map(({ pod, requests, limits }) => {
    const age = formatTimeSince(getString(pod, 'metadata', 'creationTimestamp'), nowMicros)
    const cells = ['cpu', 'memory'].flatMap((name) =>
      [requests, limits].map((amounts) => withPercentage(name, formatAmount(amounts, name))),
    )
    // Upstream prints an empty column after the name.
    return line(1, [namespaceOf(pod) ?? '', nameOf(pod), '', ...cells, age].join('\t'))
  })
  const totalRequests = sumAmounts(podResources.map(({ requests }) => requests))
  const totalLimits = sumAmounts(podResources.map(({ limits }) => limits))
  const resourceNames = Object.keys(allocatable).sort()
  const hugePageResources = resourceNames.filter((name) => name.startsWith('hugepages-'))
  const extendedResources = resourceNames.filter(
    (name) => !STANDARD_RESOURCES.includes(name) && !hugePageResources.includes(name),
  )
  const formatTotals = (name: string): string[] =>
    [totalRequests, totalLimits].map((amounts) => formatAmount(amounts, name))
  return [
    line(0, `Non-terminated Pods:\t(${pods.length} in total)`),
    line(1, 'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge'),
    line(1, '---------\t----\t\t------------\t----------\t---------------\t-------------\t---'),
    ...rows,
    line(0, 'Allocated resources:'),
    line(1, '(Total limits may be over 100 percent, i.e., overcommitted.)'),
    line(1, 'Resource\tRequests\tLimits'),
    line(1, '--------\t--------\t------'),
    ...['cpu', 'memory', 'ephemeral-storage', ...hugePageResources].map((name) =>
      line(1, [name, ...formatTotals(name).map((amount) => withPercentage(name, amount))].join('\t')),
    ),
    ...extendedResources.map((name) => line(1, [name, ...formatTotals(name)].join('\t'))),
  ].join('')
}

const STANDARD_RESOURCES = ['cpu', 'memory', 'ephemeral-storage', 'pods']
