// Boots the page: parses the URL, opens the session and installs `window.vitrine`. It runs once, before the
// first render.

import type { ComponentType } from 'react'
import { lazy } from 'react'
import { ExperimentPage } from '../../features/experiments/ui/lazy-page.ts'
import { findLesson } from '../../features/lessons/ui/course/lessons.ts'
import { showFirstFrame } from '../../features/lessons/ui/lesson/first-frame.ts'
import { isExamTask } from '../../features/practice/ui/exercise/exam-mode.ts'
import type { OpenOptions } from '../../session/protocol/calls.ts'
import { findLessonStop } from '../../ui/course/learning-path/path.ts'
import { loadPathIndex } from '../../ui/course/learning-path/path-index.ts'
import { getResumeStep, listReviewQuestions } from '../../ui/course/learning-path/progress.ts'
import { useProgress } from '../../ui/course/learning-path/progress-store.ts'
import { recordProgress } from '../../ui/course/learning-path/record-progress.ts'
import { waitForDeferredComponents } from '../../ui/design/deferred.tsx'
import { loadLazyTexts, loadTexts } from '../../ui/i18n/load-texts.ts'
import type { PageUrlParams } from '../../ui/page/frame/page-url.ts'
import {
  DEFAULT_SCENARIO,
  formatUrlParamError,
  isStartPageUrl,
  parsePageUrl,
  START_CLUSTER,
  toOpenOptions,
} from '../../ui/page/frame/page-url.ts'
import { readUrlFile } from '../../ui/page/frame/url-file.ts'
import { call, connect, useHasRunCommand, useSnapshot } from '../../ui/store/backend.ts'
import type { BackendConnection } from '../../ui/store/backend-connection.ts'
import { CallRefused } from '../../ui/store/backend-connection.ts'
import { getErrorMessage } from '../../ui/store/error-message.ts'
import { useExerciseText } from '../../ui/store/exercise.ts'
import { connectExperiments } from '../../ui/store/experiments.ts'
import { useMode } from '../../ui/store/mode.ts'
import { notify } from '../../ui/store/notices.ts'
import { hasPackedLesson, isSingleFile, PACKED_LESSON } from '../../ui/store/page-files.ts'
import { getPassedSession, reloadWith } from '../../ui/store/page-load.ts'
import { buildPageUrl, START_PAGE_PARAM } from '../../ui/store/page-url.ts'
import { overrideSettings, useSettings } from '../../ui/store/settings.ts'
import { useView, waitForView } from '../../ui/store/view.ts'
import { installAutomation, waitForPaint } from './automation.ts'
import { loadAutosave, mayRestore, restoreSession } from './autosave/lazy.ts'
import { ArchitectureView, loadApplicationView } from './diagram-views.ts'
import { installDropHandlers } from './drops.ts'
import { loadLabComponents } from './lab-components.ts'
import { markUrgent } from './offline/download-priority.ts'
import { loadIncidentComponents, loadPracticeComponents } from './practice-components.ts'
import { prefetchAfter } from './prefetch.ts'
import { Presentation } from './presentation/lazy.ts'
import { registerLabLoader } from './root-page.tsx'

connectExperiments({
  load: () => ExperimentPage.load(),
  async open() {
    const [{ openFromLesson }] = await Promise.all([
      import('../../features/experiments/ui/navigation.ts'),
      ExperimentPage.load(),
    ])
    if (!useMode.getState().experiment) await openFromLesson()
  },
})

/**
 * Resolves with the root component once its translations have loaded. The simulation starts in parallel, and
 * the start page doesn't wait for it.
 */
