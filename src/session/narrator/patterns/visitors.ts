// Sentences about the location of a Service's visitors. Most Services can't be reached from outside, so nodes or Pods send the
// requests.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Service } from '../../../sim/api/objects.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import type { SendRequestsMessage } from '../../../sim/net/visitors.ts'
import { objectAt } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { nodesOf, text } from '../texts.ts'

export function tellVisitors(
  { command, seq }: RecordedEvent & { readonly type: 'command' },
  { story }: Scene,
): readonly Telling[] {
  if (command.type !== 'send-requests') return []
  const visitors = command as SendRequestsMessage
  const { service } = visitors
  const where = placeOf(visitors)
  const isInside = objectAt<Service>(story, `services/${service}`)?.spec.type === 'ClusterIP'
  return [
    {
      key: `visitors/${service}`,
      card: seq,
      about: [service],
      say: () =>
        isInside
          ? text(
              `${shortName(service)} can only be reached from inside the cluster, so the requests come from ${where.en}.`,
              `${shortName(service)} 只能在集群内部访问，所以请求由${where['zh-CN']}发出。`,
            )
          : text(`The requests come from ${where.en}.`, `请求由${where['zh-CN']}发出。`),
    },
  ]
}

/** A silent node takes no turn in sending, so the graph gets lower. */
export function fewerVisitors(node: string, { acts }: Story): readonly Telling[] {
  const last = new Map(acts.flatMap(({ what }) => (what.kind === 'visits' ? [[what.service, what]] : [])))
  const isSender = [...last.values()].some(
    ({ machines }) => machines !== null && (machines.length === 0 || machines.includes(node)),
  )
  if (!isSender) return []
  return [
    {
      key: `sender/${node}`,
      about: [node],
      say: () =>
        text(
          `${node} also sent requests. Those are missing in the graph now: they count neither as served nor as lost.`,
          `${node} 本来也在发请求。图上少了这一部分，既不算成功，也不算失败。`,
        ),
      was: text(`Meanwhile ${node} sent no requests.`, `这期间 ${node} 没有发出请求。`),
    },
  ]
}

function placeOf({ machines, pod, inPods }: SendRequestsMessage): Text {
  if (pod !== '') return text(`the Pod ${shortName(pod)}`, ` Pod ${shortName(pod)} `)
  if (machines === null) return text('outside the cluster', '集群外的访客')
  if (inPods === true) return text('Pods, one on each node in turn', '各节点上的 Pod 轮流')
  if (machines.length === 0) return text('the nodes, each in turn', '各节点轮流')
  const nodes = nodesOf(machines)
  return text(nodes.en, ` ${nodes['zh-CN']} `)
}
