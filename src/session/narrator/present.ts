// Turns a story into the cards for one moment: the lines of the past, and those of the future.

import type { Picture } from '../../projections/picture.ts'
import type { PodView } from '../../projections/stage-view.ts'
import type { Text } from '../../protocol/text.ts'
import type { Narration, NarrationCard, NarrationLine } from '../../protocol/views.ts'
import { isPartlyDone } from '../catalogue/log/refusals.ts'
import { faultDeed } from '../fault-words.ts'
import { makesAnew } from './acts/commands.ts'
import { headlineOf, slipHeadline } from './acts/index.ts'
import { wishFor } from './credit.ts'
import type { Line } from './lines.ts'
import { linesOf, SETTLED_MICROS } from './lines.ts'
import type { PartInLoss } from './narration-view.ts'
import { OUTLASTING_MICROS } from './patterns/answered-again.ts'
import { FOR_GOOD } from './patterns/pod-evictions.ts'
import { WAITS } from './patterns/pod-trouble.ts'
import { resultsByEvent, secondActOf } from './second-act.ts'
import type { Act, Story, Told } from './story.ts'
import { withoutNewNames } from './unborn.ts'

const MOST_AHEAD = 7
/** A forecast counts what joins its line within this time. Later Pods would make its number wrong for its moment. */
const GROWS_MICROS = 30_000_000

interface Moment {
  readonly cursor: number
  /** etcd has no majority. */
  readonly isStuck: boolean
  readonly acts: readonly Act[]
  readonly pods: readonly PodView[]
  readonly byEvent: ReadonlyMap<number, readonly Told[]>
  /** The sentences up to the cursor, from all cards. */
  readonly said: readonly Told[]
  /** The sentences after the cursor that count as results of their acts. */
  readonly results: readonly Told[]
  /** The Pods that don't exist yet. */
  readonly unborn: readonly string[]
}

/**
 * @param until the end of the known future
 * @param stage the cluster at the cursor
 */
export function narrationAt(
  { acts, told: all, born }: Story,
  cursor: number,
  until: number,
  stage: Picture,
): Pick<Narration, 'cards' | 'happenings'> {
  const told = all.filter(({ at }) => at <= until)
  const done = acts.filter(({ at }) => at <= cursor)
  const said = told.filter(({ at }) => at <= cursor)
  const majority = said.findLast(({ key }) => key === 'majority')
  const unborn = born.entries().flatMap(([name, at]) => (at > cursor ? [name] : []))
  const results = told.filter(({ at, isNoResult }) => at > cursor && !isNoResult)
  const byEvent = resultsByEvent(told)
  const isStuck = majority?.tone === 'trouble'
  const moment: Moment = { cursor, isStuck, acts, pods: stage.pods.values(), byEvent, said, results, unborn }
  const newest = done.findLast(({ what }) => what.kind !== 'happening')
  const cards = done.flatMap((known) => {
    const isRemade = known.what.kind === 'command' && makesAnew(known.what.written)
    const own = told.filter((one) => one.act === known.seq && !(isRemade && one.key === FOR_GOOD.key))
    const act = failsLater(known, own, cursor) ? { ...known, refused: false } : known
    const headline = own.some(isSlip) ? headlineOfSlip(act, act === newest) : headlineOf(act)
    if (headline === null || isSentAnew(act, done)) return []
    return [
      cardOf(
        act,
        headline,
        own.some(({ spare }) => !spare) ? own.filter(({ spare }) => !spare) : own,
        moment,
      ),
    ]
  })
  const happenings = done.flatMap((act) => happeningOf(act, told, moment) ?? [])
  return { cards, happenings: happenings.sort((a, b) => a.at - b.at) }
}

/** One button stops the visitors and sends new ones. Only the second half gets a card. */
const isSentAnew = ({ what: stop, at }: Act, acts: readonly Act[]): boolean =>
  stop.kind === 'visits' &&
  stop.stop &&
  acts.some(
    ({ what, at: then }) =>
      what.kind === 'visits' && what.service === stop.service && then > at && then < at + SETTLED_MICROS,
  )

/** True for a command that is still running. Its headline must not tell of a failure that is yet to come. */
const failsLater = ({ seq, at }: Act, own: readonly Told[], cursor: number): boolean =>
  own.some((one) => one.key === `refused/${seq}` && one.at > Math.max(cursor, at + SETTLED_MICROS))

/** The card has the name and the time of the latest event. */
function happeningOf(act: Act, told: readonly Told[], moment: Moment): NarrationCard | undefined {
  if (act.what.kind !== 'happening') return undefined
  const own = told.filter((one) => one.act === act.seq)
  const last = own.findLast(({ headline, at }) => headline !== null && at <= moment.cursor)
  if (last?.headline == null) return undefined
  // Repairs are hidden here, because finding them may be the task of a challenge.
  return cardOf(
    { ...act, at: last.at },
    last.headline,
    own.map((one) => ({ ...one, remedy: null })),
    moment,
  )
}

