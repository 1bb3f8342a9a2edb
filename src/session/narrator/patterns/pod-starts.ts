// Sentences about new Pods: their author, their node, and their readiness.
import { parseApiPath, parseRegistryKey } from '../../../projections/facts.ts'
import { causesOf } from '../../../projections/lookup.ts'
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { isRequest } from '../../../sim/api/messages.ts'
import type { Deployment, Pod, ReplicaSet } from '../../../sim/api/objects.ts'
import { isCutOff } from '../credit.ts'
import { wasMissing } from '../gaps.ts'
import { doesNotRun, isGone, objectAt, objectsOf, ownerOf } from '../scene.ts'
import type { Happened, Items, Scene, Story, Telling } from '../story.ts'
import { count, nodesOf, plain, podsOf, text } from '../texts.ts'
import type { Change } from './change.ts'
import { conditionOf } from './change.ts'
import { whyThere } from './choice.ts'
import { keepsData } from './claims.ts'
import { keepsCrashing } from './crash-trouble.ts'
import { scheduleOfPod } from './jobs.ts'
import { oneFewer } from './one-fewer.ts'
import { isMember, tellMember } from './stateful-sets.ts'
import { rolloutWith, versionAmongOthers } from './versions.ts'

export function tellPodStart(change: Change<Pod>, scene: Scene): readonly Telling[] {
  const { object: pod, previous } = change
  if (pod === null) return []
  const node = pod.spec.nodeName
  if (previous === null)
    return [...(tellMember(change, pod, scene) ?? made(change, pod, scene)), ...nobodyPlaces(change, scene)]
  if (node !== undefined && previous.spec.nodeName === undefined) {
    return [
      ...(isMember(pod, scene) ? [] : placing(change, pod, node, scene)),
      ...nobodyStarts(change, node, scene),
    ]
  }
  return isReady(pod) && !isReady(previous) ? began(change, pod, scene) : []
}

/** A node that is chosen at once is told together with the creation. */
function placing(change: Change<Pod>, pod: Pod, node: string, scene: Scene): readonly Telling[] {
  if (conditionOf(change.previous, 'PodScheduled')?.status === 'False') return [hasPlace(change, pod, node)]
  const written = scene.before.objects.get(change.event.key)?.at ?? change.event.at
  const repair = repairOfScheduler(scene.story, written)
  if (repair !== undefined) return [{ ...placedLate(change, pod, node), card: repair, takesOver: true }]
  return change.event.at - written > LATE_MICROS ? [placedLate(change, pod, node)] : made(change, pod, scene)
}

/** The last repair that has brought a scheduler back to work since this time. */
function repairOfScheduler({ acts, told }: Story, since: number): number | undefined {
  const backs = told.filter(
    ({ key, tone, at }) => tone === 'good' && at > since && key.startsWith('works/kube-scheduler'),
  )
  return acts.findLast(({ seq, what }) => what.kind === 'heal' && backs.some(({ act }) => act === seq))?.seq
}

/** A scheduler at work chooses a node within this time, even for hundreds of Pods. */
const LATE_MICROS = 10_000_000

export const isReady = (pod: Pod | null): boolean => conditionOf(pod, 'Ready')?.status === 'True'

/** The Pod and its owner. */
export function ownersOf({ key }: Pick<Change, 'key'>, pod: Pod): string[] {
  const owner = ownerOf(pod)
  return owner === undefined ? [key] : [key, `${pod.metadata.namespace}/${owner.name}`]
}

/** Events of a Pod without an act. All Pods of an owner share one card. */
export const happenedTo = (change: Pick<Change, 'key'>, pod: Pod, say: (name: string) => Text): Happened => {
  const of = ownersOf(change, pod).at(-1) ?? change.key
  return { of, say: say(shortName(change.key)) }
}

/** The Pod, its owner and its node, because an act on any of them can explain the event. */
export const concerns = (change: Pick<Change, 'key'>, pod: Pod): string[] => {
  const node = pod.spec.nodeName
  return [...ownersOf(change, pod), ...(node === undefined ? [] : [node])]
}

