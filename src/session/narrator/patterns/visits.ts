// Sentences about failed requests of visitors, and the reason why forwarding rules lead to a Pod that doesn't answer.
import { registryKeyOf } from '../../../projections/facts.ts'
import type { CauseLookup } from '../../../projections/lookup.ts'
import { shortName } from '../../../protocol/names.ts'
import type { Pod, Service } from '../../../sim/api/objects.ts'
import type { Message } from '../../../sim/kernel/process.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { isMessage } from '../../../sim/kernel/trace.ts'
import type { Target, TrafficRequest, Visit } from '../../../sim/net/traffic.ts'
import { isCutOff, isLasting, originOf, silences } from '../credit.ts'
import { hasCreated } from '../gaps.ts'
import { visitedBy } from '../losses.ts'
import type { PartInLoss } from '../narration-view.ts'
import { hasDeleted, hasWritten, podsOfService } from '../outages.ts'
import { actBehindRules, hasNoRules } from '../rules.ts'
import { doesNotRun, hostOf, isListed, objectAt, readyBehind, timeOf } from '../scene.ts'
import { actBehindLastPod, actBehindStoppedPod } from '../stopped-pods.ts'
import type { Act, Scene, Story, Telling, Told } from '../story.ts'
import { text } from '../texts.ts'
import { wrongPortOf } from '../wrong-port.ts'
import { answeredAgain, over } from './answered-again.ts'
import { backTooEarly, beforeItsRules, withNewAddress } from './back-too-early.ts'
import { crashOf } from './faults.ts'
import { stillNew } from './first-rules.ts'
import { prolonged } from './idle-controllers.ts'
import type { Reason } from './loss-reasons.ts'
import {
  lostAtTheDoor,
  lostToEmptyRules,
  lostToLateRules,
  lostToLeavingPods,
  lostToNoAddress,
  lostToOldAddress,
  lostToOldRules,
  lostToStranger,
  lostToUnknownService,
  lostToWrongPort,
  lostWithoutRules,
} from './loss-reasons.ts'
import type { Ending } from './loss-words.ts'
import {
  ALL_LOST,
  aFewMore,
  NO_POD,
  NOT_LISTENING,
  POD_GONE,
  SAYS,
  silent,
  UNKNOWN_NAME,
} from './loss-words.ts'
import { isReady } from './pod-starts.ts'
import { endpointsKey } from './services.ts'
import { actBehindRecentStandstill, actBehindStandstill } from './standstill.ts'

/** True if no Pod on the Service's list can answer. */
function losesAll(kind: Ending, service: string, { story }: Scene): boolean {
  const [namespace = '', name = ''] = service.split('/')
  const ready = readyBehind(story, { namespace, name })
  if (ready.length === 0) return kind === 'refused'
  return ready.every(
    ({ nodeName = '', targetRef }) =>
      isCutOff(story, nodeName) ||
      (kind === 'timed-out' &&
        targetRef !== undefined &&
        objectAt(story, `pods/${namespace}/${targetRef.name}`) === undefined),
  )
}

export function tellVisit(
  event: RecordedEvent & { readonly type: 'packet' },
  scene: Scene,
): readonly Telling[] {
  const { story, events } = scene
  const { stream, kind, visit } = event.packet as Visit
  if (event.step === 'routed' || stream === 0) return []
  if (kind === 'answered') return answeredAgain(scene)
  const service = visitedBy(stream, story, events)
  if (service === '') return []
  const since = story.losses.get(service)?.since ?? event.at
  const begins = `${over(service)}/${since}/`
  const way = wayOf(visit, stream, story, events)
  const blamed = blameFor(kind, service, way, scene)
  // Working controllers would keep such a Pod on the list, too.
  const staysListed = blamed.said?.how === 'port' || blamed.said?.how === 'stranger'
  const longer =
    way.target === null || staysListed ? undefined : prolonged(service, way.target, blamed.card, story)
  const repair = blamed.said?.how === 'rules' ? backTooEarly(service, way.entry, story) : undefined
  const also = (part: PartInLoss['part'], key: string, words: ReturnType<typeof prolonged>): Telling[] =>
    words === undefined
      ? []
      : [{ ...lossOf(service, { part, since }), key: begins + key, about: [], ...words }]
  const isOffList = way.target !== null && !isListed(story, service, way.target.address)
  if (isOffList && isOnTop(blamed, begins, story)) return [fewMore(service, blamed)]
  return [
    ...lost({ kind, service, since, begins }, blamed, scene),
    ...also('prolonged', 'prolonged', longer),
    ...also('caused', `back/${way.entry}`, repair),
    ...(blamed.said?.how === 'rules' ? beforeItsRules(way.entry, story) : []),
    ...(blamed.said?.how === 'address' ? withNewAddress(way.target?.node ?? '', blamed.said, story) : []),
  ]
}

