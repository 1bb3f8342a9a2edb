// A part of the course: its lessons in order, each with its picture, its terms, and its duration or the reader's progress.

import './lesson-list.css'
import { inPlace } from '../../../../ui/design/in-place.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { useLanguage, useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { ListPart, ListRow, ListRowState } from '../../../../ui/page-frame/list-page.tsx'
import { stepReached } from '../../../../ui/path/progress.ts'
import { useProgress } from '../../../../ui/path/progress-store.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import terms from '../../../../ui/topics/course-index.ts?terms'
import { LessonPicture } from './lesson-picture.tsx'
import type { LessonSummary } from './lesson-summary.ts'

interface LessonListProps {
  readonly title: string
  readonly lessons: readonly LessonSummary[]
  /** The number of its first lesson in the whole course. */
  readonly first: number
}

export function LessonList({ title, lessons, first }: LessonListProps) {
  return (
    <ListPart>
      <h2>{title}</h2>
      <ol className="lesson-list-cards">
        {lessons.map((lesson, index) => (
          <LessonListItem key={lesson.name} lesson={lesson} number={first + index} />
        ))}
      </ol>
    </ListPart>
  )
}

const term = (name: string) => <span>{name}</span>

function LessonListItem({ lesson, number }: { readonly lesson: LessonSummary; readonly number: number }) {
  const texts = useTexts().course
  const translated = useTranslated()
  const language = useLanguage()
  const address = useLessonAddress()
  const progress = useProgress()
  const step = stepReached(lesson, progress)
  const isDone = progress.lessons[lesson.name]?.done === true
  const count = lesson.steps.length
  return (
    <ListRow>
      <a href={address(lesson.name)} className="lesson-list-card" data-done={isDone}>
        <LessonPicture lesson={lesson.name} />
        <span className="lesson-list-number" aria-hidden="true">
          {number}
        </span>
        <strong>
          <WholeWords>{translated(lesson.title)}</WholeWords>
        </strong>
        <ListRowState data-shown={isDone || step > 1}>
          {isDone
            ? texts.done
            : step > 1
              ? texts.left(Math.max(1, Math.round((lesson.minutes[language] * (count - step + 1)) / count)))
              : texts.minutes(lesson.minutes[language])}
        </ListRowState>
        <span className="lesson-list-terms">
          {inPlace((terms[lesson.name] ?? []).map(translated).map(term))}
        </span>
      </a>
    </ListRow>
  )
}
