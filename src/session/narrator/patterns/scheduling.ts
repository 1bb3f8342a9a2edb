// Sentences about Pods without a node, with the scheduler's reasons.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Node, Pod } from '../../../sim/api/objects.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { objectAt, objectsOf, ownerOf } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'
import { conditionOf } from './change.ts'

type ScheduleEvent = RecordedEvent & { readonly type: 'schedule' }

/** For one node, and for several. */
type Verbs = readonly [one: string, several: string]

interface Reason {
  /** Matches the scheduler's message. */
  readonly pattern: RegExp
  readonly verbs: Verbs
  /** A description of the nodes with this problem. It follows the verb. */
  readonly has: Text
  /** The rule behind it. */
  readonly why: Text
}

const reason = (pattern: RegExp, has: Text, why: Text, verbs: Verbs = ['has', 'have']): Reason => ({
  pattern,
  verbs,
  has,
  why,
})

const COUNTS = text(
  'The scheduler adds up what Pods request, not what they really use.',
  '调度器看的是 Pod 的资源请求，不是实际用量。',
)
const VOLUMES = text('A Pod can’t start until all its volumes are there.', '卷全部就位，Pod 才能启动。')

const REASONS: readonly Reason[] = [
  reason(/Insufficient cpu/, text('too little free CPU', 'CPU 不足'), COUNTS),
  reason(/Insufficient memory/, text('too little free memory', '内存不足'), COUNTS),
  reason(
    /Too many pods/,
    text('too many Pods already', 'Pod 数量已满'),
    text(
      'However small the Pods are, a node only takes so many: 110, unless its kubelet says otherwise.',
      '不管 Pod 多小，一个节点能放的数量都有上限：默认 110 个，由 kubelet 设置。',
    ),
  ),
  reason(
    /were unschedulable/,
    text('cordoned', '已被隔离'),
    text(
      'A cordoned node gets no new Pods until you uncordon it.',
      '隔离的节点不接收新的 Pod，直到你用 `kubectl uncordon` 解除隔离。',
    ),
    ['is', 'are'],
  ),
  reason(
    /untolerated taint/,
    text('a taint that the Pod doesn’t tolerate', '有 Pod 不容忍的污点'),
    text(
      'A taint keeps every Pod away that doesn’t tolerate it, however much room the node has.',
      '不容忍污点的 Pod 不会调度过去，节点再空也一样。',
    ),
  ),
  reason(
    /node affinity\/selector/,
    text('other labels than the Pod asks for', '没有 Pod 要求的标签'),
    text(
      'A Pod can name the labels that its node must have. The scheduler never makes an exception.',
      'Pod 可以指定节点必须带有的标签，缺一个都不行。',
    ),
  ),
  reason(
    /PersistentVolume's node affinity/,
    text('no access to its volume', '访问不到它的卷'),
    text(
      'The volume is on the disk of one node, so the Pod can’t run anywhere else.',
      '卷在某个节点的磁盘上，Pod 只能在那个节点运行。',
    ),
  ),
  reason(/available persistent volumes/, text('no volume for its claim', '没有它要的卷'), VOLUMES),
  reason(
    /free ports/,
    text('the port in use already', '端口已被占用'),
    text(
      'The Pod wants a port of the node itself (`hostPort`), and only one Pod can have that.',
      'Pod 要占用节点自己的端口（`hostPort`），而一个端口只能给一个 Pod。',
    ),
  ),
]

/** Taints of the cluster itself. Their reason is plainer than the word, which newcomers don't know. */
const TAINTS: readonly Reason[] = [
  reason(
    /^node\.kubernetes\.io\/(unreachable|not-ready)$/,
    text('silent', '没有响应'),
    text(
      'A node that stops reporting gets a taint, which keeps new Pods away until it’s back.',
      '节点不再上报，就会加上一个污点。恢复之前，新的 Pod 不会调度过去。',
    ),
    ['is', 'are'],
  ),
  reason(
    /^node-role\.kubernetes\.io\/control-plane$/,
    text('only the control plane’s Pods', '只运行控制平面的 Pod'),
    text(
      'A taint keeps other Pods off the control plane, so that they can’t slow it down.',
      '控制平面的节点带有污点，别的 Pod 不会调度过去，以免拖慢它。',
    ),
    ['takes', 'take'],
  ),
]

