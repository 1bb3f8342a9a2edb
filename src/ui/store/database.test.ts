import 'fake-indexeddb/auto'
import { IDBFactory } from 'fake-indexeddb'
import { clear, createStore, entries, promisifyRequest, set, setMany } from 'idb-keyval'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

const OWN: [string, unknown][] = [
  ['exercises homework', { formatVersion: 1, files: { 'index.json': '{}' } }],
  ['exercises version-0', { 'a/structure.json': '{}' }],
  ['vitrine.session 1 2', { text: 'mine' }],
]
const FOREIGN: [string, unknown][] = [
  ['exercises done', { monday: 'squats' }],
  ['exercises planned', 7],
  ['theme', 'dark'],
]

/** Each tab has its own copy of the modules. */
function openTab() {
  vi.resetModules()
  return import('./database.ts')
}

type Tab = Awaited<ReturnType<typeof openTab>>

const list = async (tab: Tab) => [...(await tab.listUnparsed(''))].sort()
const openDefaultStore = () => createStore('keyval-store', 'keyval')

function refuse(name: string): never {
  throw new DOMException('refused', name)
}

beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()))

afterEach(() => vi.restoreAllMocks())

test('records leave the default database, where those of other pages stay', async () => {
  await setMany([...OWN, ...FOREIGN], openDefaultStore())
  expect(await list(await openTab())).toEqual(OWN)
  expect(await entries(openDefaultStore())).toEqual(FOREIGN)
  await clear(openDefaultStore())
  expect(await list(await openTab())).toEqual(OWN)
})

test('the default database is neither created nor kept from being deleted', async () => {
  await list(await openTab())
  expect((await indexedDB.databases()).map(({ name }) => name)).toEqual(['vitrine'])
  await openDefaultStore()('readonly', ({ transaction }) => transaction.db.close())
  const tab = await openTab()
  await list(tab)
  await promisifyRequest(indexedDB.deleteDatabase('keyval-store'))
  expect(await list(tab)).toEqual([])
})

test('a second tab that is migrating doesn’t bring back what the first has deleted', async () => {
  await setMany(OWN, openDefaultStore())
  const [first, second] = [await openTab(), await openTab()]
  const put = vi.spyOn(IDBObjectStore.prototype, 'put')
  const deleteAll = async () => first.changeRecords((await list(first)).map(([key]) => [key, undefined]))
  await Promise.all([deleteAll(), list(second)])
  expect([put.mock.calls.length, await list(second)]).toEqual([OWN.length, []])
})

test('a migration that is interrupted after a copy loses nothing, and ends on the next visit', async () => {
  await setMany(OWN, openDefaultStore())
  const remove = vi.spyOn(IDBObjectStore.prototype, 'delete').mockImplementation(() => refuse('AbortError'))
  expect(await list(await openTab())).toEqual(OWN)
  remove.mockRestore()
  expect([await list(await openTab()), await entries(openDefaultStore())]).toEqual([OWN, []])
})

test('without space for a copy, old records can still be read, replaced and deleted', async () => {
  await setMany(OWN, openDefaultStore())
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => refuse('QuotaExceededError'))
  const tab = await openTab()
  expect(await list(tab)).toEqual(OWN)
  expect(await tab.changeRecords([['exercises version-0', undefined]])).toBe(true)
  put.mockRestore()
  await tab.changeRecords([['exercises homework', 'replaced']])
  expect(await list(await openTab())).toEqual([['exercises homework', 'replaced'], OWN[2]])
})

test('what a tab of the earlier release writes afterward is moved too', async () => {
  await setMany(OWN, openDefaultStore())
  const tab = await openTab()
  await list(tab)
  await set('vitrine.session 1 2', { text: 'later' }, openDefaultStore())
  expect(await tab.getUnparsed('vitrine.session 1 2')).toEqual({ text: 'later' })
})

test('a dropped connection is reopened', async () => {
  const tab = await openTab()
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction')
  await tab.changeRecords([['vitrine.a', 1]])
  for (const database of transaction.mock.contexts) if (database instanceof IDBDatabase) database.close()
  expect(await tab.changeRecords([['vitrine.b', 2]])).toBe(true)
  expect(await list(tab)).toHaveLength(2)
})

test('a refused write deletes nothing', async () => {
  const tab = await openTab()
  await tab.changeRecords([['vitrine.old', 1]])
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => refuse('QuotaExceededError'))
  const isMoved = await tab.changeRecords([
    ['vitrine.old', undefined],
    ['vitrine.new', 1],
  ])
  expect([isMoved, await list(tab)]).toEqual([false, [['vitrine.old', 1]]])
})

test('a database that can’t be read isn’t empty', async () => {
  const tab = await openTab()
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(() => refuse('InvalidStateError'))
  expect((await tab.listReadable('')).isComplete).toBe(false)
  await expect(tab.getUnparsed('vitrine.a')).rejects.toBeInstanceOf(tab.UnreadableStorageError)
})
