// The editor and the terminal work on the same files.

import { beforeEach, describe, expect, test } from 'vitest'
import { call } from '../../../store/backend.ts'
import { listSharedFiles, putFile, useFiles } from '../../../store/files.ts'
import { applyUserFiles, editUserFile, getUserApplication, openUserFiles } from '../../../store/user-files.ts'
import { useView } from '../../../store/view.ts'
import { openVitrine } from '../../../testing/open-vitrine.ts'
import { runLine } from '../kubectl/terminal.ts'
import { applyFile, getManifestText, importFile } from './manifests.ts'

const openLab = () => openVitrine({ scenario: 'lab', nodes: 1, etcd: 1 })
const configMap = (color: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mine}\ndata: {color: ${color}}\n`

const type = async (line: string) => (await runLine(line, null))?.stdout
const edit = async (name: string, text: string) => putFile(await call('homeFiles'), name, text)
const listFiles = async () => listSharedFiles(await call('homeFiles'))
const readColor = () => type('kubectl get configmap mine -o jsonpath={.data.color}')

async function apply(name: string, isDryRun = false) {
  const home = await call('homeFiles')
  return applyFile(home, name, getManifestText(name, listSharedFiles(home)), isDryRun)
}

beforeEach(async () => {
  useFiles.setState({ userFiles: {} })
  await openLab()
})

test('the editor shows a change from the terminal, and can change it back', async () => {
  await edit('my.yaml', configMap('red'))
  await apply('my.yaml')
  for (let round = 0; round < 2; round++) {
    await type('sed -i s/red/blue/ my.yaml')
    expect(await listFiles()).toEqual({ 'my.yaml': configMap('blue') })
    await apply('my.yaml')
    expect(await readColor()).toBe('blue')
    await edit('my.yaml', configMap('red'))
    await apply('my.yaml')
    expect(await readColor()).toBe('red')
  }
  await type('mv my.yaml "it\'s moved.yaml"; cd /tmp')
  expect(Object.keys(await listFiles())).toEqual(["it's moved.yaml"])
  expect((await apply("it's moved.yaml")).stdout).toContain('configmap/mine unchanged')
})

test('a dry run keeps a terminal file that has the name of an example', async () => {
  await type('kubectl create configmap mine --dry-run=client -o yaml > pod.yaml')
  expect((await apply('pod.yaml', true)).stdout).toContain('configmap/mine')
  expect(await type('cat pod.yaml')).toContain('kind: ConfigMap')
  for (let round = 0; round < 2; round++) {
    await type('rm pod.yaml')
    expect((await apply('pod.yaml', true)).stdout).toContain('pod/hello')
  }
})

test('opening a file keeps its name, and never replaces another file', async () => {
  await type('echo mine > web.yaml')
  const open = async (name: string, text: string) => importFile(await call('homeFiles'), name, text)
  expect(await open('前端.yaml', configMap('red'))).toBe('前端.yaml')
  expect(await open('后端.yaml', configMap('blue'))).toBe('后端.yaml')
  expect(await open('前端.yaml', configMap('red'))).toBe('前端.yaml')
  expect(await open('web.yaml', 'theirs\n')).toBe('web-2.yaml')
  await apply('前端.yaml')
  expect([await readColor(), await type('cat web.yaml web-2.yaml')]).toEqual(['red', 'mine\ntheirs\n'])
})

test('the editor’s text survives a rewind, a login elsewhere and a new cluster', async () => {
  await type('sleep 1')
  const at = useView.getState().clock.now
  await type('sleep 1')
  await edit('my.yaml', 'first\n')
  await type('echo later > later.yaml')
  await call('seek', { at })
  expect(await listFiles()).toEqual({ 'my.yaml': 'first\n' })
  await type('ssh node-1')
  await edit('my.yaml', 'second\n')
  await type('exit')
  expect(await type('cat my.yaml')).toBe('second\n')
  await openLab()
  expect(await type('cat my.yaml')).toBe('second\n')
})

describe('with a dropped folder', () => {
  const SECRET =
    'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: hunter2hunter2\n'
  const drop = (files: Record<string, string>) => openUserFiles(files, { nodes: 1 })
  const getFiles = () => getUserApplication()!.files

  test('the terminal has its files without Secret values, and each side sees the other’s changes', async () => {
    await drop({ 'shop/map.yaml': configMap('red'), 'shop/db/secret.yaml': SECRET })
    await readColor()
    expect(await listFiles()).not.toHaveProperty(['shop/map.yaml'])
    expect(await type('cat shop/map.yaml')).toBe(configMap('red'))
    expect(await type('grep password shop/db/secret.yaml')).toMatch(/password: .*replaced-by-vitrine/)
    for (let round = 0; round < 2; round++) {
      await type('sed -i s/red/blue/ shop/map.yaml')
      expect(getFiles()).toEqual({ 'shop/map.yaml': configMap('blue'), 'shop/db/secret.yaml': SECRET })
      await applyUserFiles(getUserApplication()!)
      expect(await readColor()).toBe('blue')
      editUserFile('shop/map.yaml', configMap('red'))
      await type('kubectl apply -f shop/map.yaml')
      expect(await readColor()).toBe('red')
    }
    await type('mv shop/map.yaml shop/moved.yaml; echo note > notes.txt')
    expect(Object.keys(getFiles())).toEqual(['shop/db/secret.yaml', 'shop/moved.yaml'])
    expect(await listFiles()).toMatchObject({ 'notes.txt': 'note\n' })
  })

  test('a file keeps its text if it has the name of the applied copy, or if there are many others', async () => {
    const source = `# Mine\n${configMap('red')}`
    const others = Array.from({ length: 70 }, (_, index) => [`many/${index}.yaml`, `index: ${index}\n`])
    await drop({ ...Object.fromEntries(others), 'application.yaml': source })
    expect(await type('cat many/69.yaml application.yaml')).toBe(`index: 69\n${source}`)
    await applyUserFiles(getUserApplication()!)
    expect([await type('cat application.yaml'), getFiles()['application.yaml']]).toEqual([source, source])
    expect(await type('ls many | wc -l')).toBe('70\n')
  })
})
