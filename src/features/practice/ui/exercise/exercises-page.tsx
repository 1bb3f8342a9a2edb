// Lists the exercises of a folder in order, with a link to the next one.

import './exercises-page.css'
import type { CourseItem } from '../../../../session/protocol/views.ts'
import { quoteName } from '../../../../session/shared/quote-value.ts'
import { exerciseIdOf } from '../../../../ui/course/learning-path/progress.ts'
import { useProgress } from '../../../../ui/course/learning-path/progress-store.ts'
import { ButtonLink } from '../../../../ui/design/controls/button.tsx'
import { parseLightMarkdown } from '../../../../ui/design/light-markdown.ts'
import { TextWithCode } from '../../../../ui/design/sentence.tsx'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts, useTranslate } from '../../../../ui/i18n/use-texts.ts'
import { useDocumentAttributes } from '../../../../ui/page/frame/document-attributes.ts'
import { ListPage } from '../../../../ui/page/frame/list-page.tsx'
import { Notices } from '../../../../ui/page/frame/notices.tsx'
import { PageHeader } from '../../../../ui/page/header/page-header.tsx'
import { getExerciseFolder } from '../../../../ui/store/route.ts'
import { useFormatEstimatedTime } from './estimated-time.ts'
import { buildExerciseUrl, folderNameOf } from './folders/index.ts'
import { flattenExercises, useCourse, useNextExercise } from './use-course.ts'

export function ExercisesPage() {
  const { exercise } = useTexts(practiceTexts)
  const translate = useTranslate()
  const folderLocation = getExerciseFolder() ?? ''
  const courseResult = useCourse(folderLocation)
  const next = useNextExercise(folderLocation, courseResult)
  useDocumentAttributes()
  const course = courseResult !== null && 'course' in courseResult ? courseResult.course : null
  const title = course === null ? '' : translate(course.title)
  return (
    <ListPage className="exercises-page">
      <PageHeader />
      <Notices />
      <main>
        <h1>
          {title === '' ? (
            <TextWithCode text={quoteName(folderNameOf(folderLocation))} />
          ) : (
            <WholeWords>{title}</WholeWords>
          )}
        </h1>
        {course === null ? (
          <p className="exercises-error">
            <TextWithCode
              text={courseResult !== null && 'error' in courseResult ? courseResult.error : exercise.reading}
            />
          </p>
        ) : (
          <>
            <CourseSummary course={course} folderLocation={folderLocation} next={next} />
            <ExerciseList items={course.items ?? [course]} folderLocation={folderLocation} />
          </>
        )}
      </main>
    </ListPage>
  )
}

interface CourseSummaryProps {
  readonly course: CourseItem
  readonly folderLocation: string
  readonly next: CourseItem | undefined
}

/** The course description, the number of solved exercises, and the primary button. */
function CourseSummary({ course, folderLocation, next }: CourseSummaryProps) {
  const texts = useTexts(practiceTexts).exercise
  const translate = useTranslate()
  const formatDuration = useFormatEstimatedTime()
  const solvedIds = useProgress((progress) => progress.exercises)
  const allExercises = flattenExercises(course)
  const solvedCount = allExercises.filter(({ path }) =>
    solvedIds.includes(exerciseIdOf(folderLocation, path)),
  ).length
  return (
    <section className="exercises-lead">
      <p>
        {toPlainText(translate(course.description))}{' '}
        {solvedCount === 0 ? null : texts.doneCount(solvedCount, allExercises.length)}
      </p>
      {next === undefined ? null : (
        <ButtonLink
          variant="primary"
          size="large"
          className="exercises-start"
          href={buildExerciseUrl(folderLocation, next.path)}
        >
          <span>
            <strong>
              <WholeWords>
                {solvedCount === 0
                  ? texts.firstExercise(translate(next.title))
                  : texts.nextExercise(translate(next.title))}
              </WholeWords>
            </strong>
            <small>{formatDuration(next.time)}</small>
          </span>
        </ButtonLink>
      )}
    </section>
  )
}

function ExerciseList({
  items,
  folderLocation,
}: {
  readonly items: readonly CourseItem[]
  readonly folderLocation: string
}) {
  const translate = useTranslate()
  return (
    <ol>
      {items.map((item) =>
        item.items === null ? (
          <ExerciseListItem key={item.path} item={item} folderLocation={folderLocation} />
        ) : (
          <li key={item.path}>
            <h2>{translate(item.title)}</h2>
            <ExerciseList items={item.items} folderLocation={folderLocation} />
          </li>
        ),
      )}
    </ol>
  )
}

function ExerciseListItem({
  item,
  folderLocation,
}: {
  readonly item: CourseItem
  readonly folderLocation: string
}) {
  const texts = useTexts(practiceTexts).exercise
  const translate = useTranslate()
  const formatDuration = useFormatEstimatedTime()
  const isDone = useProgress((progress) => progress.exercises).includes(
    exerciseIdOf(folderLocation, item.path),
  )
  return (
    <li>
      <a href={buildExerciseUrl(folderLocation, item.path)} data-done={isDone}>
        <strong>
          <WholeWords>{translate(item.title)}</WholeWords>
        </strong>
        <small>{isDone ? `✓ ${texts.done}` : formatDuration(item.time)}</small>
        <span>{toPlainText(translate(item.description))}</span>
      </a>
    </li>
  )
}

const toPlainText = (source: string): string =>
  parseLightMarkdown(source)
    .flat()
    .map(({ text }) => text)
    .join('')
