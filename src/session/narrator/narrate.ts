// The narrator's answer at the cursor: the acts so far, their consequences, and the future without further acts. Each call
// simulates a piece of the future, so no call takes long.
import type { Picture } from '../../projections/picture.ts'
import { isOnlyHint } from '../../protocol/only-hint.ts'
import type { Narration, NarrationCard, Suggestion } from '../../protocol/views.ts'
import type { Branch } from '../history/branch.ts'
import type { Timeline } from '../history/fold-timeline.ts'
import { FoldTimeline } from '../history/fold-timeline.ts'
import type { Recording } from '../history/recording.ts'
import type { Session } from '../session.ts'
import { foldStory, storyAt } from './fold.ts'
import { Foresight } from './foresight.ts'
import type { Outage } from './outages.ts'
import { outagesIn, outageText } from './outages.ts'
import { firstRulesKey } from './patterns/first-rules.ts'
import { standstillOf } from './patterns/standstill.ts'
import { asScripted, narrationAt } from './present.ts'
import type { Story } from './story.ts'
import { candidatesIn, visitedAfter } from './suggestions/candidates.ts'
import type { Start } from './suggestions/judge.ts'
import { Judge, MOST_SUGGESTED } from './suggestions/judge.ts'
import { mendingVisits } from './suggestions/mending.ts'
import { Offers } from './suggestions/offers.ts'

/** The narrator tells this much of the future: a bit more than the 10 minutes after which a rollout counts as failed. */
const AHEAD_MICROS = 620_000_000
const SPARE_MICROS = 20_000_000
/** The clock runs between two calls. The next piece of the future makes up for that. */
const CAUGHT_UP_MICROS = 5_000_000

interface Told {
  readonly recording: Recording
  /** The number of events before the first act, which the narrator skips. */
  readonly offset: number
  readonly timeline: Timeline<Story>
}

interface Future {
  readonly branch: Branch
  /** The number of commands on the branch at that time. */
  readonly commands: number
  /** The branch on which the future begins. */
  readonly base: Branch
  readonly length: number
  readonly foresight: Foresight
  readonly offers: Offers
  judge: Judge
  /** The state of the components when the judge started. Its results are valid only for that state. */
  health: string
}

// cache: the last story of each session, and its future.
const histories = new WeakMap<Session, Told>()
const futures = new WeakMap<Session, Future>()
const firsts = new WeakMap<Branch, { readonly done: number; readonly things: Narration['suggestions'] }>()

export function narrate(session: Session): Narration {
  const { branch, cursor } = session
  const done = branch.commands.filter(({ at }) => at <= cursor).length
  if (firstAct(session) >= done || !branch.world.scale.isLogged)
    return {
      cards: [],
      happenings: [],
      standstill: null,
      outages: [],
      complete: true,
      suggestions: firstThings(session, done),
      judged: true,
    }
  const known = futures.get(session)
  const future = futureOf(session, done)
  const { foresight } = future
  const wanted = cursor + AHEAD_MICROS
  const isComplete = foresight.until >= wanted
  // The first call only creates the future. Later calls simulate more than necessary, which leaves time for trials.
  if (!isComplete && future === known) foresight.advance(wanted + SPARE_MICROS)
  const stage = branch.stage.at(session.length)
  const { cards, happenings } = narrationAt(foresight.story, cursor, wanted, stage)
  // Suggestions wait until no more consequences are coming.
  const isQuiet = isComplete && cards.at(-1)?.next.length === 0
  const outages = outagesAt(session, foresight.story)
  // Somebody who has only looked around is still at the beginning.
  const { suggestions, judged } =
    cards.length === 0
      ? { suggestions: firstThings(session, done), judged: true }
      : suggestionsFor(session, future, outages, isQuiet)
  const scripted = new Set(branch.commands.flatMap((one) => (one.scripted ? [one.at] : [])))
  const standstill = standstillOf(stage)
  const shown = (card: NarrationCard): NarrationCard =>
    scripted.has(card.at)
      ? asScripted(card)
      : card === cards.at(-1)
        ? future.offers.working(card, () => startOf(session, future), standstill !== null)
        : card
  return {
    // Lessons make some mistakes on purpose, so they get no hints.
    cards: cards.filter((card) => !scripted.has(card.at) || !isOnlyHint(card)).map(shown),
    happenings,
    standstill,
    outages: outages.map(outageText),
    complete: foresight.until >= wanted,
    suggestions,
    judged: isQuiet ? judged : isComplete,
  }
}

/** Suggestions for a cluster before the first act, in which nothing is broken yet. */
function firstThings(session: Session, done: number): Narration['suggestions'] {
  const { branch, length } = session
  const known = firsts.get(branch)
  if (known?.done === done) return known.things
  const things = candidatesIn(branch.stage.at(length), visitedAt(session)).slice(0, MOST_SUGGESTED)
  firsts.set(branch, { done, things })
  return things
}

const visitedAt = ({ branch, cursor }: Session): ReadonlySet<string> =>
  visitedAfter(branch.commands.flatMap(({ at, command }) => (at <= cursor ? [command] : [])))

