// Saves the worker's snapshots together with the page's own state, and restores them. The worker sends a snapshot before the frame
// that shows an action, and storage is synchronous, so whatever the learner has seen survives a reload.

import { resumeLecture, useLecture } from '../../../features/lessons/ui/slides/lecture.ts'
import { isExamTask } from '../../../features/practice/ui/exercise/exam-mode.ts'
import { useAttempt } from '../../../features/practice/ui/exercise/help-usage.ts'
import type { OpenOptions } from '../../../session/protocol/calls.ts'
import type { Snapshot } from '../../../session/protocol/snapshot.ts'
import { loadTexts } from '../../../ui/i18n/load-texts.ts'
import { parsePageUrl } from '../../../ui/page/frame/page-url.ts'
import { notifyReplayMismatch } from '../../../ui/page/frame/replay-notice.ts'
import { call, useHasRunCommand, useSnapshot } from '../../../ui/store/backend.ts'
import { discardDrafts } from '../../../ui/store/editor-drafts.ts'
import { quoteError } from '../../../ui/store/error-message.ts'
import { useFiles } from '../../../ui/store/files.ts'
import { setPresent, useMode } from '../../../ui/store/mode.ts'
import { notify, showNotice } from '../../../ui/store/notices.ts'
import { getPassedSession, isRevisit, RESUME_FRAGMENT, reloadWith } from '../../../ui/store/page-load.ts'
import type { Route } from '../../../ui/store/route.ts'
import { getRoute, useRoute } from '../../../ui/store/route.ts'
import { useSettings } from '../../../ui/store/settings.ts'
import { getUserApplication, useUserFiles } from '../../../ui/store/user-files.ts'
import { useView } from '../../../ui/store/view.ts'
import { offerLostFiles, useLostFiles } from './lost-files.ts'
import { hasSameCommands, keepReplacedSession, offerReplacedSession, trackWork } from './replaced-session.ts'
import { forgetPresentation, loadPresentation, savePresentation } from './saved-presentation.ts'
import type { SavedSession } from './saved-sessions.ts'
import {
  forgetAsLastLab,
  forgetSession,
  loadLastLab,
  loadSession,
  parseSession,
  peekSession,
  peekSessionIgnoringFragment,
  removeDamagedSessions,
  saveSession,
} from './saved-sessions.ts'
import type { SavingRule } from './saving-rules.ts'
import { SAVING_RULES } from './saving-rules.ts'
import { currentAutosaveTexts } from './texts.ts'

let initialFragment = window.location.hash
/** The newest restorable state, even if it isn't in storage. */
let latestSession: SavedSession | null = null
let wasRestored = false
let hasUnsavedWork = false
let lastSavedSnapshot: Snapshot | null = null

/** The snapshot revision right after the URL was opened, used to detect changes. */
let initialRevision: string | undefined

const getRule = (route = getRoute()): SavingRule => SAVING_RULES[route.page]

const savesOnlyTypedCommands = (): boolean => getRule().work === 'typed-commands'

/** An exam saves its own progress, and an embedded page always starts from its URL. */
const usesStorage = (): boolean => getRule().work !== 'nothing' && !isExamTask && !useMode.getState().embed

/** A lesson draft also runs a session of the kind `lab`. */
const holdsLab = (): boolean =>
  getRule().holdsLab && useSnapshot.getState().snapshot?.kind === 'lab' && useMode.getState().draft === null

function replaceFragment(fragment: string): string {
  const url = new URL(window.location.href)
  url.hash = fragment
  return url.href
}

function takeSavedSession(): SavedSession | null {
  const passedSession = getPassedSession()
  if (passedSession !== undefined) return parseSession(passedSession)
  if (window.location.hash === RESUME_FRAGMENT) {
    const lab = loadLastLab()
    initialFragment = lab?.initialFragment ?? ''
    window.history.replaceState(null, '', replaceFragment(initialFragment))
    return lab
  }
  return isRevisit() && usesStorage() ? loadSession() : null
}

