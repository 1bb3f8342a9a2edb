// `kubectl describe` prints the details of an object of any type. It is loaded lazily because of its size.

import { formatGoValue } from '../../../cluster/api/formats/go-value.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { now, print, printError } from '../../shared/effects.ts'
import { CommandFailure, failure } from '../../shared/failure.ts'
import { getMap, nameOf, namespaceOf } from '../../shared/fields.ts'
import { hasFilenameFlags } from '../../shared/flags.ts'
import type { Invocation } from '../command.ts'
import type { ResourceInfo } from '../objects.ts'
import { findObjects, forEachObject } from '../objects.ts'
import type { ResourceType } from '../resource-types.ts'
import { describeBinding, describeRole, describeSigningRequest } from './access.ts'
import { describeAutoscaler, describePodDisruptionBudget } from './autoscaler.ts'
import {
  describeConfigMap,
  describeNamespace,
  describePriorityClass,
  describeSecret,
  describeServiceAccount,
} from './configuration.ts'
import type { Describer } from './describer.ts'
import { align, describeEvents, formatAnnotationLines, formatLabelLines, line } from './formatting.ts'
import {
  describeCsiNode,
  describeIngressClass,
  describeIpAddress,
  describeServiceCidr,
  describeVolumeAttributesClass,
} from './infrastructure.ts'
import { describeCronJob, describeJob } from './jobs.ts'
import { describeIngress, describeNetworkPolicy } from './networking.ts'
import { describeNode } from './node.ts'
import { describePod } from './pod.ts'
import { describeLimitRange, describeResourceQuota } from './quota.ts'
import { describeEndpointSlice, describeEndpoints, describeService } from './service.ts'
import { describeStatefulSet } from './stateful-set.ts'
import { describeClaim, describeStorageClass, describeVolume } from './storage.ts'
import { UNKNOWN_VOLUME_SOURCE } from './volumes.ts'
import { describeDeployment, describeWorkload } from './workloads.ts'

const DESCRIBERS: Readonly<Record<string, Describer>> = {
  CertificateSigningRequest: describeSigningRequest,
  ClusterRole: describeRole,
  ClusterRoleBinding: describeBinding,
  ConfigMap: describeConfigMap,
  CronJob: describeCronJob,
  CSINode: describeCsiNode,
  Deployment: describeDeployment,
  Endpoints: describeEndpoints,
  EndpointSlice: describeEndpointSlice,
  HorizontalPodAutoscaler: describeAutoscaler,
  Ingress: describeIngress,
  IngressClass: describeIngressClass,
  IPAddress: describeIpAddress,
  Job: describeJob,
  LimitRange: describeLimitRange,
  Namespace: describeNamespace,
  NetworkPolicy: describeNetworkPolicy,
  Node: describeNode,
  PersistentVolume: describeVolume,
  PersistentVolumeClaim: describeClaim,
  Pod: describePod,
  PodDisruptionBudget: describePodDisruptionBudget,
  PriorityClass: describePriorityClass,
  ResourceQuota: describeResourceQuota,
  Role: describeRole,
  RoleBinding: describeBinding,
  Secret: describeSecret,
  Service: describeService,
  ServiceAccount: describeServiceAccount,
  ServiceCIDR: describeServiceCidr,
  StatefulSet: describeStatefulSet,
  StorageClass: describeStorageClass,
  VolumeAttributesClass: describeVolumeAttributesClass,
}

/**
 * Kinds without a dedicated describer are printed as a workload, or field by field like upstream's
 * GenericDescriber.
 */
const getDescriber = ({ group, version, kind }: ResourceType): Describer => {
  // Only workload kinds define `progress`.
  const isWorkload = KINDS.byKind(group, version, kind)?.progress !== undefined
  return getOwn(DESCRIBERS, kind) ?? (isWorkload ? describeWorkload : describeGeneric)
}

const KINDS_WITHOUT_EVENTS = [
  'NetworkPolicy',
  'LimitRange',
  'Namespace',
  'ResourceQuota',
  'Secret',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
]

