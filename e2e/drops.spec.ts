// Drops real files and folders, which take other paths through the browser than a scripted `DataTransfer`.

import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { catalogs } from '../src/ui/i18n/catalog.ts'
import { dropFromDisk } from './drop.ts'
import { SMALL_LAB } from './small-lab.ts'
import { expect, test } from './vitrine-page.ts'

const { app, userFiles, yaml } = catalogs.en
const OPENING = { timeout: 90_000 }

const configMap = (name: string, color = 'red'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {color: ${color}}\n`

/** Returns the path of the file. */
async function write(name: string, content: string | Buffer): Promise<string> {
  const path = test.info().outputPath(name)
  await mkdir(dirname(path), { recursive: true })
  await writeFile(path, content)
  return path
}

async function expectConfigMaps(page: Page, names: string): Promise<void> {
  await expect(page.getByRole('region', { name: userFiles.title })).toBeVisible(OPENING)
  const list = async () => (await page.evaluate(() => window.vitrine!.kubectl('get cm -o name'))).stdout
  await expect.poll(async () => (await list()).match(/(?<=\/)my-\w+/g)?.join(), OPENING).toBe(names)
}

test('the offline file opens a dropped file and a dropped folder', async ({ browser }) => {
  const page = await browser.newPage()
  await page.goto(`${pathToFileURL(resolve('dist/vitrine.html'))}?lang=en`)
  await page.evaluate(() => window.vitrine!.ready)
  await dropFromDisk(page, await write('one.yaml', configMap('my-file')))
  await expectConfigMaps(page, 'my-file')
  await write('应用/base/b.yaml', configMap('my-nested'))
  await dropFromDisk(page, dirname(await write('应用/a.yaml', configMap('my-folder'))))
  await expectConfigMaps(page, 'my-folder,my-nested')
  await page.close()
})

test('a folder loads without its Windows-1252 file, and the notice ends with the next drop', async ({
  page,
  open,
}) => {
  await open({ query: SMALL_LAB })
  await write('shop/old.yaml', Buffer.from(`# Café\n${configMap('my-old')}`, 'latin1'))
  const valid = await write('shop/valid.yaml', configMap('my-valid'))
  await dropFromDisk(page, dirname(valid))
  const notice = page.getByText(/old\.yaml.*isn’t valid UTF-8/)
  await expect(notice).toBeVisible()
  await expectConfigMaps(page, 'my-valid')
  await dropFromDisk(page, valid)
  await expect(notice).toHaveCount(0)
})

test('the editor and the terminal share the files of a dropped folder', async ({ page, open }) => {
  const vitrine = await open({ query: SMALL_LAB })
  await dropFromDisk(page, dirname(await write('shop/map.yaml', configMap('my-map'))))
  await expectConfigMaps(page, 'my-map')
  await vitrine.kubectl('sed -i s/red/blue/ shop/map.yaml; kubectl apply -f shop; echo note > notes.txt')
  await vitrine.openTab(app.tabs.yaml)
  const editor = page.getByRole('textbox', { name: yaml.editor('shop/map.yaml') })
  await expect(editor).toHaveValue(configMap('my-map', 'blue'))
  await editor.fill(configMap('my-map', 'green'))
  await page.getByRole('combobox', { name: yaml.file }).selectOption('notes.txt')
  await page.getByRole('textbox', { name: yaml.editor('notes.txt') }).fill('edited note')
  await vitrine.kubectl('cat shop/map.yaml notes.txt')
  await expect(page.getByRole('log').first()).toContainText(/color: green.*edited note/s)
})
