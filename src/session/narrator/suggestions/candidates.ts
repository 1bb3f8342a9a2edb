// Suggestions that the state of the cluster allows. `judge.ts` tests if they work.

import { leadingMember } from '../../../projections/leaders.ts'
import type { Picture } from '../../../projections/picture.ts'
import type { Suggestion } from '../../../protocol/views.ts'
import { usualPort } from '../../hints/usual-port.ts'
import type { SessionCommand } from '../../playing/commands.ts'
import { scopeOf } from '../scene.ts'

/** With this many nodes, another one is nothing new. */
const MANY_NODES = 6

const isSystem = ({ namespace }: { readonly namespace: string }): boolean => namespace.startsWith('kube-')

/** The Services (`namespace/name`) that still get requests after these commands. */
export function visitedAfter(commands: readonly SessionCommand[]): ReadonlySet<string> {
  const visited = new Set<string>()
  for (const command of commands)
    if (command.do === 'send-requests') visited.add(command.service)
    else if (command.do === 'stop-requests') visited.delete(command.service)
  return visited
}

/**
 * The most instructive suggestions come first.
 * @param visited Services that already get requests
 */
export function candidatesIn(stage: Picture, visited: ReadonlySet<string>): readonly Suggestion[] {
  const deployment = stage.workloads
    .values()
    .findLast((workload) => workload.kind === 'Deployment' && !isSystem(workload))
  const always = [...addNode(stage), ...stopScheduler(stage), ...stopMember(stage)]
  if (deployment === undefined)
    return [
      {
        id: 'run',
        does: { line: 'kubectl create deployment web --image=nginx:1.29 --replicas=3' },
      },
      // Only clusters from kubeadm have their own Pods there.
      ...(stage.pods.values().some(isSystem)
        ? [{ id: 'own', does: { line: 'kubectl get pods --all-namespaces' } } as const]
        : []),
      ...always,
    ]
  const { namespace, name, progress } = deployment
  const more = (progress?.wanted ?? 0) + 2
  const scope = scopeOf(namespace)
  return [
    ...visits(stage, visited),
    ...expose(stage, namespace, name),
    ...withPods(stage, namespace),
    {
      id: 'scale',
      thing: name,
      number: more,
      does: { line: `kubectl scale deployment ${name}${scope} --replicas=${more}` },
    },
    {
      id: 'image',
      does: { line: `kubectl set image deployment/${name}${scope} '*=registry.invalid/${name}:2'` },
    },
    ...always,
  ]
}

const servicesIn = ({ workloads }: Picture) =>
  workloads.values().filter((one) => one.kind === 'Service' && !isSystem(one) && one.name !== 'kubernetes')

/** Suggests visitors only for a Service without any. */
function visits(stage: Picture, visited: ReadonlySet<string>): readonly Suggestion[] {
  const service = servicesIn(stage).at(-1)
  if (service === undefined) return []
  const name = `${service.namespace}/${service.name}`
  return visited.has(name) ? [] : [{ id: 'visits', thing: service.name, does: { visits: name } }]
}

function expose(stage: Picture, namespace: string, name: string): readonly Suggestion[] {
  if (servicesIn(stage).some((one) => one.name === name && one.namespace === namespace)) return []
  const pod = stage.pods
    .values()
    .find((one) => one.namespace === namespace && one.name.startsWith(`${name}-`))
  if (pod === undefined) return []
  const port = usualPort(pod.containers[0]?.name ?? '')
  return [
    { id: 'expose', does: { line: `kubectl expose deployment ${name}${scopeOf(namespace)} --port=${port}` } },
  ]
}

/** A node with power that runs Pods of the user, and one of these Pods. */
function withPods({ pods, nodes, hosts }: Picture, namespace: string): readonly Suggestion[] {
  const own = pods.values().filter((pod) => pod.recorded && !pod.deleting && pod.namespace === namespace)
  const onLiving = own.filter(({ node }) => node !== null && hosts.get(node)?.up === true)
  const node = onLiving.find((one) => nodes.get(one.node ?? '')?.ready === 'True')?.node
  const pod = onLiving.find(({ owner }) => owner !== null)
  return [
    ...(node == null
      ? []
      : [{ id: 'power', thing: node, does: { fault: { fault: 'host-down', target: node } } } as const]),
    ...(pod === undefined
      ? []
      : [
          {
            id: 'delete',
            does: { line: `kubectl delete pod ${pod.name}${scopeOf(namespace)} --wait=false` },
          } as const,
        ]),
  ]
}

const addNode = ({ nodes }: Picture): readonly Suggestion[] =>
  nodes.size < MANY_NODES ? [{ id: 'node', does: { adds: 'node' } }] : []

function stopScheduler({ processes }: Picture): readonly Suggestion[] {
  const scheduler = processes.values().find(({ kind, up }) => kind === 'kube-scheduler' && up)
  if (scheduler === undefined) return []
  return [
    {
      id: 'scheduler',
      thing: scheduler.id,
      does: { fault: { fault: 'process-down', target: scheduler.id } },
    },
  ]
}

function stopMember(stage: Picture): readonly Suggestion[] {
  const leader = leadingMember(stage)
  if (leader === undefined || stage.members.size < 3) return []
  return [{ id: 'member', thing: leader.id, does: { fault: { fault: 'host-down', target: leader.id } } }]
}