/** Splits the nodes with a taint by the cluster's own taints. */
function byTaint(number: number, part: string, story: Story): readonly Part[] {
  const nodes = objectsOf<Node>(story, 'nodes').map(({ spec }) =>
    TAINTS.find(({ pattern }) => spec.taints?.some(({ key }) => pattern.test(key))),
  )
  const parts = TAINTS.flatMap((known) => {
    const those = nodes.filter((one) => one === known).length
    return those === 0 ? [] : [{ part, number: those, known }]
  })
  const rest = number - parts.reduce((sum, one) => sum + one.number, 0)
  const known = REASONS.find(({ pattern }) => pattern.test(part))
  // The Pod tolerates some of them.
  if (rest < 0) return [{ part, number, known }]
  return rest === 0 ? parts : [...parts, { part, number: rest, known }]
}

/** Problems that don't depend on the node. */
const CLAIMS: readonly (readonly [RegExp, (name: string) => Text])[] = [
  [
    /^persistentvolumeclaim "(.*)" not found/,
    (name) => text(`there’s no claim ${name}`, `没有名为 ${name} 的 PVC`),
  ],
  [
    /^persistentvolumeclaim "(.*)" is being deleted/,
    (name) => text(`its claim ${name} is being deleted`, `它的 PVC ${name} 正在删除`),
  ],
  [/^pod has unbound immediate ()/, () => text('its claim has no volume yet', '它的 PVC 还没有卷')],
]

export function tellUnschedulable(
  { node, pod, message }: ScheduleEvent,
  { story }: Scene,
): readonly Telling[] {
  if (node !== null) return []
  const record = objectAt<Pod>(story, `pods/${pod}`)
  // Each change in the cluster makes the scheduler try again. The same answer as before is no result of that change.
  if (conditionOf(record ?? null, 'PodScheduled')?.message === message) return []
  const owner = record === undefined ? undefined : ownerOf(record)
  const { says: why, rule } = whyNot(message, story)
  return [
    {
      key: 'unschedulable',
      items: { [shortName(pod)]: '' },
      about: [pod],
      ofPod: true,
      happened: {
        of: owner === undefined ? pod : `${pod.slice(0, pod.indexOf('/'))}/${owner.name}`,
        say: text(`${shortName(pod)} fits on no node`, `${shortName(pod)} 没有合适的节点`),
      },
      tone: 'trouble',
      short: text('no node fits', '没有合适的节点'),
      ...(rule === undefined ? {} : { why: rule }),
      say: (items) => {
        const names = Object.keys(items)
        const what =
          names.length === 1
            ? text(names[0] ?? '', names[0] ?? '')
            : text(`${names.length} Pods`, `${names.length} 个 Pod`)
        return text(
          `The scheduler finds no node for ${what.en}: ${why.en}.`,
          `调度器为 ${what['zh-CN']} 找不到节点：${why['zh-CN']}。`,
        )
      },
    },
  ]
}

/** A part of the scheduler's message. */
interface Part {
  readonly part: string
  readonly number: number
  readonly known: Reason | undefined
}

interface WhyNot {
  readonly says: Text
  /** The rule behind the reason that excludes most nodes. */
  readonly rule?: Text | undefined
}

/** `0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu. preemption: …` */
function whyNot(message: string, story: Story): WhyNot {
  const [, reasons = message] = /nodes are available: (.*?)\.(?:\s|$)/.exec(message) ?? []
  for (const [pattern, say] of CLAIMS) {
    const found = pattern.exec(reasons)
    if (found !== null) return { says: say(found[1] ?? ''), rule: VOLUMES }
  }
  const parts = reasons.split(/, (?=\d)/).flatMap((part): readonly Part[] => {
    const number = Number.parseInt(part, 10)
    if (/untolerated taint/.test(part)) return byTaint(number, part, story)
    return [{ part, number, known: REASONS.find(({ pattern }) => pattern.test(part)) }]
  })
  const says = parts.map(({ part, number, known }) =>
    known === undefined || Number.isNaN(number) ? text(part, part) : nodesThatHave(number, known),
  )
  const [most] = parts.toSorted((a, b) => b.number - a.number)
  return {
    says: text(says.map(({ en }) => en).join(', '), says.map((one) => one['zh-CN']).join('，')),
    rule: most?.known?.why,
  }
}

const nodesThatHave = (number: number, { has, verbs }: Reason): Text =>
  text(
    `${number} ${number === 1 ? verbs[0] : verbs[1]} ${has.en}`,
    `${number} 个节点${/^[A-Z]/.test(has['zh-CN']) ? ' ' : ''}${has['zh-CN']}`,
  )
