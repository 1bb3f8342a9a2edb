// Sentences about Pods of a StatefulSet. They keep their names, start and stop one after the other, and a lost Pod is not simply
// replaced.

import { listOf, shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { KubeObject, Pod } from '../../../sim/api/objects.ts'
import type { StatefulSet } from '../../../sim/apiserver/kinds/index.ts'
import { objectAt, ownerOf, scopeOf } from '../scene.ts'
import type { Items, Scene, Story, Telling } from '../story.ts'
import { count, podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'

const REVISION = 'controller-revision-hash'
const MOST_NAMED = 4

function setOf(pod: Pod, story: Story): StatefulSet | undefined {
  const owner = ownerOf(pod)
  if (owner?.kind !== 'StatefulSet') return undefined
  return objectAt<StatefulSet>(story, `statefulsets/${pod.metadata.namespace}/${owner.name}`)
}

/** `db-0 and db-1`, in the order of the events. */
const namesIn = (items: Items): Text => {
  const names = Object.keys(items)
  return names.length > MOST_NAMED ? count(names.length, 'Pod') : listOf(names)
}

/** The name of the next or the previous Pod. */
function neighbour(name: string, by: 1 | -1): { readonly name: string; readonly number: number } {
  const [, prefix = '', digits = '0'] = /^(.*-)(\d+)$/.exec(name) ?? []
  const number = Number(digits) + by
  return { name: `${prefix}${number}`, number }
}

/** True if other Pods of the set wait for this one. */
export function isMember(pod: Pod, { story }: Pick<Scene, 'story'>): boolean {
  const set = setOf(pod, story)
  return set !== undefined && set.spec.podManagementPolicy !== 'Parallel'
}

const WHY_IN_ORDER = text(
  'The members of a database often have roles: the first one has to be up before others can join. With podManagementPolicy: Parallel, they all start at once.',
  '数据库的成员往往各有角色：第一个先就位，其他成员才能加入。设置 podManagementPolicy: Parallel 后，就会同时启动。',
)

const revisionOf = ({ metadata }: KubeObject): string | undefined => metadata.labels?.[REVISION]

/** A new Pod for which the others wait; undefined for all other Pods. */
export function tellMember(
  { key, event }: Change<Pod>,
  pod: Pod,
  { before, story }: Scene,
): readonly Telling[] | undefined {
  const set = setOf(pod, story)
  if (set === undefined || !isMember(pod, { story })) return undefined
  const name = shortName(key)
  const common = { about: [key, `${pod.metadata.namespace}/${set.metadata.name}`], items: { [name]: '' } }
  const earlier = before.objects.get(event.key)?.previous as Pod | null | undefined
  if (earlier != null) {
    const isSame = revisionOf(earlier) === revisionOf(pod)
    return [{ ...common, ...(isSame ? againOf(set) : renewalOf(set, name)) }]
  }
  const { name: next, number } = neighbour(name, 1)
  const isLast = number >= (set.spec.ordinals?.start ?? 0) + (set.spec.replicas ?? 1)
  const say = (items: Items): Text => made(items, isLast ? null : { name, next })
  return [{ ...common, key: `made/${set.metadata.name}`, why: WHY_IN_ORDER, say }]
}

function made(items: Items, waits: { readonly name: string; readonly next: string } | null): Text {
  const names = namesIn(items)
  const several = Object.keys(items).length > 1
  const first = text(
    `The StatefulSet controller creates ${names.en}${several ? ', one after the other' : ''}.`,
    `StatefulSet 控制器${several ? '依次' : ''}创建 ${names['zh-CN']}。`,
  )
  if (waits !== null)
    return text(
      `${first.en} ${waits.next} waits until ${waits.name} is ready.`,
      `${first['zh-CN']}${waits.next} 要等 ${waits.name} 就绪。`,
    )
  if (!several) return first
  const each = text('Each waits until the one before it is ready.', '每一个都等前一个就绪。')
  return text(`${first.en} ${each.en}`, `${first['zh-CN']}${each['zh-CN']}`)
}

const againOf = ({ metadata }: StatefulSet): Pick<Telling, 'key' | 'say' | 'why'> => ({
  key: `again/${metadata.name}`,
  say: (items) =>
    text(
      `The StatefulSet controller creates ${namesIn(items).en} again, under the same name.`,
      `StatefulSet 控制器用原来的名字重新创建 ${namesIn(items)['zh-CN']}。`,
    ),
  why: text(
    'Other programs know each member by its name, and its data belongs to that name.',
    '其他程序靠名字找到每个成员，数据也跟着名字走。',
  ),
})

/** The controller deletes a Pod, because of an update or because there are too many. */
export function tellMemberLeaves(pod: Pod, { story }: Scene): Omit<Telling, 'about'> | undefined {
  const set = setOf(pod, story)
  const { name } = pod.metadata
  if (set === undefined || pod.status.phase === 'Failed' || pod.status.phase === 'Succeeded') return undefined
  const end = (set.spec.ordinals?.start ?? 0) + (set.spec.replicas ?? 1)
  const isSurplus = neighbour(name, 1).number > end
  const { volumeClaimTemplates = [], persistentVolumeClaimRetentionPolicy: policy } = set.spec
  const disks = volumeClaimTemplates.length > 0 && policy?.whenScaled !== 'Delete' ? DISKS_STAY : text('', '')
  const why = isSurplus
    ? { key: `fewer/${set.metadata.name}`, say: (items: Items) => fewer(items, disks) }
    : renewalOf(set, name)
  return { ...why, items: { [name]: '' } }
}

/** An update has reached this Pod, and continues with the one before it. */
function renewalOf({ metadata, spec }: StatefulSet, name: string): Pick<Telling, 'key' | 'say' | 'why'> {
  const { name: next, number } = neighbour(name, -1)
  const stop = (spec.ordinals?.start ?? 0) + (spec.updateStrategy?.rollingUpdate?.partition ?? 0)
  return {
    key: `renewed/${metadata.name}`,
    why: WHY_LAST_FIRST,
    say: (items) => renewed(items, number >= stop ? next : null),
  }
}

const DISKS_STAY = text(' The disks and their data stay.', '磁盘和上面的数据都留着。')

const fewer = (items: Items, more: Text): Text =>
  text(
    `The StatefulSet controller deletes ${namesIn(items).en}: fewer are wanted now, and the last one goes first.${more.en}`,
    `StatefulSet 控制器删除 ${namesIn(items)['zh-CN']}：要求的副本数减少了，从最后一个删起。${more['zh-CN']}`,
  )

const WHY_LAST_FIRST = text(
  'An update goes from the last Pod to the first, one at a time. If a new Pod never gets ready, the update stops there, and the others keep running as they were.',
  '更新从最后一个 Pod 开始，一次一个，直到第一个。新 Pod 一直不就绪，更新就停在那里，其他 Pod 照旧运行。',
)

function renewed(items: Items, next: string | null): Text {
  const names = namesIn(items)
  const last = Object.keys(items).at(-1) ?? ''
  const done = text(
    `The StatefulSet controller replaces ${names.en} to match the present template, the last one first.`,
    `StatefulSet 控制器按现在的模板更换 ${names['zh-CN']}，从最后一个开始。`,
  )
  return next === null
    ? done
    : text(
        `${done.en} ${next} waits until ${last} is ready again.`,
        `${done['zh-CN']}${next} 要等 ${last} 重新就绪。`,
      )
}

/** An extra sentence about a Pod on a lost node. */
export function keepsName(pod: Pod, { told }: Story): Omit<Telling, 'about'> | undefined {
  const { nodeName: node = '' } = pod.spec
  if (ownerOf(pod)?.kind !== 'StatefulSet') return undefined
  const { name, namespace } = pod.metadata
  const key = `keeps-name/${node}`
  const others = told.findLast((one) => one.key === key)?.items ?? {}
  const scope = scopeOf(namespace)
  return {
    key,
    items: { [name]: '' },
    remedy: {
      line: `kubectl delete pod${scope} ${Object.keys({ ...others, [name]: '' }).join(' ')} --force`,
      text: text('I’m sure it’s off: free the name', '机器确实关了：释放名字'),
    },
    tone: 'trouble',
    short: text('not replaced', '不替换'),
    say: (pods) => {
      const them = podsOf(pods)
      const [it, s] = Object.keys(pods).length === 1 ? ['it', ''] : ['they', 's']
      return text(
        `${them.en} can’t be replaced yet: ${it} may still be running on ${node}, and two Pods must never share a name. A forced deletion frees the name${s}.`,
        `暂时不能补上 ${them['zh-CN']}：可能还在 ${node} 上运行，而同名的 Pod 不能有两个。强制删除可以释放名字。`,
      )
    },
    why: text(
      `${node} frees the name when it comes back. If you’re sure that the machine is off, free it yourself: “kubectl delete pod ${name} --force”, or “kubectl taint node ${node} node.kubernetes.io/out-of-service=:NoExecute”.`,
      `${node} 恢复后会释放这个名字。确定机器已经关了，也可以自己释放：“kubectl delete pod ${name} --force”，或者“kubectl taint node ${node} node.kubernetes.io/out-of-service=:NoExecute”。`,
    ),
  }
}