export async function boot(startBackend: () => BackendConnection): Promise<ComponentType> {
  const urlParams = resolveInitialUrlParams()
  if (urlParams.language !== null) overrideSettings({ language: urlParams.language })
  const isStartOrSidePage = urlParams.progress || isStartPageUrl(urlParams)
  // The side pages are the teacher page, the self-test and the progress page.
  const isSidePage = isStartOrSidePage && (urlParams.teach || urlParams.test || urlParams.progress)
  const isExerciseList = urlParams.exercises !== null && urlParams.exercise === null
  useMode.setState({
    view: urlParams.view,
    present: urlParams.present,
    embed: urlParams.embed,
    attached: urlParams.attached,
    experiment: urlParams.experiment,
    dropScreen: urlParams.application === 'new' && urlParams.shared === null,
    course: urlParams.notes || urlParams.results || isSidePage || isExerciseList || urlParams.exam !== null,
  })
  // `marks` requests the gallery of diagram shapes.
  if (urlParams.marks) {
    await loadTexts(useSettings.getState().language)
    return (await import('../../ui/drawing/shapes/gallery.tsx')).Gallery
  }
  const showPage = (): Promise<ComponentType> => {
    if (urlParams.experiment) return showExperiment(urlParams, startBackend)
    if (urlParams.notes) return showNotes()
    if (urlParams.results || (urlParams.exam !== null && urlParams.shared !== null))
      return showPractice(
        startBackend,
        async () => (await import('../../features/practice/ui/results/results-page.tsx')).ResultsPage,
      )
    if (urlParams.exam !== null)
      return showPractice(
        startBackend,
        async () => (await import('../../features/practice/ui/exam/exam-page.tsx')).ExamPage,
      )
    if (isExerciseList)
      return showPractice(
        startBackend,
        async () => (await import('../../features/practice/ui/exercise/exercises-page.tsx')).ExercisesPage,
      )
    if (!isStartOrSidePage) return showCluster(urlParams, startBackend())
    return isSidePage ? showSidePage(urlParams) : showStartPage(urlParams, startBackend)
  }
  const page = showPage()
  const { app } = await loadTexts(useSettings.getState().language)
  for (const problem of urlParams.errors) notify(formatUrlParamError(problem, app))
  page.then(loadAutosave).then(({ startWarnings }) => startWarnings(), reportFailure)
  return page
}

const reportFailure = (error: unknown): void => notify(getErrorMessage(error))

/**
 * Parses the URL. A single-file build with a bundled lesson opens that lesson, unless the URL specifies
 * something else.
 */
function resolveInitialUrlParams(): PageUrlParams {
  const query = new URLSearchParams(window.location.search)
  const urlParams = parsePageUrl(window.location.search, window.location.hash)
  const { notes, results, teach, test, progress } = urlParams
  const namesOtherPage = notes || results || teach || test || progress
  const isStartPage =
    isStartPageUrl({ ...urlParams, embed: false }) && !namesOtherPage && urlParams.startLink === null
  if (!hasPackedLesson || !isStartPage || query.has(START_PAGE_PARAM)) return urlParams
  query.set('file', PACKED_LESSON)
  window.history.replaceState(null, '', buildPageUrl(query))
  return { ...urlParams, file: PACKED_LESSON }
}

async function showCluster(urlParams: PageUrlParams, connection: BackendConnection): Promise<ComponentType> {
  connect(connection)
  const opened = urlParams.attached ? attach() : openFromUrl(urlParams).then(autosaveChanges)
  installAutomation(opened)
  if (urlParams.attached) return loadApp(urlParams)
  void prefetchAfter(opened)
  window.addEventListener('popstate', openPastedLink)
  // Exercises get no drop handlers, which can't recognize an exercise until its files have loaded.
  if (urlParams.exercise === null && urlParams.incident === null) installDropHandlers()
  if (!urlParams.embed) recordProgress()
  return loadApp(urlParams)
}

function autosaveChanges(): Promise<void> {
  const initialRevision = useSnapshot.getState().snapshot?.revision
  return loadAutosave().then(({ startAutosave }) => startAutosave({ initialRevision }), reportFailure)
}

/** Loads the page together with the view of its first frame, so that both appear at once. */
async function loadApp(urlParams: PageUrlParams): Promise<ComponentType> {
  const [{ App }] = await Promise.all([
    import('./app.tsx'),
    loadFirstView(urlParams),
    urlParams.present ? Presentation.load() : null,
    // If the dock arrived later, it would shrink the diagram, which would then animate to its new layout.
    urlParams.scenario === 'lab' && !urlParams.embed ? loadLabComponents() : null,
  ])
  return App
}

function loadFirstView({ view, scenario, incident, application }: PageUrlParams): Promise<unknown> {
  if (incident !== null) return loadIncidentComponents()
  const defaultView = scenario === 'lab' && application === null ? 'architecture' : 'application'
  const { firstView = defaultView, firstDetailView = null } = findLesson(scenario ?? DEFAULT_SCENARIO) ?? {}
  return (view ?? firstView) === 'architecture'
    ? ArchitectureView.load()
    : loadApplicationView(firstDetailView)
}

/**
 * Shows a standalone experiment. The session backend and the main app load only when the user opens a moment
 * of a run in the diagram.
 */
