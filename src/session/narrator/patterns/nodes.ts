// Sentences about nodes: their heartbeats, their room for Pods, and their shortages.

import type { Text } from '../../../protocol/text.ts'
import type { Node } from '../../../sim/api/objects.ts'
import { verbOf } from '../acts/commands.ts'
import { originOf } from '../credit.ts'
import { isGone, podsOn } from '../scene.ts'
import type { Act, Scene, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Change } from './change.ts'
import { conditionOf } from './change.ts'
import { tellNodeDeleted } from './deleted-node.ts'

export function tellNode(
  { object: node, previous, key, event }: Change<Node>,
  { story, events }: Scene,
): readonly Telling[] {
  if (node === null) return [tellNodeDeleted(key)]
  const about = [key]
  if (previous === null)
    return [
      {
        key: `joined/${key}`,
        about,
        bySubject: true,
        say: () =>
          text(
            `The kubelet on ${key} registers the machine by creating a Node object.`,
            `${key} 的 kubelet 创建了一个 Node 对象，把这台机器登记进集群。`,
          ),
        why: text(
          'You don’t have to add machines to a list. The kubelet knows where kube-apiserver is and creates the Node itself.',
          '机器不用手工登记。kubelet 知道 kube-apiserver 的地址，自己创建 Node。',
        ),
      },
      ...(isGone(story, 'kube-controller-manager') ? [waitsForAddresses(key)] : []),
    ]
  const isAdded = story.acts.some(({ what }) => what.kind === 'node' && what.name === key)
  const isNew = isAdded && conditionOf(previous, 'Ready')?.status !== 'Unknown'
  return [
    ...(isAdded ? equipped(key, node, previous) : []),
    ...ready(key, node, previous, story).map((telling) => ({ ...telling, bySubject: isNew })),
    ...pressure(key, node, previous),
    ...cordoned(key, node, previous, isDrain(originOf(story, event.seq, events).act)),
    ...tainted(key, node, previous),
  ]
}

const waitsForAddresses = (node: string): Telling => ({
  key: `addresses/${node}`,
  about: [node],
  bySubject: true,
  tone: 'trouble',
  short: text('waits', '等待中'),
  say: () =>
    text(
      `${node} waits for a range of addresses for its Pods: kube-controller-manager gives them out, and it isn’t running.`,
      `${node} 在等一段 Pod 地址。地址由 kube-controller-manager 分配，而它没有运行。`,
    ),
  was: text(
    `${node} had to wait until kube-controller-manager was back.`,
    `${node} 一直等到 kube-controller-manager 恢复运行。`,
  ),
})

/** The parts that a new node needs before it can run Pods. */
function equipped(key: string, node: Node, previous: Node): readonly Telling[] {
  const { podCIDR } = node.spec
  const isTainted = ({ spec }: Node): boolean =>
    (spec.taints ?? []).some((taint) => taint.key === 'node.kubernetes.io/not-ready')
  return [
    ...(podCIDR === undefined || previous.spec.podCIDR === podCIDR
      ? []
      : [
          {
            key: `addresses/${key}`,
            about: [key],
            bySubject: true,
            say: () =>
              text(
                `kube-controller-manager gives it a range of addresses for its Pods: ${podCIDR}`,
                `kube-controller-manager 给它分配了一段 Pod 地址：${podCIDR}`,
              ),
          },
        ]),
    ...(isTainted(node) || !isTainted(previous)
      ? []
      : [
          {
            key: `takes/${key}`,
            about: [key],
            bySubject: true,
            tone: 'good' as const,
            short: text('takes Pods', '接收 Pod'),
            say: () =>
              text(
                `From now on, the scheduler can put Pods on ${key}.`,
                `从现在起，调度器可以把 Pod 放到 ${key} 上。`,
              ),
            why: text(
              'Until now a taint kept Pods away. It’s removed once the node is Ready.',
              '新节点先带着一个排斥 Pod 的污点；节点 Ready 之后，污点才去掉。',
            ),
          },
        ]),
  ]
}

