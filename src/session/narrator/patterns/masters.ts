// Sentences about several control planes: the loss of one, the new leader, and the work that was not done meanwhile.
import type { ProcessView } from '../../../projections/stage-view.ts'
import { allOf, ELECTED, works } from '../../../projections/standstill.ts'
import type { Text } from '../../../protocol/text.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { lasting, text } from '../texts.ts'
import { countsAnew } from './idle-controllers.ts'

type ProcessEvent = RecordedEvent & { readonly type: 'process' }
type LeadershipEvent = RecordedEvent & { readonly type: 'leadership' }

/** The work that stops without a leader. It follows "until then" and "for 16 s". */
const idle = (kind: string): Text =>
  kind === 'kube-scheduler'
    ? text('no new Pod gets a node', '新的 Pod 分不到节点')
    : text('lost Pods aren’t replaced', '丢失的 Pod 不会补上')

const wasIdle = (kind: string): Text =>
  kind === 'kube-scheduler'
    ? text('no new Pod could get a node', '新的 Pod 分不到节点')
    : text('nothing would have replaced a lost Pod', '就算丢了 Pod 也不会补')

/** True if another component of its kind leads. */
export const onlyWaited = ({ id, kind }: ProcessView, { stage }: Story): boolean =>
  ELECTED.has(kind) && (stage.leaders.get(kind)?.id ?? id) !== id

/** A control plane loses power. If it was the last one, the sentences about its components tell the effects. */
export function tellMaster(host: string, { stage }: Story): readonly Telling[] {
  const apiservers = allOf(stage, 'kube-apiserver')
  const isMaster = apiservers.some((one) => one.host === host)
  const others = apiservers.filter((one) => one.host !== host && works(one))
  if (!isMaster || others.length === 0) return []
  return [
    {
      key: `power/${host}`,
      about: [host],
      say: () =>
        text(
          `The control plane lost a machine. Every Pod keeps running, and ${others.length === 1 ? 'the other machine still manages' : 'the other machines still manage'} the cluster.`,
          `控制平面少了一台机器。所有 Pod 继续运行，${others.length === 1 ? '另一台' : '其余几台'}照常管理集群。`,
        ),
    },
  ]
}

/** A component stops or hangs, but the cluster has others of its kind. */
export function succeeded(component: ProcessView, event: ProcessEvent, story: Story): Telling {
  const { id, kind, host } = component
  const isFrozen = event.step === 'frozen'
  const state = isFrozen ? text(`${id} hangs.`, `${id} 卡住了。`) : text(`${id} stops.`, `${id} 停止了。`)
  const { effect, why } = effectOf(component, isFrozen || event.reason === 'power lost', story)
  return {
    key: `works/${id}`,
    about: [id, host],
    short: isFrozen ? text('hangs', '卡住') : text('stopped', '已停止'),
    ...(ELECTED.has(kind) && !onlyWaited(component, story) ? { tone: 'trouble' } : {}),
    ...(why === undefined ? {} : { why }),
    say: () => text(`${state.en} ${effect.en}`, `${state['zh-CN']}${effect['zh-CN']}`),
  }
}

interface Effect {
  readonly effect: Text
  readonly why?: Text
}

function effectOf(component: ProcessView, isSilent: boolean, story: Story): Effect {
  const { kind } = component
  if (onlyWaited(component, story)) {
    const leader = story.stage.leaders.get(kind)?.id ?? ''
    return {
      effect: text(`It was only on standby: ${leader} leads.`, `停的只是备用的，Leader 是 ${leader}。`),
    }
  }
  if (ELECTED.has(kind)) return { effect: untilElected(kind), why: LEASE }
  if (!isSilent)
    return { effect: text('Its clients switch to another one at once.', '客户端立即改连另一个。') }
  return {
    effect: text(
      'Its clients notice within 45 s and switch to another one.',
      '客户端最多过 45 秒就会发现，改连另一个。',
    ),
    why: text(
      'It can’t close its connections any more. After 30 seconds of silence, clients ask if it’s still there, and wait 15 seconds for an answer.',
      '连接来不及关闭。客户端 30 秒没有收到消息，就询问对方是否还在，再等 15 秒响应。',
    ),
  }
}

const untilElected = (kind: string): Text =>
  text(
    `It was the leader. Until another one takes over, ${idle(kind).en}.`,
    `停的正是 Leader。别的实例接替之前，${idle(kind)['zh-CN']}。`,
  )

const LEASE = text(
  'Two must never work at once. So the next one waits until the last one hasn’t checked in for 15 seconds.',
  '不能有两个同时工作，所以要等上一个 15 秒没有签到，下一个才接手。',
)

