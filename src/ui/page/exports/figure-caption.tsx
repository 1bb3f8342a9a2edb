// The caption of a saved figure: what it belongs to, the step, and what happens in that step.

import './saved-figure.css'
import type { ReactNode } from 'react'
import { Prose } from '../../design/prose.tsx'
import { Sentence } from '../../design/sentence.tsx'
import { formatStepCount } from '../../i18n/step-number.ts'
import { useTexts, useTranslate } from '../../i18n/use-texts.ts'
import { findQuestion } from '../../store/lesson.ts'
import { getActiveLesson, useView } from '../../store/view.ts'

interface Props {
  readonly title: string
  readonly isCommand?: boolean
  readonly stepLabel?: string | null | undefined
  readonly tone?: 'current' | 'done' | 'failed'
  readonly heading?: string | undefined
  readonly children?: ReactNode
}

export const FigureCaption = ({ title, isCommand, stepLabel, tone, heading = '', children }: Props) => (
  <div className="saved-caption" data-tone={tone}>
    <p className="saved-title" data-command={isCommand}>
      {title}
    </p>
    <p className="saved-heading">
      {stepLabel == null ? null : <b>{stepLabel} </b>}
      <Sentence text={heading} />
    </p>
    {children}
  </div>
)

/** The caption of a lesson's step, or only the scenario's title outside a lesson. */
export function ScenarioCaption() {
  const texts = useTexts()
  const translate = useTranslate()
  const scenario = useView((view) => view.scenario)
  const lesson = useView(getActiveLesson)
  if (scenario === null) return null
  const title = translate(scenario.title)
  const step = lesson?.phase === 'end' ? undefined : scenario.steps[(lesson?.step ?? 0) - 1]
  if (lesson === null || step === undefined) return <FigureCaption title={title} />
  const stepLabel = formatStepCount(scenario, lesson.step, texts)
  // The step's own text would give away the answer.
  const question = findQuestion(scenario, lesson.question?.id)
  if (question !== undefined)
    return (
      <FigureCaption title={title} stepLabel={stepLabel}>
        <Prose
          source={[question.premise, question.ask]
            .flatMap((text) => (text ? translate(text) : []))
            .join('\n\n')}
        />
      </FigureCaption>
    )
  return (
    <FigureCaption title={title} stepLabel={stepLabel} heading={step.isUntitled ? '' : translate(step.title)}>
      <Prose source={translate(step.body)} />
    </FigureCaption>
  )
}
