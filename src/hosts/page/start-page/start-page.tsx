// The start page: the search, a live cluster, and below it the lessons, the experiments, the exercises and the lab.

import './start-page.css'
import { lazy, Suspense, useDeferredValue, useRef } from 'react'
import { ForTeachers } from '../../../features/lessons/ui/course/for-teachers.tsx'
import { LessonList } from '../../../features/lessons/ui/course/lesson-list.tsx'
import { lessons } from '../../../features/lessons/ui/course/lessons.ts'
import { LiveCluster } from '../../../features/lessons/ui/course/live-cluster.tsx'
import { Button, ButtonLink } from '../../../ui/design/controls/button.tsx'
import { useTexts } from '../../../ui/i18n/use-texts.ts'
import { useDocumentAttributes } from '../../../ui/page-frame/document-attributes.ts'
import { ListPage, ListPageHeader, ListPart } from '../../../ui/page-frame/list-page.tsx'
import { Notices } from '../../../ui/page-frame/notices.tsx'
import { LanguageSwitch, ThemeSwitch } from '../../../ui/page-frame/switches.tsx'
import { useLessonAddress } from '../../../ui/store/use-lesson-address.ts'
import { useView } from '../../../ui/store/view.ts'
import { DropLayer } from '../own-files-parts.ts'

const PracticeLinks = lazy(() =>
  import('./practice-links.tsx').then((module) => ({ default: module.PracticeLinks })),
)

const ExperimentList = lazy(() =>
  import('../../../features/lessons/ui/experiment/experiment-list.tsx').then((module) => ({
    default: module.ExperimentList,
  })),
)

const OpenExercises = lazy(() =>
  import('../../../features/practice/ui/exercise/open-exercises.tsx').then((module) => ({
    default: module.OpenExercises,
  })),
)

const FileLinks = lazy(() => import('./file-links.tsx').then((module) => ({ default: module.FileLinks })))

const SearchBox = lazy(() =>
  import('../../../ui/topics/search-box.tsx').then((module) => ({ default: module.SearchBox })),
)

const AboutLine = lazy(() =>
  import('../../../ui/about/about-line.tsx').then((module) => ({ default: module.AboutLine })),
)

export { showStoredCluster } from '../../../features/lessons/ui/course/start-cluster.ts'

export function StartPage() {
  const texts = useTexts().course
  const { app } = useTexts()
  const address = useLessonAddress()
  // The parts that load later leave the processor to the simulation until its own first frames are drawn.
  const hasStarted = useDeferredValue(useView(({ frames, lost }) => frames > 1 || lost !== null))
  const experiments = useRef<HTMLDivElement>(null)
  // The address's fragment holds shared histories, so this is not a link.
  const showExperiments = (): void => {
    experiments.current?.focus({ preventScroll: true })
    experiments.current?.scrollIntoView()
  }
  useDocumentAttributes()
  return (
    <ListPage className="start-page">
      <ListPageHeader>
        <b>{app.name}</b>
        <div className="course-search" data-search="floating">
          <Suspense fallback={null}>{hasStarted ? <SearchBox /> : null}</Suspense>
        </div>
        <Button variant="quiet" className="course-experiments" onClick={showExperiments}>
          {texts.experiments}
        </Button>
        <ButtonLink variant="quiet" className="course-own-files" href={`${address('lab')}&application=new`}>
          {app.ownFiles}
        </ButtonLink>
        <LanguageSwitch />
        <ThemeSwitch />
      </ListPageHeader>
      <Notices />
      <main>
        <LiveCluster />
        <div className="course-way">
          <Button className="course-experiments-below" onClick={showExperiments}>
            {texts.experiments} <span aria-hidden="true">↓</span>
          </Button>
          <LessonList title={app.allLessons} lessons={lessons} first={1} />
          <div ref={experiments} className="course-experiment-list" tabIndex={-1}>
            <Suspense fallback={null}>{hasStarted ? <ExperimentList /> : null}</Suspense>
          </div>
          <ListPart>
            <h2>{texts.practice.title}</h2>
            <Suspense fallback={null}>{hasStarted ? <PracticeLinks /> : null}</Suspense>
          </ListPart>
        </div>
      </main>
      <Suspense fallback={null}>{hasStarted ? <OpenExercises /> : null}</Suspense>
      <Suspense fallback={null}>{hasStarted ? <DropLayer /> : null}</Suspense>
      <footer>
        <ForTeachers first="why-kubernetes" />
        <Suspense fallback={null}>{hasStarted ? <FileLinks /> : null}</Suspense>
        <div className="course-about">
          <Suspense fallback={null}>{hasStarted ? <AboutLine /> : null}</Suspense>
        </div>
      </footer>
    </ListPage>
  )
}
