// The column of the lab: the user's acts, their effects so far, and the future without further acts. Earlier acts have one line
// each, the newest is a large card, and a button skips to the next event.

import './narrator.css'
import './card.css'
import './foot.css'
import './low-window.css'
import './projector.css'
import { domAnimation, LazyMotion, MotionConfig } from 'framer-motion'
import { lazy, Suspense, useRef, useState } from 'react'
import { isOnlyHint } from '../../protocol/only-hint.ts'
import type { Narration, NarrationCard, Suggestion, Visits } from '../../protocol/views.ts'
import { useClock } from '../design/moment.ts'
import { Sentence } from '../design/sentence.tsx'
import { reasonOf } from '../i18n/reason-of.ts'
import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { hasOwnFuture } from '../keyboard/detour.ts'
import { call, request } from '../store/host.ts'
import { useMode } from '../store/mode.ts'
import { notify } from '../store/notices.ts'
import { useSteady } from '../store/steady.ts'
import { scopeOf, useView } from '../store/view.ts'
import { LookedBackBar } from '../timeline/past-bar.tsx'
import { Card } from './card.tsx'
import { HealButtons } from './heal-buttons.tsx'
import { ReadOnButton, useReadOn } from './read-on.tsx'
import { SkipButton } from './skip-button.tsx'
import { SuggestionButton, SuggestionList } from './suggestion-list.tsx'
import { BEFORE_MICROS } from './times.ts'
import { useIsLow } from './use-is-low.ts'
import { useNarration } from './use-narration.ts'
import { useNewsInSight } from './use-news-in-sight.ts'

const VisitsCard = lazy(() =>
  import('../visits/visits-card.tsx').then((module) => ({ default: module.VisitsCard })),
)

export const NarratorColumn = () => (
  <>
    <LookedBackBar />
    <Narrator />
  </>
)

function Narrator() {
  const texts = useTexts().narrator
  const nextAct = useNextAct()
  const narration = untilNextAct(useSteady(useNarration()), nextAct)
  const visited = useView(({ views }) => newestVisited(views.visits))
  const hasActed = useView(({ timeline }) => timeline.marks.length > 0)
  const isLow = useIsLow()
  const translated = useTranslated()
  if (narration === null)
    return (
      <div className="narrator">
        {hasActed ? <p className="narrator-rest">{texts.lookingAhead}</p> : <Invitation suggestions={[]} />}
      </div>
    )
  return (
    <div className="narrator" data-steady>
      {visited === undefined ? null : (
        <Suspense fallback={null}>
          <VisitsCard name={visited} isShort={isLow} />
        </Suspense>
      )}
      {narration.outages.map((outage) => (
        <p key={outage.en} className="narrator-outage" role="status">
          <Sentence text={translated(outage)} />
        </p>
      ))}
      {narration.cards.length === 0 ? (
        <Invitation suggestions={narration.suggestions} />
      ) : (
        <LazyMotion features={domAnimation} strict>
          <MotionConfig reducedMotion="user">
            <Cards nextAct={nextAct} narration={narration} few={isLow && visited !== undefined ? 0 : SHOWN} />
          </MotionConfig>
        </LazyMotion>
      )}
    </div>
  )
}

/** In the past, the user's later acts still lie ahead. This is the time of the next one. */
const useNextAct = (): number | undefined =>
  useView(
    ({ timeline, clock }) =>
      timeline.marks.find(({ at, kind }) => at > clock.now && kind !== 'milestone' && kind !== 'chapter')?.at,
  )

/** The narrator's future doesn't contain the user's later acts, so it ends at the next one. */
function untilNextAct(narration: Narration | null, nextAct: number | undefined): Narration | null {
  if (narration === null || nextAct === undefined) return narration
  const cards = narration.cards.map((card) => ({ ...card, next: card.next.filter(({ at }) => at < nextAct) }))
  return { ...narration, cards }
}

/** The last Service that has visitors. */
const newestVisited = (visits: Visits | undefined): string | undefined =>
  Object.entries(visits?.services ?? {}).findLast(([, { perSecond }]) => perSecond > 0)?.[0]

function Invitation({ suggestions }: Pick<Narration, 'suggestions'>) {
  const texts = useTexts().narrator
  return (
    <div className="narrator-scroll narrator-begin">
      <h2>{texts.beginTitle}</h2>
      <p>{texts.begin}</p>
      <SuggestionList title={texts.tryThis} suggestions={suggestions} />
    </div>
  )
}

/** The most earlier acts to show at first, if there is room. */
const SHOWN = 4
/** The same for events without an act. */
const SHOWN_HAPPENINGS = 2

