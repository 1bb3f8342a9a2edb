// The start page: a live cluster, and below it the lessons, the exercises and the lab.

import '../../../../ui/design/tokens.css'
import '../../../../ui/design/base.css'
import '../../../../hosts/page/app.css'
import './course.css'
import './live-cluster.css'
import { lazy, Suspense } from 'react'
import { useDocumentAttributes } from '../../../../hosts/page/document-attributes.ts'
import { LanguageSwitch, ThemeSwitch } from '../../../../hosts/page/header.tsx'
import { Notices } from '../../../../hosts/page/notices.tsx'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { useProgress } from '../../../../ui/store/progress.ts'
import { useView } from '../../../../ui/store/view.ts'
import { ForTeachers } from './for-teachers.tsx'
import { lessons, partsOf } from './lessons.ts'
import { LiveCluster } from './live-cluster.tsx'
import { invitationOf } from './next-lesson.ts'
import { Shelf } from './shelf.tsx'

const PracticeShelf = lazy(() =>
  import('./practice-shelf.tsx').then((module) => ({ default: module.PracticeShelf })),
)

const OpenExercises = lazy(() =>
  import('../../../practice/ui/exercise/open-exercises.tsx').then((module) => ({
    default: module.OpenExercises,
  })),
)

export { showStoredCluster } from './start-cluster.ts'

export function CoursePage() {
  const texts = useTexts().course
  const { app } = useTexts()
  const invitation = invitationOf(lessons, useProgress())
  const parts = partsOf(lessons)
  // The parts below the first screen leave the processor to the simulation until it has sent a frame of its own.
  const hasStarted = useView(({ frames, lost }) => frames > 1 || lost !== null)
  useDocumentAttributes()
  return (
    <div className="course">
      <header className="course-head">
        <b>{app.name}</b>
        <LanguageSwitch />
        <ThemeSwitch />
      </header>
      <Notices />
      <main>
        <LiveCluster invitation={invitation} />
        <div className="course-way">
          <Shelf title={texts.works} lessons={parts.works} first={1} />
          <Shelf title={texts.breaks} lessons={parts.breaks} first={parts.works.length + 1} />
          <section className="shelf-part">
            <h2>{texts.practice.title}</h2>
            <Suspense fallback={null}>{hasStarted ? <PracticeShelf /> : null}</Suspense>
          </section>
        </div>
      </main>
      <Suspense fallback={null}>{hasStarted ? <OpenExercises /> : null}</Suspense>
      <footer>{invitation === null ? null : <ForTeachers first={invitation.lesson.name} />}</footer>
    </div>
  )
}