const NO_WAY_BACK = text(
  'New Pods can go there. Those that were replaced on other nodes don’t move back: a Pod never changes its node.',
  '新的 Pod 可以调度过去。已经补在别的节点上的 Pod 不会搬回来，因为 Pod 从不换节点。',
)

/** The READY column counts containers, and only the kubelet reports them. */
const STILL_READY = text(
  'READY in `kubectl get pods` doesn’t change: it shows what their containers last reported.',
  '`kubectl get pods` 的 READY 一列不变，那是容器最后一次上报的情况。',
)

/** Each of these faults stops the heartbeats. */
export const SILENCING = ['host-down', 'partition', 'process-down', 'process-frozen', 'certificate-expired']

function ready(key: string, node: Node, previous: Node, story: Story): readonly Telling[] {
  const now = conditionOf(node, 'Ready')
  if (now === undefined || now.status === conditionOf(previous, 'Ready')?.status) return []
  const telling = { key: `ready/${key}`, about: [key] }
  if (now.status === 'True') {
    const wasLost = conditionOf(previous, 'Ready')?.status === 'Unknown'
    return [
      {
        ...telling,
        tone: 'good',
        short: text('Ready', 'Ready'),
        say: () =>
          wasLost
            ? text(`${key} reports again and is Ready.`, `${key} 重新上报，状态是 Ready。`)
            : text(`${key} reports that it is Ready.`, `${key} 上报：已经 Ready。`),
        ...(wasLost ? { why: NO_WAY_BACK } : {}),
      },
    ]
  }
  if (now.status === 'Unknown') {
    const hasReadyPods = podsOn(story, key).some((pod) => pod.ready)
    return [
      {
        ...telling,
        explainedBy: SILENCING,
        happened: { of: key, say: text(`${key} went silent`, `${key} 失联了`) },
        tone: 'trouble',
        short: text('Unknown', 'Unknown'),
        wasShort: text('was Unknown', '曾为 Unknown'),
        was: text(
          `${key} sent no heartbeat for too long. kube-controller-manager marked it Unknown${hasReadyPods ? ' and its Pods not ready' : ''}.`,
          `${key} 太久没有心跳。kube-controller-manager 当时把节点标为 Unknown${hasReadyPods ? '，把上面的 Pod 标为未就绪' : ''}。`,
        ),
        say: () =>
          text(
            `${key} has sent no heartbeat for too long. kube-controller-manager marks it Unknown (kubectl says NotReady)${hasReadyPods ? ` and its Pods not ready. ${STILL_READY.en}` : '.'}`,
            `${key} 太久没有心跳。kube-controller-manager 把节点标为 Unknown（kubectl 显示为 NotReady）${hasReadyPods ? `，把上面的 Pod 标为未就绪。${STILL_READY['zh-CN']}` : '。'}`,
          ),
        why: text(
          'Each kubelet checks in every 10 s: that’s its heartbeat. kube-controller-manager waits 50 s for one, because the node might just be slow. Unknown means that it can’t tell why the node is silent. The node also gets the taint `unreachable`: a mark that keeps new Pods away.',
          'kubelet 每 10 秒签到一次，这就是心跳。kube-controller-manager 会等 50 秒，因为节点也可能只是慢。Unknown 表示它不知道节点为什么没有响应。节点还会被加上污点 `unreachable`，这个标记让新的 Pod 不再调度过去。',
        ),
      },
    ]
  }
  const why = now.message ?? now.reason ?? ''
  return [
    {
      ...telling,
      happened: { of: key, say: text(`${key} isn’t ready`, `${key} 未就绪`) },
      tone: 'trouble',
      short: text('NotReady', 'NotReady'),
      say: () =>
        text(
          `The kubelet on ${key} reports that the node isn’t ready: ${why}`,
          `${key} 的 kubelet 上报：节点未就绪。原文：${why}`,
        ),
    },
  ]
}

const PRESSURES: Readonly<Record<string, Text>> = {
  MemoryPressure: text('memory', '内存'),
  DiskPressure: text('disk space', '磁盘空间'),
  PIDPressure: text('process ids', '进程号'),
}