/** True if a Pod that a command has stopped costs a request, while a fault is losing many. */
const isOnTop = ({ why, card, isStaying }: Blame, begins: string, { acts, told }: Story): boolean =>
  why === POD_GONE &&
  isStaying === false &&
  acts.some(({ seq, what }) => seq === card && what.kind === 'command') &&
  told.some(
    ({ key, act }) =>
      key.startsWith(begins) && acts.some((one) => one.seq === act && isLasting(one) && silences(one)),
  )

/** This is no result of the command's card. Otherwise the card would seem to answer for the whole outage. */
const fewMore = (service: string, { card = null }: Blame): Telling => ({
  key: `few-more/${service}`,
  card,
  about: [],
  once: true,
  why: POD_GONE,
  say: () => aFewMore(service),
})

/** The parts that all sentences about losses share. */
const lossOf = (service: string, loss: PartInLoss) =>
  ({
    loss,
    once: true,
    tone: 'trouble',
    short: text('requests are lost', '有请求失败'),
    wasShort: text('requests were lost', '有过请求失败'),
    until: new RegExp(`^${over(service)}$`),
    ends: new RegExp(`^${over(service)}$`),
  }) as const

interface Lost {
  readonly kind: Ending
  readonly service: string
  /** The start of this time of losses, and of its keys. */
  readonly since: number
  readonly begins: string
}

function lost({ kind, service, since, begins }: Lost, blamed: Blame, scene: Scene): readonly Telling[] {
  const { story } = scene
  const key = `${begins}${kind}`
  const isDeleted = blamed.said?.how === 'deleted'
  if (!isDeleted && story.told.some((one) => one.key === `${key}/all`)) return []
  // The list is empty. Requests that were on their way, or that go to a Pod that is being deleted, are no news.
  const isEmpty = story.told.some((one) => one.key === `${begins}refused/all`)
  if (!isDeleted && isEmpty && (losesAll('refused', service, scene) || blamed.said?.how === 'empty-rules'))
    return []
  // The cluster still has the old address of a Pod whose machine or etcd is back. The sentence about the fault covers that.
  const isStale = blamed.isStaying === true && kind === 'timed-out' && !losesAll(kind, service, scene)
  if (isStale && story.told.some((one) => one.key.startsWith(begins))) return []
  const { said, isStaying: _, ...blame } = blamed
  // It is told once, even if the act to blame has ended and the losses go on.
  const isTold = ({ key: told }: Told): boolean => told.startsWith(begins) && told.endsWith(`/${said?.how}`)
  if (said?.once === true && story.told.some(isTold)) return []
  const all = !isDeleted && losesAll(kind, service, scene) ? ALL_LOST[kind]?.(shortName(service)) : undefined
  const { is, was } = all ?? said ?? SAYS[kind](shortName(service))
  const last = all !== undefined && kind === 'timed-out' ? actBehindLastAnswer(service, scene) : 0
  const hasCause = story.told.some((one) => one.key.startsWith(begins))
  const how = all !== undefined ? 'all' : (said?.how ?? 'some')
  return [
    {
      ...lossOf(service, { part: how === 'late-rules' && hasCause ? 'prolonged' : 'caused', since }),
      key: `${key}/${how}`,
      // Without any Pod on the list, no earlier reason holds.
      ...(isDeleted || (all !== undefined && kind === 'refused')
        ? { ends: new RegExp(`^${over(service)}(/|$)`) }
        : {}),
      ...(how === 'address' ? { until: new RegExp(`^(${over(service)}|ready/${service})$`) } : {}),
      happened: {
        of: service,
        say: text(`Requests to ${shortName(service)} got lost`, `发往 ${shortName(service)} 的请求有失败`),
      },
      was,
      say: () => is,
      ...blame,
      ...(last === 0 ? {} : { card: last }),
    },
  ]
}

/** The act that has taken the last Pod on a Service's list out of reach: a fault of its machine, or its deletion. 0: none. */
function actBehindLastAnswer(service: string, scene: Scene): number {
  const { story } = scene
  const [namespace = '', name = ''] = service.split('/')
  const each = readyBehind(story, { namespace, name }).map(
    ({ nodeName = '', targetRef }) =>
      story.acts.findLast((act) => isLasting(act) && silences(act) && act.about.has(nodeName))?.seq ??
      actBehindStoppedPod(`${namespace}/${targetRef?.name}`, scene),
  )
  return Math.max(0, ...each)
}

/** The entry point of a request, and the target that the rules chose there. */
interface Way {
  /** The `seq` of the act that sent these visitors. */
  readonly stream: number
  /** The first message, and its time. */
  readonly sent: number
  readonly at: number
  readonly entry: string
  /** The address that was asked for. */
  readonly host: string
  readonly target: Target | null
}