async function showExperiment(
  urlParams: PageUrlParams,
  startBackend: () => BackendConnection,
): Promise<ComponentType> {
  const { file, scenario } = urlParams
  const page = ExperimentPage.load()
  const opened = import('../../features/experiments/ui/navigation.ts').then(({ openStandaloneExperiment }) =>
    openStandaloneExperiment(file === null ? { scenario: scenario ?? DEFAULT_SCENARIO } : { file }, () =>
      connect(startBackend()),
    ),
  )
  installAutomation(Promise.all([opened, page]).then(() => {}))
  void prefetchAfter(opened)
  await page
  return lazy(async () => ({ default: await loadApp(urlParams) }))
}

/** Shows the teacher's notes. The cluster runs in another window. */
async function showNotes(): Promise<ComponentType> {
  const page = import('../../features/lessons/ui/notes/notes-page.tsx')
  installAutomation(page.then(() => {}))
  return (await page).NotesPage
}

/** Shows a practice page, which needs the backend to read the exercise titles. */
async function showPractice(
  startBackend: () => BackendConnection,
  load: () => Promise<ComponentType>,
): Promise<ComponentType> {
  const page = load()
  connect(startBackend())
  installAutomation(page.then(() => {}))
  await loadLazyTexts(useSettings.getState().language)
  return page
}

/**
 * Shows the progress page, the teacher page or the self-test page once all of its translations have loaded.
 */
async function showSidePage({ teach, progress }: PageUrlParams): Promise<ComponentType> {
  const { language } = useSettings.getState()
  const loadPage = (): Promise<ComponentType> => {
    if (teach) return import('./side-pages/teach-page.tsx').then(({ TeachPage }) => TeachPage)
    if (!progress) return import('./side-pages/test-page.tsx').then(({ TestPage }) => TestPage)
    return import('../../ui/course/progress-page/progress-page.tsx').then(({ ProgressPage }) => ProgressPage)
  }
  const page = loadPage()
  installAutomation(page.then(() => {}))
  await (teach ? loadLazyTexts(language) : loadPathIndex(language))
  return page
}

async function showStartPage(
  { startLink, embed }: PageUrlParams,
  startBackend: () => BackendConnection,
): Promise<ComponentType> {
  // The simulation starts while the page loads, so that the diagram's switches respond soon after the
  // precomputed first frame is shown.
  connect(startBackend())
  const page = import('./start-page/start-page.tsx')
  // Wait for the titles, because replacing placeholder names with them later would shift the layout.
  const titles = loadPathIndex(useSettings.getState().language).catch(() => null)
  if (!embed) installDropHandlers()
  window.addEventListener('hashchange', reloadForLink)
  // The page receives a session when the user accepts the offer to restore one.
  const opened =
    getPassedSession() === undefined ? openStartCluster(startLink) : restoreStartCluster(startLink)
  const autosave = autosaveStartPage(opened)
  // The start page works without it, and reports a cluster that failed to open below.
  autosave.catch(() => {})
  const showLink = async (): Promise<void> => {
    await Promise.all([
      titles,
      ...(useMode.getState().present ? [import('./app.tsx'), Presentation.load()] : []),
    ])
    // The parts that only a walkthrough needs start to load when they are first rendered.
    await waitForPaint().then(waitForDeferredComponents)
  }
  installAutomation(Promise.all([opened, page]).then(startLink === null ? () => {} : showLink))
  opened.catch((error: unknown) => useView.setState({ disconnectReason: getErrorMessage(error) }))
  void prefetchAfter(opened)
  const [{ StartPage, showStoredCluster }] = await Promise.all([page, titles])
  showStoredCluster()
  registerLabLoader({
    load: async () => (await import('./app.tsx')).App,
    initialize() {
      window.removeEventListener('hashchange', reloadForLink)
      window.addEventListener('popstate', openPastedLink)
      autosave.then(({ noteLabOpened }) => noteLabOpened(), reportFailure)
    },
  })
  return StartPage
}

async function openStartCluster(link: PageUrlParams['startLink']): Promise<void> {
  if (link === null) await Promise.all([call('open', START_CLUSTER), call('play', {})])
  else await (await import('../../features/lessons/ui/course/link/open-link.ts')).openStartLink(link)
}

async function restoreStartCluster(link: PageUrlParams['startLink']): Promise<void> {
  if (!(await restoreSession())) {
    useHasRunCommand.setState(false)
    return openStartCluster(link)
  }
  const { returnToQuestions } = await import('./start-page/start-page.tsx')
  await call('play', {})
  returnToQuestions()
}

async function autosaveStartPage(opened: Promise<void>): ReturnType<typeof loadAutosave> {
  await opened
  const autosave = await loadAutosave()
  autosave.startAutosave({ onStartPage: true })
  return autosave
}

/** The start page can't show a session, so it reloads when a shared link's fragment is added to the URL. */
const reloadForLink = (): void => reloadWith(null)

