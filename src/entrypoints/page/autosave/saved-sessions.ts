// Stores this tab's sessions in sessionStorage. Each session has its own key, and an index maps URLs to those
// keys, because a session's URL can change.

import type { Attempt } from '../../../features/practice/ui/exercise/help-usage.ts'
import type { LostFile } from '../../../session/protocol/snapshot.ts'
import { isJsonObject, isStringArray } from '../../../simulator/json.ts'
import { notify } from '../../../ui/store/notices.ts'
import { LAST_LAB_KEY } from '../../../ui/store/page-load.ts'
import {
  listStoredKeys,
  readStored,
  removeDamaged,
  removeStored,
  writeStored,
} from '../../../ui/store/storage.ts'
import { currentAutosaveTexts } from './texts.ts'

export interface SavedSession {
  /** The serialized session (see `Snapshot`), which the worker validates. */
  readonly text: string
  readonly timelines: string | undefined
  readonly isPlaying: boolean
  /**
   * The URL fragment that the session started from. It is saved because sharing overwrites the fragment in
   * the address bar.
   */
  readonly initialFragment: string
  /** The query string of the session's page, including the `?`. */
  readonly query: string
  /** True if the learner hasn't changed the session since it was opened from a link or a file. */
  readonly isUnchanged: boolean
  /** False if the session began with the commands of a link or a file. */
  readonly isOwn: boolean
  /** The files of the YAML editor. */
  readonly files: Readonly<Record<string, string>>
  /** The files that the page offers to restore. */
  readonly lostFiles: readonly LostFile[]
  /** True if the cluster was built from the user's own files, which are never stored because they may contain secrets. */
  readonly hadSourceFiles: boolean
  readonly hasRunCommand: boolean
  /** When the learner started the exercise, and which hints or solution they have seen. */
  readonly attempt: Attempt
}

type IndexEntry = readonly [url: string, key: string]

const AREA = 'sessionStorage'
const INDEX_KEY = 'vitrine.session-index'
const SESSION_PREFIX = 'vitrine.session '
const REPLACED_KEY = 'vitrine.replaced-session'
/** The number of pages that the browser's Back button can restore, and of replaced sessions. */
const MAX_SESSIONS = 20

/** The key that this page load writes to. */
let currentKey = `${SESSION_PREFIX}${Math.random().toString(36).slice(2)}`

const isString = (value: unknown): value is string => typeof value === 'string'

const isStringPair = (value: unknown): value is readonly [string, string] =>
  isStringArray(value) && value.length === 2

const isLostFile = (value: unknown): value is LostFile =>
  isJsonObject(value) && isString(value.path) && isString(value.text) && isString(value.machine ?? '')

export function readJson(key: unknown): unknown {
  try {
    return isString(key) ? JSON.parse(readStored(key, AREA) ?? 'null') : null
  } catch {
    return null
  }
}

/** Returns null if `value` is not a saved session. */
export function parseSession(value: unknown): SavedSession | null {
  if (!isJsonObject(value) || !isJsonObject(value.attempt)) return null
  const {
    text,
    timelines,
    isPlaying,
    initialFragment,
    query,
    isUnchanged,
    isOwn,
    files,
    lostFiles,
    hadSourceFiles,
    hasRunCommand,
  } = value
  const { startedAt, hints, sawSolution } = value.attempt
  const fileEntries: readonly unknown[] = Object.entries(files ?? {})
  if (typeof startedAt !== 'number' || !Number.isFinite(startedAt) || !isStringArray(hints)) return null
  if (!isString(text) || !isString(initialFragment) || !fileEntries.every(isStringPair)) return null
  return {
    text,
    timelines: isString(timelines) ? timelines : undefined,
    isPlaying: isPlaying === true,
    initialFragment,
    query: isString(query) ? query : window.location.search,
    isUnchanged: isUnchanged === true,
    // Version 0.8.0 and earlier didn't store this.
    isOwn: typeof isOwn === 'boolean' ? isOwn : initialFragment === '',
    files: Object.fromEntries(fileEntries),
    lostFiles: Array.isArray(lostFiles) ? lostFiles.filter(isLostFile) : [],
    hadSourceFiles: hadSourceFiles === true,
    hasRunCommand: hasRunCommand === true,
    attempt: { startedAt, hints, sawSolution: sawSolution === true },
  }
}

/** Newest first. */
function readIndex(): readonly IndexEntry[] {
  const index = readJson(INDEX_KEY)
  return Array.isArray(index) ? index.filter(isStringPair) : []
}

