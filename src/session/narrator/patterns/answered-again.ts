// The sentence that a Service loses no more requests, and the act that gets the credit for it.
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { hasMajorityAgain, isLasting, isSpareMember, menderOf, silences } from '../credit.ts'
import { hasDeleted } from '../outages.ts'
import type { Act, Loss, Scene, Story, Telling, Told } from '../story.ts'
import { text } from '../texts.ts'
import { endpointsKey } from './services.ts'

/** The key of the sentence that the losses are over. Those of the losses begin with it. */
export const over = (service: string): string => `visits/${service}`

/** The losses of a Service are over. Each card that told of them says so, unless its fault had ended long before. */
export function answeredAgain({ before, story }: Scene): readonly Telling[] {
  return [...before.losses].flatMap(([service, loss]) => {
    if (story.losses.has(service)) return []
    const begins = `${over(service)}/${loss.since}/`
    const told = story.told.filter(({ key }) => key.startsWith(begins))
    const blamed = new Set(told.map(({ act }) => act))
    const causes = told.filter((one) => one.loss?.part === 'caused' || one.key.endsWith(LATE_RULES))
    const behind = story.acts.find(({ seq }) => seq === loss.mendedBy)
    const found = withoutSpare(repairOf(service, story, { blamed, causes, behind, loss }), story)
    const repair = found !== undefined && wasLeftOut(service, found, story) ? undefined : found
    const name = shortName(service)
    const how = leftOut(behind)
    const [again, chinese] = loss.isFirst ? ['now', '现在'] : ['again', '又']
    const lasting = [...blamed].filter((act) => !wasLongOver(act, loss, story))
    // If the cluster has dropped a silent machine, the card of that fault reports the recovery.
    const last = isLeftOut(behind) && blamed.has(behind?.seq ?? 0) ? undefined : causes.at(-1)?.act
    const open = [...blamed].filter((act) => act === last || lasting.includes(act))
    return [...new Set([...open, ...(repair === undefined ? [] : [repair.seq])])].map((card) => ({
      key: over(service),
      card,
      at: Math.max(loss.wholeAt ?? loss.at, repair?.at ?? 0),
      about: [service],
      tone: 'good',
      short: text('100% answered', '100% 有响应'),
      repeats: true,
      loss: { part: 'ended', since: loss.since },
      isNoResult: card !== repair?.seq,
      say: () =>
        text(
          `Every request to ${name} gets an answer ${again}.${how.en}`,
          `发往 ${name} 的请求${chinese}都有响应了。${how['zh-CN']}`,
        ),
      was: text(`Every request to ${name} then got an answer.`, `当时发往 ${name} 的请求都有了响应。`),
    }))
  })
}

/** Of the members of etcd, only the one that made the majority has helped. */
const withoutSpare = (repair: Act | undefined, { acts, told, standstill }: Story): Act | undefined =>
  repair !== undefined && isSpareMember(told, repair)
    ? acts.find(({ seq }) => seq === standstill?.endedBy)
    : repair

/** The key of losses that last because a kube-proxy couldn't read a new list. */
const LATE_RULES = '/late-rules'

/** Losses that go on this long after the end of a fault have another reason. */
export const OUTLASTING_MICROS = 5_000_000

/** True for a fault that had ended well before the last loss. */
const wasLongOver = (act: number, { at }: Loss, { acts }: Story): boolean =>
  acts.some(({ seq, endedAt }) => seq === act && endedAt !== null && endedAt + OUTLASTING_MICROS < at)

/** True if the cluster has taken a machine off the list that is still silent. */
const isLeftOut = (behind: Act | undefined): boolean =>
  behind !== undefined && isLasting(behind) && silences(behind)

function leftOut(behind: Act | undefined): Text {
  if (behind?.what.kind !== 'fault' || !isLasting(behind)) return text('', '')
  const [target, program] = behind.what.target.split('/')
  if (program === 'kubelet')
    return text(
      ` The cluster has heard nothing from the kubelet on ${target}, and has taken its Pods off the list.`,
      `集群一直没收到 ${target} 上 kubelet 的消息，就把它的 Pod 移出了端点列表。`,
    )
  if (!silences(behind)) return text('', '')
  return text(` None goes to ${target} any more.`, `请求不再转给 ${target}。`)
}

