// The narrator's fold. An event starts or changes an act, or the patterns turn it into sentences. Each sentence goes on the card
// of the act that caused it.

import { parseRegistryKey } from '../../projections/facts.ts'
import type { CauseLookup } from '../../projections/lookup.ts'
import { newestWrites } from '../../projections/newest-writes.ts'
import { foldStage } from '../../projections/stage.ts'
import { Table } from '../../projections/tables.ts'
import { visitsView } from '../../projections/visits.ts'
import { isAddedNode } from '../../sim/api/added-node.ts'
import type { DockerRequestMessage } from '../../sim/api/docker-engine.ts'
import { isRequest } from '../../sim/api/messages.ts'
import type { Delivery } from '../../sim/kernel/process.ts'
import type { TraceEvent } from '../../sim/kernel/trace.ts'
import { isMessage } from '../../sim/kernel/trace.ts'
import type { Branch } from '../history/branch.ts'
import { beginCommand, beginNode, noteDocker, noteFault, noteOutput, noteRequest } from './acts/index.ts'
import { concerned, isBystander, isLasting, menderOf, originOf, wishFor } from './credit.ts'
import { noteFate } from './fates.ts'
import { commandBehind, noteGap } from './gaps.ts'
import { SETTLED_MICROS } from './lines.ts'
import { noteVisit } from './losses.ts'
import { noteHealed, noteWaiting, noteWrite, requestOf } from './obstacles.ts'
import { tellingsOf } from './patterns/index.ts'
import { noteStandstill, reviverOf } from './revival.ts'
import { noteRules } from './rules.ts'
import { timeOf } from './scene.ts'
import { noteSize } from './sizes.ts'
import type { Act, Items, Story, Telling, Told, Waiting } from './story.ts'
import { noteBirth } from './unborn.ts'

/** The story after the first `length` events, without any sentences. */
export const storyAt = (branch: Branch, length: number): Story => ({
  stage: branch.stage.at(length),
  objects: branch.folds.objects.at(length),
  visits: branch.folds.visits.at(length),
  acts: [],
  told: [],
  born: Table.of<number>(),
  cuts: new Map(),
  turns: new Map(),
  standstill: null,
  obstacles: [],
  gaps: new Map(),
  fates: Table.of<number>(),
  sizes: new Map(),
  losses: new Map(),
  rules: new Map(),
  arrivals: new Map(),
})

export function foldStory(before: Story, event: TraceEvent, events: CauseLookup): Story {
  const seen = see(before, event)
  // The other members of etcd report the same write later.
  if (event.type === 'storage' && seen.objects === before.objects) return seen
  const story = keepUp(seen, event, events)
  const tellings = tellingsOf(event, { before, story, events })
  return tellings.reduce((now, telling) => tell(now, event, telling, events), story)
}

/** Folds the cluster first, so that patterns see the state after the event. */
function see(story: Story, event: TraceEvent): Story {
  const stage = foldStage(story.stage, event)
  const objects = newestWrites.fold(story.objects, event)
  const visits = visitsView.fold(story.visits, event)
  const isSame = stage === story.stage && objects === story.objects && visits === story.visits
  return isSame ? story : { ...story, stage, objects, visits }
}

/** Updates everything in the story except its sentences. */
function keepUp(story: Story, event: TraceEvent, events: CauseLookup): Story {
  if (isRequest(event)) return event.from === 'kubectl' ? noteRequest(story, event, events) : story
  if (isMessage(event)) {
    if (event.type === 'docker') return noteDocker(story, event as Delivery<DockerRequestMessage>, events)
    return event.type === 'raft' ? noteArrival(story, event) : story
  }
  switch (event.type) {
    case 'command':
      return isAddedNode(event.command) ? beginNode(story, event, event.command) : beginCommand(story, event)
    case 'fault': {
      const injected = story.acts.find(({ what }) => what.kind === 'fault' && what.id === event.id)
      const noted = noteFault(story, event)
      return event.step === 'healed' ? noteHealed(noted, injected?.seq, event.seq) : noted
    }
    case 'host':
      return event.step === 'down'
        ? { ...story, cuts: new Map(story.cuts).set(event.target, event.seq) }
        : story
    case 'process':
      return noteStandstill(story, event.seq)
    case 'network':
      return noteRules(story, event, events)
    case 'output':
      return noteOutput(story, event)
    case 'packet':
      return noteVisit(story, event, events)
    case 'storage':
      return WRITE_NOTES.reduce((now, note) => note(now, event, events), story)
    default:
      return story
  }
}

const WRITE_NOTES: readonly (typeof noteWrite)[] = [noteBirth, noteSize, noteGap, noteFate, noteWrite]

