// Saves the actions in a running cluster as text. The lab's link is kept while this tab is open, so a user who goes to the start
// page finds the cluster again. An exam saves its tasks itself.

import { call } from './host.ts'
import { useMode } from './mode.ts'
import type { View } from './view.ts'
import { useView } from './view.ts'

const storageKey = 'vitrine.cluster'
const PAUSE_MILLIS = 1_000

/** Null if the user has done nothing in the lab, or if storage is refused. */
export function keptCluster(): string | null {
  try {
    return globalThis.sessionStorage?.getItem(storageKey) ?? null
  } catch {
    return null
  }
}

/** The link of a large application takes a while to make. Keeping it may take this share of the worker's time. */
const MAX_SHARE = 1 / 50
const SLOW_MILLIS = 50
let restsUntil = 0

async function keep(): Promise<void> {
  const start = performance.now()
  if (start < restsUntil) return
  try {
    globalThis.sessionStorage?.setItem(storageKey, await call('share'))
  } catch {
    // The link is too long, or storage is full. The older version stays.
  }
  const millis = performance.now() - start
  if (useView.getState().scenario?.topology.profile === 'cloud' && millis > SLOW_MILLIS)
    restsUntil = start + millis / MAX_SHARE
}

/** Calls `action` while time passes in such a cluster, at most once a second. */
export function whileItGoesOn(isWanted: (view: View) => boolean, action: () => void): void {
  let isWaiting = false
  useView.subscribe((view, before) => {
    if (isWaiting || view.clock.now === before.clock.now || !isWanted(view)) return
    isWaiting = true
    action()
    window.setTimeout(() => {
      isWaiting = false
      action()
    }, PAUSE_MILLIS)
  })
}

/** Starts to save the actions in a cluster without a lesson. */
export const keepCluster = (): void =>
  whileItGoesOn(
    // An exercise has a cluster of its own, which no link of the lab can open.
    ({ scenario, practice, timeline }) =>
      scenario?.chapters.length === 0 &&
      practice === null &&
      !useMode.getState().attached &&
      !useMode.getState().experiment &&
      !useMode.getState().report &&
      timeline.marks.length > 0,
    keep,
  )