interface Ending {
  /** The acts whose cards told of the losses. */
  readonly blamed: ReadonlySet<number>
  /** The sentences about the reasons of the losses, oldest first. */
  readonly causes: readonly Told[]
  /** The act behind the first new rules after the last lost request. */
  readonly behind: Act | undefined
  readonly loss: Loss
}

/** The act that ended the losses: it sent the visitors anew, led to new rules, ended a blamed fault, or gave etcd its majority back. */
function repairOf(service: string, story: Story, ending: Ending): Act | undefined {
  const { acts, told } = story
  const { blamed, behind, loss } = ending
  const sent = acts.findLast(({ what }) => what.kind === 'visits' && what.service === service)
  const deleted = acts.findLast((act) => hasDeleted(act, service))
  const isLast = sent !== undefined && sent.at > loss.since && sent.seq > (behind?.seq ?? 0)
  if (isLast && blamed.has(deleted?.seq ?? 0)) return sent
  const direct = directRepair(story, ending)
  if (direct !== undefined) return direct
  const isInTime = ({ at }: Act): boolean => at > loss.since && at <= loss.at + BY_CHANCE_MICROS
  if (behind !== undefined && isInTime(behind)) {
    if (behind.what.kind === 'heal') return behind
    if (behind.what.kind === 'command')
      return blamed.has(behind.seq) || behind.at > loss.at + TAKES_EFFECT_MICROS ? undefined : behind
  }
  // A member of etcd helps only if it makes the majority. A machine that returns ends nothing if another one had to be left out.
  const repairs = acts.flatMap((act) =>
    blamed.has(act.seq) && !act.about.has('etcd') && !(isLeftOut(behind) && silences(act))
      ? [menderOf(story, act)]
      : [],
  )
  return acts.findLast(
    (act) =>
      act.what.kind === 'heal' &&
      isInTime(act) &&
      !isStillWaiting(act, told) &&
      (repairs.includes(act) || hasMajorityAgain(told, act.seq) || restartsContainer(act, blamed, story)),
  )
}

/** True for the start of an elected component that isn't at work yet. It has done nothing so far. */
const isStillWaiting = ({ seq }: Act, told: readonly Told[]): boolean =>
  told.findLast(({ act }) => act === seq)?.key.startsWith('candidate/') === true

/** True for the repair of the kubelet or the runtime that a crashed container was waiting for. */
function restartsContainer({ what }: Act, blamed: ReadonlySet<number>, { acts, stage }: Story): boolean {
  const [node, program] = what.kind === 'heal' ? what.target.split('/') : []
  if (program !== 'kubelet' && program !== 'containerd') return false
  const pods = stage.pods.values().filter((pod) => pod.node === node)
  return acts.some(
    (act) =>
      blamed.has(act.seq) &&
      act.what.kind === 'fault' &&
      pods.some(({ namespace, name }) => act.about.has(`${namespace}/${name}`)),
  )
}

/** Requests may be answered by chance for this long before a repair. */
const BY_CHANCE_MICROS = 2_000_000
/** A command that comes later than this after the last loss has not ended the losses. */
const TAKES_EFFECT_MICROS = 1_000_000
/** A request that was sent before a repair is given up at most this long after it. */
const GIVEN_UP_MICROS = 2_500_000

/** The repair of a cause, if the losses ended with it and before any new rules, or if only a kube-proxy had to catch up after it. */
function directRepair(story: Story, { causes, loss }: Ending): Act | undefined {
  const repairFor = (cause: Told): Act | undefined => {
    const fault = story.acts.find(({ seq }) => seq === cause.act)
    const mender = menderOf(story, fault)
    return mender === fault ? undefined : mender
  }
  const last = causes.at(-1)
  if (last?.key.endsWith(LATE_RULES) === true) return repairFor(last)
  return causes
    .flatMap((cause) => repairFor(cause) ?? [])
    .findLast(({ at }) => at >= loss.at - GIVEN_UP_MICROS && (loss.mendedBy === null || at <= loss.mendedAt))
}

/** True if the cluster had taken the machine off the list before this repair, and other Pods were left. */
function wasLeftOut(service: string, repair: Act, story: Story): boolean {
  const list = story.told.findLast(({ key, at }) => key === endpointsKey(service) && at < repair.at)
  const fault = story.acts.find(({ seq }) => seq === list?.act)
  return fault !== undefined && silences(fault) && menderOf(story, fault) === repair && list?.tone === 'plain'
}
