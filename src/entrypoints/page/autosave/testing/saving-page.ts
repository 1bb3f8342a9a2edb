// A page in Node.js that saves its sessions, with storage in memory.

import 'fake-indexeddb/auto'
import { vi } from 'vitest'
import { loadTexts } from '../../../../ui/i18n/load-texts.ts'
import { parsePageUrl } from '../../../../ui/page/frame/page-url.ts'
import { changeRecords, listUnparsed } from '../../../../ui/store/database.ts'
import { useNotices } from '../../../../ui/store/notices.ts'
import { setRoute } from '../../../../ui/store/route.ts'
import { useRefusedRecords, useUnsavedKeys } from '../../../../ui/store/storage.ts'
import { createMemoryStorage } from '../../../../ui/testing/memory-storage.ts'
import { openVitrine } from '../../../../ui/testing/open-vitrine.ts'
import { loadSession } from '../saved-sessions.ts'
import type { SavedSession } from '../session-format.ts'
import { waitForWrites } from '../session-writer.ts'
import { findPageKey } from '../tab-sessions.ts'

export const SMALL_LAB = { scenario: 'lab', nodes: 1, etcd: 1 } as const

export const history = {
  state: null as { readonly session?: unknown; readonly key?: string | undefined } | null,
  replaceState(state: { readonly session: unknown } | null): void {
    this.state = state
  },
}

/** Receives the events of `window`. */
export const windowEvents = new EventTarget()

export function visit(url: string): void {
  const location = Object.assign(new URL(url, 'http://localhost'), { reload: vi.fn() })
  Object.assign(window, { location })
  setRoute(parsePageUrl(location.search, location.hash).route)
}

export async function openSavingPage(): Promise<void> {
  await Promise.all([openVitrine(SMALL_LAB), loadTexts('en')])
  Object.assign(window, { history, addEventListener: windowEvents.addEventListener.bind(windowEvents) })
  visit('?scenario=lab')
  vi.stubGlobal('PerformanceNavigationTiming', class {})
  // A real channel would keep the process alive.
  vi.stubGlobal(
    'BroadcastChannel',
    class extends EventTarget {
      postMessage = vi.fn()
    },
  )
  await clearStorage()
  // The module reads `window` when it loads.
  const { startAutosave } = await import('../autosave.ts')
  startAutosave()
}

export async function clearStorage(): Promise<void> {
  await waitForWrites()
  await changeRecords([...(await listUnparsed('')).keys()].map((key) => [key, undefined]))
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, createMemoryStorage())
  useUnsavedKeys.setState({}, true)
  useRefusedRecords.setState(new Map(), true)
  history.state = null
  useNotices.setState({ notices: [] })
}

/** Returns what a reload would open. */
export async function peekSession(): Promise<SavedSession | null> {
  await waitForWrites()
  const result = await loadSession(findPageKey() ?? 'none')
  return result?.status === 'ok' ? result.value.session : null
}

/** Opens a stored session, as a page load does. Resolves with false if that fails. */
export async function restore(
  session: object | null,
  exercise?: Record<string, string>,
  key?: string,
): Promise<boolean> {
  useNotices.setState({ notices: [] })
  history.state = { session, key }
  const isRestored = await (await import('../restore.ts')).restoreSession(exercise)
  // A page saves once it has opened.
  for (const type of ['pagehide', 'pageshow'])
    windowEvents.dispatchEvent(Object.assign(new Event(type), { persisted: true }))
  return isRestored
}