/** One sentence for all Pods of a ReplicaSet. It names the node of each as soon as it is known. */
function made(change: Change<Pod>, pod: Pod, scene: Scene): readonly Telling[] {
  const { story } = scene
  const owner = ownerOf(pod)
  const name = shortName(change.key)
  const about = ownersOf(change, pod)
  const items = { [name]: pod.spec.nodeName ?? '' }
  if (owner === undefined) {
    if (pod.spec.nodeName === undefined) return []
    const say = (all: Items): Text => (keepsData(pod) ? nearData(all) : placed(all))
    return [{ key: `made/${name}`, items, about, say, ...because(whyThere(change, scene)) }]
  }
  const schedule = scheduleOfPod(pod, story)
  if (schedule !== undefined) {
    const say = (): Text => madeBy(owner.kind, items, 'new')
    const again = { bySubject: true, repeats: true, why: WHY_JOB }
    return [{ key: `made/${schedule}`, about: [change.key, schedule], ...again, say }]
  }
  const isInstead =
    objectsOf<Pod>(story, 'pods').some(
      (other) =>
        ownerOf(other)?.name === owner.name &&
        (other.metadata.deletionTimestamp !== undefined || other.status.phase === 'Failed'),
    ) &&
    !isWanted(change, scene) &&
    !wasScaledLast(`${pod.metadata.namespace}/${owner.name}`, scene)
  const told = story.told.findLast(({ key, items: all }) => key.startsWith('made/') && name in all)
  const key =
    told?.key ?? `made/${owner.name}${isOutdated(pod, story) ? '/outdated' : isInstead ? '/instead' : ''}`
  const isOne = Object.keys({ ...told?.items, ...items }).length === 1
  const version = versionAmongOthers(pod, story)
  const isLate = wasMissing(story, change.event, `${pod.metadata.namespace}/${owner.name}`, scene.events)
  const usual = key.endsWith('/instead') ? 'instead' : 'new'
  const how = key.endsWith('/outdated') ? 'outdated' : isLate ? 'late' : usual
  return [
    {
      key,
      items,
      about,
      bySubject: owner.kind === 'Job',
      repeats: owner.kind === 'Job' && key.endsWith('/instead'),
      ...because(
        owner.kind === 'Job' ? WHY_JOB : key.endsWith('/instead') ? WHY_INSTEAD : whyMade(owner.kind),
        owner.kind === 'DaemonSet' ? undefined : isOne ? whyThere(change, scene) : EACH_THERE,
      ),
      say: (all, isGradual) => madeBy(owner.kind, all, how, isGradual, version),
      ...(key.endsWith('/instead') ? oneFewer(change, pod, scene) : {}),
    },
  ]
}

/** True if the Pod is one more than its ReplicaSet or its Deployment wants by now. The controller acted on an older number. */
function isOutdated(pod: Pod, story: Story): boolean {
  const { namespace } = pod.metadata
  const set = objectAt<ReplicaSet>(story, `replicasets/${namespace}/${ownerOf(pod)?.name}`)
  if (set === undefined) return false
  const deployment = objectAt<Deployment>(story, `deployments/${namespace}/${ownerOf(set)?.name}`)
  const alive = objectsOf<Pod>(story, 'pods').filter(
    (one) =>
      ownerOf(one)?.uid === set.metadata.uid &&
      one.metadata.deletionTimestamp === undefined &&
      one.status.phase !== 'Failed',
  )
  return [set, deployment ?? set].some(({ spec }) => (spec.replicas ?? 1) < alive.length)
}

/** Joins the reason of the Pod's author with that of the scheduler. */
function because(...reasons: readonly (Text | undefined)[]): Pick<Telling, 'why'> {
  const known = reasons.filter((one) => one !== undefined)
  if (known.length === 0) return {}
  return { why: text(known.map(({ en }) => en).join(' '), known.map((one) => one['zh-CN']).join('')) }
}

/** True if the controller wants more Pods, and does not just replace one. */
function isWanted({ event }: Change<Pod>, { events }: Scene): boolean {
  for (const one of causesOf(events, event)) {
    if (!isRequest(one) || one.message.request.method === 'GET') continue
    const { resource, name, subresource } = parseApiPath(one.message.request.path)
    if (resource === 'pods' && name !== '') return false
    if (resource !== 'pods' && resource !== 'events' && subresource !== 'status') return true
  }
  return false
}

/** A controller creates many Pods in batches, and the causes of a later batch don't lead to the new number. */
function wasScaledLast(owner: string, { story, events }: Scene): boolean {
  const write = events.find(story.gaps.get(owner) ?? 0)
  return write?.type === 'storage' && 'key' in write && parseRegistryKey(write.key).resource !== 'pods'
}

/** The Pod had no node before, and a sentence has already said that it waits. */
function hasPlace(change: Change<Pod>, pod: Pod, node: string): Telling {
  const name = shortName(change.key)
  return {
    key: `has-place/${ownerOf(pod)?.name ?? name}`,
    items: { [name]: node },
    about: ownersOf(change, pod),
    why: text(
      'The scheduler remembers Pods that fit nowhere. When something changes that may help, it tries them again.',
      '暂时放不下的 Pod，调度器会一直记着。集群一有相关变化，就再试一次。',
    ),
    say: (items) => {
      const [pods, where] = [podsOf(items), nodesOf(Object.values(items))]
      return text(
        `Now the scheduler finds room for ${pods.en}: ${where.en}.`,
        `调度器现在为 ${pods['zh-CN']} 找到了节点：${where['zh-CN']}。`,
      )
    },
  }
}

