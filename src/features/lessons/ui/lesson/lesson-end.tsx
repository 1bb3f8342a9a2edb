// The end of a lesson: a recap in three sentences, its experiment, challenges that are graded by the cluster's state, its exercises
// and incidents, and the next lesson or the report.

import './lesson-end.css'
import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { ChallengeText } from '../../../../session/protocol/views.ts'
import {
  GoOnFooter,
  GoOnOthers,
  ReadingColumn,
  ReadingScroll,
} from '../../../../ui/column/reading-column.tsx'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { Prose } from '../../../../ui/design/prose.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { EXPERIMENT } from '../../../../ui/path/path.ts'
import { NextStopButton } from '../../../../ui/path/path-button.tsx'
import { goalId } from '../../../../ui/path/progress.ts'
import { useProgress } from '../../../../ui/path/progress-store.ts'
import { request } from '../../../../ui/store/host.ts'
import { goBack } from '../../../../ui/store/lesson.ts'
import { openTerminal } from '../../../../ui/store/mode.ts'
import { ExercisesOfLesson } from '../../../../ui/topics/course-links.tsx'
import { ExperimentOffer } from '../experiment/offer.tsx'
import { Advice } from './advice.tsx'
import { OwnFilesLink, ReportOffer } from './report-offer.tsx'

export function LessonEnd({ scenario }: { readonly scenario: ScenarioView }) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const isWon = useProgress(({ won }) => won.includes(goalId({ id: scenario.name, goal: EXPERIMENT })))
  const isExperimentNext = scenario.hasExperiment === true && !isWon && !scenario.endsInReport
  return (
    <ReadingColumn className="lesson-end" data-phase="end">
      <ReadingScroll>
        <p className="lesson-kicker is-done">
          <span aria-hidden="true">✓</span> {texts.done}
        </p>
        <h2>
          <WholeWords>{translated(scenario.title)}</WholeWords>
        </h2>
        <dl className="recap">
          {scenario.recap.map(({ lead, text }) => (
            <div key={lead.en}>
              <dt>{translated(lead)}</dt>
              <dd>
                <Prose source={translated(text)} />
              </dd>
            </div>
          ))}
        </dl>
        {scenario.hasExperiment ? (
          <ExperimentOffer lesson={scenario.name} isWon={isWon} isNext={isExperimentNext} />
        ) : null}
        {scenario.advice === undefined ? null : <Advice advice={scenario.advice} />}
        {scenario.challenges.length === 0 ? null : (
          <section className="challenges" aria-label={texts.tryYourself}>
            <h3>{texts.tryYourself}</h3>
            {scenario.challenges.map((challenge) => (
              <Offer key={challenge.id} challenge={challenge} />
            ))}
          </section>
        )}
        <ExercisesOfLesson lesson={scenario.name} />
      </ReadingScroll>
      <GoOnFooter>
        {scenario.endsInReport ? (
          <ReportOffer />
        ) : (
          <NextStopButton variant={isExperimentNext ? 'secondary' : 'primary'} />
        )}
        <GoOnOthers>
          <Button variant="quiet" onClick={goBack}>
            <span aria-hidden="true">←</span> {texts.back}
          </Button>
          {scenario.endsInReport ? <OwnFilesLink /> : null}
        </GoOnOthers>
      </GoOnFooter>
    </ReadingColumn>
  )
}

/** One can type at once. */
function begin(challenge: string): void {
  request('challenge', challenge)
  openTerminal()
}

function Offer({ challenge }: { readonly challenge: ChallengeText }) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const isWon = useProgress(({ won }) => won.includes(challenge.id))
  return (
    <article data-won={isWon}>
      <h4>
        <i aria-hidden="true">{isWon ? '✓' : ''}</i>
        <WholeWords>{translated(challenge.title)}</WholeWords>
      </h4>
      <Prose source={translated(challenge.compare)} />
      <Button onClick={() => begin(challenge.id)}>{isWon ? texts.tryAgain : texts.tryIt}</Button>
    </article>
  )
}