/** The arrivals are needed only while messages can overtake each other. */
function noteArrival(story: Story, { from, to, deliveredAt }: Delivery): Story {
  const { acts, arrivals } = story
  if (
    !acts.some(
      ({ what, endedAt }) => what.kind === 'fault' && what.fault === 'message-reordering' && endedAt === null,
    )
  )
    return story
  const pair = `${from}~${to}`
  if ((arrivals.get(pair) ?? 0) >= deliveredAt) return story
  return { ...story, arrivals: new Map(arrivals).set(pair, deliveredAt) }
}

function tell(story: Story, event: TraceEvent, telling: Telling, events: CauseLookup): Story {
  const { root, act: cause } = originOf(story, event.seq, events)
  const first = actFor(story, cause, telling, events)
  const explaining = explainingFaults(story, telling)
  const isElsewhere = first !== undefined && explaining.length > 0 && isBystander(first, telling)
  const origin = isElsewhere ? undefined : first
  const due = actOf(story, origin ?? explaining.at(-1), telling, timeOf(event))
  const act =
    due !== undefined && telling.tone !== 'trouble' && telling.loss === undefined
      ? reviverOf(story, due)
      : due
  if (act === undefined) {
    const begun = beginHappening(story, event, telling)
    return begun === story ? story : tell(begun, event, telling, events)
  }
  if (isBackground(telling, act)) return story
  const waited = due === undefined || due === act ? [] : [due]
  const concerned = new Set([...tellersOf(story, act, telling), ...explaining, ...waited])
  // Some cards only close their own story with the sentence: that of another fault, of a repair that had to wait for the cluster,
  // and of an earlier command that didn't ask for this.
  const wish = telling.fulfils === undefined ? undefined : wishFor(story, telling.fulfils)
  const isCopy = (one: Act): boolean =>
    one.what.kind === 'command'
      ? one.seq < act.seq && one !== wish
      : one !== act &&
        (waited.includes(one) || (isLasting(one) && isLasting(act) && !explaining.includes(one)))
  const told = [...concerned].flatMap(
    (one) => toldOn(story, one, event, isCopy(one) ? { ...telling, isNoResult: true } : telling) ?? [],
  )
  const waits = telling.waits ?? waitingFor(event, telling, explaining)
  const known = waits === undefined ? story : noteWaiting(story, waits)
  if (told.length === 0) return known
  const isTurned = origin === undefined && telling.card === undefined && telling.aside !== true
  const turn =
    isElsewhere || telling.takesOver === true ? requestOf(event, events) : turnOf(act, event, root, events)
  return {
    ...known,
    told: [...withoutItems(story.told, told), ...told],
    acts: due === origin ? withMade(story.acts, act, event) : story.acts,
    turns: isTurned || telling.takesOver === true ? new Map(story.turns).set(turn, act.seq) : story.turns,
  }
}

/**
 * After the repair of a fault, all news but trouble belongs to the repair. Trouble in a Pod does not belong to the repair that let it
 * show.
 */
function actFor(
  story: Story,
  cause: Act | undefined,
  telling: Telling,
  events: CauseLookup,
): Act | undefined {
  if (telling.tone === 'good') return menderOf(story, cause)
  const isShown = telling.ofPod === true && cause?.what.kind === 'heal'
  const own = telling.tone === 'trouble' ? cause : menderOf(story, cause)
  return (isShown ? commandBehind(story, telling.about[0] ?? '', events) : undefined) ?? own
}

/** An event without an act gets its own card if it is important enough. */
function beginHappening(story: Story, event: TraceEvent, { happened, about }: Telling): Story {
  if (happened === undefined || about.some(isSystem)) return story
  const { of } = happened
  const what = { kind: 'happening', of } as const
  const act: Act = {
    seq: event.seq,
    at: timeOf(event),
    what,
    about: new Set([of]),
    endedAt: null,
    refused: false,
  }
  return { ...story, acts: [...story.acts, act] }
}

/** Prepared commands of a scenario have many consequences. Only those of the event itself belong to its happening. */
function turnOf({ what }: Act, event: TraceEvent, root: number, events: CauseLookup): number {
  const isPrepared = what.kind === 'happening' && events.find(root)?.type === 'command'
  return isPrepared ? requestOf(event, events) : root
}

/** Objects that an act made or removed belong to that act from now on. */
function withMade(acts: Story['acts'], act: Act, event: TraceEvent): Story['acts'] {
  if (isMessage(event) || event.type !== 'storage' || (event.op === 'put' && event.previous != null))
    return acts
  const { object } = parseRegistryKey(event.key)
  return acts.map((one) => (one === act ? { ...one, about: new Set(one.about).add(object) } : one))
}

const SYSTEM = 'kube-system'

/** Events of the cluster's own Pods matter only to a user who has acted on them. */
const isSystem = (name: string): boolean => name.startsWith(`${SYSTEM}/`)
const isBackground = ({ about }: Telling, { what }: Act): boolean =>
  about.some(isSystem) && !(what.kind === 'command' && what.line.includes(SYSTEM))