/** No scheduler worked when the Pod was created. */
const placedLate = (change: Change<Pod>, pod: Pod, node: string): Telling => ({
  key: 'placed-late',
  items: { [shortName(change.key)]: node },
  about: ownersOf(change, pod),
  why: text(
    'A Pod without a node waits in etcd. A scheduler that begins to work asks for all such Pods, so it misses none.',
    '没有节点的 Pod 一直存在 etcd 里。调度器开始工作时会先查出所有这样的 Pod，一个也不会漏掉。',
  ),
  say: (items) => {
    const [pods, where] = [podsOf(items), nodesOf(Object.values(items))]
    return text(
      `The scheduler chooses ${where.en} for ${pods.en}, which had waited for a node.`,
      `调度器为一直在等节点的 ${pods['zh-CN']} 选择了 ${where['zh-CN']}。`,
    )
  },
})

const whyMade = (kind: string): Text =>
  kind === 'DaemonSet'
    ? text(
        'A DaemonSet wants a Pod on every suitable node, including nodes that join later.',
        'DaemonSet 要求每个合适的节点上都有一个 Pod，以后加入的节点也一样。',
      )
    : text(
        `A ${kind} says how many Pods it wants. Its controller counts them and makes up the difference.`,
        `${kind} 写明了要几个 Pod。控制器数一数现有的，缺几个补几个。`,
      )
const WHY_INSTEAD = text(
  'A Pod that failed or is being deleted no longer counts. So one is missing, and the controller creates another.',
  '正在删除或已失败的 Pod 不算在内，所以缺了一个，控制器再创建一个。',
)
const EACH_THERE = text(
  'The scheduler takes them one by one, and each goes to the node that suits it best at that moment.',
  '调度器逐个处理，每次都选当时最合适的节点。',
)
const WHY_JOB = text(
  'A Job wants a number of Pods to succeed. Its controller creates Pods until that many have.',
  'Job 要求一定数量的 Pod 成功结束。控制器不断创建 Pod，直到达到这个数量。',
)

/** The previous sentence may be about the volume, so this one names the Pod again. */
function nearData(items: Items): Text {
  const node = nodesOf(Object.values(items))
  const [name = ''] = Object.keys(items)
  return text(
    `The scheduler puts the Pod ${name} on ${node.en}, where its data is.`,
    `调度器把 Pod ${name} 放到 ${node['zh-CN']}，它的数据就在那里。`,
  )
}

function placed(items: Items): Text {
  const node = nodesOf(Object.values(items))
  return text(`The scheduler chooses ${node.en} for it.`, `调度器为它选择了 ${node['zh-CN']}。`)
}

/** `late`: an earlier act asked for the Pods, and they were missing until now. `outdated`: nobody wants them any more. */
type How = 'new' | 'instead' | 'late' | 'outdated'

const HOW: Readonly<Record<How, Text>> = {
  new: plain(''),
  instead: text(' as a replacement', ' 来顶替'),
  late: text(', which had to wait until now', '（之前一直没能创建）'),
  outdated: text(', because the new, smaller number hasn’t reached it yet', '（它还不知道副本数已经改小）'),
}

function madeBy(kind: string, items: Items, how: How, isGradual = false, version?: Text): Text {
  const names = Object.keys(items)
  const what =
    names.length === 1 ? text(`the Pod ${names[0]}`, `Pod ${names[0]}`) : count(names.length, 'Pod')
  const [en, chinese] = version === undefined ? ['', ''] : [` with ${version.en}`, `${version['zh-CN']} 的 `]
  const first = text(
    `The ${kind} controller creates ${what.en}${en}${isGradual ? ', one after the other' : ''}${HOW[how].en}`,
    `${kind} 控制器${isGradual ? '先后' : ''}创建 ${chinese}${what['zh-CN']}${HOW[how]['zh-CN']}`,
  )
  const nodes = Object.values(items).filter((node) => node !== '')
  if (nodes.length < names.length) return text(`${first.en}.`, `${first['zh-CN']}。`)
  const where = nodesOf(nodes)
  return text(
    `${first.en}; the scheduler chooses ${where.en}.`,
    `${first['zh-CN']}，调度器选择 ${where['zh-CN']}。`,
  )
}

