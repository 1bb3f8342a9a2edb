// Names the setting or the flag that changed the course of events. A setting that is merely present has decided
// nothing, so each rule looks for its effect in the run, or for the write that set it.

import type { NetworkPolicy } from '../../../../cluster/api/groups/networking.ts'
import type { Pod, PodSpec, Service } from '../../../../cluster/api/objects.ts'
import { evaluatePolicies, toCoreDnsEndpoint } from '../../../../cluster/node/network/policy-rules.ts'
import { parseTime } from '../../../../linux/encodings/time.ts'
import { getNested } from '../../../../simulator/json.ts'
import { seconds } from '../../../../simulator/micros.ts'
import { selectsPod } from '../../diagnosis/causes/endpoints.ts'
import { isActuallyRunning } from '../../diagnosis/causes/pods.ts'
import type { Workload } from '../../diagnosis/causes/workloads.ts'
import { diffFields } from '../../field-changes.ts'
import type { Effect, EffectType } from '../commands/effects.ts'
import { isUserWrite } from '../commands/effects.ts'
import { findCondition, replicasOf, specOf } from '../commands/objects.ts'
import { hasPreStop } from '../commands/texts/reactions.ts'
import { isFailure } from './chains.ts'
import type { Claim, Finding } from './claim.ts'
import { toFindings } from './claim.ts'
import type { Comparison, Snapshot } from './comparison.ts'
import { isActive } from './comparison.ts'
import { chainsOf } from './problems.ts'
import { readHealth } from './requests.ts'

type Rule = (comparison: Comparison) => Claim | null

/** A hook or a probe that takes less than this makes no difference that a reader would see. */
const MIN_DELAY_MICROS = seconds(2)
/** A shorter init container takes no longer than pulling an image does. */
const MIN_INIT_MICROS = seconds(10)
const DNS_PORT = 53

const listEffects = (
  { effects }: Comparison,
  kind: string,
  ...types: readonly EffectType[]
): readonly Effect[] =>
  effects.filter(({ type, round }) => round.object.kind === kind && types.includes(type))

const listPods = (effects: readonly Effect[]): readonly Pod[] => [
  ...new Map(effects.map(({ round }) => [round.key, round.object as Pod])).values(),
]

const describePreStop: Rule = (comparison) => {
  // A failure may have delayed the kubelet instead.
  if (
    listEffects(comparison, 'Pod', 'marked', 'evicted').length === 0 ||
    chainsOf(comparison.before).some(isFailure)
  )
    return null
  for (const { round, children } of listEffects(comparison, 'Pod', 'marked', 'evicted')) {
    const delay = (children.find(({ type }) => type === 'stop-signal')?.at ?? 0) - round.stored.at
    if (hasPreStop(round.object as Pod) && delay >= MIN_DELAY_MICROS)
      return { kind: 'pre-stop', object: round.object, micros: delay }
  }
  return null
}

/** An ordinary deletion of a running Pod only marks it. */
const describeForce: Rule = (comparison) => {
  const forced = listPods(listEffects(comparison, 'Pod', 'removed').filter(isUserWrite)).filter(
    (pod) => pod.spec.nodeName !== undefined && pod.status.phase === 'Running',
  )
  return forced.length > 0 && /\bdelete\b.*--force/.test(comparison.analysis.origin.line)
    ? { kind: 'forced', objects: forced }
    : null
}

const describeStartupProbe: Rule = ({ analysis: { tree }, after }) => {
  for (const { round } of [...tree.major, ...tree.minor].filter(({ round }) => round.object.kind === 'Pod')) {
    const [previous, pod] = [round.before, round.object] as [Pod | null, Pod]
    const hasStarted = (version: Pod | null, name: string): boolean =>
      version?.status.containerStatuses?.some((status) => status.name === name && status.started) === true
    const container = pod.spec.containers.find(
      ({ name, startupProbe }) =>
        startupProbe !== undefined && hasStarted(pod, name) && !hasStarted(previous, name),
    )
    const { runIntervals = [] } =
      after.view.diagram.pods
        .get(pod.metadata.uid)
        ?.containers.find(({ name }) => name === container?.name) ?? {}
    const delay = round.stored.at - (runIntervals.findLast((at) => at <= round.stored.at) ?? round.stored.at)
    if (delay >= MIN_DELAY_MICROS) return { kind: 'startup-probe', object: pod, micros: delay }
  }
  return null
}

