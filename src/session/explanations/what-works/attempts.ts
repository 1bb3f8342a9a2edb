// The seven attempts. Each acts on its own fork and judges the result where it is real: on the nodes, or in their
// forwarding rules. None of them looks at the faults, so they hold for any combination.

import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { PodView } from '../../projections/diagram-state.ts'
import { hasEnded, isServed, RequestLog } from '../../projections/request-log.ts'
import type { Attempt, AttemptId } from '../../protocol/what-works.ts'
import { texts } from './texts.ts'
import type { Reply, Trial } from './trial.ts'
import { simulateUntil } from './trial.ts'

export type Finding = Pick<Attempt, 'result' | 'except' | 'text'>

/** @param nodes the nodes to try, with the healthy ones last */
type Try = (trial: Trial, nodes: readonly string[]) => Finding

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

const explainRefusal = ({ rejection }: Reply): Finding =>
  untried(rejection === undefined ? texts.needsApi : texts.rejected(rejection))

const judge = (isDone: boolean, works: LocalizedText, fails: LocalizedText): Finding =>
  isDone ? { result: 'works', text: works } : { result: 'fails', text: fails }

/** Waits until `isDone` holds for every node, and names those for which it doesn't. */
function judgeNodes(
  trial: Trial,
  id: 'restart' | 'start' | 'route',
  nodes: readonly string[],
  isDone: (node: string) => boolean,
): Finding {
  trial.waitFor(() => nodes.every(isDone))
  const except = nodes.filter((node) => !isDone(node)).sort()
  if (except.length === 0 || except.length === nodes.length)
    return judge(except.length === 0, texts[id].works, texts[id].fails)
  return { result: 'partly', except, text: texts[id].partly(except) }
}

const isRunning = ({ containers }: PodView): boolean =>
  containers.length > 0 && containers.every(({ state }) => state === 'running')

const listRunningPods = ({ diagram }: Trial): readonly PodView[] =>
  diagram.pods
    .values()
    .filter(
      (pod) => pod.node !== null && !pod.namespace.startsWith('kube-') && !pod.deleting && isRunning(pod),
    )

const findNewPod = ({ diagram }: Trial, prefix: string): PodView | undefined =>
  diagram.pods.values().find(({ name, namespace }) => namespace === 'default' && name.startsWith(prefix))

/** Uses an image that a node already has, so that the attempt doesn't depend on a registry. */
function buildPodSpec(trial: Trial, nodeName?: string): object {
  const pods = listRunningPods(trial)
  const [container] = (pods.find(({ node }) => node === nodeName) ?? pods[0])?.containers ?? []
  const image = container?.image ?? DEFAULT_IMAGE
  return { nodeName, containers: [{ name: NAME, image, imagePullPolicy: 'IfNotPresent' }] }
}

const buildPod = (trial: Trial, name: string, nodeName?: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: buildPodSpec(trial, nodeName),
})

/** Lists the ready Pods of the user's Services that have a cluster IP, as `namespace/name`. */
const listEndpoints = ({ services: { slices, clusterIPs } }: Trial) =>
  Object.values(slices)
    .filter(
      ({ service }) => !service.startsWith('kube-') && !['', 'None'].includes(clusterIPs[service] ?? ''),
    )
    .flatMap(({ service, addresses }) =>
      Object.entries(addresses).map(([pod, { nodeName }]) => ({ service, pod, nodeName })),
    )

const tryServe: Try = (trial) => {
  const { branch } = trial
  const { recording } = branch
  const start = recording.length
  const streams = Object.values(branch.projections.serviceRequests.at(start).services)
  if (!streams.some(({ perSecond }) => perSecond > 0)) {
    const [endpoint] = listEndpoints(trial)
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
  if (served === 0 || served === total) return judge(served > 0, texts.serve.works, texts.serve.fails)
  return { result: 'partly', text: texts.serve.partly(served, total) }
}

const tryWrite: Try = (trial) => {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: `${NAME}-` } }
  const reply = trial.send('POST', '/api/v1/namespaces/default/configmaps', [configMap])
  if (reply.rejection !== undefined) return explainRefusal(reply)
  return judge(reply.isAccepted, texts.api.works, texts.api.fails)
}