/**
 * Opens a shared link that was pasted into the address bar, because the browser doesn't reload if only the
 * fragment changes. Fragments of in-page anchors are ignored.
 */
function openPastedLink(): void {
  // The resilience report for the user's manifests has its own entries in the browser's history.
  if (useMode.getState().report && window.history.state !== null) return
  const { search, hash } = window.location
  const urlParams = parsePageUrl(search, hash)
  const isAnchor = urlParams.shared !== null && document.getElementById(urlParams.shared) !== null
  if (isAnchor) return
  // The Lab may have replaced the start page without a reload, and the Back button must return there.
  const isOtherPage = urlParams.exercise !== null || urlParams.incident !== null || isStartPageUrl(urlParams)
  // A plain reload restores the saved session, whereas `reloadWith(null)` lets the shared link replace it.
  if (isOtherPage) return urlParams.shared === null ? window.location.reload() : reloadWith(null)
  if (urlParams.shared === null) return
  openAndReport(toOpenOptions({ ...urlParams, position: null }, DEFAULT_SCENARIO))
    .then(loadAutosave)
    .then(({ noteLinkOpened }) => noteLinkOpened())
    .catch((error: unknown) => {
      if (useView.getState().disconnectReason === null) notify(getErrorMessage(error))
    })
}

/** Opens a session, and notifies the user if a shared link replays differently from the original. */
async function openAndReport(options: OpenOptions): Promise<void> {
  const { replay } = await call('open', options)
  if (replay !== undefined)
    await (await import('../../ui/page/frame/replay-notice.ts')).notifyReplayMismatch(replay)
}

/**
 * Opens the exercise named in the URL. If the URL contains a student's result, it resumes from the student's
 * state.
 */
async function openExercise(urlParams: PageUrlParams): Promise<void> {
  const { loadExerciseFiles } = await import('../../features/practice/ui/exercise/load-exercise-files.ts')
  const filesPromise = loadExerciseFiles(urlParams)
  const componentsPromise = loadPracticeComponents()
  const files = await filesPromise
  if (files === null) {
    const { practiceTexts } = await import('../../ui/i18n/practice-texts.ts')
    const { exercise: texts } = practiceTexts[useSettings.getState().language]
    throw new Error(texts.notFound(urlParams.exercise ?? ''))
  }
  const text = await call('exercise', files)
  // Start reporting to the exam page before the user can type, because the exam must wait for typed commands.
  if (isExamTask) (await import('../../features/practice/ui/exam/task-messages.ts')).startTaskReporting()
  const { scenario: _scenario, ...options } = toOpenOptions(urlParams, '')
  const seed = urlParams.seed ?? urlParams.incident
  const restoreOrOpen = async (): Promise<boolean> => {
    if (mayRestore() && (await restoreSession(files))) return true
    await openAndReport({
      ...options,
      scenario: 'exercise',
      exercise: files,
      ...(seed === null ? {} : { seed }),
    })
    return false
  }
  const [isRestored] = await Promise.all([
    restoreOrOpen(),
    componentsPromise.then(() => useExerciseText.setState({ text })),
  ])
  // The user waits until the incident's scripts have run, and prefetching would slow them down.
  // The wait also ends if the exercise is no longer open.
  if (text.incident !== null)
    markUrgent(waitForView(({ practice }) => practice === null || practice.incident !== null))
  const hasIntroduction = (text.pages[0]?.blocks.en.length ?? 0) > 0
  if (isRestored || urlParams.shared !== null) await call('play', { speed: 1, mode: 'real' })
  // Without an introduction, go straight to the first step. Incidents (troubleshooting exercises) are
  // excluded, because their first step's scripts inject the fault on their own schedule.
  else if (!hasIntroduction && text.incident === null) await call('openExercisePage', 1)
}

/** Connects to the cluster that runs in this page's server, and mirrors it. */
async function attach(): Promise<void> {
  try {
    if (isSingleFile) throw new Error((await loadTexts(useSettings.getState().language)).app.cannotAttach)
    await call('open', {
      scenario: 'lab',
      attached: new URL('..', window.location.href).href.replace(/\/$/, ''),
    })
  } catch (error) {
    useView.setState({ disconnectReason: getErrorMessage(error) })
    throw error
  }
}

/** Opens a file that is served with the page. On failure, shows the error and opens the Lab. */
async function openServedFile(path: string): Promise<void> {
  const { app } = await loadTexts(useSettings.getState().language)
  try {
    const [file, { openFile }] = await Promise.all([
      readUrlFile(path),
      import('../../ui/page/frame/open-file.ts'),
    ])
    await openFile(path, file)
  } catch (error) {
    notify(app.openFailed(getErrorMessage(error)))
    await call('open', { scenario: 'lab' })
  }
}

