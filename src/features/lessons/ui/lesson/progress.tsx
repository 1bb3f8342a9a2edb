// Shows the present beat and the number of beats, grouped by chapters. Each mark leads to the words of its beat.

import type { CSSProperties } from 'react'
import type { ScenarioView } from '../../../../session/protocol/scenario.ts'
import type { LessonView } from '../../../../session/protocol/views.ts'
import { Rail } from '../../../../ui/architecture/rail.tsx'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { request } from '../../../../ui/store/host.ts'

/** The number of marks in a row that has room for `most`. */
const rowOf = (beats: number, most: number): number => Math.ceil(beats / Math.ceil(beats / most))

export function Progress({
  scenario,
  lesson,
}: {
  readonly scenario: ScenarioView
  readonly lesson: LessonView
}) {
  const { lesson: texts, architecture } = useTexts()
  const translated = useTranslated()
  const beats = scenario.beats.length
  const chapterOf = (index: number): string | null => scenario.beats[index]?.chapter ?? null
  const chapter = scenario.chapters.find(({ id }) => id === chapterOf(lesson.beat - 1))
  const step = scenario.beats[lesson.beat - 1]?.milestones.find((id) => /^\d/.test(id))
  // The steps have one numbering, so this lesson doesn't count its beats.
  if (scenario.teachesSteps)
    return (
      <div className="progress has-rail">
        <p>
          <span>{translated(chapter?.title ?? scenario.title)}</span>
          <span className="progress-count">
            {step !== undefined ? architecture.stepOf(step) : lesson.beat > 1 ? architecture.after : null}
          </span>
        </p>
        <Rail />
      </div>
    )
  return (
    <nav className="progress" aria-label={texts.progress}>
      <p>
        <span>{translated(chapter?.title ?? scenario.title)}</span>
        <span className="progress-count">{texts.beatOf(lesson.beat, beats)}</span>
      </p>
      <ol style={{ '--row': rowOf(beats, 15), '--narrow-row': rowOf(beats, 12) } as CSSProperties}>
        {scenario.beats.map((beat, index) => (
          <li
            key={beat.id}
            data-state={index + 1 < lesson.beat ? 'done' : index + 1 === lesson.beat ? 'now' : 'next'}
            data-first={(index > 0 && beat.chapter !== chapterOf(index - 1)) || undefined}
          >
            <button
              type="button"
              data-beat-mark
              aria-label={texts.goTo(index + 1, translated(beat.title))}
              aria-current={index + 1 === lesson.beat ? 'step' : undefined}
              title={translated(beat.title)}
              onClick={() => request('beat', index + 1)}
            />
          </li>
        ))}
      </ol>
    </nav>
  )
}
