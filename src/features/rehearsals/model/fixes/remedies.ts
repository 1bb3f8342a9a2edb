// Proposes a manifest change that may remove a problem found by a rehearsal (a simulated disruption), or
// gives the reason why there is none. A change is only a candidate until the rehearsal has been rerun with
// it.

import type { PodDisruptionBudget } from '../../../../cluster/api/groups/policy.ts'
import type { Container, KubeObject, Service } from '../../../../cluster/api/objects.ts'
import { getRequiredNodeAffinity } from '../../../../cluster/api/selectors/node-affinity.ts'
import type { PersistentVolumeClaim } from '../../../../cluster/api/volumes/objects.ts'
import { ZONE_LABEL } from '../../../../cluster/api/zones.ts'
import { selectProbePort } from '../../../../cluster/prober/process.ts'
import { findSelectedPods } from '../../../../session/explanations/diagnosis/causes/endpoints.ts'
import { getDesiredReplicas } from '../../../../session/explanations/diagnosis/causes/workloads.ts'
import type { ClusterIndex } from '../../../../session/explanations/diagnosis/cluster.ts'
import { conditionOf } from '../../../../session/explanations/diagnosis/cluster.ts'
import { subjectOf } from '../../../../session/explanations/diagnosis/subject.ts'
import { HOSTNAME_LABEL } from '../../../../session/loader/node-constraints.ts'
import {
  describeAutoscaler,
  findMatchingBudgets,
} from '../../../../session/readers/application/attachments.ts'
import { SECRET_PLACEHOLDER } from '../../../../session/secrets/placeholders.ts'
import type { JsonObject } from '../../../../simulator/json.ts'
import { asJson } from '../../../../simulator/json.ts'
import { toYamlText } from '../../../../tools/shared/print/yaml-text.ts'
import type { NoFixReason, Reason, Remedy, RemedyKind } from '../../shared/jobs.ts'
import type { Change } from '../../shared/report.ts'
import type { RehearsalKind } from '../../shared/terms.ts'
import { changesVersion } from '../../shared/terms.ts'
import { findVersionLabels } from '../releases/next-version.ts'
import { findUnpersistedData, mayBeSingleton } from '../stored-data.ts'
import type { Workload } from '../workloads.ts'
import {
  getMaxPreStopSeconds,
  graceSecondsOf,
  hasPersistentVolume,
  listLongRunningWorkloads,
  podSpecOf,
} from '../workloads.ts'

export interface RemedyContext {
  /** The healthy cluster or, for a release, the cluster after the release. */
  readonly cluster: ClusterIndex
  readonly workload: Workload
  readonly kind: RehearsalKind
  /** The Service that has lost requests, if any. */
  readonly service: Service | undefined
}

/** Long enough for the Pod to be removed from the proxy rules on every node. */
const PRE_STOP_SECONDS = 5
/** The default `terminationGracePeriodSeconds`. A fix adds it to the duration of the preStop hook. */
const DEFAULT_GRACE_SECONDS = 30

const noRemedy = (reason: NoFixReason): Remedy => ({ noFixReason: reason })

function buildChange(
  { workload }: RemedyContext,
  target: KubeObject,
  fields: JsonObject,
  isNew = false,
): Change {
  const { name, namespace } = target.metadata
  const metadata = namespace === undefined ? { name } : { name, namespace }
  const object = { apiVersion: target.apiVersion, kind: target.kind, metadata, ...fields }
  return { object, isNew, subject: subjectOf(workload), text: toYamlText(object) }
}

const buildSpecChange = (
  context: RemedyContext,
  target: KubeObject,
  spec: JsonObject,
  { isNew = false } = {},
): Change => buildChange(context, target, { spec }, isNew)

const patchWorkload = (
  kind: RemedyKind,
  context: RemedyContext,
  spec: JsonObject,
  ...extraChanges: readonly Change[]
): Remedy => ({
  kind,
  changes: [buildSpecChange(context, context.workload, spec), ...extraChanges],
})

const findBudgets = ({ cluster, workload }: RemedyContext): readonly PodDisruptionBudget[] =>
  findMatchingBudgets(cluster, workload.metadata.namespace, workload.spec.template?.metadata?.labels)

/** Returns no changes if a PodDisruptionBudget already covers the workload or has its name. */
function createBudgetIfMissing(context: RemedyContext): readonly Change[] {
  const { metadata, spec } = context.workload
  if (
    findBudgets(context).length > 0 ||
    context.cluster.get('PodDisruptionBudget', metadata.namespace, metadata.name)
  )
    return []
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata }
  const budgetSpec = { maxUnavailable: 1, selector: asJson(spec.selector ?? {}) }
  return [buildSpecChange(context, budget, budgetSpec, { isNew: true })]
}

