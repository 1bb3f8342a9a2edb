import { beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { removeDamagedExams } from '../../../features/practice/ui/exam/exam-storage.ts'
import { call } from '../../../ui/store/backend.ts'
import { notify, useNotices } from '../../../ui/store/notices.ts'
import { createMemoryStorage } from '../../../ui/testing/memory-storage.ts'
import { openVitrine } from '../../../ui/testing/open-vitrine.ts'
import { loadReplacedSessions, peekSession, removeDamagedSessions } from './saved-sessions.ts'
import { autosaveTexts } from './texts.ts'

const LAB = { scenario: 'lab', nodes: 1, etcd: 1 } as const
const MANIFEST = {
  files: { 'a.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' },
  machines: { nodes: 1 },
}
const replaceState = vi.fn()
const listNotices = () => useNotices.getState().notices
const createNamespace = (name: string) => call('kubectl', { line: `create namespace ${name}` })

beforeAll(async () => {
  await openVitrine(LAB)
  const location = Object.assign(new URL('http://localhost/?scenario=lab'), { reload: vi.fn() })
  Object.assign(window, { location, history: { replaceState }, addEventListener: vi.fn() })
  vi.stubGlobal('PerformanceNavigationTiming', class {})
  // The module reads `window` when it loads.
  const { startAutosave } = await import('./autosave.ts')
  startAutosave()
})

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, createMemoryStorage())
  useNotices.setState({ notices: [] })
})

test('replaced work is kept through further replacements, until the notice is closed', async () => {
  await createNamespace('mine')
  await call('openApplication', MANIFEST)
  await call('open', LAB)
  expect(listNotices()).toMatchObject([{ text: autosaveTexts.en.replaced }])
  expect(loadReplacedSessions()[0]?.text).toContain('namespace mine')
  listNotices()[0]?.onClose?.()
  expect(loadReplacedSessions()).toEqual([])
})

test('restoring a session keeps the work done since it was replaced', async () => {
  await createNamespace('first')
  await call('open', LAB)
  await createNamespace('second')
  listNotices()[0]?.actions?.[0]?.run()
  expect(replaceState.mock.lastCall?.[0].session.text).toContain('namespace first')
  expect(loadReplacedSessions()[0]?.text).toContain('namespace second')
})

test('work that is replaced twice is offered again after the newer session is restored', async () => {
  for (const name of ['older', 'newer']) {
    await createNamespace(name)
    await call('open', LAB)
  }
  listNotices()[0]?.actions?.[0]?.run()
  expect(replaceState.mock.lastCall?.[0].session.text).toContain('namespace newer')
  expect(loadReplacedSessions()).toMatchObject([{ text: expect.stringContaining('namespace older') }])
})

test('reopening the same history, as after a rehearsal, is not a replacement', async () => {
  await call('openApplication', MANIFEST)
  await createNamespace('same')
  useNotices.setState({ notices: [] })
  await call('open', { scenario: 'file', history: await call('export', 'history') })
  expect(listNotices()).toEqual([])
})

test('a saved session is found again after a language switch has changed the URL', async () => {
  const url = window.location
  url.search = '?scenario=lab&lang=en'
  await createNamespace('bilingual')
  url.search = '?scenario=lab&lang=zh-CN'
  expect(peekSession()?.text).toContain('namespace bilingual')
  url.search = '?scenario=lab'
})

test('each truncated value in storage is reported once', async () => {
  await createNamespace('saved')
  expect(Object.keys(sessionStorage)).toHaveLength(3)
  for (const [key, json] of Object.entries(sessionStorage)) {
    expect(removeDamagedSessions()).toBe(false)
    sessionStorage.setItem(key, json.slice(0, -1))
    expect(removeDamagedSessions()).toBe(true)
  }
  localStorage.setItem('vitrine.exam 1', '{"name":')
  expect([removeDamagedExams(), removeDamagedExams()]).toEqual([true, false])
})

function limitStorage(maxLength: number): void {
  const { setItem } = sessionStorage
  Object.getPrototypeOf(sessionStorage).setItem = (key: string, value: string) => {
    if (Object.values({ ...sessionStorage, [key]: value }).join('').length > maxLength)
      throw new Error('full')
    setItem(key, value)
  }
}

const writeLargeFile = (name: string) =>
  call('kubectl', { line: 'true', files: { [name]: 'x'.repeat(100_000) } })

test('if storage is full, the open session is saved in place of the oldest replaced one', async () => {
  for (const name of ['oldest', 'offered']) {
    await writeLargeFile(name)
    await call('open', LAB)
  }
  limitStorage(250_000)
  await writeLargeFile('open')
  expect(peekSession()?.text).toContain('"open"')
  expect(loadReplacedSessions()).toMatchObject([{ text: expect.stringContaining('"offered"') }])
  expect(listNotices().map(({ text }) => text)).toContain(autosaveTexts.en.droppedSessions)
  // The next test needs an empty session.
  await call('open', LAB)
})

test('"Start over" keeps a session that fills more than half of the storage', async () => {
  await writeLargeFile('large')
  limitStorage(150_000)
  window.confirm = () => true
  const { startOver } = await import('./autosave.ts')
  startOver()
  expect(loadReplacedSessions()[0]?.text).toContain('"large"')
})

test('newer notices do not displace an offer to restore work', async () => {
  await createNamespace('offered')
  await call('open', LAB)
  for (const text of ['a', 'b', 'c', 'd']) notify(text)
  expect(listNotices().map(({ text }) => text)).toEqual([autosaveTexts.en.replaced, 'b', 'c', 'd'])
})
