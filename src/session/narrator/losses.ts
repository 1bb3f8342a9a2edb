// The time in which visitors of a Service are lost. It is over when all of them have been answered for a while.
import type { CauseLookup } from '../../projections/lookup.ts'
import type { RecordedEvent } from '../../sim/kernel/trace.ts'
import { isMessage } from '../../sim/kernel/trace.ts'
import type { Visit } from '../../sim/net/traffic.ts'
import type { SendRequestsMessage } from '../../sim/net/visitors.ts'
import { isLasting } from './credit.ts'
import { actBehindRulesAfter } from './rules.ts'
import { readyBehind } from './scene.ts'
import type { Act, Loss, Story } from './story.ts'

type PacketEvent = RecordedEvent & { readonly type: 'packet' }

export function noteVisit(story: Story, event: PacketEvent, events: CauseLookup): Story {
  const { kind, stream, visit } = event.packet as Visit
  if (event.step === 'routed' || stream === 0) return story
  if (kind === 'answered' && story.losses.size === 0) return story
  const service = visitedBy(stream, story, events)
  const last = story.losses.get(service)
  if (service === '' || (kind === 'answered' && last === undefined)) return story
  const { at } = event
  const visited = story.visits.services[service]
  const wholeAt = visited?.share === 100 ? at : null
  const now: Loss =
    kind === 'answered' && last !== undefined
      ? { ...last, answered: last.answered + 1, wholeAt: last.wholeAt ?? wholeAt }
      : {
          since: last?.since ?? at,
          isFirst: last?.isFirst ?? !visited?.whole.columns.some(({ ok }) => ok > 0),
          at,
          answered: 0,
          wholeAt,
          mendedAt: at,
          mendedBy: actBehindRulesAfter(story, service, visit),
        }
  const losses = new Map(story.losses).set(service, now)
  if ((isOver(now, at) && isNoLuck(now, service, story)) || isOvertaken(now, story)) losses.delete(service)
  return { ...story, losses }
}

const ENOUGH_ANSWERED = 20
const QUIET_MICROS = 3_000_000

const isOver = ({ at, answered }: Loss, now: number): boolean =>
  answered >= ENOUGH_ANSWERED && now - at >= QUIET_MICROS

/**
 * True if the user breaks or repairs something after new rules have brought the percentage back to 100. He has seen the recovery,
 * so new losses must not undo it.
 */
const isOvertaken = ({ wholeAt, mendedBy, answered }: Loss, { acts }: Story): boolean =>
  wholeAt !== null &&
  mendedBy !== null &&
  answered >= ENOUGH_ANSWERED / 2 &&
  acts.some(({ at, what }) => at > wholeAt && (what.kind === 'fault' || what.kind === 'heal'))

/**
 * The answers in a row that prove a recovery, for each Pod of the list. Luck gives as many once in 160,000 times. After new rules,
 * half as many are enough.
 */
const ANSWERED_PER_POD = 12
const MOST_ANSWERED = 600

/** One machine with old rules may lose only a small share, so luck lasts longer. */
const ANSWERED_DESPITE_OLD_RULES = 150

/** The fault that stops a kube-proxy, if it lasts, and its old rules are blamed for the present losses of the Service. */
export function faultBehindOldRules(
  { acts, told }: Pick<Story, 'acts' | 'told'>,
  service: string,
): Act | undefined {
  const last = told.findLast(({ key }) => `${key}/`.startsWith(`visits/${service}/`))
  if (last?.tone !== 'trouble') return undefined
  const blamed = told.findLast(
    ({ key, loss }) =>
      key.startsWith(`visits/${service}/`) && key.includes('/old-rules') && loss?.since === last.loss?.since,
  )
  return acts.find((act) => act.seq === blamed?.act && isLasting(act))
}

function isNoLuck({ answered, mendedBy }: Loss, service: string, story: Story): boolean {
  if (answered < ANSWERED_DESPITE_OLD_RULES && faultBehindOldRules(story, service) !== undefined) return false
  const [namespace = '', name = ''] = service.split('/')
  const each = mendedBy === null ? ANSWERED_PER_POD : ANSWERED_PER_POD / 2
  return answered >= Math.min(MOST_ANSWERED, each * readyBehind(story, { namespace, name }).length)
}

/** The Service of a stream of visitors. Visitors that a scenario sent before the first act have no act. */
export function visitedBy(stream: number, { acts }: Story, events: CauseLookup): string {
  const act = acts.find(({ seq }) => seq === stream)?.what
  if (act?.kind === 'visits') return act.service
  const begun = events.find(stream)
  if (begun === undefined || isMessage(begun) || begun.type !== 'command') return ''
  return (begun.command as Partial<SendRequestsMessage>).service ?? ''
}
