// The lesson column next to the diagram: the progress bar, the step's text and evidence (simulation data that
// supports the text), and the primary button. During an animation (the `moving` phase), the text that
// introduced the step stays visible, and the step's text replaces it afterwards.

import './lesson-column.css'
import type { ReactNode } from 'react'
import { lazy, Suspense, useLayoutEffect, useRef } from 'react'
import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { CommandDifference, CompletedTurn } from '../../../../session/protocol/turn-view.ts'
import type { LessonStepText, LessonView } from '../../../../session/protocol/views.ts'
import { Card } from '../../../../ui/design/controls/card.tsx'
import { Prose } from '../../../../ui/design/prose.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { joinSentences } from '../../../../ui/i18n/text-patterns.ts'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { ReadingColumn, ReadingProse, ReadingScroll } from '../../../../ui/page/column/reading-column.tsx'
import { SaveFigure } from '../../../../ui/page/exports/save-figure.tsx'
import { useActiveView } from '../../../../ui/store/active-view.ts'
import { useView } from '../../../../ui/store/view.ts'
import { selectWalkthrough } from '../../../../ui/views/architecture/followed-pod.ts'
import { LessonEnd, StepEvidenceView } from './lazy-components.ts'
import { LessonControls } from './lesson-controls.tsx'
import { LessonProgress } from './progress.tsx'
import { Guess, Question } from './question.tsx'
import { stepNumber } from './step-number.ts'
import { StepProse } from './step-prose.tsx'
import { useReadingPause } from './use-reading-pause.ts'

// Lazy, because no step is animated before the simulation has loaded.
const CurrentHop = lazy(async () => ({ default: (await import('./current-hop.tsx')).CurrentHop }))

export function LessonColumn({ lesson }: { readonly lesson: LessonView }) {
  const scenario = useView((view) => view.scenario)
  const scroller = useRef<HTMLDivElement>(null)
  useReadingPause(lesson)
  // Scroll to the top whenever the step or phase changes the text.
  useLayoutEffect(() => void scroller.current?.scrollTo({ top: 0 }), [lesson.step, lesson.phase])
  if (scenario === null) return null
  if (lesson.phase === 'end') return <LessonEnd scenario={scenario} />
  const step = scenario.steps[lesson.step - 1]
  if (step === undefined) return null
  return (
    <ReadingColumn data-phase={lesson.phase}>
      <LessonProgress scenario={scenario} lesson={lesson} />
      <ReadingScroll ref={scroller}>
        {lesson.completedTurn === null || lesson.question !== null ? null : (
          <TurnNotice completedTurn={lesson.completedTurn} />
        )}
        <StepBody scenario={scenario} lesson={lesson} step={step} />
        {lesson.phase === 'moving' ? (
          <Suspense fallback={null}>
            <CurrentHop lesson={lesson} number={stepNumber(scenario, lesson.step)} />
          </Suspense>
        ) : null}
      </ReadingScroll>
      <LessonControls lesson={lesson} />
    </ReadingColumn>
  )
}

/** Explains how the lesson's cluster differs from the result of the learner's actions. */
function TurnNotice({
  completedTurn: { suggestedLine, difference, hadUnrelatedChanges },
}: {
  readonly completedTurn: CompletedTurn
}) {
  const texts = useTexts().lesson
  const describeDifference = ({ typed, lesson }: CommandDifference): string => {
    if (typed === '') return texts.commandAdds(lesson)
    return lesson === '' ? texts.commandOmits(typed) : texts.commandReplaces(typed, lesson)
  }
  const notes = [
    suggestedLine === null ? [] : texts.alternativeAccepted(suggestedLine),
    difference === null ? [] : describeDifference(difference),
    hadUnrelatedChanges ? texts.undone : [],
  ].flat()
  return notes.length === 0 ? null : (
    <div className="lesson-turn-notice" role="status">
      <Prose source={joinSentences(notes)} />
    </div>
  )
}

interface BodyProps {
  readonly scenario: ScenarioView
  readonly lesson: LessonView
  readonly step: LessonStepText
}

function StepBody({ scenario, lesson, step }: BodyProps) {
  const translate = useTranslate()
  if (lesson.phase === 'moving') {
    const previous = scenario.steps[lesson.step - 2]
    const chapter = scenario.chapters.find(({ id }) => id === step.chapter)
    const intro = chapter === undefined || previous?.chapter === chapter.id ? '' : translate(chapter.intro)
    // Unless a chapter introduction is shown, keep the previous step's text. Reusing its React key prevents
    // it from fading in again.
    if (intro === '' && previous !== undefined) return <StepText key={previous.id} step={previous} />
    return (
      <div className="lesson-intro">
        <Prose source={intro} />
      </div>
    )
  }
  const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
  const question = questions.find(({ id }) => id === lesson.question?.id)
  if (question !== undefined)
    return (
      <Question
        key={`${question.id} ${lesson.phase}`}
        question={question}
        option={lesson.question?.option ?? null}
        isOpen={lesson.phase === 'question'}
      />
    )
  const guessedQuestion = questions.find(({ id }) => id === lesson.guess?.question)
  return (
    <StepText key={step.id} step={step} evidence={<Evidence lesson={lesson} step={step} />}>
      {guessedQuestion === undefined || lesson.guess === null ? null : (
        <Guess question={guessedQuestion} option={lesson.guess.option} />
      )}
      <StepFailure scenario={scenario} lesson={lesson} step={step} />
    </StepText>
  )
}

interface StepTextProps {
  readonly step: LessonStepText
  /** Shown between the title and the text. */
  readonly children?: ReactNode
  /** Shown below the text. */
  readonly evidence?: ReactNode
}

function StepText({ step, children, evidence }: StepTextProps) {
  const translate = useTranslate()
  return (
    <article className="lesson-step-text">
      {step.isUntitled ? null : (
        <h2>
          <WholeWords>{translate(step.title)}</WholeWords>
        </h2>
      )}
      {children}
      <ReadingProse className={step.isUntitled ? 'lesson-sentence' : undefined}>
        <StepProse source={translate(step.body)} />
      </ReadingProse>
      {evidence}
    </article>
  )
}

function StepFailure({ scenario, lesson, step }: BodyProps) {
  const texts = useTexts().lesson
  const translate = useTranslate()
  return lesson.error === null ? null : (
    <div className="lesson-failure" role="alert">
      <strong>{texts.stepFailed(stepNumber(scenario, lesson.step), translate(step.title))}</strong>
      <Prose source={translate(lesson.error)} />
    </div>
  )
}

/** The step's evidence and its collapsible "More" section. */
function Evidence({ lesson, step }: Omit<BodyProps, 'scenario'>) {
  const texts = useTexts().lesson
  const more = useTranslate()(step.more)
  const isAtLastStep = useView(
    (view) =>
      view.scenario?.teachesCreationSteps === true && selectWalkthrough(view)?.steps.at(-1)?.beginsAt != null,
  )
  const canSaveFigure = useActiveView() === 'architecture' && isAtLastStep
  return (
    <>
      {canSaveFigure ? <SaveFigure className="lesson-save" /> : null}
      {lesson.proof.kind === 'none' ? null : (
        <Suspense fallback={null}>
          <StepEvidenceView evidence={lesson.proof} lesson={lesson} />
        </Suspense>
      )}
      {more === '' ? null : (
        <Card
          as="details"
          className="lesson-more"
          onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
        >
          <summary>{texts.more}</summary>
          <StepProse source={more} />
        </Card>
      )}
    </>
  )
}
