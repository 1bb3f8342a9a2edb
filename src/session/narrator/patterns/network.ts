// Sentences about the effects of faulty networks, slow disks and busy processes on messages: late, lost, repeated, out of order,
// refused. These patterns run only during such a fault.

import { listOfTexts, processName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { ApiMessage, RequestMessage } from '../../../sim/api/messages.ts'
import { isRequest } from '../../../sim/api/messages.ts'
import type { KubeObject } from '../../../sim/api/objects.ts'
import type { Delivery } from '../../../sim/kernel/process.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { isMessage } from '../../../sim/kernel/trace.ts'
import { UNHEARD } from '../acts/index.ts'
import { isCutOff, isLasting } from '../credit.ts'
import { doesNotRun, hostOf, requestBehind } from '../scene.ts'
import type { Act, Items, Scene, Story, Telling } from '../story.ts'
import { atStart, lasting, text } from '../texts.ts'

/** A user notices answers that are later than this. */
const LATE_MICROS = 150_000
/** A healthy process takes almost no time to think. */
const SLOW_MICROS = 5_000

type MessagePattern = (event: Delivery, fault: Act, scene: Scene) => Telling | undefined

const PATTERNS: Readonly<Record<string, readonly MessagePattern[]>> = {
  latency: [tellLate],
  'packet-loss': [tellLate],
  'disk-slow': [tellLate],
  'process-slow': [tellLate, tellSlow],
  'message-duplication': [tellTwice],
  'message-reordering': [tellOvertaken],
  'certificate-expired': [tellTurnedAway],
  'apiserver-overload': [tellTurnedAway],
  'disk-full': [tellFull],
}

/** Active faults that show only in the messages. */
const watching = ({ acts }: Story): readonly Act[] =>
  acts.filter(
    ({ what, endedAt }) =>
      what.kind === 'fault' && endedAt === null && (PATTERNS[what.fault]?.length ?? 0) > 0,
  )

export function tellMessage(event: Delivery, scene: Scene): readonly Telling[] {
  const again = isRequest(event) ? tellWatchAgain(event, scene) : []
  const faults = watching(scene.story)
  if (faults.length === 0) return again
  const own = faults.flatMap((fault) => {
    if (fault.what.kind !== 'fault' || !(fault.about.has(event.from) || fault.about.has(event.to))) return []
    return (PATTERNS[fault.what.fault] ?? []).flatMap((pattern) => {
      const telling = pattern(event, fault, scene)
      return telling === undefined ? [] : { ...telling, card: fault.seq }
    })
  })
  return [...again, ...own]
}

const about = ({ from, to }: Delivery): string[] => [from, to]

function tellLate(event: Delivery, _fault: Act, { events }: Scene): Telling | undefined {
  if (event.type !== 'response' && event.type !== 'etcd-response') return undefined
  const asked = requestBehind(events, event)
  const took = asked === undefined ? 0 : event.deliveredAt - asked.sentAt
  if (took < LATE_MICROS) return undefined
  const time = lasting(took)
  const [client, server] = [processName(event.to), processName(event.from)]
  const who = atStart(client)
  return {
    key: 'late',
    about: about(event),
    once: true,
    say: () =>
      text(
        `${who.en} waits ${time.en} for an answer from ${server.en}. Usually it takes a few milliseconds.`,
        `${client['zh-CN']} 等了 ${time['zh-CN']}才得到 ${server['zh-CN']} 的响应，平时只要几毫秒。`,
      ),
  }
}

/** A process continues right after an answer, unless it is overloaded. */
function tellSlow(event: Delivery, _fault: Act, { events }: Scene): Telling | undefined {
  const heard = events.find(event.cause)
  if (heard?.type !== 'response' || !isMessage(heard) || heard.to !== event.from) return undefined
  const took = event.sentAt - heard.deliveredAt
  if (took < SLOW_MICROS) return undefined
  const name = processName(event.from)
  const time = lasting(took)
  return {
    key: 'slow',
    about: about(event),
    explainedBy: ['process-slow'],
    once: true,
    say: () =>
      text(
        `${atStart(name).en} gets an answer and needs ${time.en} to go on. Usually it goes on at once.`,
        `${name['zh-CN']} 收到响应后过了 ${time['zh-CN']}才继续，平时马上就继续。`,
      ),
  }
}

function tellTwice(event: Delivery, _fault: Act, { events }: Scene): Telling | undefined {
  const first = events.find(event.cause)
  if (first === undefined || !isMessage(first) || first.message !== event.message) return undefined
  return {
    key: 'twice',
    about: about(event),
    once: true,
    say: () =>
      text(
        `A message from ${event.from} reaches ${event.to} twice. Raft numbers its entries, so the second one changes nothing.`,
        `${event.from} 的一条消息到达了 ${event.to} 两次。Raft 的日志条目有编号，重复的不起作用。`,
      ),
  }
}

function tellOvertaken(event: Delivery, _fault: Act, { before }: Scene): Telling | undefined {
  const latest = before.arrivals.get(`${event.from}~${event.to}`) ?? 0
  if (event.type !== 'raft' || event.deliveredAt >= latest) return undefined
  return {
    key: 'overtaken',
    about: about(event),
    once: true,
    say: () =>
      text(
        `A message from ${event.from} to ${event.to} overtakes an earlier one. Raft numbers its entries, so nothing gets mixed up.`,
        `${event.from} 发给 ${event.to} 的一条消息，比先发的一条早到。Raft 的日志条目有编号，顺序不会乱。`,
      ),
  }
}

const REFUSED: Readonly<Record<number, readonly [en: string, chinese: string]>> = {
  401: ['the certificate isn’t valid', '证书无效'],
  429: ['it’s overloaded', '请求太多，处理不过来'],
}

function tellTurnedAway(event: Delivery): Telling | undefined {
  const message = event.message as ApiMessage
  const why = message.type === 'response' ? REFUSED[message.response.status] : undefined
  if (why === undefined) return undefined
  return {
    key: `refused/${why[0]}`,
    explainedBy: ['apiserver-overload', 'certificate-expired'],
    about: about(event),
    items: { [event.to]: '' },
    tone: 'trouble',
    short: text('rejected', '被拒绝'),
    say: (items) => {
      const clients = clientsOf(items)
      return text(
        `${event.from} rejects requests from ${clients.en}: ${why[0]}.`,
        `${event.from} 拒绝了 ${clients['zh-CN']} 的请求：${why[1]}。`,
      )
    },
  }
}

const MOST_CLIENTS = 2
function clientsOf(items: Items): Text {
  const names = Object.keys(items)
  return names.length > MOST_CLIENTS
    ? text(`${names.length} clients`, `${names.length} 个客户端`)
    : listOfTexts(names.map(processName))
}

function tellFull(event: Delivery): Telling | undefined {
  const { error } = event.message as { readonly error?: unknown }
  if (event.type !== 'etcd-response' || typeof error !== 'string' || !error.includes('space'))
    return undefined
  return {
    key: 'full',
    about: about(event),
    once: true,
    tone: 'trouble',
    short: text('no writes', '无法写入'),
    say: () =>
      text(
        'etcd refuses every write now. You can still read what’s saved.',
        'etcd 现在拒绝一切写入，已存的内容仍然可以读取。',
      ),
  }
}

/** A client opens its watches again after it has lost a connection. */
function tellWatchAgain(event: Delivery<RequestMessage>, { story, events }: Scene): readonly Telling[] {
  if (doesNotRun(story, event.to) || isCutOff(story, hostOf(story, event.from))) return []
  const cause = event.message.request.method === 'GET' ? events.find(event.cause)?.type : undefined
  if (cause !== 'fault' && cause !== 'reset') return []
  return [
    {
      key: 'watches again',
      about: about(event),
      items: { [event.from]: '' },
      short: text('reconnected', '已重连'),
      why: text(
        'Each client retries by itself, and waits longer after each failure, up to a minute. So they come back one after the other.',
        '每个客户端各自重试，每失败一次就多等一会儿，最长一分钟，所以它们是陆续回来的。',
      ),
      say: (items, isGradual) => {
        const clients = clientsOf(items)
        if (isGradual && Object.keys(items).length > 1)
          return text(
            'From then on, the components reconnect and ask for what has changed, one after the other.',
            '从这时起，各组件陆续重新连接，问一问有什么变化。',
          )
        const does = Object.keys(items).length === 1 ? 'reconnects and asks' : 'reconnect and ask'
        return text(
          `${atStart(clients).en} ${does} for what has changed.`,
          `${clients['zh-CN']}${Object.keys(items).length > MOST_CLIENTS ? '' : ' '}重新连接，问一问有什么变化。`,
        )
      },
    },
  ]
}

/** A message was lost. Messages to a stopped machine are covered by the sentence about that machine. */
export function tellLoss(
  { message, reason }: RecordedEvent & { readonly type: 'lost' },
  { story, events }: Scene,
): readonly Telling[] {
  const lost = events.find(message)
  if ((reason !== 'dropped' && reason !== 'partition') || lost === undefined || !isMessage(lost)) return []
  // Lost requests of visitors have their own sentences.
  if (['traffic-request', 'traffic-answer', 'visitor-turn'].includes(lost.type)) return []
  // A message from a runtime to kubectl would puzzle a reader who has typed nothing.
  if (lost.to === 'kubectl' && lost.from.endsWith('/containerd')) return []
  const [from, to] = [processName(lost.from), processName(lost.to)]
  const [en, zh] = [`${from.en} to ${to.en}`, `${from['zh-CN']} 发给 ${to['zh-CN']} `]
  const cut = story.acts.findLast(
    (act) =>
      reason === 'partition' &&
      isLasting(act) &&
      act.what.kind === 'fault' &&
      act.what.fault === 'partition' &&
      about(lost).some((name) => act.about.has(name)),
  )
  const common = {
    about: about(lost),
    explainedBy: ['watch-event-lost', 'packet-loss'],
    ...(cut === undefined ? {} : { card: cut.seq }),
    once: true as const,
  }
  if (lost.type === 'watch' && reason === 'dropped') {
    const { object } = (lost.message as ApiMessage & { readonly type: 'watch' }).event
    const { kind, metadata } = object as KubeObject
    return [
      {
        ...common,
        key: `${UNHEARD}${lost.to}`,
        tone: 'trouble',
        short: text('missed an event', '漏了一个事件'),
        say: () =>
          text(
            `${atStart(to).en} misses the news that the ${kind} ${metadata?.name} changed, and keeps working with the old state.`,
            `${to['zh-CN']} 没有收到 ${kind} ${metadata?.name} 的变化，仍按旧的状态工作。`,
          ),
      },
    ]
  }
  return [
    {
      ...common,
      key: 'lost',
      say: () =>
        reason === 'dropped'
          ? text(`A message from ${en} gets lost.`, `${zh}的一条消息丢失了。`)
          : text(`Messages from ${en} no longer get through.`, `${zh}的消息都到不了。`),
    },
  ]
}
