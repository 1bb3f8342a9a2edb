// Reduces the log of a node failure, real or simulated, to observations without random parts.
import type { EndpointSlice, Event, KubeObject, Node, Pod } from '../../../cluster/api/objects.ts'
import { normalize } from '../nodes/observation.ts'
import type { Observations } from '../observations.ts'
import { roundTime } from '../observations.ts'
import type { FailureLog, Phase } from './run-workflow.ts'
import { isPodReady } from './run-workflow.ts'
import { FAILING_NODE } from './workflows.ts'

const NODE_CONTROLLER = 'system:serviceaccount:kube-system:node-controller'
/** The first depends on the computer. The second depends on a race between the kubelet's startup tasks. */
const IGNORED_EVENTS = ['kubelet CgroupV1', 'kubelet NodeNotReady']

const formatSet = (items: readonly string[]): string => [...new Set(items)].sort().join(', ')
const formatChanges = (states: readonly string[]): string =>
  states.filter((state, index) => state !== states[index - 1]).join(' → ')
const secondsBetween = (from: number | undefined, to: number | undefined) =>
  from === undefined || to === undefined ? 'never' : roundTime(to - from)

const readyConditionOf = ({ status }: Node) => status.conditions?.find(({ type }) => type === 'Ready')
const readyStatusOf = (node: Node) => readyConditionOf(node)?.status
const hasNoExecuteTaint = ({ spec }: Node): boolean =>
  spec.taints?.some(({ effect }) => effect === 'NoExecute') ?? false

const listVersions = <T extends KubeObject>({ versions }: FailureLog, kind: string, namePrefix: string) =>
  versions.flatMap(({ at, object }) =>
    object.kind === kind && object.metadata.name.startsWith(namePrefix) ? [{ at, object: object as T }] : [],
  )

/** Returns the last item before the phase, followed by those during it. */
const sliceToPhase = <T extends { readonly at: number }>(items: readonly T[], phase: Phase): readonly T[] => [
  ...items.filter(({ at }) => at <= phase.startedAt).slice(-1),
  ...items.filter(({ at }) => at > phase.startedAt && at <= phase.endedAt),
]

function formatPod(pod: Pod): string {
  const node = pod.spec.nodeName === FAILING_NODE ? FAILING_NODE : 'another node'
  const readiness = isPodReady(pod) ? 'ready' : 'unready'
  const state = pod.metadata.deletionTimestamp === undefined ? readiness : 'terminating'
  const restarts = pod.status.containerStatuses?.[0]?.restartCount
  return normalize(`${pod.metadata.name} ${state} on ${node} after ${restarts} restarts`)
}

function formatEndpoint({ endpoints }: EndpointSlice): string {
  const [endpoint] = endpoints ?? []
  if (endpoint === undefined) return 'absent'
  return endpoint.conditions?.ready === true ? 'ready' : 'unready'
}

const formatEvent = ({ source, reportingComponent, reason }: Event): string =>
  `${source?.component || reportingComponent} ${reason}`

function observePhase(log: FailureLog, phase: Phase): Observations {
  const listObjects = <T extends KubeObject>(kind: string, name: string) =>
    sliceToPhase(listVersions<T>(log, kind, name), phase).map(({ object }) => object)
  const formatEvents = (name: string) =>
    formatSet(
      phase.events
        .filter(({ involvedObject }) => involvedObject.name === name)
        .map(formatEvent)
        .filter((event) => !IGNORED_EVENTS.includes(event)),
    )
  const nodes = listObjects<Node>('Node', FAILING_NODE)
  const rows = sliceToPhase(
    log.rows.filter(({ text }) => text.startsWith('cache ')),
    phase,
  )
  const conditions = phase.pods.find(({ metadata }) => metadata.name === 'db-0')?.status.conditions ?? []
  const writes = phase.writes.filter(
    ({ user, resource }) => user === NODE_CONTROLLER && resource.startsWith('pods'),
  )
  return {
    'Ready condition': formatChanges(nodes.flatMap((node) => readyStatusOf(node) ?? [])),
    taints: formatSet(nodes.at(-1)?.spec.taints?.map(({ key, effect }) => `${key}:${effect}`) ?? []),
    'Events of the Node': formatEvents(FAILING_NODE),
    Pods: formatSet(phase.pods.map(formatPod)),
    'rows of cache': formatChanges(rows.map(({ text }) => text)),
    'IP address of cache': formatChanges(
      listObjects<Pod>('Pod', 'cache').map(({ status }) => (status.podIP === undefined ? 'none' : 'set')),
    ),
    'endpoint of cache': formatChanges(
      listObjects<EndpointSlice>('EndpointSlice', 'cache').map(formatEndpoint),
    ),
    'Events of cache': formatEvents('cache'),
    'conditions of db-0': conditions.map(({ type, status }) => `${type}=${status}`).join(', '),
    'Pod writes of the node controller': formatSet(writes.map(({ verb, resource }) => `${verb} ${resource}`)),
  }
}

