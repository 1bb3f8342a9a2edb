// The seven attempts. Each acts on its own fork and checks the result where it is real: on the nodes, or in their
// forwarding rules. None of them looks at the faults, so they hold for any combination.

import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { PodView } from '../../projections/diagram-state.ts'
import { hasEnded, isServed, RequestLog } from '../../projections/request-log.ts'
import type { Attempt, AttemptId } from '../../protocol/what-works.ts'
import type { AttemptFork, Reply } from './attempt-fork.ts'
import { simulateUntil } from './attempt-fork.ts'
import { texts } from './texts.ts'

export type Finding = Pick<Attempt, 'result' | 'except' | 'text'>

/** @param nodes the nodes to try, with the healthy ones last */
type Try = (fork: AttemptFork, nodes: readonly string[]) => Finding

const NAME = 'what-works'
const PODS_PATH = '/api/v1/namespaces/default/pods'
/** For a cluster in which no container runs yet. */
const DEFAULT_IMAGE = 'nginx:1.29'
/** At five requests a second, the chance of missing one dead Pod of three is below 1 in 100,000. */
const SERVE_MICROS = seconds(6)
/** The time after which a client gives up on a request. */
const REQUEST_TIMEOUT_MICROS = seconds(1.1)
/** The kubelet resets a container's restart back-off after it has run this long. */
const BACK_OFF_RESET_MICROS = seconds(600)

const untried = (text: LocalizedText): Finding => ({ result: 'untried', text })

const explainRejection = ({ rejection }: Reply): Finding =>
  untried(rejection === undefined ? texts.needsApi : texts.rejected(rejection))

const toFinding = (isDone: boolean, works: LocalizedText, fails: LocalizedText): Finding =>
  isDone ? { result: 'works', text: works } : { result: 'fails', text: fails }

/** Waits until `isDone` holds for every node, and names those for which it doesn't. */
function checkNodes(
  fork: AttemptFork,
  id: 'restart' | 'start' | 'route',
  nodes: readonly string[],
  isDone: (node: string) => boolean,
): Finding {
  fork.waitFor(() => nodes.every(isDone))
  const except = nodes.filter((node) => !isDone(node)).sort()
  if (except.length === 0 || except.length === nodes.length)
    return toFinding(except.length === 0, texts[id].works, texts[id].fails)
  return { result: 'partly', except, text: texts[id].partly(except) }
}

const isRunning = ({ containers }: PodView): boolean =>
  containers.length > 0 && containers.every(({ state }) => state === 'running')

const listRunningPods = ({ diagram }: AttemptFork): readonly PodView[] =>
  diagram.pods
    .values()
    .filter(
      (pod) => pod.node !== null && !pod.namespace.startsWith('kube-') && !pod.deleting && isRunning(pod),
    )

const findNewPod = ({ diagram }: AttemptFork, prefix: string): PodView | undefined =>
  diagram.pods.values().find(({ name, namespace }) => namespace === 'default' && name.startsWith(prefix))

/** Uses an image that a node already has, so that the attempt doesn't depend on a registry. */
function buildPodSpec(fork: AttemptFork, nodeName?: string): object {
  const pods = listRunningPods(fork)
  const [container] = (pods.find(({ node }) => node === nodeName) ?? pods[0])?.containers ?? []
  const image = container?.image ?? DEFAULT_IMAGE
  return { nodeName, containers: [{ name: NAME, image, imagePullPolicy: 'IfNotPresent' }] }
}

const buildPod = (fork: AttemptFork, name: string, nodeName?: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: buildPodSpec(fork, nodeName),
})

/** Lists the ready Pods of the user's Services that have a cluster IP, as `namespace/name`. */
const listEndpoints = ({ services: { slices, clusterIPs } }: AttemptFork) =>
  Object.values(slices)
    .filter(
      ({ service }) => !service.startsWith('kube-') && !['', 'None'].includes(clusterIPs[service] ?? ''),
    )
    .flatMap(({ service, addresses }) =>
      Object.entries(addresses).map(([pod, { nodeName }]) => ({ service, pod, nodeName })),
    )

const tryServe: Try = (fork) => {
  const { branch } = fork
  const { recording } = branch
  const start = recording.length
  const streams = Object.values(branch.projections.serviceRequests.at(start).services)
  if (!streams.some(({ perSecond }) => perSecond > 0)) {
    const [endpoint] = listEndpoints(fork)
    if (endpoint === undefined) return untried(texts.serve.noService)
    branch.perform({ do: 'send-requests', service: endpoint.service }, false)
  }
  const end = branch.head + SERVE_MICROS
  simulateUntil(branch, end + REQUEST_TIMEOUT_MICROS)
  const log = new RequestLog(({ at, message }) => message.stream !== 0 && at < end)
  for (let index = start; index < recording.length; index++) {
    const event = recording.event(index)
    if (event !== undefined) log.read(event)
  }
  const total = log.requests.length
  const served = log.requests.filter((request) => hasEnded(request) && isServed(request.result)).length
  if (served === 0 || served === total) return toFinding(served > 0, texts.serve.works, texts.serve.fails)
  return { result: 'partly', text: texts.serve.partly(served, total) }
}

