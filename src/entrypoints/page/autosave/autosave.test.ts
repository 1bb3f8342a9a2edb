import { beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { Redactor } from '../../../session/secrets/redactor.ts'
import { useRedactedPaths } from '../../../ui/page/user-files/redacted-paths.ts'
import { call, exportSession } from '../../../ui/store/backend.ts'
import { listUnparsed } from '../../../ui/store/database.ts'
import { useMode } from '../../../ui/store/mode.ts'
import { notify, useNotices } from '../../../ui/store/notices.ts'
import { useSessionKey } from '../../../ui/store/page-load.ts'
import {
  editUserFile,
  getUserApplication,
  openUserFiles,
  useUserFiles,
} from '../../../ui/store/user-files.ts'
import { listWork, loadSources } from './saved-sessions.ts'
import { waitForWrites } from './session-writer.ts'
import {
  clearStorage,
  history,
  openSavingPage,
  peekSession,
  restore,
  SMALL_LAB,
  visit,
  windowEvents,
} from './testing/saving-page.ts'
import { autosaveTexts } from './texts.ts'

const texts = autosaveTexts.en
const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`
const listNotices = () => useNotices.getState().notices
const createNamespace = (name: string) => call('kubectl', { line: `create namespace ${name}` })

/** The names that the commands of each saved session create, newest session first. */
async function listSaved(): Promise<string[]> {
  await waitForWrites()
  return (await listWork()).map(
    ({ session }) => session.text.match(/(?<=create namespace )\w+/g)?.join() ?? '',
  )
}

beforeAll(openSavingPage)

beforeEach(async () => {
  history.state = null
  visit('?scenario=lab')
  await createNamespace('earlier')
  await call('open', SMALL_LAB)
  await clearStorage()
})

test('replaced work is offered, and stays saved after the offer is closed', async () => {
  await createNamespace('mine')
  await call('open', SMALL_LAB)
  for (const text of ['a', 'b', 'c', 'd']) notify(text)
  expect(listNotices().map(({ text }) => text)).toEqual([texts.replaced, 'b', 'c', 'd'])
  listNotices()[0]?.onClose?.()
  await vi.waitFor(async () => expect((await listWork())[0]?.session.isDismissed).toBe(true))
  expect(await listSaved()).toEqual(['mine'])
})

test('restoring a session keeps the work done since it was replaced, and leaves no second copy', async () => {
  await createNamespace('first')
  await call('open', SMALL_LAB)
  await createNamespace('second')
  listNotices()[0]?.actions?.[0]?.run()
  await restore(history.state!.session!, undefined, history.state!.key)
  await createNamespace('again')
  expect(await listSaved()).toEqual(['first,again', 'second'])
})

test('a new tab is offered the latest work of its own page, and of no other', async () => {
  await createNamespace('mine')
  await waitForWrites()
  history.state = { session: null }
  const { offerLatestWork } = await import('./offers.ts')
  for (const [url, isLab, isOffered] of [
    ['?scenario=dns', false, false],
    ['?scenario=lab&nodes=5', true, true],
  ] as const) {
    visit(url)
    await offerLatestWork(isLab, [])
    expect(listNotices()).toHaveLength(isOffered ? 1 : 0)
  }
})

test('a Lab without any action is neither stored nor listed', async () => {
  await call('seek', { at: 30_000_000 })
  expect(await listSaved()).toEqual([])
})

test('a rehearsal that reopens the session, even with a fix, does not replace it', async () => {
  await createNamespace('same')
  useMode.setState({ report: true })
  await call('open', await exportSession())
  await createNamespace('fix')
  useMode.setState({ report: false })
  expect([listNotices(), await listSaved()]).toEqual([[], ['same,fix']])
})

test('opening an export of the session keeps the original, which may have more timelines', async () => {
  await createNamespace('same')
  await call('open', { scenario: 'file', history: await call('export', 'history') })
  expect(listNotices()).toMatchObject([{ text: texts.replaced }])
  await waitForWrites()
  expect((await listWork())[0]?.session.isOwn).toBe(true)
})

test('an outdated offer restores what another tab has done since', async () => {
  await createNamespace('first')
  const [key, offered] = [
    useSessionKey.getState()!,
    { formatVersion: 1, ...(await peekSession())!, changedAt: 1 },
  ]
  await createNamespace('later')
  await waitForWrites()
  await restore(offered, undefined, key)
  expect(await listSaved()).toEqual(['first,later'])
})

test('a saved session is found again after a language switch has changed the URL', async () => {
  window.location.search = '?scenario=lab&lang=en'
  await createNamespace('bilingual')
  window.location.search = '?scenario=lab&lang=zh-CN'
  expect((await peekSession())?.text).toContain('namespace bilingual')
})

test('an action survives a page that closes before the database has answered', async () => {
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new Error('closed')
  })
  onTestFinished(() => put.mockRestore())
  await createNamespace('late')
  windowEvents.dispatchEvent(new Event('pagehide'))
  await waitForWrites()
  put.mockRestore()
  expect(await listSaved()).toEqual(['late'])
  expect(Object.keys(localStorage).filter((key) => key.startsWith('vitrine.session'))).toEqual([])
})

test('a session that opens only in part stays stored as it was', async () => {
  await createNamespace('mine')
  const key = useSessionKey.getState()!
  await restore({ formatVersion: 1, ...(await peekSession())!, timelines: '{' }, undefined, key)
  expect(await listSaved()).toEqual(['mine', 'mine'])
})

test('"Start over" keeps the session', async () => {
  await createNamespace('mine')
  window.confirm = () => true
  const { startOver } = await import('./autosave.ts')
  startOver()
  expect([await peekSession(), await listSaved()]).toEqual([null, ['mine']])
})

test('dropped files and their edits survive another drop, without their Secret values', async () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: hunter2}\n'
  const files = { '前端/a.yaml': configMap('a'), 'secret.yaml': secret }
  await openUserFiles(files, { nodes: 1 })
  editUserFile('前端/a.yaml', `# edited\n${configMap('a')}`)
  const key = useSessionKey.getState()!
  await vi.waitFor(
    async () => expect((await loadSources(key))?.files['前端/a.yaml']).toContain('# edited'),
    60_000,
  )
  const session = { formatVersion: 1, ...(await peekSession())! }
  await openUserFiles(files, { nodes: 1 })
  await vi.waitFor(async () => expect(await loadSources(useSessionKey.getState()!)).toBeDefined(), 60_000)
  expect(JSON.stringify([...(await listUnparsed(''))])).not.toMatch(/hunter2|aHVudGVyMg/)
  useUserFiles.setState({ application: null })
  await restore(session, undefined, key)
  expect(getUserApplication()).toMatchObject({
    files: {
      '前端/a.yaml': `# edited\n${configMap('a')}`,
      'secret.yaml': expect.stringContaining('name: db'),
    },
    appliedFiles: { '前端/a.yaml': configMap('a') },
  })
  expect(listNotices().map(({ text }) => text)).toContain(texts.restoredWithSources)
})