const describeInitContainer: Rule = (comparison) => {
  for (const object of listPods(listEffects(comparison, 'Pod', 'initialized')))
    for (const { name: container, state } of object.status.initContainerStatuses ?? []) {
      const { startedAt = '', finishedAt = '' } = state?.terminated ?? {}
      const micros = (parseTime(finishedAt) ?? 0) - (parseTime(startedAt) ?? 0)
      if (micros >= MIN_INIT_MICROS) return { kind: 'init-delay', object, container, micros }
    }
  return null
}

const describeSidecar: Rule = (comparison) => {
  for (const object of listPods(listEffects(comparison, 'Pod', 'pod-succeeded'))) {
    const container = object.spec.initContainers?.find(
      ({ restartPolicy }) => restartPolicy === 'Always',
    )?.name
    if (container !== undefined) return { kind: 'sidecar-stopped', object, container }
  }
  return null
}

const describeRecreate: Rule = (comparison) => {
  const rollout = listEffects(comparison, 'Deployment', 'template').find(
    ({ round }) => getNested(specOf(round.object), 'strategy', 'type') === 'Recreate',
  )
  const [lastStop, firstStart] = [
    listEffects(comparison, 'Pod', 'marked').at(-1),
    listEffects(comparison, 'Pod', 'created')[0],
  ]
  return rollout && lastStop && firstStart && lastStop.at < firstStart.at
    ? { kind: 'recreate', object: rollout.round.object }
    : null
}

const describeAdoption: Rule = (comparison) => {
  const { after } = comparison
  const orphaned = new Set(listEffects(comparison, 'Pod', 'orphaned').map(({ round }) => round.key))
  const adopted = listPods(
    listEffects(comparison, 'Pod', 'adopted').filter(({ round }) => orphaned.has(round.key)),
  )
  const isDeletion = listEffects(comparison, 'ReplicaSet', 'marked', 'removed').some(isUserWrite)
  return isDeletion && adopted.length > 0 && adopted.every((pod) => isActuallyRunning(after, pod))
    ? { kind: 'adopted', objects: adopted }
    : null
}

const describeMissedRun: Rule = (comparison) => {
  const resumption = comparison.effects.find(
    ({ round: { before, object } }) =>
      object.kind === 'CronJob' && specOf(before).suspend === true && specOf(object).suspend !== true,
  )
  const [job] = listEffects(comparison, 'Job', 'created')
  const schedule = job?.round.object.metadata.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp']
  if (resumption === undefined || (parseTime(schedule ?? '') ?? resumption.at) >= resumption.at) return null
  return { kind: 'missed-run', object: resumption.round.object }
}

/** The values of a Service's fields that change where its connections go. */
const SERVICE_SETTINGS = [
  { kind: 'session-affinity', field: 'sessionAffinity', value: 'ClientIP' },
  { kind: 'local-traffic', field: 'externalTrafficPolicy', value: 'Local' },
] as const

const describeServiceSetting: Rule = ({ effects }) => {
  for (const { kind, field, value } of SERVICE_SETTINGS) {
    const change = effects.find(
      ({ round: { before, object } }) =>
        before !== null &&
        specOf(object).clusterIP !== 'None' &&
        specOf(object)[field] === value &&
        specOf(before)[field] !== value,
    )
    if (change !== undefined) return { kind, object: change.round.object }
  }
  return null
}

function canReachCoreDns(cluster: Snapshot, pod: Pod): boolean {
  const address = pod.status.podIP ?? ''
  const labelsOf = (namespace = '') => cluster.get('Namespace', '', namespace)?.metadata.labels
  const connection = {
    from: { pod, address, namespaceLabels: labelsOf(pod.metadata.namespace) },
    to: toCoreDnsEndpoint(address, labelsOf('kube-system')),
    port: DNS_PORT,
    protocol: 'UDP',
  }
  return (
    evaluatePolicies(cluster.all<NetworkPolicy>('NetworkPolicy'), 'Egress', connection)?.allowedBy !== null
  )
}

const describeBlockedDns: Rule = ({ effects, before, after }) => {
  const object = effects.find(({ round }) => round.object.kind === 'NetworkPolicy')?.round.object
  if (object === undefined || after.find(object) === undefined) return null
  const pods = after
    .inNamespace<Pod>('Pod', object.metadata.namespace)
    .filter(
      (pod) =>
        isActive(pod) &&
        pod.spec.hostNetwork !== true &&
        canReachCoreDns(before, pod) &&
        !canReachCoreDns(after, pod),
    )
  return pods.length === 0 ? null : { kind: 'dns-blocked', object, pods }
}