function pressure(key: string, node: Node, previous: Node): readonly Telling[] {
  return Object.entries(PRESSURES).flatMap(([type, what]) => {
    const isShort = conditionOf(node, type)?.status === 'True'
    if (isShort === (conditionOf(previous, type)?.status === 'True')) return []
    if (conditionOf(node, type)?.status === 'Unknown') return []
    return [
      {
        key: `${type}/${key}`,
        about: [key],
        ...(isShort
          ? {
              happened: {
                of: key,
                say: text(`${key} is short of ${what.en}`, `${key} 的${what['zh-CN']}不足`),
              },
            }
          : {}),
        tone: isShort ? ('trouble' as const) : ('good' as const),
        short: text(isShort ? type : 'recovered', isShort ? type : '已恢复'),
        say: () =>
          isShort
            ? text(
                `The kubelet on ${key} reports too little ${what.en}. The node gets no new Pods, and some of its Pods are evicted.`,
                `${key} 的 kubelet 上报${what['zh-CN']}不足。新的 Pod 不再调度过去，一些 Pod 会被驱逐。`,
              )
            : text(`${key} has enough ${what.en} again.`, `${key} 的${what['zh-CN']}恢复充足。`),
      },
    ]
  })
}

/** A drain also evicts the Pods that run there. */
export const isDrain = (act: Act | undefined): boolean =>
  act?.what.kind === 'command' && verbOf(act.what.line) === 'drain'

function cordoned(key: string, node: Node, previous: Node, isDrained: boolean): readonly Telling[] {
  const isCordoned = node.spec.unschedulable === true
  if (isCordoned === (previous.spec.unschedulable === true)) return []
  const [stay, chinese] = isDrained ? ['', '。'] : [' Running Pods stay.', '，已在运行的 Pod 不受影响。']
  return [
    {
      key: `cordon/${key}`,
      about: [key],
      short: isCordoned ? text('takes no new Pods', '不接收新 Pod') : text('takes Pods', '接收 Pod'),
      say: () =>
        isCordoned
          ? text(
              `The scheduler puts no new Pods on ${key}.${stay}`,
              `调度器不再把新的 Pod 放到 ${key} 上${chinese}`,
            )
          : text(`The scheduler may put Pods on ${key} again.`, `调度器又可以把 Pod 放到 ${key} 上了。`),
      why: text(
        'Cordoning only sets a mark on the Node, and only the scheduler looks at it.',
        '隔离只是给 Node 做标记，只有调度器会看这个标记。',
      ),
    },
  ]
}

/** Taints that users set. The cluster's own taints follow from conditions, which have sentences of their own. */
const taintsOf = (node: Node): string[] =>
  (node.spec.taints ?? []).flatMap(({ key, value = '', effect }) =>
    key.startsWith('node.kubernetes.io/') ? [] : [`${key}${value === '' ? '' : `=${value}`}:${effect}`],
  )

function tainted(key: string, node: Node, previous: Node): readonly Telling[] {
  const [now, before] = [taintsOf(node), taintsOf(previous)]
  const added = now.filter((taint) => !before.includes(taint))
  const removed = before.filter((taint) => !now.includes(taint))
  const each = (taints: readonly string[], say: (taint: string) => Text): Telling[] =>
    taints.map((taint) => ({ key: `taint/${key}/${taint}`, about: [key], say: () => say(taint) }))
  return [
    ...each(added, (taint) =>
      taint.endsWith(':NoExecute')
        ? text(
            `${key} repels Pods that don’t tolerate ${taint}: no new ones come, and running ones are evicted.`,
            `${key} 排斥不容忍 ${taint} 的 Pod：新的不会调度过来，已在运行的会被驱逐。`,
          )
        : text(
            `The scheduler keeps Pods that don’t tolerate ${taint} off ${key}. Running Pods stay.`,
            `对于不容忍 ${taint} 的 Pod，调度器会避开 ${key}，已在运行的 Pod 不受影响。`,
          ),
    ),
    ...each(removed, (taint) =>
      text(
        `${key} no longer has the taint ${taint}, so Pods may go there again.`,
        `${key} 去掉了污点 ${taint}，不再因此排斥 Pod。`,
      ),
    ),
  ]
}