const tryWrite: Try = (fork) => {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: `${NAME}-` } }
  const reply = fork.send('POST', '/api/v1/namespaces/default/configmaps', [configMap])
  if (reply.rejection !== undefined) return explainRejection(reply)
  return toFinding(reply.isAccepted, texts.api.works, texts.api.fails)
}

const tryRestart: Try = (fork, nodes) => {
  const lastStartOf = (pod: PodView | undefined): number => pod?.containers[0]?.runIntervals.at(-1) ?? 0
  const pods = listRunningPods(fork).filter(({ runsToCompletion }) => runsToCompletion !== true)
  const stablePods = pods.filter(
    (pod) => pod.restarts === 0 || fork.startedAt - lastStartOf(pod) > BACK_OFF_RESET_MICROS,
  )
  const targets = new Map(
    stablePods.filter(({ node }) => nodes.includes(node ?? '')).map((pod) => [pod.node ?? '', pod]),
  )
  if (targets.size === 0)
    return untried(pods.length === 0 ? texts.restart.noContainer : texts.restart.backOff)
  for (const { namespace, name } of targets.values()) {
    const spec = { fault: 'container-crash', target: `${namespace}/${name}` }
    fork.branch.perform({ do: 'fault', spec, as: null }, false)
  }
  return checkNodes(fork, 'restart', [...targets.keys()], (node) => {
    const pod = fork.diagram.pods.get(targets.get(node)?.uid ?? '')
    return (
      pod !== undefined &&
      isRunning(pod) &&
      pod.containers.some(({ runIntervals }) => (runIntervals.at(-1) ?? 0) > fork.startedAt)
    )
  })
}

const tryCreate: Try = (fork) => {
  // A quota or a policy that rejects every Pod says nothing about the controllers.
  const dryRun = fork.send('POST', PODS_PATH, [buildPod(fork, NAME)], { dryRun: 'All' })
  if (!dryRun.isAccepted) return explainRejection(dryRun)
  const labels = { app: NAME }
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: buildPodSpec(fork) },
  }
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: NAME }, spec }
  const reply = fork.send('POST', '/apis/apps/v1/namespaces/default/deployments', [deployment])
  if (!reply.isAccepted) return explainRejection(reply)
  const hasPod = fork.waitFor(() => findNewPod(fork, `${NAME}-`) !== undefined)
  return toFinding(hasPod, texts.create.works, texts.create.fails)
}

const trySchedule: Try = (fork) => {
  const reply = fork.send('POST', PODS_PATH, [buildPod(fork, NAME)])
  if (!reply.isAccepted) return explainRejection(reply)
  const findNode = (): string => findNewPod(fork, NAME)?.node ?? ''
  const isAssigned = fork.waitFor(() => findNode() !== '')
  return toFinding(isAssigned, texts.schedule.works(findNode()), texts.schedule.fails)
}

const tryStart: Try = (fork, nodes) => {
  if (nodes.length === 0) return untried(texts.start.noNode)
  const nameOn = (node: string): string => `${NAME}-${node}-pod`
  const reply = fork.send(
    'POST',
    PODS_PATH,
    nodes.map((node) => buildPod(fork, nameOn(node), node)),
  )
  if (!reply.isAccepted) return explainRejection(reply)
  // The borrowed image may exit at once without its usual configuration, so it only has to start.
  return checkNodes(fork, 'start', nodes, (node) =>
    (findNewPod(fork, nameOn(node))?.containers ?? []).some(({ runIntervals }) => runIntervals.length > 0),
  )
}

const tryRoute: Try = (fork, nodes) => {
  const [endpoint] = listEndpoints(fork).toSorted(
    (a, b) => nodes.indexOf(b.nodeName) - nodes.indexOf(a.nodeName),
  )
  if (endpoint === undefined) return untried(texts.serve.noService)
  const { service, pod } = endpoint
  const sendsToPod = (machine: string): boolean =>
    fork.services.rules[machine]?.[service]?.includes(pod) === true
  const machines = Object.keys(fork.services.rules).filter(sendsToPod)
  if (machines.length === 0) return untried(texts.route.noRules)
  const [namespace, name] = pod.split('/')
  const reply = fork.send('DELETE', `/api/v1/namespaces/${namespace}/pods/${name}`, [null])
  if (!reply.isAccepted) return explainRejection(reply)
  return checkNodes(fork, 'route', machines, (machine) => !sendsToPod(machine))
}

export const ATTEMPTS: Readonly<Record<AttemptId, Try>> = {
  serve: tryServe,
  api: tryWrite,
  restart: tryRestart,
  create: tryCreate,
  schedule: trySchedule,
  start: tryStart,
  route: tryRoute,
}