/** The first of these is always visible: a user wants to see his new Service work, and his broken one work again. */
const IN_SIGHT: ReadonlySet<Suggestion['id']> = new Set(['visits', 'anew', 'reopen', 'select', 'port'])

const latest = (cards: readonly NarrationCard[], count: number): readonly NarrationCard[] =>
  cards.slice(Math.max(0, cards.length - count))

/** A text that changes with each new event, and with each change of what comes next. */
const newsOf = (all: readonly NarrationCard[], cards: readonly NarrationCard[]): string =>
  [...all.map(({ lines }) => lines.length), ...cards.map(({ next }) => next[0]?.at)].join(' ')

/** In front of a class a skip goes this much further, so the still picture shows rules that have followed the list. */
const RULES_MICROS = 1_100_000

/** A moment to skip to, and the card of its cause. */
interface Ahead {
  readonly at: number
  readonly card: NarrationCard
}

/** The card that the user has opened, and the newest act and skip at that time. */
interface Choice {
  readonly id: number
  readonly newest: number | undefined
  readonly skippedAt: number | null
}

interface CardsProps {
  readonly narration: Narration
  /** The number of earlier acts to show at first. */
  readonly few: number
  readonly nextAct: number | undefined
}

function Cards({ narration, few, nextAct }: CardsProps) {
  const { cards, happenings, standstill, complete, suggestions, judged } = narration
  const texts = useTexts().narrator
  const translated = useTranslated()
  const clock = useClock()
  const newest = cards.at(-1)?.id
  const [chosen, setChosen] = useState<Choice | null>(null)
  // A task says itself what to do next.
  const hasTask = useView(({ lesson }) => lesson?.challenge?.outcome === 'open')
  const [isLong, setLong] = useState(false)
  const [skippedAt, setSkippedAt] = useState<number | null>(null)
  // A new act opens its card, even if the user had opened another one.
  const all = [...cards, ...happenings].toSorted((a, b) => a.at - b.at)
  const open = all.find(({ id }) => chosen?.newest === newest && id === chosen?.id) ?? cards.at(-1)
  const isReadBack = chosen?.id === open?.id && chosen?.skippedAt === skippedAt
  const scroller = useRef<HTMLDivElement>(null)
  // Until the first act of a task, its own text is what the reader needs.
  const takenAt = useView(({ lesson }) => lesson?.challenge?.takenAt ?? -1)
  const isFollowed = open !== undefined && open === cards.at(-1) && open.at >= takenAt
  useNewsInSight(
    scroller,
    isFollowed ? `${newsOf(all, cards)} ${judged} ${hasTask}` : null,
    `${newest} ${skippedAt}`,
  )
  const readOn = useReadOn(scroller, `${open?.id} ${newsOf(all, cards)}`)
  if (open === undefined) return null
  const stuck = cards.findLast(({ hasStuckPods }) => hasStuckPods)
  const shown = new Set([
    ...latest(cards, 1 + few),
    ...latest(happenings, Math.min(few, SHOWN_HAPPENINGS)),
    open,
  ])
  const hidden = all.length - shown.size
  // The newest card shows the effects of earlier acts, too, unless it is about a mistyped line.
  const skip = ({ at, card }: Ahead): Promise<unknown> => {
    setSkippedAt(useView.getState().clock.now)
    if (isOnlyHint(open)) choose(card)
    else if (card !== open) setChosen(null)
    // A stopped clock would look like a cluster that never gets further. A teacher needs the pause to talk.
    const playsOn = !useMode.getState().present
    const isAlone = !cards.some(({ next }) =>
      next.some((line) => line.at > at && line.at <= at + RULES_MICROS),
    )
    return call('seek', { at: playsOn || !isAlone ? at : at + RULES_MICROS, rest: true, playsOn }).catch(
      (error: unknown) => notify(reasonOf(error)),
    )
  }
  const choose = ({ id }: NarrationCard): void => setChosen({ id, newest, skippedAt })
  const quiet = cards.some(({ goesOn }) => goesOn) ? '' : texts.nothingMore
  const calm =
    nextAct !== undefined
      ? texts.untilYourAct(clock(nextAct))
      : standstill === null
        ? quiet
        : translated(standstill)
  const rest = complete ? calm : texts.lookingAhead
  const visits = suggestions.find(({ id }) => IN_SIGHT.has(id))
  return (
    <>
      {stuck === undefined || stuck === open ? null : <StuckNote choose={() => choose(stuck)} />}
      <div ref={scroller} className="narrator-scroll">
        {hidden > 0 ? (
          <button
            type="button"
            className="quiet narrator-more"
            aria-expanded={isLong}
            onClick={() => setLong(!isLong)}
          >
            {isLong ? texts.fewer : texts.earlier(hidden)}
          </button>
        ) : null}
        {(isLong ? all : all.filter((card) => shown.has(card))).map((card) =>
          card === open ? (
            <Card
              key={card.id}
              card={card}
              cards={cards}
              rest={rest}
              skippedAt={isReadBack ? null : skippedAt}
              isChosen={isReadBack}
              choose={choose}
            />
          ) : (
            <Row
              key={card.id}
              card={card}
              isAct={!happenings.includes(card)}
              isNewest={card === all.at(-1)}
              choose={() => choose(card)}
            />
          ),
        )}
        {complete && judged && open.next.length === 0 && !isOnlyHint(open) && !hasTask ? (
          <SuggestionList title={texts.tryNext} suggestions={suggestions.filter((one) => one !== visits)} />
        ) : null}
      </div>
      <Foot
        card={open}
        cards={cards}
        skip={skip}
        isAct={!happenings.includes(open)}
        isKnown={complete}
        visits={visits}
        readOn={readOn}
      />
    </>
  )
}