/** If the worker rejects the other timelines, opens the current one alone and says so. */
async function openSavedSession({ text, timelines, isOwn }: SavedSession, exercise: OpenOptions['exercise']) {
  const content = exercise === undefined ? { history: text } : { exercise, shared: text }
  const openOptions: OpenOptions = { ...getRule().reopensWith, ...content, isOwn }
  try {
    return await call('open', { ...openOptions, timelines })
  } catch (error) {
    if (timelines === undefined || useView.getState().disconnectReason !== null) throw error
    const result = await call('open', openOptions)
    notify(currentAutosaveTexts().damagedTimelines)
    return result
  }
}

/**
 * Opens the session that was saved for this page. Resolves with false if there is none, or if the worker rejects it.
 * @param exercise the files of the exercise or incident that the URL names
 */
export async function restoreSession(exercise?: OpenOptions['exercise']): Promise<boolean> {
  if (await resumePresentation(exercise)) return true
  const saved = takeSavedSession()
  try {
    if (saved === null || !(await reopen(saved, exercise))) return false
    const texts = currentAutosaveTexts()
    await announceRestored(saved.hadSourceFiles ? texts.restoredWithoutFiles : texts.restored)
    return true
  } finally {
    // Until it has opened, the history entry has the only copy, and the user may leave at a limit of the budget.
    if (getPassedSession() !== undefined) window.history.replaceState(null, '')
  }
}

/** Returns to the slide that was on the screen before a reload, without a notice, which the audience would see. */
export async function resumePresentation(exercise?: OpenOptions['exercise']): Promise<boolean> {
  const saved = getPassedSession() === undefined && usesStorage() ? loadPresentation() : null
  if (saved === null) return false
  setPresent(true)
  // A slide would otherwise offer to start the lecture in a cluster that is about to be replaced.
  useLecture.setState({ isOpening: true })
  try {
    const isOpen = await reopen(saved.session, exercise)
    if (isOpen) resumeLecture(saved.lecture)
    return isOpen
  } finally {
    useLecture.setState({ isOpening: false })
  }
}

async function reopen(saved: SavedSession, exercise: OpenOptions['exercise']): Promise<boolean> {
  const { dropScreen } = useMode.getState()
  latestSession = saved
  initialFragment = saved.initialFragment
  useFiles.setState({ userFiles: saved.files })
  useAttempt.setState(saved.attempt)
  useHasRunCommand.setState(saved.hasRunCommand)
  useMode.setState({ dropScreen: false })
  try {
    const { replay } = await openSavedSession(saved, exercise)
    if (replay !== undefined) await notifyReplayMismatch(replay)
  } catch (error) {
    if (useView.getState().disconnectReason !== null) throw error
    useMode.setState({ dropScreen })
    notify(currentAutosaveTexts().restoreFailed(quoteError(error)))
    return false
  }
  wasRestored = true
  offerLostFiles(saved.lostFiles)
  if (saved.isPlaying && exercise === undefined) await call('play', {})
  return true
}

/** The notice stays until the learner's next action. */
async function announceRestored(message: string): Promise<void> {
  const hide = showNotice(message, { severity: 'info', actions: await startOverActions() })
  const unsubscribe = useSnapshot.subscribe(({ snapshot }, previous) => {
    if (snapshot?.revision === previous.snapshot?.revision) return
    unsubscribe()
    hide()
  })
}

/** True while the worker runs something other than the learner's session. */
const showsOtherContent = ({ experiment, report, review, draft, dropScreen } = useMode.getState()): boolean =>
  experiment || report || review || draft !== null || dropScreen

/** The page is about to reload if it has passed a session on, or if Back has led to the page that it replaced. */
function isSuspended(): boolean {
  const { route } = parsePageUrl(window.location.search, window.location.hash)
  const hasGoneBack = getRule(route).work === 'typed-commands' && !savesOnlyTypedCommands()
  return showsOtherContent() || getPassedSession() !== undefined || hasGoneBack
}