/** An elected component has been started. It does nothing until it holds the Lease. */
export function tellCandidate({ id, kind }: ProcessView, stage: Story['stage']): Telling {
  const leader = allOf(stage, kind).find((one) => one.id !== id && one.leader === true && works(one))
  const telling = { key: `candidate/${id}`, about: [id], why: LEASE }
  if (leader !== undefined)
    return {
      ...telling,
      short: text('stands by', '待命'),
      say: () =>
        text(
          `${id} has started, and stands by: ${leader.id} does the work.`,
          `${id} 启动了，先待命：现在由 ${leader.id} 工作。`,
        ),
    }
  return {
    ...telling,
    short: text('about to work', '即将工作'),
    until: new RegExp(`^works/${kind}`),
    say: () =>
      text(
        `${id} has started. It waits at least 15 seconds, to be sure that no other ${kind} is at work.`,
        `${id} 启动了。它先等至少 15 秒，确认没有别的 ${kind} 在工作。`,
      ),
    was: text(
      `${id} started, and first waited to be sure that no other ${kind} was at work.`,
      `${id} 启动后先等了一会儿，确认没有别的 ${kind} 在工作。`,
    ),
  }
}

/**
 * The target of the repair that gave etcd its majority back after this component had lost its Lease. Members that came back later
 * don't count. If the component itself was repaired after that, it is the component.
 */
function mendedSince({ acts, told }: Story, process: string): readonly string[] | undefined {
  const stopped = told.findLast(({ key, tone }) => key === `works/${process}` && tone === 'trouble')
  const lost = told.findLastIndex(({ key, tone }) => key === 'majority' && tone === 'trouble')
  const mended = lost < 0 ? undefined : told.slice(lost + 1).find(({ key }) => key === 'majority')
  if (stopped === undefined || mended === undefined || mended.at < stopped.at) return undefined
  const act = acts.find(({ seq }) => seq === mended.act)
  if (act?.what.kind !== 'heal') return undefined
  const isOwn = acts.some(({ what, seq }) => what.kind === 'heal' && what.target === process && seq > act.seq)
  return [isOwn ? process : act.what.target]
}

/** True if a user has started the component again, and nothing has held it up since. */
function isMendedItself({ acts, told }: Story, process: string): boolean {
  const repair = acts.findLast(({ what, about }) => what.kind === 'heal' && about.has(process))
  const stopped = told.findLast(({ key, tone }) => key === `works/${process}` && tone === 'trouble')
  return repair !== undefined && (stopped?.seq ?? 0) < repair.seq
}

/** A standby that nothing holds up has taken over by then: the Lease lasts 15 seconds, and it looks at it every 2 to 4. */
const TAKEOVER_MICROS = 25_000_000

/** The `seq` of the fault that kept the last leader of its kind from working, if that is this process. */
export function faultBehindLostLeader({ stage, acts }: Story, process: string): number | undefined {
  const leader = stage.leaders.get(stage.processes.get(process)?.kind ?? '')
  if (leader?.id !== process) return undefined
  return acts.find(({ what, at }) => what.kind === 'fault' && at === leader.lostAt)?.seq
}

export function tellLeadership(
  { leader, process, at }: LeadershipEvent,
  { before, story }: Scene,
): readonly Telling[] {
  if (!leader) return []
  const kind = story.stage.processes.get(process)?.kind ?? ''
  const last = before.stage.leaders.get(kind)
  const telling = {
    key: `works/${process}`,
    about: [process, kind, 'kube-apiserver', 'etcd'],
    tone: 'good',
  } as const
  const anew = countsAnew(kind, story)
  if (last === undefined || last.id === process || last.lostAt === null)
    return [
      {
        ...telling,
        about: mendedSince(before, process) ?? (isMendedItself(before, process) ? [process] : telling.about),
        short: text(`${process} works again`, `${process} 恢复工作`),
        say: () => text(`${process} is back at work.${anew.en}`, `${process} 恢复工作。${anew['zh-CN']}`),
      },
    ]
  const { lostAt } = last
  const gap = lasting(at - lostAt)
  const wasHeldUp =
    at - lostAt > TAKEOVER_MICROS ||
    before.acts.some((act) => act.what.kind === 'heal' && act.at > lostAt && act.about.has(process))
  const card = wasHeldUp ? undefined : faultBehindLostLeader(before, last.id)
  return [
    {
      ...telling,
      ...(card === undefined ? {} : { card, takesOver: true }),
      short: text(`${process} takes over`, `${process} 接替工作`),
      why: LEASE,
      say: () =>
        text(
          `${process} takes over. For ${gap.en}, ${wasIdle(kind).en}.${anew.en}`,
          `${process} 接替工作。中断的 ${gap['zh-CN']}里，${wasIdle(kind)['zh-CN']}。${anew['zh-CN']}`,
        ),
    },
  ]
}