function observeTimes(log: FailureLog): Observations {
  const nodes = sliceToPhase(listVersions<Node>(log, 'Node', FAILING_NODE), log.failure)
  const lastLeaseAt = sliceToPhase(listVersions(log, 'Lease', FAILING_NODE), log.failure).at(-1)?.at
  const notReadyAt = nodes.find(({ object }) => readyStatusOf(object) === 'Unknown')?.at
  const taintedAt = nodes.find(({ object }) => hasNoExecuteTaint(object))?.at
  const evictedAt = listVersions(log, 'Pod', 'db-0').find(
    ({ object }) => object.metadata.deletionTimestamp,
  )?.at
  return {
    'from the last Lease to NotReady': secondsBetween(lastLeaseAt, notReadyAt),
    'from NotReady to the taint': secondsBetween(notReadyAt, taintedAt),
    'from the taint to the eviction': secondsBetween(taintedAt, evictedAt),
  }
}

/** Returns nothing unless the kubelet itself has reported the failure, as it does for its runtime. */
function observeRuntimeFailure(log: FailureLog): Observations {
  const { failure, recovery } = log
  const nodes = sliceToPhase(listVersions<Node>(log, 'Node', FAILING_NODE), failure)
  const notReady = nodes.find(({ object }) => readyStatusOf(object) === 'False')
  if (notReady === undefined) return {}
  const messageOf = (node: Node): string => readyConditionOf(node)?.message ?? ''
  const plegReports = nodes.filter(({ object }) => messageOf(object).includes('PLEG'))
  const cache = recovery.pods.find(({ metadata }) => metadata.name === 'cache')
  const exit = cache?.status.containerStatuses?.[0]?.lastState?.terminated
  const notReadySince = readyConditionOf(notReady.object)?.lastTransitionTime ?? ''
  const readyAgain = listVersions<Node>(log, 'Node', FAILING_NODE).find(
    ({ at, object }) => at > recovery.startedAt && readyStatusOf(object) === 'True',
  )
  return {
    'from the fault to NotReady': secondsBetween(failure.startedAt, notReady.at),
    'from the fault to the unhealthy PLEG': secondsBetween(failure.startedAt, plegReports[0]?.at),
    'from the repair to Ready': secondsBetween(recovery.startedAt, readyAgain?.at),
    'Ready message': formatChanges(
      nodes.map(({ object }) => messageOf(object).replace(/active \S+ ago/, 'active AGE ago')),
    ),
    'the PLEG’s age is updated': new Set(plegReports.map(({ object }) => messageOf(object))).size > 1,
    'runtime version': formatChanges(
      nodes.map(
        ({ object }) => object.status.nodeInfo?.containerRuntimeVersion.replace(/\d.*/, 'VERSION') ?? '',
      ),
    ),
    'exit of the killed container': `${exit?.reason} ${exit?.exitCode}`,
    'the killed container exited before NotReady': (exit?.finishedAt ?? notReadySince) < notReadySince,
  }
}

/** Masks ages and column widths. */
const normalizeOutput = (output: string): string =>
  normalize(
    output
      .trim()
      .replace(/ (\d+[ms])+$/, ' AGE')
      .replaceAll(/ +/g, ' '),
  )

export function observe(log: FailureLog): Observations {
  const phases = (['failure', 'recovery'] as const).flatMap((phase) =>
    Object.entries(observePhase(log, log[phase])).map(([name, value]) => [`${phase}: ${name}`, value]),
  )
  const commands = Object.entries(log.commands).flatMap(([line, { output, seconds }]) => [
    [`kubectl ${line}`, normalizeOutput(output)],
    [`duration of kubectl ${line}`, roundTime(seconds)],
  ])
  return {
    ...observeTimes(log),
    ...observeRuntimeFailure(log),
    ...Object.fromEntries([...phases, ...commands]),
  }
}
