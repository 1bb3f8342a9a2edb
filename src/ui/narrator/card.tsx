// The large card for one act: its effects, each with time and reason, and the expected future in a dashed frame.

import * as m from 'framer-motion/m'
import { useEffect, useRef } from 'react'
import { isOnlyHint } from '../../protocol/only-hint.ts'
import type { NarrationCard, NarrationLine } from '../../protocol/views.ts'
import { useClock, useHowLong } from '../design/moment.ts'
import { Sentence } from '../design/sentence.tsx'
import { useTexts, useTranslated } from '../i18n/use-texts.ts'
import { useView } from '../store/view.ts'
import { Line } from './line.tsx'
import { otherNews } from './other-news.ts'
import { isAtOnce, momentsOf, nextMoment, tenthsOf } from './times.ts'
import { MENDABLE } from './use-news-in-sight.ts'

/** A skip ends at most this long after the first line of its moment. */
const ANNOUNCED_MICROS = 4_000_000

interface CardProps {
  readonly card: NarrationCard
  /** All acts. An earlier one may still have effects when this one has none left. */
  readonly cards: readonly NarrationCard[]
  /** The sentence for a card without a known future. */
  readonly rest: string
  /** The time at which the user last skipped a wait. He looks for the next line after it. */
  readonly skippedAt: number | null
  /** True if the user has opened this card in the history. It scrolls into sight then. */
  readonly isChosen: boolean
  /** Opens another card. */
  readonly choose: (card: NarrationCard) => void
}

export function Card({ card, cards, rest, skippedAt, isChosen, choose }: CardProps) {
  const texts = useTexts().narrator
  const translated = useTranslated()
  const clock = useClock()
  const timeOf = useTimeOf(card)
  const matters = mattersNow(card.lines)
  const sought = skippedAt === null ? undefined : card.lines.find(({ at }) => at > skippedAt)
  const place = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!isChosen) return
    place.current?.scrollIntoView({ block: 'nearest' })
    place.current?.querySelector(MENDABLE)?.scrollIntoView({ block: 'nearest' })
  }, [isChosen])
  const moments = momentsOf(card.lines)
  const latest = moments.findLast(({ isFirst }) => isFirst)?.line
  // A card from the history tells only its own story.
  const news = isOnlyHint(card) || isChosen ? undefined : otherNews(cards, card)
  // Until time has gone on, the class must read the line that the button has announced.
  const isAnnounced = useView(({ clock }) => sought !== undefined && clock.now - sought.at < ANNOUNCED_MICROS)
  return (
    <m.article
      ref={place}
      className="narrator-card"
      initial={{ opacity: 0, y: 10 }}
      animate={{ opacity: 1, y: 0 }}
      transition={{ duration: 0.25 }}
    >
      <header>
        <h2>
          <Sentence text={translated(card.act)} />
        </h2>
        <time>{clock(card.at)}</time>
      </header>
      <ol>
        {moments.map(({ line, isFirst }, index) => (
          <Line
            key={`${line.key} ${line.seq}`}
            line={line}
            time={isFirst && line.tone !== 'hint' ? timeOf(card.lines, index) : null}
            after={firstNamed(card.lines, index)}
            hasHappened
            matters={line === matters}
            isNewest={news === undefined && line === card.lines.at(-1)}
            isLatestStart={isAnnounced ? line === sought : news === undefined && line === latest}
            isSought={line === sought}
          />
        ))}
      </ol>
      {news === undefined ? null : (
        <section className="narrator-other">
          <button type="button" className="narrator-from" onClick={() => choose(news.card)}>
            <Sentence text={texts.cameFrom(translated(news.card.act), clock(news.card.at))} />
          </button>
          <ol>
            {news.lines.map((line, index) => (
              <Line
                key={`${line.key} ${line.seq}`}
                line={line}
                time={index === 0 ? clock(line.at) : null}
                after={firstNamed(news.lines, index)}
                hasHappened
                matters={line === mattersNow(news.lines)}
                isNewest={line === news.lines.at(-1)}
              />
            ))}
          </ol>
        </section>
      )}
      {isOnlyHint(card) ? null : <Ahead card={card} cards={cards} rest={rest} isChosen={isChosen} />}
    </m.article>
  )
}