async function openFromUrl(urlParams: PageUrlParams): Promise<void> {
  const isExercise = urlParams.exercise !== null || urlParams.incident !== null
  if (!isExercise && mayRestore() && (await restoreSession())) return
  if (urlParams.file !== null) return openServedFile(urlParams.file)
  if (urlParams.draft !== null)
    return (await import('../../features/authoring/ui/editing.ts')).resumeDraft(urlParams.draft)
  if (isExercise)
    return openExercise(urlParams).catch((error: unknown) => {
      useView.setState({ disconnectReason: getErrorMessage(error) })
      throw error
    })
  if (urlParams.application !== null && urlParams.shared === null)
    return (await import('./user-application.ts')).openExampleByName(urlParams.application)
  try {
    // A shared session includes its position.
    const effectiveParams = urlParams.shared === null ? urlParams : { ...urlParams, position: null }
    const options = { ...toOpenOptions(effectiveParams, DEFAULT_SCENARIO), ...getResumePosition(urlParams) }
    const namesOnlyScenario = Object.keys(options).length === 1 && urlParams.task === null
    if (namesOnlyScenario) {
      const missedQuestions = findMissedQuestions(urlParams)
      if (missedQuestions.length > 0) {
        const hasStartedReview = await (await loadReview()).beginReview(missedQuestions, options.scenario)
        if (hasStartedReview) return
      }
      // The precomputed frame appears without waiting for the simulation.
      showFirstFrame(options.scenario)
    }
    try {
      await openAndReport(options)
      if (urlParams.task !== null && urlParams.shared === null)
        await (await import('../../features/lessons/ui/lesson/start-task.ts')).startTask(urlParams.task)
    } catch (error) {
      if (!(error instanceof CallRefused) || error.code === 'HostLost') throw error
      await openFallback(options, urlParams.position, error.message)
    }
  } catch (error) {
    useView.setState({ disconnectReason: getErrorMessage(error) })
    throw error
  }
}

const loadReview = () => import('../../features/lessons/ui/review/review-session.ts')

/**
 * Returns the IDs of the questions to review before the lesson in the URL. Presentations and embedded pages
 * skip the review.
 */
function findMissedQuestions({ scenario, present, embed }: PageUrlParams): readonly string[] {
  const stop = findLessonStop(scenario)
  return stop === undefined || present || embed ? [] : listReviewQuestions(useProgress.getState(), stop)
}

/**
 * Returns the learner's last position in the lesson. The result is empty for presentations and embedded
 * pages, and if the URL specifies a position or a different cluster.
 */
function getResumePosition(urlParams: PageUrlParams): Pick<OpenOptions, 'position'> {
  const { scenario, seed, nodes, etcd, position, shared, embed, present } = urlParams
  const hasOverrides = [seed, nodes, etcd, position, shared].some((value) => value !== null)
  if (scenario === null || embed || present || hasOverrides) return {}
  const lesson = findLesson(scenario)
  const lessonStep = lesson === undefined ? 1 : getResumeStep(lesson, useProgress.getState())
  const milestone = lesson?.lastMilestones[lessonStep - 1]
  return lessonStep === 1 || milestone === undefined ? {} : { position: { step: milestone } }
}

/**
 * Reports why the URL can't be opened, then opens the requested scenario if it exists, or else the default
 * one.
 */
async function openFallback(
  options: OpenOptions,
  position: PageUrlParams['position'],
  reason: string,
): Promise<void> {
  const { app } = await loadTexts(useSettings.getState().language)
  const names = (await call('scenarios')).map(({ name }) => name)
  const scenarioExists = names.includes(options.scenario)
  if (scenarioExists || options.shared !== undefined) {
    notify(app.openFailed(reason))
    const fallbackOptions = { scenario: scenarioExists ? options.scenario : DEFAULT_SCENARIO }
    // Even if the shared link is invalid, the lesson may still contain the requested step.
    const keepsPosition = scenarioExists && options.shared !== undefined && position !== null
    await call('open', keepsPosition ? { ...fallbackOptions, position } : fallbackOptions).catch(() =>
      call('open', fallbackOptions),
    )
  } else {
    notify(app.scenarioNotFound(options.scenario, names.join(', ')))
    const { seed } = options
    await call('open', { scenario: DEFAULT_SCENARIO, ...(seed === undefined ? {} : { seed }) })
  }
}