/**
 * Returns null if the workload already has a spread constraint for `topologyKey`. The new constraint uses
 * `ScheduleAnyway`, so it never leaves a Pod pending.
 */
function buildSpreadPatch(topologyKey: string, { workload }: RemedyContext): JsonObject | null {
  if (
    podSpecOf(workload)?.topologySpreadConstraints?.some(
      (constraint) => constraint.topologyKey === topologyKey,
    )
  )
    return null
  const spreadConstraint = {
    topologyKey,
    maxSkew: 1,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: asJson(workload.spec.selector ?? {}),
  }
  return { template: { spec: { topologySpreadConstraints: [spreadConstraint] } } }
}

/** Returns true if the Pod template uses a claim that can only be mounted on one node. */
const usesSingleNodeClaim = ({ cluster, workload }: RemedyContext): boolean =>
  (podSpecOf(workload)?.volumes ?? []).some(({ persistentVolumeClaim: { claimName = '' } = {} }) =>
    cluster
      .get<PersistentVolumeClaim>('PersistentVolumeClaim', workload.metadata.namespace, claimName)
      ?.spec.accessModes?.every((mode) => mode.startsWith('ReadWriteOnce')),
  )

function scaleToTwoReplicas(context: RemedyContext): Remedy {
  const { cluster, workload } = context
  const { kind, metadata } = workload
  if (kind === 'DaemonSet') return noRemedy('machines')
  if (mayBeSingleton(cluster, workload)) return noRemedy('own-data')
  const spreadPatch = buildSpreadPatch(HOSTNAME_LABEL, context)
  const autoscaler = describeAutoscaler(cluster, {
    kind,
    name: metadata.name,
    namespace: metadata.namespace ?? '',
  })
  const hpa = cluster.get('HorizontalPodAutoscaler', metadata.namespace, autoscaler?.name ?? '')
  if (autoscaler === null || hpa === undefined)
    return patchWorkload('two-replicas', context, { replicas: 2, ...spreadPatch })
  const hpaChange = buildSpecChange(context, hpa, {
    minReplicas: 2,
    ...(autoscaler.max < 2 && { maxReplicas: 2 }),
  })
  return spreadPatch === null
    ? { kind: 'two-replicas', changes: [hpaChange] }
    : patchWorkload('two-replicas', context, spreadPatch, hpaChange)
}

function spreadReplicas(
  kind: RemedyKind,
  topologyKey: string,
  context: RemedyContext,
  extraChanges: readonly Change[],
): Remedy {
  const spec = podSpecOf(context.workload)
  const spreadPatch = buildSpreadPatch(topologyKey, context)
  if (usesSingleNodeClaim(context)) return noRemedy('disk-shared')
  if (spreadPatch !== null && context.workload.kind !== 'DaemonSet')
    return patchWorkload(kind, context, spreadPatch, ...extraChanges)
  if (extraChanges.length > 0) return { kind: 'add-budget', changes: extraChanges }
  return noRemedy(spec !== undefined && getRequiredNodeAffinity(spec) !== null ? 'pinned' : 'machines')
}

function loosenBudget(context: RemedyContext): Remedy {
  const [budget, overlappingBudget] = findBudgets(context)
  if (budget === undefined || overlappingBudget !== undefined) return noRemedy('budgets')
  const requiresSoleReplica = getDesiredReplicas(context.workload) === 1 && budget.spec.minAvailable === 1
  const scaleRemedy = requiresSoleReplica ? scaleToTwoReplicas(context) : undefined
  if (scaleRemedy !== undefined && 'changes' in scaleRemedy) return scaleRemedy
  // The disruption controller cannot compute the expected Pod count if a selected Pod belongs to a Job. Only
  // an integer `minAvailable` works in that case.
  if (conditionOf(budget, 'DisruptionAllowed')?.reason === 'SyncFailed') {
    const minAvailablePatch = { maxUnavailable: null, minAvailable: getDesiredReplicas(context.workload) - 1 }
    return { kind: 'loosen-budget', changes: [buildSpecChange(context, budget, minAvailablePatch)] }
  }
  const clearMinAvailable = budget.spec.minAvailable === undefined ? {} : { minAvailable: null }
  return {
    kind: 'loosen-budget',
    changes: [buildSpecChange(context, budget, { ...clearMinAvailable, maxUnavailable: 1 })],
  }
}