/** The second act of a line, unless the line above has the same one. */
function firstNamed(lines: readonly NarrationLine[], index: number): NarrationLine['after'] {
  const after = lines[index]?.after
  return lines[index - 1]?.after?.at === after?.at ? undefined : after
}

/** Below the name of another act, "after 26 s" would be counted from that one. Such lines show the clock's time. */
const followsSecondAct = (lines: readonly NarrationLine[], index: number): boolean =>
  lines.slice(0, index + 1).some(({ after }) => after !== undefined)

/** True if the moment that begins with this line has a line that went on for seconds. Its time is then only a start. */
function goesOn(lines: readonly NarrationLine[], first: number): boolean {
  const next = momentsOf(lines).findIndex(({ isFirst }, index) => isFirst && index > first)
  return lines.slice(first, next < 0 ? undefined : next).some(({ isGradual }) => isGradual)
}

/**
 * The label of the moment that begins with a line: the time from the act to it. It is the same before and after the effect
 * happens. The Skip button shows the remaining time.
 */
function useTimeOf(card: NarrationCard): (lines: readonly NarrationLine[], index: number) => string {
  const texts = useTexts().narrator
  const clock = useClock()
  const howLong = useHowLong()
  return (lines, index) => {
    const at = lines[index]?.at ?? card.at
    if (followsSecondAct(lines, index)) return clock(at)
    const isStart = goesOn(lines, index)
    if (isAtOnce(at - card.at)) return isStart ? texts.fromStart : texts.atOnce
    return (isStart ? texts.fromOn : texts.after)(howLong(at - card.at))
  }
}

/** The future effects of this act. If another act has the next one, only that: the Skip button leads there. */
function Ahead({ card, cards, rest, isChosen }: Pick<CardProps, 'card' | 'cards' | 'rest' | 'isChosen'>) {
  const texts = useTexts().narrator
  const translated = useTranslated()
  const clock = useClock()
  const now = useView((view) => tenthsOf(view.clock.now))
  const next = nextMoment(cards, card, now)
  const cause = next?.card ?? card
  const isOther = cause !== card
  const timeOf = useTimeOf(card)
  if (next === undefined) return <p className="narrator-rest">{rest}</p>
  if (isOther && isChosen) return null
  const lines = isOther ? next.card.next.filter(({ at }) => at <= next.at) : card.next
  return (
    <section className="narrator-next" aria-label={texts.next}>
      <p className="narrator-from">
        {isOther ? (
          <Sentence text={texts.comesFrom(translated(cause.act), clock(cause.at))} />
        ) : (
          texts.counted(clock(cause.at))
        )}
      </p>
      <ol>
        {momentsOf(lines).map(({ line, isFirst }, index) => (
          <Line
            key={`${line.key} ${line.seq}`}
            line={line}
            time={isFirst ? (isOther ? clock(line.at) : timeOf(lines, index)) : null}
            after={firstNamed(lines, index)}
            hasHappened={false}
            matters={false}
          />
        ))}
      </ol>
    </section>
  )
}

/**
 * The most important trouble since the cluster was last well: one that a click can fix, or else the first. Later troubles are
 * its consequences.
 */
function mattersNow(lines: readonly NarrationLine[]): NarrationLine | undefined {
  const well = lines.findLastIndex(({ tone }) => tone === 'good')
  const troubles = lines.slice(well + 1).filter(({ tone }) => tone === 'trouble' || tone === 'hint')
  return troubles.find(({ remedy }) => remedy !== null) ?? troubles[0]
}
