// The path's first part, from an empty browser, by its black button and by real keys alone.

import type { Locator, Page } from '@playwright/test'
import { expect, test, VitrinePage } from './vitrine-page.ts'

/** What a learner presses in each editor, in the order in which they open. The caret is at the end of the marked line. */
const EDITS = [
  ['Backspace', '3'],
  ['Backspace', '4'],
  ['Home', 'Space', 'Space'],
] as const

class Learner extends VitrinePage {
  private edits = 0

  constructor(page: Page) {
    super(page, 'en')
  }

  /** Reaches a control with Tab, and presses Enter. */
  async press(control: Locator): Promise<void> {
    await expect(control).toBeVisible()
    const isFocused = () => control.evaluate((element) => element === document.activeElement)
    for (let presses = 0; presses < 80 && !(await isFocused()); presses++)
      await this.page.keyboard.press('Shift+Tab')
    await expect(control).toBeFocused()
    await this.page.keyboard.press('Enter')
  }

  async followBlackButton(name: RegExp): Promise<void> {
    const black = this.page
      .locator('main [data-variant="primary"][data-size="large"]')
      .filter({ hasText: name })
    await this.press(black)
  }

  /** Types each turn's line as the page shows it, and throws each switch. */
  async takeLesson(title: string): Promise<void> {
    const { page, column } = this
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
    await page.evaluate(() => window.vitrine!.ready)
    const end = column.locator('[data-phase="end"]')
    const screen = () => page.getByRole('main').innerText()
    for (;;) {
      await expect(end.or(this.goOn).first()).toBeVisible()
      if (await end.isVisible()) return
      const before = await screen()
      await this.act()
      await expect.poll(screen).not.toBe(before)
      await expect(column.locator('[data-phase="moving"]')).toHaveCount(0)
      // The host answers in order.
      await this.state()
    }
  }

  private async act(): Promise<void> {
    const { page } = this
    const bar = page.locator('.command-bar[data-due="true"]')
    if (!(await bar.isVisible())) return this.press(this.goOn)
    if (await bar.locator('.switch-callout').isVisible()) return page.keyboard.press('Enter')
    const show = bar.getByRole('button', { name: 'Show the line' })
    if (await show.isVisible()) await this.press(show)
    await expect(this.line).toBeFocused()
    const line = (await bar.locator('.command-letters i').textContent()) ?? ''
    await page.keyboard.type(`${line}\n`)
    if (/^nano | edit /.test(line)) await this.edit()
  }

  private async edit(): Promise<void> {
    const { page } = this
    const editor = page.locator('[data-editor] textarea')
    await expect(editor).toBeFocused()
    const keys = [...(EDITS[this.edits++] ?? []), 'Control+o', 'Enter', 'Control+x']
    for (const key of keys) await page.keyboard.press(key)
    await expect(editor).toHaveCount(0)
  }
}

test('a newcomer solves the first part', async ({ page }) => {
  test.slow()
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./?lang=en')
  const learner = new Learner(page)
  const { column, line, texts } = learner
  const solved = column.locator('[data-outcome="reached"]')

  await learner.followBlackButton(/Start here/)
  await learner.takeLesson('Docker works. Why Kubernetes?')
  await learner.followBlackButton(/five copies/)
  await expect(line).toHaveValue(/=_$/)
  await page.keyboard.type('5\n')
  await expect(solved).toBeVisible({ timeout: 60_000 })

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Your first commands')

  await learner.followBlackButton(/an exercise/)
  await expect(line).toBeVisible()
  await page.keyboard.type('kubectl run page --image=nginx -n shop\n')
  await expect(page.getByRole('log').first()).toContainText('pod/page created')
  await page.keyboard.press('Control+Enter')

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Write it down: YAML')

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Who does what in a cluster?')
  await learner.followBlackButton(/Delete a Pod/)
  const controllers = learner.stage.locator('[data-stage-item="process kube-controller-manager-1"]')
  await expect(line).toBeFocused()
  await controllers.press('Alt+k')
  await line.pressSequentially('kubectl delete pod -l app=shop\n')
  await expect(column.locator('[data-held="true"]')).toHaveCount(2, { timeout: 60_000 })
  await controllers.press('Shift+F10')
  await page.getByRole('menuitem', { name: /^Start/ }).press('Enter')
  await expect(solved).toBeVisible({ timeout: 90_000 })

  await learner.followBlackButton(/night/)
  await expect(column).toContainText(texts.incident.fails(1, 1, 'shop'), { timeout: 60_000 })
  await page.keyboard.type('kubectl -n shop scale deployment shop --replicas=6\n')
  await expect(column.getByRole('button', { name: texts.incident.skip })).toBeVisible({ timeout: 60_000 })
  await learner.followBlackButton(new RegExp(texts.incident.skip))
  await expect(column.getByRole('link', { name: /Next lesson/ })).toBeVisible()

  await expect(column).toContainText('Part 1 is done')
  const { stops } = await page.evaluate(() => window.vitrine!.progress())
  expect(
    stops.filter(({ state }) => state !== 'untouched').map(({ part, state }) => `${part} ${state}`),
  ).toEqual(Array.from({ length: 6 }, () => '1 solved'))
})
