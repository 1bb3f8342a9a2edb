// The lesson column beside the stage: the progress, the step's text with its proof, and one button. During a motion, the column
// only says which component does what.

import './lesson-column.css'
import type { ReactNode } from 'react'
import { Suspense } from 'react'
import type { LocalizedText } from '../../../../kernel/localized-text.ts'
import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { TakenTurn } from '../../../../session/protocol/turn-view.ts'
import type { Hop, LessonStepText, LessonView } from '../../../../session/protocol/views.ts'
import { useCreation } from '../../../../ui/architecture/followed-pod.ts'
import { ReadingColumn, ReadingProse, ReadingScroll } from '../../../../ui/column/reading-column.tsx'
import { Card } from '../../../../ui/design/controls/card.tsx'
import { Prose } from '../../../../ui/design/prose.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { SaveFigure } from '../../../../ui/exports/save-figure.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import { hopAt, useMotion } from '../../../../ui/store/motion-clock.ts'
import { useShownView } from '../../../../ui/store/shown-view.ts'
import { useView } from '../../../../ui/store/view.ts'
import { GoOn } from './go-on.tsx'
import { LessonEnd, ProofView } from './late-parts.ts'
import { LessonProgress } from './progress.tsx'
import { Guess, Question } from './question.tsx'
import { stepNumber } from './step-number.ts'
import { StepProse } from './step-prose.tsx'
import { useReadingPause } from './use-reading-pause.ts'

export function LessonColumn({ lesson }: { readonly lesson: LessonView }) {
  const scenario = useView((view) => view.scenario)
  useReadingPause(lesson)
  if (scenario === null) return null
  if (lesson.phase === 'end') return <LessonEnd scenario={scenario} />
  const step = scenario.steps[lesson.step - 1]
  if (step === undefined) return null
  return (
    <ReadingColumn data-phase={lesson.phase}>
      <LessonProgress scenario={scenario} lesson={lesson} />
      <ReadingScroll>
        {lesson.taken === null || lesson.question !== null ? null : <Taken taken={lesson.taken} />}
        <Body key={`${lesson.step} ${lesson.phase}`} scenario={scenario} lesson={lesson} step={step} />
      </ReadingScroll>
      <GoOn lesson={lesson} />
    </ReadingColumn>
  )
}

/** Says where the lesson's cluster differs from what the learner has just made. */
function Taken({ taken: { usual, hasUndone } }: { readonly taken: TakenTurn }) {
  const texts = useTexts().lesson
  const notes = [usual === null ? [] : texts.worksToo(usual), hasUndone ? texts.undone : []].flat()
  return notes.length === 0 ? null : (
    <div className="lesson-taken" role="status">
      <Prose source={notes.join(' ')} />
    </div>
  )
}

interface BodyProps {
  readonly scenario: ScenarioView
  readonly lesson: LessonView
  readonly step: LessonStepText
}

function Body({ scenario, lesson, step }: BodyProps) {
  const number = stepNumber(scenario, lesson.step)
  if (lesson.phase === 'moving') {
    const isFirst = scenario.steps.findIndex(({ chapter }) => chapter === step.chapter) === lesson.step - 1
    const chapter = isFirst ? scenario.chapters.find(({ id }) => id === step.chapter) : undefined
    return <Happening lesson={lesson} number={number} lead={chapter?.intro} />
  }
  const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
  const question = questions.find(({ id }) => id === lesson.question?.id)
  if (question !== undefined)
    return (
      <Question
        question={question}
        option={lesson.question?.option ?? null}
        isOpen={lesson.phase === 'question'}
      />
    )
  const guessed = questions.find(({ id }) => id === lesson.guess?.question)
  return (
    <Words lesson={lesson} step={step} number={number}>
      {guessed === undefined || lesson.guess === null ? null : (
        <Guess question={guessed} option={lesson.guess.option} />
      )}
    </Words>
  )
}

/** A longer list would scroll the current line out of sight. */
const MAX_HAPPENING = { usual: 8, inClass: 3 } as const

/** Describes each step while it happens, so that the reader knows where to look. */
function Happening({
  lesson,
  number,
  lead,
}: {
  readonly lesson: LessonView
  readonly number: number
  readonly lead: LocalizedText | undefined
}) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const now = useMotion(hopAt)
  const { hops } = lesson.motion
  const most = useMode(({ present }) => MAX_HAPPENING[present ? 'inClass' : 'usual'])
  return (
    <>
      {lead === undefined || translated(lead) === '' ? null : (
        <div className="lesson-lead">
          <Prose source={translated(lead)} />
        </div>
      )}
      <ol className="lesson-happening" aria-live="polite">
        {lesson.isSimulating ? <li data-now>{texts.simulating(number)}</li> : null}
        {hops
          .slice(0, now === null ? 0 : hops.indexOf(now) + 1)
          .slice(-most)
          .map((hop) => (
            <li key={hop.from} data-now={hop === now || undefined}>
              <small>
                <WholeWords>{wayOf(hop, texts.clients)}</WholeWords>
              </small>
              {hop.decision === null ? translated(hop.label) : texts.compares}
              {hop === now && hop.kind === 'wait' ? (
                <i className="lesson-wait" style={{ animationDuration: `${hop.to - hop.from}ms` }} />
              ) : null}
            </li>
          ))}
      </ol>
    </>
  )
}

/** The sender and the receiver of a message. A client request goes to a machine, not to the machine's network plug-in. */
function wayOf({ kind, ways: [way, ...others] }: Hop, clients: string): string {
  if (way === undefined) return ''
  const more = others.length === 0 ? '' : ` +${others.length}`
  const [from, to] = [way.from, way.to].map((id) =>
    id === 'clients'
      ? clients
      : id.replace(/^pods\/[^/]+\//, '').replace(kind === 'traffic' ? /\/cni$/ : '', ''),
  )
  return from === to ? `${from}${more}` : `${from} → ${to}${more}`
}

interface WordsProps extends Omit<BodyProps, 'scenario'> {
  readonly number: number
  /** The reader's guess that this step has answered. */
  readonly children: ReactNode
}

function Words({ lesson, step, number, children }: WordsProps) {
  const texts = useTexts().lesson
  const translated = useTranslated()
  const more = translated(step.more)
  const isReported = useCreation()?.steps.at(-1)?.id === 'report-notify'
  const isComplete = useShownView() === 'architecture' && isReported
  return (
    <article className="lesson-words">
      {step.isUntitled ? null : (
        <h2>
          <WholeWords>{translated(step.title)}</WholeWords>
        </h2>
      )}
      {children}
      {lesson.trouble === null ? null : (
        <div className="lesson-trouble" role="alert">
          <strong>{texts.trouble(number, translated(step.title))}</strong>
          <Prose source={translated(lesson.trouble)} />
        </div>
      )}
      <ReadingProse className={step.isUntitled ? 'lesson-sentence' : undefined} aria-live="polite">
        <StepProse source={translated(step.words)} />
      </ReadingProse>
      {isComplete ? <SaveFigure className="lesson-save" /> : null}
      {lesson.proof.kind === 'none' ? null : (
        <Suspense fallback={null}>
          <ProofView proof={lesson.proof} lesson={lesson} />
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
    </article>
  )
}