const tryRestart: Try = (trial, nodes) => {
  const lastStartOf = (pod: PodView | undefined): number => pod?.containers[0]?.runIntervals.at(-1) ?? 0
  const pods = listRunningPods(trial).filter(({ runsToCompletion }) => runsToCompletion !== true)
  const stablePods = pods.filter(
    (pod) => pod.restarts === 0 || trial.startedAt - lastStartOf(pod) > BACK_OFF_RESET_MICROS,
  )
  const targets = new Map(
    stablePods.filter(({ node }) => nodes.includes(node ?? '')).map((pod) => [pod.node ?? '', pod]),
  )
  if (targets.size === 0)
    return untried(pods.length === 0 ? texts.restart.noContainer : texts.restart.backOff)
  for (const { namespace, name } of targets.values()) {
    const spec = { fault: 'container-crash', target: `${namespace}/${name}` }
    trial.branch.perform({ do: 'fault', spec, as: null }, false)
  }
  return judgeNodes(trial, 'restart', [...targets.keys()], (node) => {
    const pod = trial.diagram.pods.get(targets.get(node)?.uid ?? '')
    return (
      pod !== undefined &&
      isRunning(pod) &&
      pod.containers.some(({ runIntervals }) => (runIntervals.at(-1) ?? 0) > trial.startedAt)
    )
  })
}

const tryCreate: Try = (trial) => {
  // A quota or a policy that rejects every Pod says nothing about the controllers.
  const dryRun = trial.send('POST', PODS_PATH, [buildPod(trial, NAME)], { dryRun: 'All' })
  if (!dryRun.isAccepted) return explainRefusal(dryRun)
  const labels = { app: NAME }
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: buildPodSpec(trial) },
  }
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: NAME }, spec }
  const reply = trial.send('POST', '/apis/apps/v1/namespaces/default/deployments', [deployment])
  if (!reply.isAccepted) return explainRefusal(reply)
  const hasPod = trial.waitFor(() => findNewPod(trial, `${NAME}-`) !== undefined)
  return judge(hasPod, texts.create.works, texts.create.fails)
}

const trySchedule: Try = (trial) => {
  const reply = trial.send('POST', PODS_PATH, [buildPod(trial, NAME)])
  if (!reply.isAccepted) return explainRefusal(reply)
  const findNode = (): string => findNewPod(trial, NAME)?.node ?? ''
  const isAssigned = trial.waitFor(() => findNode() !== '')
  return judge(isAssigned, texts.schedule.works(findNode()), texts.schedule.fails)
}

const tryStart: Try = (trial, nodes) => {
  if (nodes.length === 0) return untried(texts.start.noNode)
  const nameOn = (node: string): string => `${NAME}-${node}-pod`
  const reply = trial.send(
    'POST',
    PODS_PATH,
    nodes.map((node) => buildPod(trial, nameOn(node), node)),
  )
  if (!reply.isAccepted) return explainRefusal(reply)
  // The borrowed image may exit at once without its usual configuration, so it only has to start.
  return judgeNodes(trial, 'start', nodes, (node) =>
    (findNewPod(trial, nameOn(node))?.containers ?? []).some(({ runIntervals }) => runIntervals.length > 0),
  )
}

const tryRoute: Try = (trial, nodes) => {
  const [endpoint] = listEndpoints(trial).toSorted(
    (a, b) => nodes.indexOf(b.nodeName) - nodes.indexOf(a.nodeName),
  )
  if (endpoint === undefined) return untried(texts.serve.noService)
  const { service, pod } = endpoint
  const sendsToPod = (machine: string): boolean =>
    trial.services.rules[machine]?.[service]?.includes(pod) === true
  const machines = Object.keys(trial.services.rules).filter(sendsToPod)
  if (machines.length === 0) return untried(texts.route.noRules)
  const [namespace, name] = pod.split('/')
  const reply = trial.send('DELETE', `/api/v1/namespaces/${namespace}/pods/${name}`, [null])
  if (!reply.isAccepted) return explainRefusal(reply)
  return judgeNodes(trial, 'route', machines, (machine) => !sendsToPod(machine))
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