interface RowProps {
  readonly card: NarrationCard
  /** True for an act of the user, false for an event that happened by itself. */
  readonly isAct: boolean
  readonly isNewest: boolean
  readonly choose: () => void
}

function Row({ card, isAct, isNewest, choose }: RowProps) {
  const translated = useTranslated()
  const clock = useClock()
  return (
    <button
      type="button"
      className="narrator-row"
      data-act={isAct}
      data-newest={isNewest || undefined}
      onClick={choose}
    >
      <time>{clock(card.at)}</time>
      <span>
        <Sentence text={translated(card.act)} />
      </span>
      <small>{card.outcome === null ? '' : translated(card.outcome)}</small>
    </button>
  )
}

/** The picture shows Pods in trouble, and the open card doesn't say why. This note leads to the card that does. */
function StuckNote({ choose }: Pick<RowProps, 'choose'>) {
  const texts = useTexts().narrator
  return (
    <button type="button" className="narrator-outage narrator-stuck" onClick={choose}>
      {texts.stillStuck} <u>{texts.why}</u>
    </button>
  )
}

interface FootProps {
  readonly card: NarrationCard
  readonly cards: readonly NarrationCard[]
  readonly skip: (to: Ahead) => Promise<unknown>
  /** True if the user can return to the moment before it and do something else. */
  readonly isAct: boolean
  /** True if the whole future is known. */
  readonly isKnown: boolean
  readonly visits: Suggestion | undefined
  /** Shows the rest of the newest moment. Null: all of it is in sight. */
  readonly readOn: (() => void) | null
}

function Foot({ card, cards, skip, isAct, isKnown, visits, readOn }: FootProps) {
  const texts = useTexts().narrator
  const clock = useClock()
  const scope = useView(scopeOf)
  // Nobody can skip the time of a cluster that others use.
  const isAttached = useMode(({ attached }) => attached)
  const isClass = useMode(({ present }) => present)
  const isDetour = useView(({ lesson }) => lesson !== null && lesson.challenge === null)
  // After a long skip, the cards still announce what has happened by now.
  const isStale = useView(({ clock: { now } }) => cards.some(({ next }) => next.some(({ at }) => at <= now)))
  const isTold = isKnown && !isStale
  // The clicker does what the button says. After a mere typo it returns to the lesson, and gives nothing away.
  const mayWait = !(isClass && isDetour) || hasOwnFuture(cards)
  return (
    <footer className="narrator-foot">
      {visits === undefined ? null : (
        <div className="narrator-try">
          <SuggestionButton suggestion={visits} />
        </div>
      )}
      <div className="narrator-at-hand">
        {/* Faults are counted anew on each branch. */}
        <HealButtons key={scope} heals={cards.flatMap(({ heal }) => heal ?? [])} />
        {isAttached ? null : (
          <div className="narrator-skip-place">
            {readOn === null ? null : <ReadOnButton readOn={readOn} />}
            {mayWait ? <SkipButton card={card} cards={cards} skip={skip} /> : null}
            {isClass && isDetour ? (
              <p className="narrator-return" aria-busy={!isTold}>
                {isTold ? texts.nextReturns : texts.lookingAhead}
              </p>
            ) : null}
          </div>
        )}
      </div>
      {isAct ? (
        <button
          type="button"
          className="quiet narrator-back"
          aria-keyshortcuts="ArrowLeft"
          onClick={() => request('seek', { at: card.at - BEFORE_MICROS })}
        >
          <span aria-hidden="true">←</span> {texts.back(clock(card.at))}
        </button>
      ) : null}
    </footer>
  )
}
