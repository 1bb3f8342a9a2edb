// The exercises of a folder: the next one to do, and all of them in their order.

import './exercises-page.css'
import { LEVELS } from '../../../../session/protocol/incident-request.ts'
import type { CourseItem } from '../../../../session/protocol/views.ts'
import { ButtonLink } from '../../../../ui/design/controls/button.tsx'
import { parseLightMarkdown } from '../../../../ui/design/light-markdown.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { usePracticeTexts } from '../../../../ui/i18n/use-practice-texts.ts'
import { useTexts, useTranslated } from '../../../../ui/i18n/use-texts.ts'
import { useDocumentAttributes } from '../../../../ui/page-frame/document-attributes.ts'
import { ListPage, ListPageHeader } from '../../../../ui/page-frame/list-page.tsx'
import { Notices } from '../../../../ui/page-frame/notices.tsx'
import { LanguageSwitch, ThemeSwitch } from '../../../../ui/page-frame/switches.tsx'
import { placeOf } from '../../../../ui/path/progress.ts'
import { useProgress } from '../../../../ui/path/progress-store.ts'
import { addressWith } from '../../../../ui/store/address-with.ts'
import { useLessonAddress } from '../../../../ui/store/use-lesson-address.ts'
import { addressOfIncident } from '../incident/incident.ts'
import { nextIncident, openLevel, useFixed } from '../incident/levels.ts'
import { addressOf, nameOf, OWN } from './folders/index.ts'
import { useTimeNeeded } from './time-needed.ts'
import { exercisesIn, useCourse, useNextExercise } from './use-course.ts'

export function ExercisesPage() {
  const texts = useTexts()
  const { exercise } = usePracticeTexts()
  const translated = useTranslated()
  const start = useLessonAddress()(null)
  const exercises = new URLSearchParams(window.location.search).get('exercises') ?? ''
  const found = useCourse(exercises)
  const next = useNextExercise(exercises, found)
  useDocumentAttributes()
  const course = found !== null && 'course' in found ? found.course : null
  const title = course === null ? '' : translated(course.title)
  return (
    <ListPage className="exercises-page">
      <ListPageHeader>
        <a href={start}>{texts.app.name}</a>
        <LanguageSwitch />
        <ThemeSwitch />
      </ListPageHeader>
      <Notices />
      <main>
        <h1>
          <WholeWords>{title === '' ? nameOf(exercises) : title}</WholeWords>
        </h1>
        {course === null ? (
          <p className="exercises-problem">
            {found !== null && 'problem' in found ? found.problem : exercise.reading}
          </p>
        ) : (
          <>
            <Lead course={course} exercises={exercises} next={next} />
            <Items items={course.items ?? [course]} exercises={exercises} />
            {exercises === OWN ? <Invitations /> : null}
          </>
        )}
      </main>
    </ListPage>
  )
}

function Invitations() {
  const { exam, incident, results } = usePracticeTexts()
  const fixed = useFixed()
  return (
    <>
      <a className="exam-invitation" href={addressOfIncident(nextIncident(fixed))}>
        <strong>{incident.invitation}</strong> {incident.invitationAbout}
      </a>
      <ul className="incident-levels">
        {LEVELS.map((level) => (
          <li key={level}>
            {/* A teacher may hand out any level. */}
            <a
              href={addressOfIncident(nextIncident(fixed, level))}
              data-ahead={level > openLevel(fixed) || undefined}
            >
              {incident.level(level)}
            </a>
          </li>
        ))}
      </ul>
      <a className="exam-invitation" href={addressWith({ exam: 'developer' })}>
        <strong>{exam.invitation}</strong> {exam.invitationAbout}
      </a>
      <a className="exam-invitation" href={addressWith({ results: '1' })}>
        <strong>{results.read}</strong> {results.readAbout}
      </a>
    </>
  )
}

interface LeadProps {
  readonly course: CourseItem
  readonly exercises: string
  readonly next: CourseItem | undefined
}

/** The one black button, beside the number of exercises that are done. */
function Lead({ course, exercises, next }: LeadProps) {
  const texts = usePracticeTexts().exercise
  const invite = useTexts().course.invite
  const translated = useTranslated()
  const duration = useTimeNeeded()
  const solved = useProgress((progress) => progress.exercises)
  const all = exercisesIn(course)
  const done = all.filter(({ path }) => solved.includes(placeOf(exercises, path))).length
  return (
    <section className="exercises-lead">
      <p>
        {plain(translated(course.description))} {done === 0 ? null : texts.doneOf(done, all.length)}
      </p>
      {next === undefined ? null : (
        <ButtonLink
          variant="primary"
          size="large"
          className="exercises-start"
          href={addressOf(exercises, next.path)}
        >
          <span>
            <strong>
              <WholeWords>
                {done === 0
                  ? invite.begin(translated(next.title))
                  : texts.nextExercise(translated(next.title))}
              </WholeWords>
            </strong>
            <small>{duration(next.time)}</small>
          </span>
        </ButtonLink>
      )}
    </section>
  )
}

function Items({ items, exercises }: { readonly items: readonly CourseItem[]; readonly exercises: string }) {
  const translated = useTranslated()
  return (
    <ol>
      {items.map((item) =>
        item.items === null ? (
          <Item key={item.path} item={item} exercises={exercises} />
        ) : (
          <li key={item.path}>
            <h2>{translated(item.title)}</h2>
            <Items items={item.items} exercises={exercises} />
          </li>
        ),
      )}
    </ol>
  )
}

function Item({ item, exercises }: { readonly item: CourseItem; readonly exercises: string }) {
  const texts = usePracticeTexts().exercise
  const translated = useTranslated()
  const duration = useTimeNeeded()
  const isDone = useProgress((progress) => progress.exercises).includes(placeOf(exercises, item.path))
  return (
    <li>
      <a href={addressOf(exercises, item.path)} data-done={isDone}>
        <strong>
          <WholeWords>{translated(item.title)}</WholeWords>
        </strong>
        <small>{isDone ? `✓ ${texts.done}` : duration(item.time)}</small>
        <span>{plain(translated(item.description))}</span>
      </a>
    </li>
  )
}

const plain = (source: string): string =>
  parseLightMarkdown(source)
    .flat()
    .map(({ text }) => text)
    .join('')
