// Shows the current step and the number of steps, grouped by chapters. Each mark leads to the text of its step.

import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { LessonView } from '../../../../session/protocol/views.ts'
import { Rail } from '../../../../ui/architecture/rail.tsx'
import { Progress, RailProgress, StepMark, StepMarks } from '../../../../ui/column/progress.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { request } from '../../../../ui/store/host.ts'
import { stepNumber } from './step-number.ts'

export function LessonProgress({
  scenario,
  lesson,
}: {
  readonly scenario: ScenarioView
  readonly lesson: LessonView
}) {
  const { lesson: texts, architecture } = useTexts()
  const translated = useTranslated()
  const steps = scenario.steps.length
  const chapterOf = (index: number): string | null => scenario.steps[index]?.chapter ?? null
  const chapter = scenario.chapters.find(({ id }) => id === chapterOf(lesson.step - 1))
  const step = scenario.steps[lesson.step - 1]?.milestones.find((id) => /^\d/.test(id))
  const where = translated(chapter?.title ?? scenario.title)
  // The creation steps are already numbered, so this lesson doesn't number its lesson steps as well.
  if (scenario.teachesCreationSteps)
    return (
      <RailProgress
        where={where}
        count={step !== undefined ? architecture.stepOf(step) : lesson.step > 1 ? architecture.after : null}
      >
        <Rail />
      </RailProgress>
    )
  return (
    <Progress
      label={texts.progress}
      where={where}
      count={texts.stepOf(stepNumber(scenario, lesson.step), stepNumber(scenario, steps))}
    >
      <StepMarks>
        {scenario.steps.map((step, index) => (
          <StepMark
            key={step.id}
            state={index + 1 < lesson.step ? 'done' : index + 1 === lesson.step ? 'now' : 'next'}
            beginsGroup={index > 0 && step.chapter !== chapterOf(index - 1)}
            data-step-mark
            aria-label={texts.goTo(stepNumber(scenario, index + 1), translated(step.title))}
            aria-current={index + 1 === lesson.step ? 'step' : undefined}
            title={translated(step.title)}
            onClick={() => request('goToStep', index + 1)}
          />
        ))}
      </StepMarks>
    </Progress>
  )
}