const isSlip = ({ tone }: Told): boolean => tone === 'hint'

/** The hint about a mistake disappears with the next command. Effects on the cluster stay. */
function headlineOfSlip(act: Act, isNewest: boolean): NarrationCard['act'] | null {
  const { what, refused } = act
  if (what.kind !== 'command') return headlineOf(act)
  if (what.written.length > 0 && (!refused || isPartlyDone(what.stdout))) return headlineOf(act)
  return isNewest ? slipHeadline(what.line, refused) : null
}

/** The end of the fault by the user. Later recovery is told on the card, but it is a result of the repair. */
const mendedAt = ({ endedAt }: Act, acts: readonly Act[]): number =>
  acts.find(({ what, at }) => what.kind === 'heal' && at === endedAt)?.at ?? Number.POSITIVE_INFINITY

function cardOf(
  act: Act,
  headline: NarrationCard['act'],
  told: readonly Told[],
  { cursor, isStuck, acts, pods, byEvent, said, results, unborn }: Moment,
): NarrationCard {
  const all = linesOf(told)
  const mended = mendedAt(act, acts)
  // Losses that outlast the repair have another reason by now.
  const isMended = ({ loss, at, tone }: Told): boolean =>
    loss !== null && tone === 'trouble' && at < mended && mended + OUTLASTING_MICROS <= cursor
  const past = all
    .flatMap((line) => soFar(line, cursor) ?? [])
    .map((one) => (isMended(one) ? asItWas(one) : asItIs(one, said, pods, cursor)))
  const afterOf = (one: Told): Act | undefined => secondActOf(one, act, byEvent.get(one.seq) ?? [], acts)
  const lines = past
    .filter((one) => !one.repeats || past.findLast(({ key }) => key === one.key) === one)
    .map((one) => ({
      ...one,
      remedy: isChangedSince(one, act, acts, cursor) ? null : one.remedy,
      after: afterOf(one),
    }))
  const fault = act.what.kind === 'fault' && (act.endedAt === null || act.endedAt > cursor) ? act.what : null
  const heal = fault === null ? undefined : faultDeed(fault).heal
  // "5 of 5 ready" would sum a fault up as if it had helped.
  const isRecovery = ({ key, tone }: Told): boolean =>
    act.what.kind === 'fault' && tone === 'good' && key.startsWith('ready/')
  // One program of a machine that has its power back is too little to sum that up.
  const isDetail = ({ key, tone }: Told): boolean =>
    act.what.kind === 'heal' && tone === 'good' && key.startsWith(`works/${act.what.target}/`)
  // A command has asked for its results, even if they needed a repair. But if it needed another command, or if the act is a fault,
  // the good news belongs to the later act.
  const isOwed = ({ after, tone, key }: (typeof lines)[number]): boolean =>
    after !== undefined &&
    tone !== 'trouble' &&
    (act.what.kind !== 'command' || after.what.kind === 'command' || key.startsWith('port/'))
  const named = lines.filter(
    (one) =>
      one.result !== null &&
      !one.isNoResult &&
      one.at < mended &&
      ![isRecovery, isDetail].some((is) => is(one)) &&
      !isOwed(one),
  )
  // Looking back, lost requests matter more than the states in between. The graph names the same acts.
  const isOver = act.what.kind === 'heal' || mended <= cursor
  const main =
    named.findLast(({ key, tone }) => key === 'majority' && tone !== 'plain') ??
    named.findLast(({ loss }) => isOver && loss?.part === 'caused')
  const outcome = (main ?? named.findLast(({ tone }) => tone !== 'plain') ?? named.at(-1))?.result ?? null
  // A future sentence needs no name if the card already has the same result.
  const lineAhead = (one: Told): NarrationLine =>
    lineOf({
      ...one,
      text: withoutNewNames(one.text, unborn),
      short: one.short?.en === outcome?.en ? null : one.short,
      after: afterOf(one),
    })
  // The page names an older act as the cause of its forecasts, so only the newest act may announce a recovery that it didn't cause.
  const isNewest = !acts.some(
    ({ seq, at, what }) => seq > act.seq && at <= cursor && what.kind !== 'happening',
  )
  const isAhead = (one: Told): boolean =>
    one.at > cursor && (isNewest || !one.isNoResult) && !isOwedElsewhere(one, results, acts)
  const ahead = all.flatMap((line) =>
    isAhead(line[0]) ? (soFar(line, line[0].at + GROWS_MICROS) ?? []) : [],
  )
  const isNext = (one: Told): boolean => !one.repeats || ahead.find(({ key }) => key === one.key) === one
  return {
    id: act.seq,
    act: headline,
    at: act.at,
    own: true,
    outcome,
    refused: act.refused,
    losses: partInLosses(act, past),
    lines: lines.map(lineOf),
    ...(lines.some(({ key, isCured }) => key.startsWith(WAITS) && !isCured) ? { hasStuckPods: true } : {}),
    goesOn: all.some((line) => {
      const now = soFar(line, cursor)
      return now !== undefined && now.text.en !== latestOf(line).text.en
    }),
    next: ahead.filter(isNext).slice(0, MOST_AHEAD).map(lineAhead),
    heal:
      fault === null || heal === undefined
        ? null
        : { id: fault.id, text: heal.do, use: helpOf(act, lines, isStuck) },
  }
}

