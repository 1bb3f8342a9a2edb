// The effects of the reader's own commands, beside the result of a check. After a "no" only the troubles are told, each with the
// way back to before its command. After a "yes" one sees the whole way.

import { useEffect, useState } from 'react'
import type { NarrationCard } from '../../protocol/views.ts'
import { useClock } from '../design/moment.ts'
import { Sentence } from '../design/sentence.tsx'
import { usePracticeTexts } from '../i18n/use-practice-texts.ts'
import { useTranslated } from '../i18n/use-texts.ts'
import { BEFORE_MICROS } from '../narrator/times.ts'
import { call, request } from '../store/host.ts'

/** @param at the moment of the check, or of the end of a night */
function useOwnActs(at: number, since = 0): readonly NarrationCard[] {
  const [cards, setCards] = useState<readonly NarrationCard[]>([])
  useEffect(() => {
    let isCurrent = true
    call('narrate').then(
      (told) => {
        if (isCurrent) setCards(told.cards.filter((card) => card.own && card.at >= since && card.at <= at))
      },
      // The check stands without them.
      () => undefined,
    )
    return () => {
      isCurrent = false
    }
  }, [at, since])
  return cards
}

export function OwnTroubles({ at }: { readonly at: number }) {
  const texts = usePracticeTexts().exercise
  const translated = useTranslated()
  const clock = useClock()
  const card = useOwnActs(at).findLast(({ lines }) => lines.some(({ tone }) => tone === 'trouble'))
  const trouble = card?.lines.findLast(({ tone }) => tone === 'trouble')
  if (card === undefined || trouble === undefined) return null
  return (
    <div className="own-trouble">
      <p>
        <Sentence text={translated(trouble.text)} />
        {trouble.why === null ? null : (
          <>
            {' '}
            <Sentence text={translated(trouble.why)} />
          </>
        )}
      </p>
      <button
        type="button"
        className="framed"
        onClick={() => request('seek', { at: card.at - BEFORE_MICROS })}
      >
        <span aria-hidden="true">↶</span> {texts.backTo(clock(card.at))}
      </button>
    </div>
  )
}

export function OwnWay({ at, since = 0 }: { readonly at: number; readonly since?: number }) {
  const texts = usePracticeTexts().exercise
  const translated = useTranslated()
  const clock = useClock()
  const cards = useOwnActs(at, since)
  if (cards.length === 0) return null
  return (
    <>
      <p>{texts.ownWay}</p>
      <ol className="own-way">
        {cards.map((card) => (
          <li key={card.id}>
            <time>{clock(card.at)}</time>
            <span>
              <Sentence text={translated(card.act)} />
            </span>
            <small>{card.outcome === null ? '' : translated(card.outcome)}</small>
          </li>
        ))}
      </ol>
    </>
  )
}