/** A node forwards a request within this time, and this many events. */
const FORWARDED_MICROS = 50_000
const MOST_BETWEEN = 1_000

function wayOf(visit: number, stream: number, story: Story, events: CauseLookup): Way {
  const first = events.find(visit)
  const at = first !== undefined && isMessage(first) ? first.deliveredAt : 0
  let way: Way = { stream, sent: visit, at, entry: '', host: '', target: null }
  for (let seq = visit; visit !== 0 && seq <= visit + MOST_BETWEEN && way.target === null; seq++) {
    const event = events.find(seq)
    if (event !== undefined && timeOf(event) > at + FORWARDED_MICROS) break
    if (event?.type !== 'traffic-request' || !isMessage(event)) continue
    const { target, request, visit: own } = event.message as Message & TrafficRequest
    if (seq !== visit && own !== visit) continue
    way =
      target === null ? { ...way, entry: hostOf(story, event.to), host: request.host } : { ...way, target }
  }
  return way
}

interface Blame extends Pick<Telling, 'about' | 'card'>, Partial<Reason> {
  /** The request went to a Pod that nobody has deleted, and no special reason holds. */
  readonly isStaying?: boolean
}

const isOff = ({ what }: Act): boolean => what.kind === 'fault' && what.fault === 'host-down'

function isLeaving(story: Story, { pod }: Target): boolean {
  const stored = objectAt<Pod>(story, `pods/${pod}`)
  return stored === undefined || stored.metadata.deletionTimestamp !== undefined
}

/** A kube-proxy that is connected follows a list within this time. */
const FOLLOWED_MICROS = 3_000_000

/** True if the rules chose an address that has been off the Service's list for a while. */
function lagsBehind(story: Story, service: string, { address }: Target, at: number): boolean {
  const slices = registryKeyOf(`endpointslices/${service}-`)
  return (
    !isListed(story, service, address) &&
    story.objects.values().every((write) => !write.key.startsWith(slices) || write.at < at - FOLLOWED_MICROS)
  )
}

/** The act that wrote the Service, if it sends requests to a port on which its Pods don't listen. */
function actBehindWrongPort(
  story: Story,
  service: string,
  { port }: Target,
  { events }: Scene,
): number | null | undefined {
  const write = story.objects.get(registryKeyOf(`services/${service}`))
  // Only ready Pods get requests. The ports of the others may be unknown.
  const isWrong = (one: Service | null | undefined): boolean =>
    one != null && wrongPortOf(one, podsOfService(story, one).filter(isReady))?.sent === port
  const isStillWrong = write?.op === 'put' && isWrong(write.object as Service)
  // Rules follow a repair a moment later.
  if (write === undefined || !(isStillWrong || isWrong(write.previous as Service | null))) return undefined
  const told = story.told.findLast(({ key, tone }) => key === `port/${service}` && tone === 'trouble')
  const writer = originOf(story, write.seq, events).act
  const author = isStillWrong
    ? writer
    : story.acts.findLast((act) => act !== writer && hasWritten(act, service))
  return told?.act ?? author?.seq ?? null
}

const isOldAddress = (story: Story, service: string, address: string): boolean =>
  ADDRESS.test(address) && objectAt<Service>(story, `services/${service}`)?.spec.clusterIP !== address

/** Services have addresses in 10.96.0.0/12; visitors from outside ask machines, whose addresses begin differently. */
const ADDRESS = /^10[.]/

/** A later fault on the same machine explains more than the act that made the Pod or the rules. */
function laterFault({ acts }: Story, card: number, nodes: readonly string[], at: number): number {
  const found = acts.findLast(
    (act) =>
      act.seq > card &&
      act.at <= at &&
      act.what.kind === 'fault' &&
      nodes.some((node) => act.about.has(node)),
  )
  return found?.seq ?? card
}

/**
 * If the Service's list is empty, the act that emptied it is to blame. Others only let a controller or kube-proxy go on, or ended
 * the last Pod that was being deleted.
 */
function actBehindEmptyRules(
  scene: Scene,
  service: string,
  { entry, sent, at }: Way,
  isEmpty: boolean,
): number {
  const { story } = scene
  const isRepair = (act: number): boolean => story.acts.find(({ seq }) => seq === act)?.what.kind === 'heal'
  const behind = actBehindRules(story, entry, service, sent)
  const told = story.told.findLast(({ key }) => key === endpointsKey(service))?.act
  const emptied =
    isEmpty && told !== undefined && isRepair(told) ? actBehindLastPod(service, scene) || told : told
  if (isEmpty && emptied !== undefined) return emptied
  return laterFault(story, isRepair(behind) ? (emptied ?? behind) : behind, [entry], at)
}

/** The act that sent the visitors, if it came after their Service was created and before it had ever worked. */
function sentTooEarly(story: Story, service: string, { stream, sent }: Way): number | undefined {
  const created = stillNew(story, service, sent)
  return created !== undefined && created.seq < stream ? stream : undefined
}

