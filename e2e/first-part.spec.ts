// The path's first part, from an empty browser, by its black button: once by real keys alone, and once on a phone.

import type { Locator, Page } from '@playwright/test'
import { expect, test, VitrinePage } from './vitrine-page.ts'

/** What a learner presses in each editor, in the order in which they open. The caret is at the end of the marked line. */
const EDITS = [
  ['Backspace', '3'],
  ['Backspace', '4'],
  ['Home', 'Space', 'Space'],
] as const

class Learner extends VitrinePage {
  protected edits = 0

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
    // The page drops a press until the host has answered the last one.
    await expect(control).not.toHaveAttribute('aria-busy', 'true')
    await this.page.keyboard.press('Enter')
  }

  /** Runs a line that the page doesn't show. With a blank in the line, `text` is its value. */
  async run(text: string): Promise<void> {
    await this.line.pressSequentially(`${text}\n`)
  }

  async check(): Promise<void> {
    await this.page.keyboard.press('Control+Enter')
  }

  async stop(process: Locator): Promise<void> {
    await expect(this.line).toBeFocused()
    await process.press('Alt+k')
  }

  async start(process: Locator): Promise<void> {
    await process.press('Shift+F10')
    await this.page.getByRole('menuitem', { name: /^Start/ }).press('Enter')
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

  protected async act(): Promise<void> {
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

/** Touches the screen, and uses the keys only for text, as a phone's keyboard would. */
class PhoneLearner extends Learner {
  /** The page ignores the second tap of a double tap, and no person is as quick as this test. So it taps until a click arrives. */
  override async press(control: Locator): Promise<void> {
    await expect(control).not.toHaveAttribute('aria-busy', 'true')
    const click = await this.page.evaluateHandle(() => {
      const seen = { hasArrived: false }
      document.body.addEventListener('click', () => Object.assign(seen, { hasArrived: true }), {
        capture: true,
        once: true,
      })
      return seen
    })
    // A link ends the page, and the handle with it.
    do await control.tap()
    while (!(await click.evaluate(({ hasArrived }) => hasArrived).catch(() => true)))
  }

  override async run(text: string): Promise<void> {
    await this.line.tap()
    await this.page.keyboard.insertText(text)
    await this.tapButton('Run')
  }

  override async check(): Promise<void> {
    await this.tapButton(/^Check/)
  }

  override async stop(process: Locator): Promise<void> {
    await this.chooseFor(process, /^Stop/)
  }

  override async start(process: Locator): Promise<void> {
    await this.chooseFor(process, /^Start/)
  }

  protected override async act(): Promise<void> {
    const { page } = this
    const bar = page.locator('.command-bar[data-due="true"]')
    if (!(await bar.isVisible())) return this.press(this.goOn)
    if (await bar.locator('.switch-callout').isVisible()) return this.press(bar.locator('.switch-callout'))
    const show = bar.getByRole('button', { name: 'Show the line' })
    if (await show.isVisible()) await this.press(show)
    const line = (await bar.locator('.command-letters i').textContent()) ?? ''
    for (const name of line.split(' ')) await this.press(bar.getByRole('button', { name, exact: true }))
    await this.tapButton('Run')
    if (!/^nano | edit /.test(line)) return
    await expect(page.locator('[data-editor] textarea')).toBeFocused()
    for (const key of EDITS[this.edits++] ?? []) await page.keyboard.press(key)
    await this.tapButton(this.texts.kubectl.saveAndClose)
  }

  private async tapButton(name: string | RegExp): Promise<void> {
    await this.press(this.page.getByRole('button', { name, exact: true }))
  }

  /** A finger that rests on a thing opens its menu. */
  private async chooseFor(thing: Locator, name: RegExp): Promise<void> {
    await thing.scrollIntoViewIfNeeded()
    const { x, y, width, height } = (await thing.boundingBox())!
    const browser = await this.page.context().newCDPSession(this.page)
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }]
    await browser.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints })
    const item = this.page.getByRole('menuitem', { name }).first()
    await expect(item).toBeVisible()
    await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await this.press(item)
  }
}

async function solveFirstPart(learner: Learner): Promise<void> {
  const { page, column, line, texts } = learner
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./?lang=en')
  const solved = column.locator('[data-outcome="reached"]')

  await learner.followBlackButton(/Start here/)
  await learner.takeLesson('Docker works. Why Kubernetes?')
  await learner.followBlackButton(/five copies/)
  await expect(line).toHaveValue(/=_$/)
  await learner.run('5')
  await expect(solved).toBeVisible({ timeout: 60_000 })

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Your first commands')

  await learner.followBlackButton(/an exercise/)
  await expect(line).toBeVisible()
  await learner.run('kubectl run page --image=nginx -n shop')
  await expect(page.getByRole('log').first()).toContainText('pod/page created')
  await learner.check()

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Write it down: YAML')

  await learner.followBlackButton(/Next lesson/)
  await learner.takeLesson('Who does what in a cluster?')
  await learner.followBlackButton(/Delete a Pod/)
  const controllers = learner.stage.locator('[data-stage-item="process kube-controller-manager-1"]')
  await learner.stop(controllers)
  await learner.run('kubectl delete pod -l app=shop')
  await expect(column.locator('[data-held="true"]')).toHaveCount(2, { timeout: 60_000 })
  await learner.start(controllers)
  await expect(solved).toBeVisible({ timeout: 90_000 })

  await learner.followBlackButton(/night/)
  await expect(column).toContainText(texts.incident.fails(1, 1, 'shop'), { timeout: 60_000 })
  await learner.run('kubectl -n shop scale deployment shop --replicas=6')
  await expect(column.getByRole('button', { name: texts.incident.skip })).toBeVisible({ timeout: 60_000 })
  await learner.followBlackButton(new RegExp(texts.incident.skip))
  await expect(column.getByRole('link', { name: /Next lesson/ })).toBeVisible()

  await expect(column).toContainText('Part 1 is done')
  const { stops } = await page.evaluate(() => window.vitrine!.progress())
  expect(
    stops.filter(({ state }) => state !== 'untouched').map(({ part, state }) => `${part} ${state}`),
  ).toEqual(Array.from({ length: 6 }, () => '1 solved'))
}

test('a newcomer solves the first part', async ({ page }) => {
  test.slow()
  await solveFirstPart(new Learner(page))
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a newcomer solves the first part', async ({ page }) => {
    test.slow()
    await solveFirstPart(new PhoneLearner(page))
  })
})