function disableSurge(context: RemedyContext, fallbackReason: NoFixReason): Remedy {
  const { kind } = context.workload
  if (!changesVersion(context.kind) || kind === 'StatefulSet') return noRemedy(fallbackReason)
  const strategy = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
  return patchWorkload(
    'stop-first',
    context,
    kind === 'DaemonSet' ? { updateStrategy: strategy } : { strategy },
  )
}

function switchToRecreate(context: RemedyContext): Remedy {
  if (context.kind === 'node-loss' || context.kind === 'zone-loss') return noRemedy('disk-wait')
  if (
    !changesVersion(context.kind) ||
    context.workload.kind !== 'Deployment' ||
    getDesiredReplicas(context.workload) > 1
  )
    return noRemedy('disk-shared')
  return patchWorkload('recreate', context, { strategy: { type: 'Recreate', rollingUpdate: null } })
}

function switchToRollingUpdate(context: RemedyContext): Remedy {
  if (hasPersistentVolume(context.workload)) return noRemedy('one-disk')
  // A rolling update would briefly run two instances of a singleton.
  if (getDesiredReplicas(context.workload) === 1 && mayBeSingleton(context.cluster, context.workload))
    return noRemedy('own-data')
  if (context.workload.kind === 'DaemonSet')
    return patchWorkload('stop-first', context, { updateStrategy: { rollingUpdate: { maxUnavailable: 1 } } })
  return patchWorkload('roll', context, {
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
  })
}

/** Patches the container that declares the Service's target port, or else the first container. */
function patchServingContainer(
  kind: RemedyKind,
  context: RemedyContext,
  buildFields: (port: number | string, container: Container) => JsonObject,
  podFields: JsonObject = {},
): Remedy {
  const servicePort = context.service && selectProbePort(context.service.spec)
  const port = servicePort?.targetPort ?? servicePort?.port
  const containers = podSpecOf(context.workload)?.containers ?? []
  const declaresPort = ({ ports = [] }: Container): boolean =>
    ports.some(({ name, containerPort }) => name === port || containerPort === port)
  const container = containers.find(declaresPort) ?? containers[0]
  if (container === undefined || port === undefined) return noRemedy('unknown')
  return patchWorkload(kind, context, {
    template: {
      spec: { ...podFields, containers: [{ name: container.name, ...buildFields(port, container) }] },
    },
  })
}

/**
 * Reuses the HTTP or gRPC handler of the liveness probe, which may be more accurate than a TCP check. A
 * handler that contains a redacted Secret value cannot be copied.
 */
function chooseProbeHandler(
  port: number | string,
  { httpGet, grpc }: Container['livenessProbe'] = {},
): JsonObject {
  if (httpGet !== undefined && !JSON.stringify(httpGet).includes(SECRET_PLACEHOLDER))
    return asJson({ httpGet })
  return asJson(grpc === undefined ? { tcpSocket: { port } } : { grpc })
}

/** Proposes nothing if a preStop hook already exists, because a hook can have only one action. */
function addPreStopSleep(context: RemedyContext): Remedy {
  const hasHook = podSpecOf(context.workload)?.containers.some(
    ({ lifecycle }) => lifecycle?.preStop !== undefined,
  )
  if (hasHook) return noRemedy('unknown')
  const gracePeriodPatch =
    graceSecondsOf(context.workload) > PRE_STOP_SECONDS
      ? {}
      : { terminationGracePeriodSeconds: DEFAULT_GRACE_SECONDS }
  return patchServingContainer(
    'pre-stop',
    context,
    () => ({ lifecycle: { preStop: { sleep: { seconds: PRE_STOP_SECONDS } } } }),
    gracePeriodPatch,
  )
}

function extendGracePeriod(context: RemedyContext): Remedy {
  const hookSeconds = getMaxPreStopSeconds(context.workload)
  if (hookSeconds === 0) return addPreStopSleep(context)
  return patchWorkload('longer-grace', context, {
    template: { spec: { terminationGracePeriodSeconds: hookSeconds + DEFAULT_GRACE_SECONDS } },
  })
}

/**
 * Removes the version labels from the Service's selector, provided that the remaining labels select only this
 * workload's Pods.
 */
function removeVersionFromSelector(context: RemedyContext): Remedy {
  const { cluster, service, workload } = context
  const versionKeys = Object.keys(findVersionLabels(workload)).filter(
    (key) => service?.spec.selector?.[key] !== undefined,
  )
  const remainingLabels = Object.entries(service?.spec.selector ?? {}).filter(
    ([key]) => !versionKeys.includes(key),
  )
  if (service === undefined || versionKeys.length === 0 || remainingLabels.length === 0)
    return noRemedy('labels')
  const widenedService = {
    ...service,
    spec: { ...service.spec, selector: Object.fromEntries(remainingLabels) },
  }
  if (findSelectedPods(cluster, widenedService).some((pod) => cluster.workloadOf(pod) !== workload))
    return noRemedy('labels')
  const selector = Object.fromEntries(versionKeys.map((key) => [key, null]))
  return { kind: 'stable-selector', changes: [buildSpecChange(context, service, { selector })] }
}

