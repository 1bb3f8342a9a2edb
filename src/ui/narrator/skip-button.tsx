// Skips to the next event. If the target has changed since the user put his finger on the button, or within the last second, it
// does nothing. The arrow key on its label presses it.

import { useEffect, useRef, useState } from 'react'
import type { NarrationCard } from '../../protocol/views.ts'
import { useHowLong } from '../design/moment.ts'
import { Sentence } from '../design/sentence.tsx'
import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { useMode } from '../store/mode.ts'
import { noteSkip } from '../store/recent-skip.ts'
import { waitForClass } from '../store/steady-presses.ts'
import { useView } from '../store/view.ts'
import type { Offer } from './offer.ts'
import { lastsMillis, offerNow } from './offer.ts'
import type { Moment } from './times.ts'
import { endsInTrouble, nextMoment, tenthsOf } from './times.ts'

/** In front of a class, time waits this long before what comes next: the teacher talks, and the key must do what the button says. */
const LONG_MICROS = 10_000_000

function useWaitForClass(isWorthIt: boolean): void {
  const isClass = useMode(({ present }) => present)
  const isHeld = isClass && isWorthIt
  useEffect(() => {
    if (!isHeld) return
    waitForClass(true)
    return () => waitForClass(false)
  }, [isHeld])
}

interface SkipButtonProps {
  readonly card: NarrationCard
  readonly cards: readonly NarrationCard[]
  /** Resolves when time is there. Minutes with visitors take seconds. */
  readonly skip: (to: Moment<NarrationCard>) => Promise<unknown>
}

export function SkipButton({ card, cards, skip }: SkipButtonProps) {
  const texts = useTexts().narrator
  const translated = useTranslated()
  const howLong = useHowLong()
  const now = useView(({ clock }) => tenthsOf(clock.now))
  const next = nextMoment(cards, card, now)
  // The cards may still tell of a moment at which time has just arrived.
  const isAhead = next !== undefined && tenthsOf(next.comesAt) > now
  const [offer, setOffer] = useOffer(isAhead ? next : undefined, now, cards.at(-1)?.id)
  const pressed = useRef<Offer<Moment<NarrationCard>> | null>(null)
  /** True if the key was pressed while the first offer appeared. The press counts as soon as it can. */
  const wanted = useRef(false)
  const [isBusy, setBusy] = useState(false)
  const { to } = offer
  const phase = isBusy ? 'sought' : offer.phase
  const isLong = to !== undefined && phase === 'open' && to.at - now > LONG_MICROS
  useWaitForClass(isLong || (to !== undefined && phase !== 'sought' && endsInTrouble(cards, now)))
  const go = (moment: Moment<NarrationCard>): void => {
    noteSkip()
    setOffer({ ...offer, phase: 'sought' })
    setBusy(true)
    void skip(moment).finally(() => setBusy(false))
  }
  useEffect(() => {
    if (phase === 'appearing' || !wanted.current) return
    wanted.current = false
    if (to !== undefined && phase === 'open') go(to)
  })
  if (to === undefined) return null
  const name = to.short === null ? null : translated(to.short)
  const wait = howLong(to.comesAt - now)
  const isOver = now >= tenthsOf(to.comesAt)
  const says = name === null ? texts.skipOnly(wait) : texts.skip(wait, name)
  const closedMillis = phase === 'sought' ? null : lastsMillis(offer)
  const press = (isByKey: boolean): void => {
    if (phase === 'appearing' && isByKey) wanted.current = true
    if (phase === 'open' && (isByKey || pressed.current === offer)) go(to)
  }
  return (
    <button
      type="button"
      className="narrator-skip"
      aria-keyshortcuts="ArrowRight"
      // A `disabled` button would lose the focus.
      aria-disabled={phase !== 'open'}
      onPointerDown={() => {
        pressed.current = offer
      }}
      onClick={({ detail }) => press(detail === 0)}
    >
      {closedMillis === null ? null : (
        <i key={to.at} className="narrator-soon" style={{ animationDuration: `${closedMillis}ms` }} />
      )}
      <span>
        {isBusy || isOver ? texts.skipping : says}
        {to.card.id === card.id ? null : (
          <small>
            <Sentence text={texts.from(translated(to.card.act))} />
          </small>
        )}
      </span>
      <span className="narrator-arrow" aria-hidden="true">
        →
      </span>
    </button>
  )
}

/** @param act the newest */
function useOffer(next: Moment<NarrationCard> | undefined, now: number, act: number | undefined) {
  const [kept, keep] = useState<Offer<Moment<NarrationCard>>>({
    to: next,
    phase: 'appearing',
    act,
    since: now,
  })
  const offer = offerNow(kept, { next, now, act })
  if (offer !== kept) keep(offer)
  useEffect(() => {
    const millis = lastsMillis(offer)
    if (millis === null) return
    const timer = setTimeout(keep, millis, { ...offer, phase: 'open' })
    return () => clearTimeout(timer)
  }, [offer])
  return [offer, keep] as const
}
