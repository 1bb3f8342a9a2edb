// Sentences about Pods that must leave their node: because of a lost node, a taint, a drain, or a shortage on the node.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { parseTime } from '../../../sim/api/formats/time.ts'
import type { Node, Pod, Taint } from '../../../sim/api/objects.ts'
import { objectAt, ownerOf } from '../scene.ts'
import type { Items, Scene, Story, Telling } from '../story.ts'
import { lasting, podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'
import { conditionOf } from './change.ts'
import { SILENCING } from './nodes.ts'
import { concerns } from './pod-starts.ts'
import { keepsName } from './stateful-sets.ts'
import { tellStays } from './terminating.ts'

export function tellEviction(change: Change<Pod>, { story }: Scene): readonly Telling[] {
  const { object: pod, previous, event } = change
  if (pod === null || previous === null) return []
  const cause = causeOf(pod, previous, story, event.at)
  if (cause === undefined) return []
  const node = pod.spec.nodeName ?? ''
  const common = { about: concerns(change, pod), items: { [shortName(change.key)]: '' } }
  const eviction: Telling = {
    ...common,
    ...cause,
    key: `evicted/${node}`,
    short: text('evicted', '已驱逐'),
    happened: {
      of: node,
      say: text(`Pods were evicted from ${node}`, `${node} 上的 Pod 被驱逐`),
    },
  }
  const stays = pod.metadata.deletionTimestamp === undefined ? [] : tellStays(pod, common.about, story)
  if (ownerOf(pod) === undefined) return [eviction, ...stays, { ...common, ...FOR_GOOD }]
  const kept = lostTaint(node, story) === undefined ? undefined : keepsName(pod, story)
  return [eviction, ...(kept === undefined ? stays : [{ ...kept, about: common.about }])]
}

type Cause = Pick<Telling, 'say' | 'why' | 'tone' | 'explainedBy'>

function causeOf(pod: Pod, previous: Pod, story: Story, now: number): Cause | undefined {
  const node = pod.spec.nodeName ?? ''
  if (pod.status.reason === 'Evicted')
    return previous.status.reason === 'Evicted' ? undefined : byKubelet(node)
  if (pod.metadata.deletionTimestamp === undefined || previous.metadata.deletionTimestamp !== undefined)
    return undefined
  const reason = conditionOf(pod, 'DisruptionTarget')?.reason
  if (reason === 'EvictionByEvictionAPI') return byDrain(node)
  return reason === 'DeletionByTaintManager' ? byTaint(pod, node, story, now) : undefined
}

const byKubelet = (node: string): Cause => ({
  tone: 'trouble',
  say: (pods) =>
    text(
      `The kubelet on ${node} evicts ${podsOf(pods).en} to free resources.`,
      `${node} 的 kubelet 驱逐 ${podsOf(pods)['zh-CN']}，以回收资源。`,
    ),
})

const byDrain = (node: string): Cause => ({
  say: (pods) =>
    text(
      `kubectl evicts ${podsOf(pods).en} from ${node}.`,
      `kubectl 从 ${node} 驱逐 ${podsOf(pods)['zh-CN']}。`,
    ),
})

const LOST = /^node\.kubernetes\.io\/(unreachable|not-ready)$/

/** The taint that keeps Pods away from a silent node. */
const lostTaint = (node: string, story: Story): Taint | undefined =>
  objectAt<Node>(story, `nodes/${node}`)?.spec.taints?.find(
    ({ key, effect }) => effect === 'NoExecute' && LOST.test(key),
  )

/** The Pod no longer tolerates a silent node, or a user has set a taint. */
function byTaint(pod: Pod, node: string, story: Story, now: number): Cause {
  const lost = lostTaint(node, story)
  const patience = pod.spec.tolerations?.find(({ key }) => key === lost?.key)?.tolerationSeconds
  if (lost === undefined || patience === undefined)
    return {
      say: (pods) =>
        text(
          `kube-controller-manager evicts ${podsOf(pods).en}: no toleration for the taint on ${node}.`,
          `kube-controller-manager 驱逐 ${podsOf(pods)['zh-CN']}：不容忍 ${node} 上的污点。`,
        ),
    }
  const time = lasting(patience * 1_000_000)
  const isLate =
    wasInterrupted(node, story) &&
    now - lostSince(node, story, now) > patience * 1_000_000 + USUAL_DELAY_MICROS
  return {
    tone: 'trouble',
    explainedBy: SILENCING,
    say: (pods) => lostFor(node, time, isLate, pods),
    why: text(
      `A Pod tolerates a lost node for ${time.en}, in case it comes back. Then the cluster gives up on the Pod.`,
      `节点失联后，集群先等 ${time['zh-CN']}，因为节点可能还会恢复。过了时间就不再等这个 Pod。`,
    ),
  }
}

/** The taint comes this long after the node's state at most, if the controllers work. */
const USUAL_DELAY_MICROS = 10_000_000

function lostSince(node: string, story: Story, now: number): number {
  const ready = conditionOf(objectAt<Node>(story, `nodes/${node}`) ?? null, 'Ready')
  return parseTime(ready?.lastTransitionTime ?? '') ?? now
}

/** True if a controller-manager has begun to work since the node was lost. It counts from its own start. */
function wasInterrupted(node: string, { told }: Story): boolean {
  const lost = told.findLast(({ key }) => key === `ready/${node}`)?.seq ?? 0
  return told.some(
    ({ key, seq, tone }) => seq > lost && tone === 'good' && key.startsWith('works/kube-controller-manager'),
  )
}

function lostFor(node: string, time: Text, isLate: boolean, pods: Items): Text {
  const kind = Object.keys(pods).length === 1 ? 'Pod ' : ''
  const missing = isLate
    ? text(
        `${node} is still missing ${time.en} after kube-controller-manager went back to work: it started counting again.`,
        `kube-controller-manager 恢复工作后重新计时，${node} 又过了 ${time['zh-CN']}仍没有恢复。`,
      )
    : text(`${node} has been marked as lost for ${time.en}.`, `${node} 被标记为失联已有 ${time['zh-CN']}。`)
  return text(
    `${missing.en} kube-controller-manager evicts its ${kind}${podsOf(pods).en}.`,
    `${missing['zh-CN']}kube-controller-manager 删除上面的 ${kind}${podsOf(pods)['zh-CN']}。`,
  )
}

/** Nobody replaces such a Pod. The trace has no event for that, but users must know it. */
export const FOR_GOOD: Omit<Telling, 'about'> = {
  key: 'for good',
  say: (pods) =>
    text(
      `No controller replaces ${podsOf(pods).en}.`,
      `${podsOf(pods)['zh-CN']} 不归控制器管，删了就没有新的来补。`,
    ),
  why: text(
    'Only Pods that belong to something, such as a Deployment, are replaced. One that you create by hand is on its own.',
    '属于 Deployment 等对象的 Pod，删了会由控制器补上。手工单独创建的 Pod 不会。',
  ),
}
