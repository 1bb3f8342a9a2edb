// The store for the learner's progress, which is persisted in localStorage and shared between tabs.

import { create } from 'zustand'
import { useMode } from '../../store/mode.ts'
import { readStored, writeStored } from '../../store/storage.ts'
import { isOwnWork } from './content-source.ts'
import { mergeLegacyStores, parseProgress } from './parse-progress.ts'
import type { PathStop } from './path.ts'
import type { Progress, StopState } from './progress.ts'
import { getStopState, NO_PROGRESS } from './progress.ts'

const KEY = 'vitrine.progress'
/** A backup copy, which is read only if the primary value is corrupt. */
const BACKUP_KEY = 'vitrine.progress.spare'

/** The stored text that this tab has last read or written. */
let lastSyncedText: string | null = null

function readStorage(): Progress {
  lastSyncedText = readStored(KEY)
  const stored =
    lastSyncedText === null ? null : (parseProgress(lastSyncedText) ?? parseProgress(readStored(BACKUP_KEY)))
  // Earlier versions stored exercises and incidents (`nights`) under separate keys.
  return mergeLegacyStores(
    stored ?? NO_PROGRESS,
    readStored('vitrine.exercises'),
    readStored('vitrine.nights'),
  )
}

export const useProgress = create<Progress>(readStorage)

/**
 * Picks up changes from other tabs and returns the current progress. If storage is unavailable, the in-memory
 * state is kept.
 */
export function syncProgress(): Progress {
  if (readStored(KEY) !== lastSyncedText) useProgress.setState(readStorage())
  return useProgress.getState()
}

// A page restored from the back/forward cache has missed `storage` events, so sync on `pageshow` too.
for (const event of ['storage', 'pageshow']) globalThis.addEventListener?.(event, syncProgress)

/** Applies and persists an update. Does nothing in presentation and embed modes, or for content from a link or a file. */
export function updateProgress(update: (progress: Progress) => Progress): void {
  const { present, embed } = useMode.getState()
  if (present || embed || !isOwnWork()) return
  const before = syncProgress()
  const progress = update(before)
  if (progress === before) return
  writeStored(KEY, progress)
  writeStored(BACKUP_KEY, progress)
  lastSyncedText = readStored(KEY)
  useProgress.setState(progress)
}

export const useStopState = (stop: PathStop): StopState =>
  useProgress((progress) => getStopState(progress, stop))
