// Sentences about components that stop, hang or come back, and about the work that is not done meanwhile.

import type { ProcessView } from '../../../projections/stage-view.ts'
import { allOf, ELECTED, missingIn, works } from '../../../projections/standstill.ts'
import { listOfTexts, ON_NODES, processName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { originOf } from '../credit.ts'
import { hasNoRules } from '../rules.ts'
import { isGone, podsOn } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { atStart, podsOf, text } from '../texts.ts'
import { faultBehindLostLeader, onlyWaited, succeeded, tellCandidate, tellMaster } from './masters.ts'
import { actBehindRecentStandstill } from './standstill.ts'
import { fewerVisitors } from './visitors.ts'

type HostEvent = RecordedEvent & { readonly type: 'host' }
type ProcessEvent = RecordedEvent & { readonly type: 'process' }

/** The effects while all components of a kind, or the one on this host, are stopped. */
const UNDONE: Readonly<Record<string, (host: string) => Text>> = {
  'kube-apiserver': () =>
    text(
      'You can’t read or change anything in the cluster. Containers keep running.',
      '集群看不了，也改不了。容器继续运行。',
    ),
  'kube-scheduler': () =>
    text('New Pods get no node. Running Pods keep running.', '新的 Pod 分不到节点，已在运行的继续运行。'),
  'kube-controller-manager': () =>
    text(
      'Lost Pods aren’t replaced, and changes to a Deployment do nothing. Running Pods keep running.',
      'Pod 丢了不会补，改了 Deployment 也不生效。已在运行的继续运行。',
    ),
  kubelet: (host) =>
    text(
      `${host} starts no new containers and reports nothing. Running containers keep running.`,
      `${host} 不再启动新容器，也不再上报情况。已在运行的继续运行。`,
    ),
  containerd: (host) =>
    text(
      `Containers on ${host} can’t be started or stopped. Running ones keep running.`,
      `${host} 上的容器既不能启动，也不能停止。已在运行的继续运行。`,
    ),
  'kube-proxy': (host) =>
    text(
      `${host} keeps its old forwarding rules, even when Services change.`,
      `${host} 的转发规则不再更新，Service 变了也照旧。`,
    ),
  cni: (host) => text(`New Pods on ${host} get no address.`, `${host} 上新的 Pod 分不到地址。`),
}

const withoutRules = (host: string): Text =>
  text(
    `${host} has no forwarding rules yet, so requests that come in there get lost.`,
    `${host} 上还没有转发规则，从这里进来的请求都会丢失。`,
  )

export function tellHost({ target, step }: HostEvent, { story }: Scene): readonly Telling[] {
  const isNode = story.stage.processes.has(`${target}/kubelet`)
  const telling = { key: `power/${target}`, about: [target] }
  if (step === 'up')
    return [
      {
        ...telling,
        ends: new RegExp(`^(nobody-starts|sender)/${target}$`),
        say: () => starts(target, isNode ? missingIn(story.stage) : null, keptStopped(target, story)),
        was: text(`${target} started.`, `${target} 开机了。`),
        until: /^(majority$|works\/kube-apiserver)/,
      },
    ]
  if (!isNode) return tellMaster(target, story)
  const updates = updatesBeside(target, story)
  // An update may delete one of the machine's Pods in the next moment.
  const record = updates.length > 0 ? text('', '') : recordOf(target, story)
  return [
    {
      ...telling,
      say: () =>
        text(
          `Everything on ${target} stops, without a last message. ${record.en}`.trim(),
          `${target} 上的一切都停了，来不及上报。${record['zh-CN']}`,
        ),
      why: text(
        'etcd holds what was reported last, and this kubelet can’t report any more.',
        'etcd 里存的是最后一次上报的内容，而这台机器的 kubelet 已经无法再上报。',
      ),
    },
    ...updates,
    ...fewerVisitors(target, story),
  ]
}

/** The programs of a machine that were stopped on their own. They don't come back with the power. */
const keptStopped = (host: string, { acts }: Story): readonly Text[] =>
  acts.flatMap(({ what, endedAt }) =>
    what.kind === 'fault' &&
    what.fault === 'process-down' &&
    endedAt === null &&
    what.target.startsWith(`${host}/`)
      ? [processName(what.target)]
      : [],
  )

/** kube-apiserver answers a kubelet's first question from its cache, so that works without etcd. */
function starts(host: string, missing: ReturnType<typeof missingIn>, stopped: readonly Text[]): Text {
  const kept = listOfTexts(stopped)
  if (stopped.length > 0)
    return text(
      `${host} starts. You have stopped ${kept.en}, and that stays so until you undo it.`,
      `${host} 开机了，但 ${kept['zh-CN']} 是你停掉的，要等你再启动。`,
    )
  if (missing === null)
    return text(`${host} starts, and so does everything on it.`, `${host} 开机，上面的组件也随之启动。`)
  return missing === 'kube-apiserver'
    ? text(
        `${host} starts. Its kubelet can’t find out which Pods belong there, so it starts none.`,
        `${host} 开机了，但 kubelet 查不到这里该有哪些 Pod，所以一个也不启动。`,
      )
    : text(
        `${host} starts, but its record stays as it is: etcd can’t save what the kubelet reports.`,
        `${host} 开机了，但它的记录不会更新：kubelet 上报的内容存不进 etcd。`,
      )
}

/** Who cuts the power in the middle of an update asks what becomes of that. */
function updatesBeside(node: string, story: Story): readonly Telling[] {
  if (missingIn(story.stage) !== null || isGone(story, 'kube-controller-manager')) return []
  const sets = story.stage.workloads
    .values()
    .filter(({ kind, progress }) => kind === 'ReplicaSet' && progress?.wanted !== 0)
  const owners = sets.flatMap(({ namespace, owner }) => (owner === null ? [] : [`${namespace}/${owner}`]))
  const updated = new Set(owners.filter((owner, index) => owners.indexOf(owner) < index))
  return [...updated].map((owner) => {
    const name = owner.slice(owner.lastIndexOf('/') + 1)
    return {
      key: `update-beside/${owner}`,
      about: [node],
      say: () =>
        text(
          `The update of ${name} goes on, because the controllers don’t know yet that ${node} is off. If an old Pod ends on another node, the update is replacing it.`,
          `${name} 的更新照常进行，因为控制器还不知道 ${node} 断电了。别的节点上有旧 Pod 结束，那是更新在替换它。`,
        ),
    }
  })
}

/** The records of a node without power, which are no longer true. */
function recordOf(node: string, story: Story): Text {
  const pods = podsOn(story, node).filter(({ namespace, ended }) => namespace !== 'kube-system' && !ended)
  const states = [...new Set(pods.map(({ status }) => status))].map((status) => {
    const names = pods.flatMap((pod) => (pod.status === status ? [[pod.name, '']] : []))
    return { status, pods: podsOf(Object.fromEntries(names)) }
  })
  const [first, ...others] = states
  if (first === undefined) {
    return story.stage.nodes.get(node)?.ready === 'True'
      ? text(`The record still says that ${node} is Ready.`, `记录里它仍然是 Ready。`)
      : text('', '')
  }
  if (others.length === 0)
    return text(`The record still says ${first.status}.`, `记录里仍然写着 ${first.status}。`)
  const each = states.map(({ status, pods }) =>
    text(`${status} for ${pods.en}`, `${pods['zh-CN']} 是 ${status}`),
  )
  return text(
    `The record still says ${listOfTexts(each).en}.`,
    `记录里仍然写着：${each.map((one) => one['zh-CN']).join('，')}。`,
  )
}

/** A component that couldn’t renew its Lease may stop this long after the cluster is back. */
const GIVES_UP_MICROS = 15_000_000

export function tellProcess(event: ProcessEvent, scene: Scene): readonly Telling[] {
  const { events } = scene
  const { stage } = scene.story
  const component = stage.processes.get(event.target)
  if (component === undefined || component.kind === 'etcd' || component.kind === 'kubectl') return []
  // The sentence about a node without power covers its components.
  if (event.reason === 'power lost' && (ON_NODES.has(component.kind) || onlyWaited(component, scene.before)))
    return []
  if (isWithoutItsPod(component, event, scene)) return [withoutItsPod(component)]
  const missing = ELECTED.has(component.kind) ? missingIn(stage) : null
  const isInVain = event.step === 'up' && missing !== null
  if (isInVain || event.reason === 'leaderelection lost') {
    const telling = isInVain ? backInVain(component, missing) : gaveUp(component)
    const card =
      (isInVain ? undefined : faultBehindLostLeader(scene.story, component.id)) ??
      actBehindRecentStandstill(scene.story, event.at, GIVES_UP_MICROS)
    // Who starts it by hand wants to know why nothing happens.
    const isByHand = isInVain && originOf(scene.story, event.seq, scene.events).act?.what.kind === 'heal'
    const hadGivenUp =
      isInVain && scene.story.told.findLast(({ key }) => key === telling.key)?.why === ONE_AT_WORK
    const words = hadGivenUp && !isByHand ? restarted(component, missing) : {}
    return [{ ...telling, ...words, ...(card === undefined || isByHand ? {} : { card }) }]
  }
  if (event.step === 'up' && ELECTED.has(component.kind) && events.find(event.cause)?.type === 'fault')
    return [tellCandidate(component, stage)]
  if (event.step === 'up' || event.step === 'thawed')
    return isToldElsewhere(component, event, scene) || isFirstStart(component, scene.story)
      ? []
      : [back(component)]
  return [undone(component, event, scene)]
}

/**
 * True if another sentence covers it: an elected component does nothing before its election, and a node starts with all its
 * components.
 */
const isToldElsewhere = ({ kind }: ProcessView, { step, cause }: ProcessEvent, { events }: Scene): boolean =>
  (step === 'up' && ELECTED.has(kind)) || (ON_NODES.has(kind) && events.find(cause)?.type === 'host')

/** True on a machine that the user has added, for a program that has never stopped. */
const isFirstStart = ({ id, host }: ProcessView, { acts, told, cuts }: Story): boolean =>
  acts.some(({ what }) => what.kind === 'node' && what.name === host) &&
  !cuts.has(host) &&
  !told.some(({ key }) => key === `works/${id}`)

/** True for the kube-proxy of a machine that has started while the cluster can't be read. */
const isWithoutItsPod = (
  { kind, host }: ProcessView,
  { step, cause }: ProcessEvent,
  { story, events }: Scene,
): boolean =>
  kind === 'kube-proxy' &&
  step === 'down' &&
  events.find(cause)?.type !== 'fault' &&
  missingIn(story.stage) !== null &&
  hasNoRules(story, host)

const withoutItsPod = ({ id, host }: ProcessView): Telling => ({
  key: `works/${id}`,
  about: [id, host],
  tone: 'trouble',
  short: text('no kube-proxy', '没有 kube-proxy'),
  say: () =>
    text(
      `kube-proxy isn’t running: it has a Pod of its own, and needs an answer from kube-apiserver to start. ${withoutRules(host).en}`,
      `kube-proxy 没有运行：它有自己的 Pod，要等 kube-apiserver 响应才能启动。${withoutRules(host)['zh-CN']}`,
    ),
  was: text(
    `The kube-proxy on ${host} had to wait for its Pod.`,
    `${host} 的 kube-proxy 要等它的 Pod 启动。`,
  ),
})

function undone(component: ProcessView, event: ProcessEvent, { story }: Scene): Telling {
  const { id, kind, host } = component
  const others = ON_NODES.has(kind) ? [] : allOf(story.stage, kind).filter(works)
  if (others.length > 0) return succeeded(component, event, story)
  const isFrozen = event.step === 'frozen'
  const name = atStart(processName(id))
  const state = isFrozen
    ? text(`${name.en} hangs.`, `${name['zh-CN']} 卡住了。`)
    : text(`${name.en} stops.`, `${name['zh-CN']} 停止了。`)
  const effect = kind === 'kube-proxy' && hasNoRules(story, host) ? withoutRules(host) : UNDONE[kind]?.(host)
  return {
    key: `works/${id}`,
    about: [id, host],
    happened: { of: id, say: text(state.en.replace(/\.$/, ''), state['zh-CN'].replace(/。$/, '')) },
    tone: 'trouble',
    short: isFrozen ? text('hangs', '卡住') : text('stopped', '已停止'),
    say: () => text(`${state.en} ${effect?.en ?? ''}`.trim(), `${state['zh-CN']}${effect?.['zh-CN'] ?? ''}`),
    wasShort: isFrozen ? text('hung for a while', '卡住过') : text('stopped for a while', '停止过'),
    was: isFrozen
      ? text(`${name.en} hung for a while.`, `${name['zh-CN']} 卡住过一段时间。`)
      : text(`${name.en} stopped for a while.`, `${name['zh-CN']} 停止过一段时间。`),
  }
}

const ONE_AT_WORK = text(
  'Two of a kind must never work at once. So the one at work checks in with etcd every 2 seconds (its “Lease”), and stops itself if it can’t: another one may have taken over.',
  '同一种组件不能有两个同时工作。正在工作的实例每 2 秒在 etcd 里签到一次（这条记录叫“租约”）。签不上就自行停止，因为可能已经有别的实例接手。',
)

const gaveUp = ({ id, host }: ProcessView): Telling => ({
  key: `works/${id}`,
  about: [id, host, 'kube-apiserver', 'etcd'],
  happened: { of: id, say: text(`${id} stopped itself`, `${id} 自行停止`) },
  tone: 'trouble',
  short: text(`${id} stops`, `${id} 停工`),
  say: () =>
    text(
      `${id} can’t be sure any more that it’s the only one at work, so it stops itself.`,
      `${id} 无法确认自己是不是唯一在工作的实例，于是自行停止。`,
    ),
  was: text(
    `${id} couldn’t be sure any more that it was the only one at work, so it stopped itself.`,
    `${id} 当时无法确认自己是不是唯一在工作的实例，于是自行停止。`,
  ),
  why: ONE_AT_WORK,
})

/** The component runs, but it can't work. */
const backInVain = ({ id, host }: ProcessView, missing: string): Telling => ({
  key: `works/${id}`,
  about: [id, host, 'kube-apiserver', 'etcd'],
  tone: 'trouble',
  short: text(`${id} waits for ${missing}`, `${id} 在等 ${missing}`),
  say: () =>
    text(
      `${id} has restarted and waits for ${missing}. Until that’s back, it does nothing.`,
      `${id} 重新启动了，在等 ${missing}。${missing} 恢复之前，它什么都不做。`,
    ),
  wasShort: text(`${id} waited for ${missing}`, `${id} 等过 ${missing}`),
  was: text(
    `${id} restarted and did nothing until ${missing} was back.`,
    `${id} 重新启动后，等到 ${missing} 恢复才开始工作。`,
  ),
  why: ONE_AT_WORK,
})

/** The component stands still only for a moment, so one sentence tells of its stop and its start. */
const restarted = ({ id }: ProcessView, missing: string): Pick<Telling, 'short' | 'say'> => ({
  short: text(`${id} restarts`, `${id} 自行重启`),
  say: () =>
    text(
      `${id} hasn’t been able to check in for too long, so it stops itself. It restarts and waits for ${missing}.`,
      `${id} 太久等不到 ${missing}，于是自行停止再重启。${missing} 恢复之前，它什么都不做。`,
    ),
})

const back = ({ id, host, kind }: ProcessView): Telling => ({
  key: `works/${id}`,
  about: [id, host],
  tone: 'good',
  short: text(`${kind} is back`, `${kind} 恢复`),
  say: () =>
    text(`${atStart(processName(id)).en} is running again.`, `${processName(id)['zh-CN']} 恢复运行。`),
})
