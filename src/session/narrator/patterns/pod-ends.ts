// Sentences about the end of Pods: the author of the deletion, and its completion. Evictions have their own file.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Deployment, Pod, ReplicaSet } from '../../../sim/api/objects.ts'
import { maxUnavailable } from '../../../sim/controllers/deployment/arithmetic.ts'
import { isCutOff } from '../credit.ts'
import { authorOf, doesNotRun, isGone, objectAt, objectsOf, ownerOf } from '../scene.ts'
import type { Scene, Telling } from '../story.ts'
import { nodesOf, podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'
import { conditionOf } from './change.ts'
import { tellOrphan } from './deleted-node.ts'
import { scheduleOfPod } from './jobs.ts'
import { FOR_GOOD } from './pod-evictions.ts'
import { concerns, ownersOf } from './pod-starts.ts'
import { tellMemberLeaves } from './stateful-sets.ts'
import { tellStays } from './terminating.ts'
import { versionOf } from './versions.ts'

export function tellPodEnd(change: Change<Pod>, scene: Scene): readonly Telling[] {
  const { object: pod, previous } = change
  if (previous === null) return []
  const isEnding = pod === null || pod.status.phase === 'Failed'
  const orphan = isEnding ? tellOrphan(change.key, previous, scene.story) : undefined
  if (orphan !== undefined)
    return ownerOf(previous) === undefined ? [orphan, { ...orphan, ...FOR_GOOD }] : [orphan]
  if (pod === null) return [gone(change, previous, scene)]
  if (ownerOf(pod) === undefined && ownerOf(previous)?.kind === 'ReplicaSet')
    return [{ about: ownersOf(change, previous), items: { [shortName(change.key)]: '' }, ...RELEASED }]
  if (pod.metadata.deletionTimestamp === undefined) return completed(change, pod, previous, scene)
  const isEvicted = conditionOf(pod, 'DisruptionTarget') !== undefined
  return previous.metadata.deletionTimestamp === undefined && !isEvicted ? deleted(change, pod, scene) : []
}

function deleted(change: Change<Pod>, pod: Pod, scene: Scene): readonly Telling[] {
  const about = concerns(change, pod)
  const stays = tellStays(pod, about, scene.story)
  return [...deletedBy(change, pod, about, scene, stays.length > 0), ...stays]
}

/** @param isSilent true: no kubelet can stop its containers */
function deletedBy(
  change: Change<Pod>,
  pod: Pod,
  about: readonly string[],
  scene: Scene,
  isSilent: boolean,
): readonly Telling[] {
  const name = shortName(change.key)
  const common = { about, items: { [name]: pod.spec.nodeName ?? '' } }
  const { client, controller } = authorOf(scene, change.event)
  if (controller === 'garbage-collector-controller') return [{ ...common, ...COLLECTED }]
  if (controller === 'replicaset-controller' || controller === 'replicationcontroller-controller')
    return [{ ...common, ...(replaced(pod, scene) ?? fewer(pod)), key: `fewer/${ownerOf(pod)?.name}` }]
  if (controller === 'statefulset-controller') {
    const leaves = tellMemberLeaves(pod, scene)
    return leaves === undefined ? [] : [{ ...leaves, about }]
  }
  if (client !== 'kubectl') return []
  if (pod.spec.nodeName === undefined) return [{ ...common, ...NEVER_PLACED }]
  const hasEnded = pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed'
  return [
    ...(isSilent || hasEnded
      ? []
      : [{ ...common, ...stopping(pod.metadata.deletionGracePeriodSeconds ?? 0) }]),
    ...(ownerOf(pod) === undefined ? [{ ...common, ...FOR_GOOD }] : []),
    ...(ownerOf(pod) !== undefined && isGone(scene.story, 'kube-controller-manager')
      ? [{ about, ...NOT_REPLACED }]
      : []),
  ]
}

const RELEASED: Pick<Telling, 'key' | 'say' | 'why'> = {
  key: 'released',
  say: (pods) =>
    text(
      `No ReplicaSet counts ${podsOf(pods).en} any more. Nothing is stopped.`,
      `${podsOf(pods)['zh-CN']} 不再属于任何 ReplicaSet，但仍继续运行。`,
    ),
  why: text(
    'A ReplicaSet owns a Pod only while the Pod has the labels that it selects.',
    'Pod 带有 ReplicaSet 选择的标签，才归它管。',
  ),
}

const NOT_REPLACED: Omit<Telling, 'about'> = {
  key: 'not-replaced',
  tone: 'trouble',
  until: /^(works\/kube-controller-manager|ready\/.+\/)/,
  say: () =>
    text(
      'No new Pod comes instead: the controllers aren’t running.',
      '不会有新的 Pod 来顶替，因为控制器没有运行。',
    ),
  was: text('No new Pod came until the controllers ran again.', '控制器恢复之前，没有新的 Pod 来顶替。'),
}

const COLLECTED: Pick<Telling, 'key' | 'say' | 'why'> = {
  key: 'collected',
  say: (pods) =>
    text(
      `The garbage collector deletes ${podsOf(pods).en}, whose owner is gone.`,
      `垃圾回收器删除 ${podsOf(pods)['zh-CN']}，因为属主已不存在。`,
    ),
  why: text(
    'Each object names its owner: a Pod names its ReplicaSet, which names its Deployment. Once the owner is gone, the object goes too.',
    '每个对象都写明自己的属主：Pod 的属主是 ReplicaSet，ReplicaSet 的属主是 Deployment。属主删除后，属于它的对象也会删除。',
  ),
}

const fewer = (pod: Pod): Pick<Telling, 'say'> => ({
  say: (pods) =>
    text(
      `The ${ownerOf(pod)?.kind} controller deletes ${podsOf(pods).en}: fewer are wanted now.`,
      `${ownerOf(pod)?.kind} 控制器删除 ${podsOf(pods)['zh-CN']}：要求的副本数减少了。`,
    ),
})

/** Undefined if the Deployment wants fewer Pods, and not another template. */
function replaced(pod: Pod, { story }: Scene): Pick<Telling, 'say'> | undefined {
  const sets = objectsOf<ReplicaSet>(story, 'replicasets')
  const own = sets.find(({ metadata }) => metadata.name === ownerOf(pod)?.name)
  const owner = own === undefined ? undefined : ownerOf(own)
  const deployment = objectAt<Deployment>(story, `deployments/${pod.metadata.namespace}/${owner?.name}`)
  if (own === undefined || owner === undefined || deployment === undefined) return undefined
  const others = sets.some(
    (one) => one !== own && ownerOf(one)?.uid === owner.uid && (one.spec.replicas ?? 0) > 0,
  )
  // With the strategy `Recreate` there is no new Pod yet.
  if (!others && (own.spec.replicas !== 0 || deployment.spec.replicas === 0)) return undefined
  const version = versionOf(own, deployment)
  return {
    say: (pods, isGradual) => {
      const have = Object.keys(pods).length === 1 ? 'has' : 'have'
      const isOneByOne =
        Object.keys(pods).length > 1 &&
        deployment.spec.strategy?.type !== 'Recreate' &&
        maxUnavailable(deployment) === 0
      return isGradual || isOneByOne
        ? text(
            `The ReplicaSet controller deletes ${podsOf(pods).en} one after the other: they ${have} ${version.en}.`,
            `ReplicaSet 控制器先后删除 ${version['zh-CN']} 的 ${podsOf(pods)['zh-CN']}。`,
          )
        : text(
            `The ReplicaSet controller deletes ${podsOf(pods).en}, which ${have} ${version.en}.`,
            `ReplicaSet 控制器删除 ${version['zh-CN']} 的 ${podsOf(pods)['zh-CN']}。`,
          )
    },
  }
}

const NEVER_PLACED: Pick<Telling, 'key' | 'say'> = {
  key: 'never-placed',
  say: (pods) =>
    text(
      `${podsOf(pods).en} had no node yet, so there’s nothing to stop. Only the record is deleted.`,
      `${podsOf(pods)['zh-CN']} 还没分到节点，没有容器要停，只需删除记录。`,
    ),
}

const stopping = (seconds: number): Pick<Telling, 'key' | 'say' | 'why'> => ({
  key: 'stopping',
  say: (pods) => stoppingOn(Object.values(pods), seconds),
  why: text(
    'First the program gets a SIGTERM, so that it can finish its work. If it’s still running when the time is up, it’s killed.',
    '这是优雅终止：程序先收到 SIGTERM 信号，可以把手头的事做完；时间到了还没结束才会被强制终止。',
  ),
})

function stoppingOn(nodes: readonly string[], seconds: number): Text {
  const where = nodesOf(nodes)
  const time = text(`They get ${seconds} s to finish.`, `给程序留 ${seconds} 秒收尾。`)
  return nodes.length === 1
    ? text(
        `The kubelet on ${where.en} stops its containers. ${time.en}`,
        `${where['zh-CN']} 的 kubelet 停止容器，${time['zh-CN']}`,
      )
    : text(
        `The kubelets on ${where.en} stop their containers. ${time.en}`,
        `${where['zh-CN']} 的 kubelet 停止这些容器，${time['zh-CN']}`,
      )
}

function completed(change: Change<Pod>, pod: Pod, previous: Pod, { story }: Scene): readonly Telling[] {
  if (pod.status.phase !== 'Succeeded' || previous.status.phase === 'Succeeded') return []
  if (scheduleOfPod(pod, story) !== undefined) return []
  return [
    {
      key: `completed/${ownerOf(pod)?.name ?? change.key}`,
      items: { [shortName(change.key)]: '' },
      about: ownersOf(change, pod),
      bySubject: true,
      short: text('Completed', 'Completed'),
      say: (pods) =>
        Object.keys(pods).length === 1
          ? text(
              `The program in ${podsOf(pods).en} has done its work and exits.`,
              `${podsOf(pods)['zh-CN']} 中的程序完成工作后结束了。`,
            )
          : text(
              `The programs in ${podsOf(pods).en} have done their work and exit.`,
              `${podsOf(pods)['zh-CN']} 中的程序完成工作后结束了。`,
            ),
    },
  ]
}

/** Normally the kubelet confirms the end. A forced deletion does not wait for it. */
function gone(change: Change<Pod>, pod: Pod, scene: Scene): Telling {
  const common = {
    about: concerns(change, pod),
    items: { [shortName(change.key)]: '' },
    short: text('Pod gone', 'Pod 已删除'),
  }
  const { nodeName: node } = pod.spec
  if (node === undefined) return { ...common, ...UNPLACED }
  if (doesNotRun(scene.story, `${node}/kubelet`) || isCutOff(scene.story, node))
    return { ...common, ...FORCED }
  // A line keeps the place of its first Pod, so those that another ReplicaSet deletes later need their own.
  const deletion = scene.story.told.findLast(
    ({ key, items }) => key.startsWith('fewer/') && pod.metadata.name in items,
  )
  return { ...common, ...STOPPED, ...(deletion === undefined ? {} : { key: `gone/${deletion.key}` }) }
}

const UNPLACED: Pick<Telling, 'key' | 'say'> = {
  key: 'gone/unplaced',
  say: (pods) =>
    text(
      `${podsOf(pods).en} had no node, so there is nothing to stop: deleted from etcd at once.`,
      `${podsOf(pods)['zh-CN']} 还没有节点，没有容器要停，直接从 etcd 中删除。`,
    ),
}

const FORCED: Pick<Telling, 'key' | 'say'> = {
  key: 'gone/forced',
  say: (pods) => {
    const is = Object.keys(pods).length === 1 ? 'is' : 'are'
    return text(
      `${podsOf(pods).en} ${is} deleted from etcd without waiting for the node.`,
      `${podsOf(pods)['zh-CN']} 直接从 etcd 中删除了，没有等节点确认。`,
    )
  },
}

const STOPPED: Pick<Telling, 'key' | 'say'> = {
  key: 'gone',
  say: (pods, isGradual) => {
    const is = Object.keys(pods).length === 1 ? 'is' : 'are'
    return text(
      `${podsOf(pods).en} ${is} gone${isGradual ? ', one after the other' : ''}: stopped on the node, then deleted from etcd.`,
      `${podsOf(pods)['zh-CN']} 已${isGradual ? '先后' : ''}删除：先在节点上停止，再从 etcd 中删除。`,
    )
  },
}