function publishReadyAddressesOnly(context: RemedyContext): Remedy {
  if (context.service === undefined || mayBeSingleton(context.cluster, context.workload))
    return noRemedy('peers')
  return {
    kind: 'ready-only',
    changes: [buildSpecChange(context, context.service, { publishNotReadyAddresses: false })],
  }
}

interface WebhookConfiguration extends KubeObject {
  readonly webhooks?: readonly {
    readonly name: string
    readonly namespaceSelector?: object
    readonly clientConfig: { readonly service?: { readonly namespace: string } }
  }[]
}

/**
 * Excludes the namespace in which a webhook's server runs from that webhook. This is only proposed if the
 * namespace isn't `default` and has no other long-running workload, which would then bypass the webhook too.
 */
function exemptWebhookNamespace(context: RemedyContext): Remedy {
  const { cluster, workload } = context
  const { namespace = '' } = workload.metadata
  const sharesNamespace = listLongRunningWorkloads(cluster).some(
    (other) => other !== workload && other.metadata.namespace === namespace,
  )
  if (sharesNamespace) return noRemedy('webhook')
  const namespaceSelector = {
    matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: [namespace] }],
  }
  const changes = ['Validating', 'Mutating']
    .flatMap((kind) => cluster.all<WebhookConfiguration>(`${kind}WebhookConfiguration`))
    .flatMap((configuration) => {
      const webhooks = (configuration.webhooks ?? [])
        .filter(
          (hook) =>
            hook.clientConfig.service?.namespace === namespace &&
            Object.keys(hook.namespaceSelector ?? {}).length === 0,
        )
        .map(({ name }) => ({ name, namespaceSelector }))
      return webhooks.length === 0 ? [] : [buildChange(context, configuration, { webhooks })]
    })
  return changes.length === 0 || namespace === 'default'
    ? noRemedy('webhook')
    : { kind: 'spare-namespace', changes }
}

const REMEDIES: Readonly<Record<Reason, (context: RemedyContext) => Remedy>> = {
  'single-replica': scaleToTwoReplicas,
  'same-node': (context) =>
    spreadReplicas('spread-nodes', HOSTNAME_LABEL, context, createBudgetIfMissing(context)),
  'same-zone': (context) => spreadReplicas('spread-zones', ZONE_LABEL, context, []),
  'disruption-budget': loosenBudget,
  'no-budget': (context) =>
    createBudgetIfMissing(context).length > 0
      ? { kind: 'add-budget', changes: createBudgetIfMissing(context) }
      : noRemedy('unknown'),
  'placement-rule': (context) => disableSurge(context, 'machines'),
  'no-room': (context) => disableSurge(context, 'machines'),
  'volume-zone': () => noRemedy('disk-zone'),
  'volume-attached': switchToRecreate,
  'stateful-pod': () => noRemedy('identity'),
  'bare-pod': () => noRemedy('no-owner'),
  recreate: switchToRollingUpdate,
  'no-readiness-probe': (context) =>
    patchServingContainer('probe', context, (port, { livenessProbe }) => ({
      // The probe checks the Service's target port, unless the liveness probe has a reusable handler.
      readinessProbe: chooseProbeHandler(port, livenessProbe),
    })),
  'no-graceful-stop': addPreStopSleep,
  quota: (context) => disableSurge(context, 'quota'),
  selector: removeVersionFromSelector,
  'unready-endpoints': publishReadyAddressesOnly,
  webhook: exemptWebhookNamespace,
  toleration: () => noRemedy('tolerations'),
  'grace-period': extendGracePeriod,
  'lost-data': () => noRemedy('needs-disk'),
  other: () => noRemedy('unknown'),
}

export function proposeRemedy(reason: Reason, context: RemedyContext): Remedy {
  if (context.workload.kind === 'Pod') return noRemedy('no-owner')
  const remedy = REMEDIES[reason](context)
  // Any change would put unpersisted data at risk: a new template replaces the Pod, and a looser budget
  // allows its eviction.
  return 'changes' in remedy && findUnpersistedData(context.workload) !== undefined
    ? noRemedy('unsaved-data')
    : remedy
}