/** True if a later command has changed what the line's repair would change. Its Pods may remain, if the controllers don't run. */
const isChangedSince = ({ mends, since }: Told, own: Act, acts: readonly Act[], cursor: number): boolean =>
  mends !== null &&
  wishFor({ acts: acts.filter(({ seq, at }) => seq > own.seq && at > since && at <= cursor) }, mends) !==
    undefined

/** Visitors who come too early are told on their own card, but sending them breaks nothing. */
function partInLosses({ what }: Act, lines: readonly Told[]): NarrationCard['losses'] {
  const own = lines.flatMap(({ loss, isNoResult }) => (loss === null || isNoResult ? [] : [loss]))
  const last = (wanted: PartInLoss['part']) => own.findLast(({ part }) => part === wanted)
  return (what.kind === 'visits' ? undefined : (last('caused') ?? last('prolonged'))) ?? last('ended') ?? null
}

/** Only the card of a repair announces its result. On the card of the damage it would read as a consequence of that. */
function isOwedElsewhere(one: Told, results: readonly Told[], acts: readonly Act[]): boolean {
  const kindOf = ({ act }: Told) => acts.find(({ seq }) => seq === act)?.what.kind
  const isMended = one.tone === 'good' && kindOf(one) === 'fault'
  return results.some(
    (other) =>
      other.key === one.key &&
      other.seq === one.seq &&
      (one.isNoResult || (isMended && kindOf(other) === 'heal')),
  )
}

/** The last sentence of a line, with the time and the event of the first. */
const latestOf = (line: Line): Joined => {
  const [{ at, seq }] = line
  const last = line.at(-1) ?? line[0]
  return { ...last, at, seq, ...(last.at - at >= SETTLED_MICROS ? { isGradual: true } : {}) }
}

type Joined = Told & Pick<NarrationLine, 'isGradual'>

/** The line at this moment. Undefined: it hasn't begun. */
function soFar([first, ...more]: Line, cursor: number): Joined | undefined {
  return first.at > cursor ? undefined : latestOf([first, ...more.filter(({ at }) => at <= cursor)])
}

interface Shown extends Joined {
  /** Its name, while it counts as a result of the act. */
  readonly result: Text | null
  /** No Pod has this trouble any more. */
  readonly isCured?: true
}

const asItWas = (one: Told): Shown => ({
  ...one,
  text: one.was ?? one.text,
  remedy: null,
  result: one.wasShort,
})

/** Tells a state that has ended in the past. */
function asItIs(one: Told, said: readonly Told[], pods: readonly PodView[], now: number): Shown {
  const { was, until, key, seq, text, lastsWhile } = one
  if (lastsWhile !== null)
    return pods.some((pod) => lastsWhile(pod, now))
      ? { ...one, result: one.short }
      : { ...asItWas(one), isCured: true }
  if (was === null) return { ...one, result: one.short }
  // The same trouble may be back, because of other acts. One that waits for good news lasts while its numbers change.
  const isOver = said.some(
    (other) =>
      other.seq > seq &&
      (other.key === key
        ? other.text.en !== text.en && !(until !== null && other.tone === one.tone)
        : other.ends?.test(key) === true || (other.tone === 'good' && until?.test(other.key) === true)),
  )
  return isOver ? asItWas(one) : { ...one, result: one.short }
}

/** Restoring etcd's majority comes first, because everything else depends on it. Faults without damage can wait. */
function helpOf({ about }: Act, lines: readonly Told[], isStuck: boolean): 0 | 1 | 2 {
  if (isStuck && about.has('etcd')) return 2
  if (lines.findLast(({ tone }) => tone !== 'plain')?.tone !== 'trouble') return 0
  return about.has('kube-apiserver') ? 2 : 1
}

function lineOf(one: Joined & Pick<Shown, 'isCured'> & { readonly after: Act | undefined }): NarrationLine {
  const { key, at, seq, from, text, short, why, remedy, tone, isNoResult, isCured, isGradual, after } = one
  const deed = after === undefined ? null : headlineOf(after)
  return {
    key,
    at,
    seq: from ?? seq,
    text,
    short,
    why,
    remedy,
    tone: isCured ? 'plain' : tone,
    ...(isNoResult ? { isNoResult } : {}),
    ...(isGradual ? { isGradual } : {}),
    ...(after === undefined || deed === null ? {} : { after: { act: deed, at: after.at } }),
  }
}

/** The card of a lesson's act. It has no suggestions beside plain sentences, because the lesson decides about the next step. */
export const asScripted = (card: NarrationCard): NarrationCard => ({
  ...card,
  own: false,
  lines: card.lines.map((line) => (line.tone === 'plain' ? { ...line, remedy: null } : line)),
})