/** The act to blame, and the rule behind the failure. */
function blameFor(kind: Ending, service: string, way: Way, scene: Scene): Blame {
  const { story } = scene
  const { sent, at, entry, target } = way
  if (kind === 'unknown-host') return { about: [service], why: UNKNOWN_NAME }
  const misled =
    kind === 'refused' && target !== null ? actBehindWrongPort(story, service, target, scene) : undefined
  if (misled !== undefined && target !== null)
    return { about: [service], card: misled, ...lostToWrongPort(service, target.port) }
  const proxy = `${entry}/kube-proxy`
  const stopped = doesNotRun(story, proxy)
    ? story.acts.findLast((act) => isLasting(act) && act.about.has(proxy))
    : undefined
  // This comes before a silent machine. Once the list has dropped its Pod, only the old rules lead there.
  if (
    stopped !== undefined &&
    target !== null &&
    !isListed(story, service, target.address) &&
    !isCutOff(story, entry)
  )
    return { about: [service], card: stopped.seq, ...lostToOldRules(service, entry) }
  if (kind === 'timed-out') {
    const node = target?.node ?? entry
    const fault = story.acts.findLast(
      (act) => (isLasting(act) || (act.endedAt ?? 0) > at) && act.about.has(node) && silences(act),
    )
    const isLastResort = target !== null && isLeaving(story, target) && losesAll('refused', service, scene)
    if (fault !== undefined && isLastResort)
      return {
        about: [service],
        card: actBehindStoppedPod(target.pod, scene) || fault.seq,
        ...lostToLeavingPods(service),
      }
    if (fault !== undefined) {
      const reason = target === null ? lostAtTheDoor(service, node) : { why: silent(node, isOff(fault)) }
      return { about: [node], card: fault.seq, ...reason }
    }
  }
  const standstill = kind === 'timed-out' ? actBehindStandstill(story) : undefined
  if (
    standstill !== undefined &&
    target !== null &&
    story.cuts.has(target.node) &&
    !isLeaving(story, target)
  ) {
    const pod = story.stage.pods.values().find((one) => `${one.namespace}/${one.name}` === target.pod)
    const runsAgain = pod?.containers.some(({ state }) => state === 'running') === true
    return { about: [service], card: standstill, ...lostToOldAddress(service, target.node, runsAgain) }
  }
  const isDeleted = isOldAddress(story, service, way.host)
  if (kind === 'timed-out' && target === null && !isDeleted && hasNoRules(story, entry, sent))
    return {
      about: [entry],
      card: standstill ?? story.acts.findLast((act) => isOff(act) && act.about.has(entry))?.seq ?? null,
      ...lostWithoutRules(service, entry, standstill !== undefined),
    }
  if (kind === 'timed-out' && target === null && isDeleted) {
    const deletion = story.acts.findLast((act) => hasDeleted(act, service))
    return { about: [service], card: deletion?.seq ?? null, ...lostToNoAddress(service, way.host) }
  }
  if (kind === 'timed-out' && target === null) {
    const card =
      stopped?.seq ?? actBehindRecentStandstill(story, at) ?? sentTooEarly(story, service, way) ?? null
    return { about: [service], card, ...lostToUnknownService(service, entry, stopped === undefined) }
  }
  const past =
    target !== null && lagsBehind(story, service, target, at)
      ? actBehindRecentStandstill(story, at)
      : undefined
  if (past !== undefined) return { about: [service], card: past, ...lostToLateRules(service, entry) }
  // The command that made a Pod has put it on the list, even if a repair let it start.
  const maker =
    kind === 'refused' && target !== null && !isLeaving(story, target)
      ? story.acts.findLast((act) => hasCreated(act, target.pod))
      : undefined
  if (target !== null && maker !== undefined)
    return { about: [target.pod], card: maker.seq, ...lostToStranger(service, target.pod) }
  if (target !== null) {
    const behind = actBehindStoppedPod(target.pod, scene)
    const crash = isLeaving(story, target) ? undefined : crashOf(story, target.pod)
    const card =
      crash !== undefined && crash.seq >= behind ? crash.seq : laterFault(story, behind, [target.node], at)
    return {
      about: [target.pod],
      why: kind === 'refused' && !isLeaving(story, target) ? NOT_LISTENING : POD_GONE,
      card: card === 0 ? null : card,
      isStaying: !isLeaving(story, target),
    }
  }
  const isEmpty = losesAll(kind, service, scene)
  const behind = sentTooEarly(story, service, way) ?? actBehindEmptyRules(scene, service, way, isEmpty)
  const reason = isEmpty ? { why: NO_POD } : lostToEmptyRules(service, entry)
  return { about: [service], ...reason, ...(behind === 0 ? {} : { card: behind }) }
}