/**
 * True if the session is worth saving, because the URL and the course progress alone would not restore it.
 */
function hasWork({ kind, revision, timelines }: Snapshot): boolean {
  if (savesOnlyTypedCommands()) return useHasRunCommand.getState()
  if (kind === 'exercise' || Object.keys(useFiles.getState().userFiles).length > 0) return true
  if (kind === 'lesson') return useHasRunCommand.getState()
  return timelines !== undefined || wasRestored || revision !== initialRevision
}

const toSavedSession = (snapshot: Snapshot, text: string, isUnchanged: boolean): SavedSession => ({
  text,
  timelines: snapshot.timelines,
  isPlaying: snapshot.isPlaying && snapshot.kind !== 'lesson',
  initialFragment,
  query: window.location.search,
  isUnchanged,
  isOwn: snapshot.isOwn,
  files: useFiles.getState().userFiles,
  lostFiles: useLostFiles.getState().files,
  hadSourceFiles: getUserApplication() !== null,
  hasRunCommand: useHasRunCommand.getState(),
  attempt: useAttempt.getState(),
})

/** A walkthrough waits at its step for the presenter, even if the reload has interrupted an animation. */
const toSlideSession = (session: SavedSession, { textAtStep }: Snapshot): SavedSession =>
  textAtStep === undefined ? session : { ...session, text: textAtStep, isPlaying: false }

function save(): void {
  const { snapshot } = useSnapshot.getState()
  // The session and the lecture don't match until the next part has been set up.
  const keepsSlide = useLecture.getState().isOpening
  if (usesStorage() && !keepsSlide) forgetPresentation()
  if (snapshot === null || isSuspended()) return
  if (snapshot.text === null) {
    if (!hasUnsavedWork) notify(currentAutosaveTexts().tooLarge)
    hasUnsavedWork = true
    return
  }
  const previous = lastSavedSnapshot ?? snapshot
  lastSavedSnapshot = snapshot
  const isNewSession = previous.sessionNumber !== snapshot.sessionNumber
  // A cluster that is reset without a page load has no typed commands.
  if (isNewSession && savesOnlyTypedCommands()) useHasRunCommand.setState(false)
  const isReplacement = isNewSession && !hasSameCommands(previous.text ?? '', snapshot.text)
  const hasNewAction = !isNewSession && previous.revision !== snapshot.revision
  const wasUnchanged = latestSession?.isUnchanged ?? true
  const session = toSavedSession(snapshot, snapshot.text, isReplacement || (wasUnchanged && !hasNewAction))
  const isWorthSaving = hasWork(snapshot)
  // Without work, such a page recovers from its URL, which may name a step of a walkthrough.
  latestSession = savesOnlyTypedCommands() && !isWorthSaving ? null : session
  hasUnsavedWork = false
  if (!usesStorage()) return
  trackWork(isWorthSaving ? session : null, isReplacement)
  if (isWorthSaving) hasUnsavedWork = !saveSession(session, holdsLab())
  else forgetSession()
  if (useMode.getState().present && !keepsSlide) savePresentation(toSlideSession(session, snapshot))
}

/** Returns the saved session that this page load has replaced, if any. */
function findReplacedSession(): SavedSession | null {
  if (initialFragment !== '' && !savesOnlyTypedCommands())
    return peekSessionIgnoringFragment() ?? loadLastLab()
  return peekSession() ?? (holdsLab() ? loadLastLab() : null)
}

/** Saves the session for the page's URL, and offers to restore the one that was saved there before. */
function saveFirstSnapshot(): void {
  if (usesStorage() && !wasRestored) {
    // A session that has just failed to restore would fail again.
    if (latestSession === null) keepReplacedSession(findReplacedSession())
    forgetSession()
  }
  save()
}

/**
 * Saves the session now and after every change.
 * @param openedRevision the revision of the snapshot that the URL has opened
 */