const describeNodeName: Rule = (comparison) => {
  const pinned = new Set(
    listEffects(comparison, 'Pod', 'created').flatMap(({ round }) =>
      specOf(round.object).nodeName === undefined ? [] : round.key,
    ),
  )
  const rejection = comparison.effects.find(
    ({ round }) =>
      pinned.has(round.key) && (round.object as Pod).status.message?.startsWith('Pod was rejected'),
  )
  if (rejection === undefined) return null
  const object = rejection.round.object as Pod
  return {
    kind: 'kubelet-rejected',
    object,
    node: object.spec.nodeName ?? '',
    reason: object.status.reason ?? '',
  }
}

const listPorts = (spec: PodSpec | undefined): readonly number[] =>
  (spec?.containers ?? []).flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort))

/** Requests that are served on a port which the Pods no longer declare show that the declaration has no effect. */
const describeUndeclaredPort: Rule = (comparison) => {
  const { before, after } = comparison
  const [pod] = listPods(listEffects(comparison, 'Pod', 'pod-ready'))
  if (pod === undefined || listEffects(comparison, 'Deployment', 'template').length === 0) return null
  const oldPorts = listPorts(
    (before.find(after.workloadOf(pod)) as Workload | undefined)?.spec.template?.spec,
  )
  for (const service of after.all<Service>('Service').filter((candidate) => selectsPod(candidate, pod))) {
    const key = `${service.metadata.namespace}/${service.metadata.name}`
    const [{ targetPort } = {}, ...others] = service.spec.ports ?? []
    const ports = listPorts(pod.spec)
    const isUndeclared =
      typeof targetPort === 'number' &&
      oldPorts.includes(targetPort) &&
      ports.length > 0 &&
      !ports.includes(targetPort)
    const isServing =
      (after.view.serviceRequests.services[key]?.perSecond ?? 0) > 0 && readHealth(after, key) === 'serving'
    if (isUndeclared && isServing && others.length === 0 && comparison.analysis.verdict.outcome === 'done')
      return { kind: 'undeclared-port', object: service, pod, port: targetPort }
  }
  return null
}

const describePreemption: Rule = ({ effects }) => {
  const victims = listPods(
    effects.filter(
      ({ round }) => findCondition(round.object, 'DisruptionTarget')?.reason === 'PreemptionByScheduler',
    ),
  )
  const preemptors = listPods(effects.filter(({ type }) => type === 'nominated'))
  return victims.length > 0 && preemptors.length > 0
    ? { kind: 'preempted', objects: preemptors, victims }
    : null
}

/** A PUT replaces the whole object, so a field that its body lacks returns to its default. */
const describeReset: Rule = ({ effects }) => {
  const fields = effects.filter(isUserWrite).flatMap(({ round: { before, object, write } }) => {
    const { method, body } = write.request.message.request
    if (method !== 'PUT' || write.subresource !== '' || before === null) return []
    const omitted = diffFields(specOf(before), getNested(body, 'spec') ?? {}).filter(
      ({ after }) => after === undefined,
    )
    return diffFields(specOf(before), specOf(object)).flatMap(({ path, before: old }) =>
      old !== undefined && omitted.some((field) => path.startsWith(field.path))
        ? path.replace(/.*\]\./, '')
        : [],
    )
  })
  return fields.length === 0 ? null : { kind: 'reset', fields: [...new Set(fields)] }
}

/** `kubectl apply` removes a field that the previous manifest had, so that it returns to its default. */
const describeDroppedReplicas: Rule = ({ effects }) => {
  const change = effects.find(
    (effect) =>
      effect.type === 'scaled' &&
      isUserWrite(effect) &&
      getNested(effect.round.write.request.message.request.body, 'spec', 'replicas') === null,
  )
  const object = change?.round.object
  return object === undefined ? null : { kind: 'replicas-dropped', object, replicas: replicasOf(object) }
}

const RULES: readonly Rule[] = [
  describeReset,
  describeDroppedReplicas,
  describeForce,
  describePreemption,
  describeRecreate,
  describeAdoption,
  describeMissedRun,
  describeServiceSetting,
  describeBlockedDns,
  describeNodeName,
  describeUndeclaredPort,
  describePreStop,
  describeStartupProbe,
  describeInitContainer,
  describeSidecar,
]

export const describeSettings = (comparison: Comparison): readonly Finding[] =>
  RULES.flatMap((rule) => rule(comparison) ?? []).flatMap((claim) =>
    toFindings('changed', 'setting', [claim]),
  )
