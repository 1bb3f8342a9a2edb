// Shows the current step and the number of steps, grouped by chapters. Each mark leads to the text of its step.

import type { CSSProperties } from 'react'
import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { LessonView } from '../../../../session/protocol/views.ts'
import { Rail } from '../../../../ui/architecture/rail.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { request } from '../../../../ui/store/host.ts'

/** The number of marks in a row that has room for `most`. */
const rowOf = (steps: number, most: number): number => Math.ceil(steps / Math.ceil(steps / most))

export function Progress({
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
  // The creation steps are already numbered, so this lesson doesn't number its lesson steps as well.
  if (scenario.teachesCreationSteps)
    return (
      <div className="progress has-rail">
        <p>
          <span>{translated(chapter?.title ?? scenario.title)}</span>
          <span className="progress-count">
            {step !== undefined ? architecture.stepOf(step) : lesson.step > 1 ? architecture.after : null}
          </span>
        </p>
        <Rail />
      </div>
    )
  return (
    <nav className="progress" aria-label={texts.progress}>
      <p>
        <span>{translated(chapter?.title ?? scenario.title)}</span>
        <span className="progress-count">{texts.stepOf(lesson.step, steps)}</span>
      </p>
      <ol style={{ '--row': rowOf(steps, 15), '--narrow-row': rowOf(steps, 12) } as CSSProperties}>
        {scenario.steps.map((step, index) => (
          <li
            key={step.id}
            data-state={index + 1 < lesson.step ? 'done' : index + 1 === lesson.step ? 'now' : 'next'}
            data-first={(index > 0 && step.chapter !== chapterOf(index - 1)) || undefined}
          >
            <button
              type="button"
              data-step-mark
              aria-label={texts.goTo(index + 1, translated(step.title))}
              aria-current={index + 1 === lesson.step ? 'step' : undefined}
              title={translated(step.title)}
              onClick={() => request('goToStep', index + 1)}
            />
          </li>
        ))}
      </ol>
    </nav>
  )
}