function outagesAt(session: Session, { acts, told }: Story): readonly Outage[] {
  const { branch, cursor, length } = session
  const isPast = ({ at }: { readonly at: number }): boolean => at <= cursor
  const present = {
    objects: branch.folds.objects.at(length),
    stage: branch.stage.at(length),
    acts: acts.filter(isPast),
    told: told.filter(isPast),
    story: () => storyOf(session, length),
  }
  return outagesIn(present, visitedAt(session))
}

function suggestionsFor(
  session: Session,
  future: Future,
  outages: readonly Outage[],
  isQuiet: boolean,
): Pick<Narration, 'suggestions' | 'judged'> {
  const { cursor, length, branch } = session
  const stage = branch.stage.at(length)
  const health = healthOf(stage)
  if (health !== future.health) {
    future.health = health
    future.judge = new Judge()
  }
  const acts = future.foresight.story.acts.filter(({ at }) => at <= cursor)
  // During a standstill only the end of a fault helps. Another fault would show nothing.
  if (standstillOf(stage) !== null) return { suggestions: [], judged: true }
  // The near future says when a new Service begins to work.
  if (future.foresight.until < cursor + SOON_MICROS) return { suggestions: [], judged: false }
  const visited = visitedAt(session)
  const objects = branch.folds.objects.at(length)
  const candidates = [
    ...mendingVisits({ objects, sizes: future.foresight.story.sizes }, outages),
    ...candidatesIn(stage, visited),
  ].map((one) => whenItWorks(one, future.foresight.story, cursor))
  if (!isQuiet) return future.judge.suggestions(candidates, acts)
  return future.judge.suggestions(candidates, acts, () => startOf(session, future))
}

/** Visitors wait at most this long for a new Service. */
const SOON_MICROS = 30_000_000

/** Visitors for a new Service begin with its first rules, so that a quick click loses none. */
function whenItWorks(suggestion: Suggestion, { told }: Story, cursor: number): Suggestion {
  const { id, does } = suggestion
  if (!('visits' in does) || id === 'leave') return suggestion
  const rules = told.find(({ key, at }) => key === firstRulesKey(does.visits) && at > cursor)
  const isSoon = rules !== undefined && rules.at - cursor <= SOON_MICROS
  return isSoon ? { ...suggestion, does: { ...does, from: rules.at } } : suggestion
}

/** The starting point for a trial. */
function startOf(session: Session, { base, length }: Future): Start {
  const { branch } = session
  // The session's own branch has continued since then. A fork has not.
  const told = base === branch ? branch.recording.length : length
  return { branch: base, story: storyOf(session, told) }
}

const healthOf = ({ processes, nodes, workloads }: Picture): string =>
  [
    ...processes.values().map(({ id, up, frozen, leader }) => `${id} ${up && !frozen} ${leader}`),
    ...nodes.values().map(({ ready }) => ready),
    ...workloads.values().map(({ progress }) => progress?.ready),
  ].join()

/** The index of the first command after the preparation of the cluster. */
function firstAct({ branch: { commands }, start }: Session): number {
  const first = commands.findIndex(({ at }) => at >= start)
  return first < 0 ? commands.length : first
}

/** The future after the first `done` commands of the branch. */
function futureOf(session: Session, done: number): Future {
  const { branch, cursor } = session
  const known = futures.get(session)
  // A skipped part of the story is told at once from the recording, and not simulated in pieces.
  const isSkipped = known !== undefined && cursor - known.foresight.until > CAUGHT_UP_MICROS
  if (known?.branch === branch && known.commands === done && !isSkipped) return known
  const next = branch.commands[done]
  // If the user has gone back in time, the future does not contain the later acts.
  const base = next === undefined ? branch : branch.fork('ahead', next.at - 1, '')
  const length = next === undefined ? branch.recording.length : branch.lengthAt(next.at - 1)
  const future: Future = {
    branch,
    commands: done,
    base,
    length,
    foresight: new Foresight(base, storyOf(session, length)),
    offers: new Offers(),
    judge: new Judge(),
    health: '',
  }
  futures.set(session, future)
  return future
}

/** The story of the first `length` events. */
export function storyOf(session: Session, length: number): Story {
  const { branch } = session
  const { recording } = branch
  const offset = branch.lengthAt((branch.commands[firstAct(session)]?.at ?? 0) - 1)
  const known = histories.get(session)
  const shared = known === undefined ? 0 : sharedLength(known.recording, recording) - offset
  const events = { event: (index: number) => recording.event(index + offset) }
  const fold: Fold = (story, event) => foldStory(story, event, recording)
  const timeline =
    // Branches that split before the first act share no sentences.
    known?.offset === offset && shared >= 0
      ? known.recording === recording
        ? known.timeline
        : known.timeline.upTo(shared, events, fold)
      : new FoldTimeline(storyAt(branch, offset), fold, events)
  histories.set(session, { recording, offset, timeline })
  return timeline.at(length - offset)
}

type Fold = (story: Story, event: Parameters<typeof foldStory>[1]) => Story

/** The number of events that two recordings share: those of the segments before their fork. */
function sharedLength(one: Recording, other: Recording): number {
  const place = one.segments.findIndex((segment, at) => segment !== other.segments[at])
  return place < 0 ? one.length : (one.segments[place]?.before.length ?? 0)
}
