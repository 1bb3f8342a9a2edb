// Beside the story of a night: its time and its cost, the reader's way, and a short one.

import type { LocalizedText } from '../../../../cluster/api/localized-text.ts'
import { LEVELS } from '../../../../session/protocol/incident-request.ts'
import '../../../../ui/column/reading-column.css'
import './night.css'
import { useEffect, useState } from 'react'
import { inPlace } from '../../../../ui/design/in-place.ts'
import { useHowLong } from '../../../../ui/design/moment.ts'
import { Sentence } from '../../../../ui/design/sentence.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useExerciseText } from '../../../../ui/store/exercise.ts'
import { call } from '../../../../ui/store/host.ts'
import { helpOpened } from '../exercise/help-opened.ts'
import { NowHint } from '../exercise/now-hint.tsx'
import { OwnWay } from '../exercise/own-acts.tsx'
import { HandIn } from '../results/hand-in.tsx'
import { ENOUGH, nextNight, openLevel, quickOn, useFixed } from './levels.ts'
import { addressOfNight, backToTerminal, nightPlace, useNight, useNoteFixed } from './night.ts'

export function NightResult() {
  const { night: texts, results } = usePracticeTexts()
  const place = nightPlace()
  const howLong = useHowLong()
  const night = useNight()
  const solution = useExerciseText(({ text }) => text?.pages[1]?.solution ?? null)
  const objection = useObjection(night?.over?.at ?? null)
  const translated = useTranslated()
  useNoteFixed()
  if (night === null) return null
  const { alarmAt, over, lost } = night
  const outcome = over === null ? texts.notFixed : texts.fixedIn(howLong(over.mendedAt - alarmAt))
  return (
    <div className="lesson night">
      <div className="lesson-scroll">
        <h2 className="night-outcome" data-done={over !== null}>
          <WholeWords>{outcome}</WholeWords>
        </h2>
        <p className="night-about">{texts.cost(lost)}</p>
        <Levels />
        <NowHint isOver />
        {over === null ? null : (
          <section>
            <OwnWay at={over.at} since={alarmAt} />
            <p>
              {texts.servedAgain}{' '}
              {over.harm.map(({ kind, name, how }) => (
                <strong key={`${kind}/${name}`}>
                  <Sentence text={texts.harm[how](kind, name)} />{' '}
                </strong>
              ))}
              {objection === null ? null : <strong>{translated(objection)}</strong>}
            </p>
          </section>
        )}
        {solution === null ? null : (
          <section>
            <h3>{texts.shortWay}</h3>
            {inPlace(solution.trim().split('\n').map(lineOf))}
          </section>
        )}
      </div>
      <footer className="go-on">
        <NextNight />
        <div className="go-on-others">
          <button type="button" className="quiet" onClick={backToTerminal}>
            {texts.backToTerminal}
          </button>
          {place.number === 0 ? null : (
            <HandIn
              says={results.night(texts.place(place), outcome, lost)}
              begun={Math.round(performance.timeOrigin)}
              claims={helpOpened()}
              records={async () => [await call('share')]}
            />
          )}
        </div>
      </footer>
    </div>
  )
}

const lineOf = (line: string) => (
  <pre>
    <WholeWords>{line}</WholeWords>
  </pre>
)

/** Some ways help for tonight only. A copy of the cluster tries that while one reads. */
function useObjection(overAt: number | null): LocalizedText | null {
  const [objection, setObjection] = useState<LocalizedText | null>(null)
  useEffect(() => {
    setObjection(null)
    if (overAt === null) return
    // The result stands without it.
    call('objection').then(setObjection, () => undefined)
  }, [overAt])
  return objection
}

function Levels() {
  const texts = usePracticeTexts().night
  const fixed = useFixed()
  const { level, number } = nightPlace()
  if (number === 0) return null
  const quick = quickOn(level, fixed)
  const opened = openLevel(fixed)
  if (opened > level) return <p className="night-level">{texts.levelOpen(opened)}</p>
  return opened < level || level === LEVELS.length ? null : (
    <p className="night-level">{texts.towards(quick, ENOUGH, level + 1)}</p>
  )
}

function NextNight() {
  const texts = usePracticeTexts().night
  const fixed = useFixed()
  const { level, number } = nightPlace()
  const next = openLevel(fixed) > level ? nextNight(fixed) : { level, number: number + 1 }
  return (
    <a className="go-on-button" href={addressOfNight(next)}>
      <span>{texts.next}</span>
      {next.level === level ? null : <small>{texts.level(next.level)}</small>}
    </a>
  )
}