/** Also deletes the sessions that nothing refers to anymore. */
function writeIndex(index: readonly IndexEntry[]): boolean {
  if (!writeStored(INDEX_KEY, index, AREA)) return false
  const referenced = new Set([readJson(LAST_LAB_KEY), ...index.map(([, key]) => key)])
  for (const key of listStoredKeys(SESSION_PREFIX, AREA)) if (!referenced.has(key)) removeStored(key, AREA)
  return true
}

/** Switching the language changes the URL, but not the page that it names. */
const ignoreLanguage = (url: string): string => url.replace(/([?&]lang=)[^&#]*/, '$1')

export const isThisPage = (url: string): boolean =>
  ignoreLanguage(url) === ignoreLanguage(window.location.href)

const isOtherPage = ([url, key]: IndexEntry): boolean => !isThisPage(url) && key !== currentKey

const findKeyForUrl = (): string | undefined => readIndex().find(([url]) => isThisPage(url))?.[1]

/**
 * Reads the session that was saved for the page's URL. Unlike `loadSession`, it doesn't take over the
 * session's storage key.
 */
export const peekSession = (): SavedSession | null => parseSession(readJson(findKeyForUrl()))

/**
 * Returns the session that was saved for the page's URL, and takes over its storage key so that later saves
 * don't store a second copy.
 */
export function loadSession(): SavedSession | null {
  currentKey = findKeyForUrl() ?? currentKey
  return parseSession(readJson(currentKey))
}

export function loadLastLab(): SavedSession | null {
  const sessionKey = readJson(LAST_LAB_KEY)
  return parseSession(readJson(sessionKey))
}

/** Reads the newest session whose URL differs from the page's URL in the fragment at most. */
export function peekSessionIgnoringFragment(): SavedSession | null {
  const [pageUrl] = ignoreLanguage(window.location.href).split('#')
  const sessionKey = readIndex().find(([url]) => ignoreLanguage(url).split('#')[0] === pageUrl)?.[1]
  return parseSession(readJson(sessionKey))
}

/** Returns the sessions in the order in which they are offered. Version 0.7.0 stored one instead of a list. */
export const loadReplacedSessions = (): readonly SavedSession[] =>
  [readJson(REPLACED_KEY)].flat().flatMap((value) => parseSession(value) ?? [])

/** Stores the first `count` sessions, and tells the user if that drops any. Returns false if storage is blocked or full. */
function writeReplacedSessions(sessions: readonly SavedSession[], count: number): boolean {
  const isWritten = writeStored(REPLACED_KEY, sessions.slice(0, count), AREA)
  if (isWritten && count < sessions.length) notify(currentAutosaveTexts().droppedSessions)
  return isWritten
}

/** If storage is full, drops sessions from the end of the list. */
export function saveReplacedSessions(sessions: readonly SavedSession[]): void {
  if (sessions.length === 0) removeStored(REPLACED_KEY, AREA)
  for (let count = Math.min(sessions.length, MAX_SESSIONS); count > 0; count--)
    if (writeReplacedSessions(sessions, count)) return
}

/** Deletes the stored data that can't be read. Returns true if there was any. */
export function removeDamagedSessions(): boolean {
  const isSession = (value: unknown): boolean => parseSession(value) !== null
  return [
    removeDamaged(SESSION_PREFIX, AREA, isSession),
    removeDamaged(REPLACED_KEY, AREA, (value) => [value].flat().every(isSession)),
    removeDamaged(INDEX_KEY, AREA, Array.isArray),
    removeDamaged(LAST_LAB_KEY, AREA, isString),
  ].includes(true)
}

/** Frees the storage of the replaced session that would be offered last. The one on offer always stays. */
function dropLastReplacedSession(): boolean {
  const sessions = loadReplacedSessions()
  return sessions.length > 1 && writeReplacedSessions(sessions, sessions.length - 1)
}

/** Saves the session for the page's URL. Returns false if storage is blocked or full. */
export function saveSession(session: SavedSession, isLastLab: boolean): boolean {
  while (!writeStored(currentKey, session, AREA)) if (!dropLastReplacedSession()) return false
  if (isLastLab) writeStored(LAST_LAB_KEY, currentKey, AREA)
  else forgetAsLastLab()
  const others = readIndex().filter(isOtherPage)
  return writeIndex([[window.location.href, currentKey], ...others.slice(0, MAX_SESSIONS - 1)])
}

/** Makes a reload start from the page's URL. */
export function forgetSession(): void {
  const index = readIndex()
  if (!index.every(isOtherPage)) writeIndex(index.filter(isOtherPage))
}

/** Stops the header's Lab link from resuming this page's session. */
export function forgetAsLastLab(): void {
  if (readJson(LAST_LAB_KEY) === currentKey) removeStored(LAST_LAB_KEY, AREA)
}
