// Sentences about faults without an immediate event in the trace. The words come from the catalogue.

import type { Text } from '../../../protocol/text.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import { faults } from '../../../sim/faults/index.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { doesNotRun, objectAt } from '../scene.ts'
import type { Act, Scene, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'
import { fewerVisitors } from './visitors.ts'

/** Faults that stop hosts or processes. These have sentences of their own. */
const SEEN_AT_ONCE: ReadonlySet<string> = new Set([
  'host-down',
  'process-down',
  'process-crash',
  'process-frozen',
])

/** Texts for faults whose entry in the catalogue refers to a parameter in the form. */
const EFFECTS: Readonly<Record<string, Text>> = {
  latency: text('Messages between the two sides take longer to arrive.', '两边之间的消息会晚到。'),
  'disk-slow': text(
    'Each write to its disk takes longer. An etcd member confirms nothing until it’s on disk.',
    '每次写盘都更慢。etcd 成员要等数据落盘才确认写入。',
  ),
  'process-slow': text(
    'It handles one thing at a time, slowly. Everything else waits in line.',
    '一次只处理一件事，而且很慢，期间到达的消息只能排队。',
  ),
  'image-pull-slow': text(
    'Containers whose image is already on the node still start at once.',
    '镜像已经在节点上的容器，仍能马上启动。',
  ),
}

const ENDS_CONTAINER: ReadonlySet<string> = new Set(['container-crash', 'container-oom'])

/** Undefined: the Pod's kubelet runs. */
function nobodyRestarts(pod: string, story: Story): Telling | undefined {
  const node = objectAt<Pod>(story, `pods/${pod}`)?.spec.nodeName
  if (node === undefined || !doesNotRun(story, `${node}/kubelet`)) return undefined
  return {
    key: 'effect',
    about: [pod],
    tone: 'trouble',
    short: text('not restarted', '没有重启'),
    until: new RegExp(`^works/${node}/kubelet$`),
    say: () =>
      text(
        `The container ends. The kubelet on ${node} would restart it and report that, and it isn’t running.`,
        `容器退出了。重启容器、上报情况都靠 ${node} 的 kubelet，而它没有运行。`,
      ),
    was: text(
      `The container ended, and had to wait for the kubelet on ${node}.`,
      `容器退出了，一直等到 ${node} 的 kubelet 恢复。`,
    ),
  }
}

/** The last fault that ended a container of this Pod (`namespace/name`). */
export const crashOf = ({ acts }: Story, pod: string): Act | undefined =>
  acts.findLast(
    ({ what }) =>
      what.kind === 'fault' && ENDS_CONTAINER.has(what.fault) && `${what.target}/`.startsWith(`${pod}/`),
  )

/** The sentence about a node that loses its network, or gets it back. */
const nodeCutOff = (node: string, isOver: boolean): Telling => ({
  key: isOver ? 'over' : 'effect',
  about: [node],
  ...(isOver ? { ends: new RegExp(`^(sender|nobody-starts)/${node}$`) } : {}),
  say: () =>
    isOver
      ? text(`The messages of ${node} get through again.`, `${node} 的消息又能送达了。`)
      : text(
          `The containers on ${node} keep running. To the cluster, a cut network looks the same as a power cut.`,
          `${node} 上的容器继续运行。在集群看来，断网和断电没有区别。`,
        ),
})

export function tellFault(
  event: RecordedEvent & { readonly type: 'fault' },
  { story }: Scene,
): readonly Telling[] {
  const { fault, target, step } = event
  if (fault === 'partition' && story.stage.nodes.has(target))
    return step === 'healed'
      ? [nodeCutOff(target, true)]
      : [nodeCutOff(target, false), ...fewerVisitors(target, story)]
  if (step === 'healed')
    return [
      {
        key: 'over',
        about: [target],
        spare: true,
        say: () => text('This one fault is over.', '这一处故障结束了。'),
      },
    ]
  const unseen = ENDS_CONTAINER.has(fault) ? nobodyRestarts(target.split('/', 2).join('/'), story) : undefined
  if (unseen !== undefined) return [unseen]
  const explains = EFFECTS[fault] ?? faults.get(fault)?.explains
  if (explains === undefined) return []
  return [
    {
      key: 'effect',
      about: [target],
      say: () => explains,
      ...(SEEN_AT_ONCE.has(fault) ? { spare: true as const } : {}),
    },
  ]
}