/** Edits a file, and waits until the edit is stored. */
async function editAndSave(path: string, text: string): Promise<void> {
  editUserFile(path, text)
  await vi.waitFor(
    async () => expect((await loadSources(useSessionKey.getState()!))?.files[path]).toBe(text),
    60_000,
  )
}

test('a restored file counts as redacted through edits, reloads and new nodes, until it is dropped again', async () => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: hub}\nstringData: {.dockercfg: '{"hub":{"auth":"YTpi"}}'}\n`
  const files = { 'a.yaml': configMap('a'), 'secret.yaml': secret }
  await openUserFiles(files, { nodes: 1 })
  for (const name of ['b', 'c']) {
    await editAndSave('a.yaml', configMap(name))
    await restore({ formatVersion: 1, ...(await peekSession())! }, undefined, useSessionKey.getState()!)
    expect(useRedactedPaths.getState().paths).toEqual(['secret.yaml'])
  }
  await openUserFiles(getUserApplication()!.files, { nodes: 2 })
  expect(useRedactedPaths.getState().paths).toEqual(['secret.yaml'])
  await openUserFiles(files, { nodes: 1 })
  expect(useRedactedPaths.getState().paths).toEqual([])
})

test('an edit does not redact the applied files again', async () => {
  await openUserFiles({ 'a.yaml': configMap('applied') }, { nodes: 1 })
  await editAndSave('a.yaml', configMap('first'))
  const redactFile = vi.spyOn(Redactor.prototype, 'redactFile')
  onTestFinished(() => redactFile.mockRestore())
  await editAndSave('a.yaml', configMap('second'))
  expect(redactFile.mock.calls).toEqual([[configMap('second')]])
})
