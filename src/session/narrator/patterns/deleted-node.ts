// Sentences about a Node object that somebody has deleted. Its machine is still there, and its Pods are cleared away later.
import { shortName } from '../../../protocol/names.ts'
import type { Pod } from '../../../sim/api/objects.ts'
import { objectAt } from '../scene.ts'
import type { Story, Telling } from '../story.ts'
import { podsOf, text } from '../texts.ts'

export const tellNodeDeleted = (node: string): Telling => ({
  key: `deleted/${node}`,
  about: [node],
  short: text('out of the cluster', '已移出集群'),
  say: () =>
    text(
      `The cluster forgets ${node}, and puts no new Pods there. The machine itself stays as it is, and joins again the next time it’s turned on.`,
      `集群不再记得 ${node}，新的 Pod 不会调度过去。机器本身不受影响，下次开机时会重新加入。`,
    ),
  why: text(
    'A Node is only the record of a machine. A kubelet creates it when it starts, so the node is back after a restart of its kubelet.',
    'Node 只是机器的记录。这条记录由 kubelet 启动时创建，所以重启 kubelet，节点就回来了。',
  ),
})

/**
 * The end of a Pod whose Node was deleted. The controller finds it by a clock, so no cause leads to the deletion. Undefined: its
 * node is on record.
 */
export function tellOrphan(key: string, { spec: { nodeName } }: Pod, story: Story): Telling | undefined {
  if (nodeName === undefined || objectAt(story, `nodes/${nodeName}`) !== undefined) return undefined
  const card = story.told.findLast((one) => one.key === `deleted/${nodeName}`)?.act
  if (card === undefined) return undefined
  return {
    key: `orphans/${nodeName}`,
    about: [key],
    card,
    takesOver: true,
    items: { [shortName(key)]: '' },
    short: text('its Pods are deleted', '上面的 Pod 被删除'),
    say: (pods) =>
      text(
        `kube-controller-manager deletes ${podsOf(pods).en}, because the cluster has no ${nodeName} any more.`,
        `集群里已经没有 ${nodeName}，kube-controller-manager 删除 ${podsOf(pods)['zh-CN']}。`,
      ),
    why: text(
      'It looks for such Pods every 20 s, and gives a missing node 40 s to come back.',
      '它每 20 秒检查一次这样的 Pod，并且先等 40 秒，看节点会不会回来。',
    ),
  }
}