/** Runs `kubectl describe`. */
export function* describe(invocation: Invocation): Task<void> {
  const { args, flags, namespace } = invocation
  if (args.length === 0 && !hasFilenameFlags(flags))
    throw failure(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    )
  let isFirst = true
  const printDescription = function* (info: ResourceInfo): Task<void> {
    const description = yield* describeObject(invocation, info)
    yield* print(`${isFirst ? '' : '\n\n'}${description}`)
    isFirst = false
  }
  try {
    if ((yield* forEachObject(invocation, printDescription, args, { allowBareType: true })) > 0) return
  } catch (error) {
    // If no object has the exact name, treat the name as a prefix.
    const [type = '', prefix = '', extraArg] = args
    const isNotFound =
      error instanceof CommandFailure && error.stderr.startsWith('Error from server (NotFound)')
    if (!isNotFound || prefix === '' || extraArg !== undefined) throw error
    const candidates = yield* findObjects(invocation, [type], { allowBareType: true })
    const prefixMatches = candidates.filter(({ object }) => nameOf(object).startsWith(prefix))
    if (prefixMatches.length === 0) throw error
    for (const info of prefixMatches) yield* print(`${yield* describeObject(invocation, info)}\n`)
    return
  }
  yield* printError(
    flags.bool('all-namespaces') ? 'No resources found\n' : `No resources found in ${namespace} namespace.\n`,
  )
}

function* describeObject({ flags }: Invocation, { type, object }: ResourceInfo): Task<string> {
  const nowMicros = yield* now()
  const result = getDescriber(type)(object, nowMicros)
  const description = typeof result === 'string' ? result : yield* result
  if (description.includes(`\n${UNKNOWN_VOLUME_SOURCE}`))
    yield* printError('Warning: describing this type of volume is not simulated; use kubectl get -o yaml\n')
  const showsEvents = flags.bool('show-events', true) && !KINDS_WITHOUT_EVENTS.includes(type.kind)
  const events = showsEvents ? yield* describeEvents(object, nowMicros) : ''
  // `Events: <none>` is aligned with the other fields, whereas a table of Events is aligned separately.
  return events.startsWith('Events:\t') ? align(description + events) : align(description) + align(events)
}

const describeGeneric: Describer = (object) => {
  const { name: _name, namespace: _namespace, labels, annotations, ...rest } = getMap(object, 'metadata')
  const { managedFields: _managedFields, ...metadata } = rest
  return [
    line(0, `Name:\t${nameOf(object)}`),
    line(0, `Namespace:\t${namespaceOf(object) ?? ''}`),
    formatLabelLines('Labels', isJsonObject(labels) ? labels : {}),
    formatAnnotationLines('Annotations', isJsonObject(annotations) ? annotations : {}),
    formatFields({ ...object, metadata }, 0),
  ].join('')
}

function formatFields(fields: JsonObject, level: number): string {
  return Object.keys(fields)
    .sort()
    .map((key) => formatValue(smartLabelFor(key), fields[key] ?? null, level))
    .join('')
}

function formatValue(title: string, value: Json, level: number): string {
  if (isJsonObject(value)) return line(level, `${title}:`) + formatFields(value, level + 1)
  if (!isJsonArray(value)) return line(level, `${title}:\t${formatGoValue(value)}`)
  const entries = value.map((item) =>
    isJsonObject(item) ? formatFields(item, level + 1) : line(level + 1, formatGoValue(item)),
  )
  return line(level, `${title}:`) + entries.join('')
}

const ACRONYMS = ['API', 'URL', 'UID', 'OSB', 'GUID']

/** `leaseDurationSeconds` is printed as `Lease Duration Seconds`. */
function smartLabelFor(key: string): string {
  if (!/^[\p{L}-]*$/u.test(key)) return key
  return key
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])([A-Z][a-z])/g, '$1 $2')
    .replace(/-+/g, ' $& ')
    .trim()
    .split(' ')
    .map((word) => {
      const upper = word.toUpperCase()
      return ACRONYMS.includes(upper) ? upper : upper.charAt(0) + word.slice(1).toLowerCase()
    })
    .join(' ')
}