function nobodyPlaces({ key }: Change<Pod>, { story }: Scene): readonly Telling[] {
  if (!isGone(story, 'kube-scheduler')) return []
  const all = objectsOf<Pod>(story, 'pods').filter(
    ({ metadata, spec }) => spec.nodeName === undefined && metadata.namespace !== 'kube-system',
  ).length
  return [
    {
      key: 'nobody-places',
      items: { [shortName(key)]: '' },
      about: [key],
      tone: 'trouble',
      short: text('waits for a node', '等待节点'),
      wasShort: text('waited for a node', '等过节点'),
      until: /^works\/kube-scheduler/,
      was: text(
        'New Pods had to wait for a node until kube-scheduler was back.',
        'kube-scheduler 恢复之前，新的 Pod 一直在等节点。',
      ),
      say: (items) => {
        const own = Math.min(all, Object.keys(items).length)
        const pods = count(own, 'Pod')
        const [inAll, chinese] =
          all > own ? [` (${all} with the earlier ones)`, `（加上之前的共 ${all} 个）`] : ['', '']
        return text(
          `${pods.en} without a node${inAll}: kube-scheduler isn’t running, and nothing else chooses one.`,
          `${pods['zh-CN']} 没有节点${chinese}：只有 kube-scheduler 会选择节点，而它没有运行。`,
        )
      },
    },
  ]
}

function nobodyStarts({ key, object }: Change<Pod>, node: string, { story }: Scene): readonly Telling[] {
  const isDown = doesNotRun(story, `${node}/kubelet`)
  if (!isDown && !isCutOff(story, node)) return []
  const state = isDown
    ? text('where no kubelet runs', '可那里的 kubelet 没有运行')
    : text('which gets no news', '可那里收不到通知')
  // The record may already say otherwise, because a Pod can tolerate the taint of a lost node.
  const unaware =
    story.stage.nodes.get(node)?.ready === 'True'
      ? text(
          ' The scheduler reads only the record, which still says Ready.',
          '调度器只看记录，记录里这个节点还是 Ready。',
        )
      : plain('')
  const updated = object === null ? undefined : rolloutWith(object, story)
  const stalled =
    updated === undefined
      ? plain('')
      : text(
          ` The rollout of ${updated} can’t finish without this Pod.`,
          `少了它，${updated} 的上线就完成不了。`,
        )
  return [
    {
      key: `nobody-starts/${node}`,
      about: [key, node],
      explainedBy: ['host-down', 'partition'],
      tone: 'trouble',
      ...(updated === undefined ? {} : { short: text('rollout waits', '上线在等待') }),
      say: () =>
        text(
          `The scheduler has put a new Pod on ${node}, ${state.en}. Nothing new starts there.${unaware.en}${stalled.en}`,
          `调度器把新的 Pod 分到了 ${node}，${state['zh-CN']}，Pod 启动不了。${unaware['zh-CN']}${stalled['zh-CN']}`,
        ),
      until: new RegExp(`^(ready|works)/${node}(/kubelet)?$`),
      was: text(
        `Nothing new started on ${node} until its kubelet was back.`,
        `${node} 的 kubelet 恢复之前，分到那里的 Pod 一直没有启动。`,
      ),
    },
  ]
}

const UNCOUNTED: Omit<Telling, 'about'> = {
  key: 'runs-uncounted',
  short: text('Pods run', 'Pod 运行'),
  say: (pods) =>
    text(
      `The kubelet needs no controller to start ${podsOf(pods).en}. Only the lists and counts stay as they were.`,
      `kubelet 不靠控制器也能启动 ${podsOf(pods)['zh-CN']}，只是端点列表和计数都不会更新。`,
    ),
}

/** A workload's controller counts its Pods, so they are told here only while it doesn't run. */
function began(change: Change<Pod>, pod: Pod, { story }: Scene): readonly Telling[] {
  const node = pod.spec.nodeName ?? ''
  const name = shortName(change.key)
  if (ownerOf(pod) !== undefined) {
    const isNew =
      pod.metadata.namespace !== 'kube-system' &&
      pod.status.containerStatuses?.every(({ restartCount }) => restartCount === 0) === true
    return isNew && isGone(story, 'kube-controller-manager')
      ? [{ ...UNCOUNTED, about: concerns(change, pod), items: { [name]: node } }]
      : []
  }
  if (keepsCrashing(pod.status)) return []
  return [
    {
      key: `runs/${name}`,
      about: concerns(change, pod),
      tone: 'good',
      short: text(`runs on ${node}`, `在 ${node} 上运行`),
      say: () =>
        text(
          `The kubelet on ${node} starts its container. The Pod ${name} is ready.`,
          `${node} 的 kubelet 启动了容器，Pod ${name} 已就绪。`,
        ),
    },
  ]
}
