// Tests that files and pasted text are read as they were saved, or refused with the cause.

import { SMALL_LAB } from './small-lab.ts'
import { expect, test } from './vitrine-page.ts'

const MANIFEST = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  greeting: 欢迎\n'
const GBK = Buffer.from(MANIFEST.replace('欢迎', '\xbb\xb6\xd3\xad'), 'latin1')

test('the lab reads text as it was entered, or refuses it', async ({ open, page }) => {
  const vitrine = await open({ query: SMALL_LAB })

  await test.step('a pasted command that is too long is refused, not cut', async () => {
    await vitrine.terminalInput.focus()
    await page.keyboard.insertText(`kubectl create configmap long --from-literal=a=${'x'.repeat(8_200)}`)
    await page.keyboard.press('Enter')
    await expect(page.getByText('The command wasn’t run').first()).toBeVisible()
    expect(await vitrine.kubectl('get configmap')).not.toMatch(/^long /m)
    await page.evaluate(() => window.vitrine!.pause())
  })

  await test.step('the editor opens UTF-16, refuses GBK, and names a pasted character', async () => {
    const { texts } = vitrine
    await vitrine.openTab(texts.app.tabs.yaml)
    const picker = page.getByRole('tabpanel').locator('input[type=file]')
    await picker.setInputFiles({ name: 'gbk.yaml', mimeType: 'text/yaml', buffer: GBK })
    await expect(vitrine.notices).toContainText('gbk.yaml isn’t valid UTF-8')

    const buffer = Buffer.from(`\ufeff${MANIFEST}`, 'utf16le')
    await picker.setInputFiles({ name: 'shop.yaml', mimeType: 'text/yaml', buffer })
    const editor = page.getByRole('textbox', { name: texts.yaml.editor('shop.yaml') })
    await expect(editor).toHaveValue(MANIFEST)

    await editor.fill(MANIFEST.replace('  name', '\u00a0\u00a0name'))
    await vitrine.button(texts.yaml.apply).click()
    await expect(page.getByRole('tabpanel')).toContainText('non-breaking space (U+00A0)')
    await vitrine.switchLanguage()
    await expect(page.getByRole('tabpanel')).toContainText('不换行空格（U+00A0）')
  })
})

test('?file= refuses a GBK file by name', async ({ open, page }) => {
  await page.route('**/gbk.yaml', (route) => route.fulfill({ body: GBK, contentType: 'text/yaml' }))
  const vitrine = await open({ query: { file: 'gbk.yaml' } })
  await expect(vitrine.notices).toContainText('gbk.yaml isn’t valid UTF-8')
})

test('?file= opens a lesson at its step', async ({ open, page }) => {
  await page.route('**/mine.yaml', (route) =>
    route.fulfill({ path: 'src/features/lessons/scenarios/rolling-update.yaml', contentType: 'text/yaml' }),
  )
  const { column } = await open({ query: { file: 'mine.yaml', step: 'handover' } })
  await expect(column.getByRole('heading', { name: 'Then an old Pod is terminated' })).toBeVisible()
})
