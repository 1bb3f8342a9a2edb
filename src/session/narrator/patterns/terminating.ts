// Sentences about Pods that stay Terminating, because no kubelet can confirm that their containers have stopped.
import { parseApiPath } from '../../../projections/facts.ts'
import type { PodView } from '../../../projections/stage-view.ts'
import type { Text } from '../../../protocol/text.ts'
import type { RequestMessage } from '../../../sim/api/messages.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import type { Delivery } from '../../../sim/kernel/process.ts'
import { isCutOff } from '../credit.ts'
import { doesNotRun, objectAt } from '../scene.ts'
import type { Items, Scene, Story, Telling } from '../story.ts'
import { nodesOf, podsOf, text } from '../texts.ts'

/** @param about names that concern the Pod */
export function tellStays(pod: Pod, about: readonly string[], story: Story): readonly Telling[] {
  const { nodeName: node } = pod.spec
  if (node === undefined || !isSilent(node, story)) return []
  const has = (one: PodView): boolean => one.uid === pod.metadata.uid && one.recorded
  return [{ ...STAYS, about, items: { [pod.metadata.name]: node }, ailment: { has, was: stayed } }]
}

const stayed = (pods: Items): Text =>
  text(
    `${podsOf(pods).en} stayed Terminating for a while, because the kubelet on ${nodesOf(Object.values(pods)).en} didn’t report.`,
    `${podsOf(pods)['zh-CN']} 有一段时间停在 Terminating，因为 ${nodesOf(Object.values(pods))['zh-CN']} 的 kubelet 没有上报。`,
  )

/** True if the kubelet is down, or out of the cluster's reach. The cluster may not know it yet. */
const isSilent = (node: string, story: Story): boolean =>
  doesNotRun(story, `${node}/kubelet`) ||
  isCutOff(story, node) ||
  story.stage.nodes.get(node)?.ready === 'Unknown'

const STAYS: Omit<Telling, 'about'> = {
  key: 'stays',
  tone: 'trouble',
  say: (pods) => {
    const where = nodesOf(Object.values(pods))
    const stays = Object.keys(pods).length === 1 ? 'stays' : 'stay'
    return text(
      `${podsOf(pods).en} ${stays} Terminating until the kubelet on ${where.en} confirms that the containers have stopped.`,
      `${podsOf(pods)['zh-CN']} 一直是 Terminating，要等 ${where['zh-CN']} 的 kubelet 确认容器已经停止。`,
    )
  },
  why: text(
    'A silent machine may still be running its containers. So the Pod’s record stays until the kubelet reports again.',
    '机器没有响应，容器却可能还在运行。所以 kubelet 重新上报之前，Pod 的记录一直保留。',
  ),
}

/** A second deletion writes nothing, so its card would be empty. One that does write, with `--force`, has other sentences. */
export function tellDeletedAgain(
  { from, message }: Delivery<RequestMessage>,
  { story }: Scene,
): readonly Telling[] {
  if (from !== 'kubectl' || message.request.method !== 'DELETE') return []
  const { resource, namespace, name } = parseApiPath(message.request.path)
  const pod = resource === 'pods' ? objectAt<Pod>(story, `pods/${namespace}/${name}`) : undefined
  if (pod?.metadata.deletionTimestamp === undefined) return []
  return [
    {
      key: `deleted-again/${name}`,
      about: [`${namespace}/${name}`],
      spare: true,
      say: () =>
        text(
          `${name} was already being deleted. Asking again doesn’t make it faster.`,
          `${name} 本来就在删除中，再删一次也不会更快。`,
        ),
    },
  ]
}