function actOf(story: Story, origin: Act | undefined, telling: Telling, now: number): Act | undefined {
  const { card, bySubject, about, happened } = telling
  if (card != null) return story.acts.find(({ seq }) => seq === card)
  const own =
    bySubject === true ? story.acts.findLast((act) => about.some((name) => act.about.has(name))) : undefined
  const due = card === null ? undefined : (own ?? origin ?? concerned(story, telling, now))
  if (due !== undefined || happened === undefined) return due
  return story.acts.find(({ what }) => what.kind === 'happening' && what.of === happened.of)
}

/**
 * The cards for a sentence: that of its act, one with earlier trouble that may be over now, and that of the command that asked for
 * the result.
 */
function tellersOf(story: Story, act: Act, { key, fulfils, tone, isSetback }: Telling): readonly Act[] {
  const last = story.told.findLast((one) => one.key === key)
  const isOpen =
    (last?.awaits === true && isSetback !== true) ||
    (last?.tone === 'trouble' && !last.spare && tone !== 'trouble')
  const cards = story.told.flatMap((one) => (one.key === key && one.seq === last?.seq ? [one.act] : []))
  // A repair doesn't wait for what another repair brings about, nor for the Pods of any other act.
  const isRival = (one: Act): boolean =>
    one !== act && one.what.kind === 'heal' && (act.what.kind === 'heal' || last?.awaits === true)
  const open = isOpen ? story.acts.filter((one) => cards.includes(one.seq) && !isRival(one)) : []
  const wish = fulfils === undefined ? undefined : wishFor(story, fulfils)
  // A command can't cause a result that a later command asked for.
  if (wish !== undefined && act.seq < wish.seq) return [wish]
  const own = story.told.findLast((one) => one.act === wish?.seq && one.key === key)
  return wish !== undefined && tone === 'good' && own?.tone !== 'good' ? [act, ...open, wish] : [act, ...open]
}

/** Lasting faults that explain the sentence. */
const explainingFaults = ({ acts }: Story, { explainedBy = [], about }: Telling): readonly Act[] =>
  acts.filter(
    (act) =>
      act.what.kind === 'fault' &&
      isLasting(act) &&
      explainedBy.includes(act.what.fault) &&
      !isOfProxy(act) &&
      about.some((name) => act.about.has(name)),
  )

/** A fault of a program is about its node, too. But a node reports and runs its Pods without kube-proxy. */
const isOfProxy = ({ what }: Act): boolean => what.kind === 'fault' && what.target.endsWith('/kube-proxy')

/** The Pod, if a fault keeps it waiting. */
function waitingFor(event: TraceEvent, { about }: Telling, [fault]: readonly Act[]): Waiting | undefined {
  if (event.type !== 'storage' || fault === undefined) return undefined
  return { object: `pods/${about[0]}`, obstacle: fault.seq }
}

const NO_ITEMS: Items = {}

/** Only the newest sentence about a thing needs its items. Otherwise hundreds of Pods would be kept hundreds of times. */
const withoutItems = (earlier: readonly Told[], news: readonly Told[]): readonly Told[] =>
  earlier.map((one) =>
    one.items !== NO_ITEMS && news.some(({ act, key }) => act === one.act && key === one.key)
      ? { ...one, items: NO_ITEMS }
      : one,
  )

function toldOn({ told }: Story, act: Act, event: TraceEvent, telling: Telling): Told | undefined {
  const earlier = told.findLast((one) => one.act === act.seq && one.key === telling.key)
  if (earlier !== undefined && telling.once === true) return undefined
  const items = telling.items === undefined ? NO_ITEMS : { ...earlier?.items, ...telling.items }
  const now = timeOf(event)
  const since = telling.items === undefined ? now : (earlier?.since ?? now)
  const text = telling.say(items, now - since >= SETTLED_MICROS)
  const headline = act.what.kind === 'happening' ? (telling.happened?.say ?? null) : null
  // Repeated events are told only if their text or items changed.
  const isNews =
    headline !== null ||
    earlier?.text.en !== text.en ||
    Object.entries(telling.items ?? NO_ITEMS).some(([name, word]) => earlier?.items[name] !== word)
  if (!isNews) return undefined
  return {
    act: act.seq,
    key: telling.key,
    at: telling.at ?? now,
    seq: event.seq,
    headline,
    text,
    was: telling.ailment?.was(items) ?? telling.was ?? null,
    wasShort: telling.wasShort ?? null,
    lastsWhile: telling.ailment?.has ?? null,
    until: telling.until ?? null,
    ends: telling.ends ?? null,
    awaits: telling.awaits === true,
    short: telling.short ?? null,
    why: telling.why ?? null,
    remedy: telling.remedy ?? null,
    mends: telling.mends ?? null,
    tone: telling.tone ?? 'plain',
    spare: telling.spare === true,
    grows: telling.grows === true || telling.items !== undefined || telling.repeats === true,
    repeats: telling.repeats === true,
    isNoResult: telling.isNoResult === true,
    loss: telling.loss ?? null,
    items,
    since,
    from: telling.from ?? null,
  }
}
