// Saved work can be deleted, backed up and restored while the browser refuses to store more.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { call } from '../../../ui/store/backend.ts'
import { useSessionKey } from '../../../ui/store/page-load.ts'
import { clearStorage, openSavingPage, SMALL_LAB, windowEvents } from '../autosave/testing/saving-page.ts'

await openSavingPage()
// These modules read `window` when they load.
const { listWorkRows } = await import('./list-work.ts')

function refuse(): never {
  throw new Error('QuotaExceededError')
}

const fillDatabase = () => vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(refuse)
const createNamespace = (name: string) => call('kubectl', { line: `create namespace ${name}` })
const closePage = () => windowEvents.dispatchEvent(new Event('pagehide'))

beforeEach(async () => {
  await call('open', SMALL_LAB)
  await clearStorage()
})

afterEach(() => vi.restoreAllMocks())

test('a deleted session leaves localStorage, and does not return when the page closes', async () => {
  fillDatabase()
  await createNamespace('private')
  const key = useSessionKey.getState()!
  closePage()
  await call('open', SMALL_LAB)
  expect(localStorage.getItem(key)).toContain('private')
  await (await listWorkRows('en'))[0]!.delete()
  closePage()
  expect([localStorage.getItem(key), await listWorkRows('en')]).toEqual([null, []])
})