export function startAutosave(openedRevision?: string): void {
  initialRevision = openedRevision
  if (usesStorage()) {
    if (removeDamagedSessions()) notify(currentAutosaveTexts().damagedSession)
    // An offer to restore a session outlives a reload.
    if (isRevisit()) offerReplacedSession()
  }
  saveFirstSnapshot()
  useSnapshot.subscribe(({ snapshot }) => offerLostFiles(snapshot?.lostFiles ?? []))
  for (const store of [useSnapshot, useLostFiles, useFiles, useAttempt, useLecture]) store.subscribe(save)
  useMode.subscribe(({ present }, previous) => {
    if (showsOtherContent(previous) || present !== previous.present) save()
  })
  useRoute.subscribe((_, previous) => followRoute(previous.route))
  // The URL may have changed since the last snapshot.
  window.addEventListener('pagehide', save)
  confirmBeforeLosingWork()
}

/** Starts afresh if a page with another rule has replaced the previous one without a page load. */
function followRoute(previous: Route): void {
  initialFragment = window.location.hash
  if (getRule(previous).work === getRule().work) return
  initialRevision = undefined
  wasRestored = false
  latestSession = null
  saveFirstSnapshot()
}

/** Source files are never stored, because they may contain secrets. */
function hasUnappliedSources(): boolean {
  // Such a page has no way to reopen or discard them.
  if (savesOnlyTypedCommands()) return false
  const application = getUserApplication()
  if (application !== null && application.files !== application.appliedFiles) return true
  return Object.values(useUserFiles.getState().pendingFiles?.files ?? {}).some((content) => content !== '')
}

/**
 * True if closing the tab would discard work. Lessons don't count, because course progress outlives the tab. Nor
 * does the start page, where a visitor who has tried a command should be able to leave without a question.
 */
function hasWorkInTab(): boolean {
  const { snapshot } = useSnapshot.getState()
  if (snapshot === null || !usesStorage() || isSuspended()) return false
  if (holdsLab()) return hasWork(snapshot)
  return snapshot.kind === 'exercise' && useHasRunCommand.getState()
}

/**
 * `beforeunload` doesn't distinguish closing the tab from the browser's reload button, so both ask for confirmation.
 * The page's own links keep the tab's storage, and are exempt in browsers with the Navigation API.
 */
function confirmBeforeLosingWork(): void {
  let staysInTab = false
  const navigation: Navigation | undefined = Reflect.get(window, 'navigation')
  navigation?.addEventListener('navigate', ({ destination, downloadRequest }) => {
    staysInTab = !destination.sameDocument && downloadRequest === null
  })
  window.addEventListener('pageshow', () => {
    staysInTab = false
  })
  window.addEventListener('beforeunload', (event) => {
    const isAtRisk = hasUnsavedWork || hasUnappliedSources() || (!staysInTab && hasWorkInTab())
    staysInTab = false
    if (isAtRisk && getPassedSession() === undefined) event.preventDefault()
  })
}

/**
 * Reloads the page with a new worker and the newest snapshot, if there is one. A lesson draft is restored
 * from its own storage instead.
 */
export function recoverSession(): void {
  if (latestSession === null || useMode.getState().draft !== null) window.location.reload()
  else reloadWith(latestSession)
}

/** Asks for confirmation, and opens the link that the session started from. */
export function startOver(): void {
  if (!window.confirm(currentAutosaveTexts().confirmStartOver)) return
  // Delete the stored session first, because storage may have no space for two copies.
  forgetAsLastLab()
  forgetSession()
  // The new session offers to restore this one, unless it is the reason for starting over.
  if (usesStorage() && useView.getState().disconnectReason === null) keepReplacedSession(latestSession)
  discardDrafts()
  reloadWith(null, replaceFragment(window.location.hash === '' ? '' : initialFragment))
}

/** The "Start over" button of a notice. Empty if there is no session to discard, and in an exam. */
export async function startOverActions() {
  const { app } = await loadTexts(useSettings.getState().language)
  return latestSession === null || isExamTask ? [] : [{ label: app.startOver, run: startOver }]
}
