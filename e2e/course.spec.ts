// The start page: it appears at once, offers the next lesson, and shows the finished ones.

import type { Page } from '@playwright/test'
import { catalogues } from '../src/ui/i18n/catalogue.ts'
import { expectAccessible } from './accessible.ts'
import { expect, languages, test } from './vitrine-page.ts'

const sizes = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
]

const { en } = catalogues

async function openStart(page: Page): Promise<void> {
  await page.goto('./?lang=en')
  await page.evaluate(() => window.vitrine!.ready)
}

/** Expects the column to show this step of the lesson. */
const standsAt = (page: Page, step: number, steps: number): Promise<void> =>
  expect(page.getByRole('navigation').getByText(en.lesson.stepOf(step, steps), { exact: true })).toBeVisible()

test('somebody new begins the first lesson, and later goes on where he left it', async ({ page }) => {
  await openStart(page)
  const { course, lesson, app } = en
  const title = 'Docker works. Why Kubernetes?'
  const begin = page.getByRole('link', { name: course.invite.begin(title) })
  const listItem = page.getByRole('listitem').getByRole('link', { name: title }).locator('.lesson-list-state')
  const minutes = Number(/\d+/.exec(await listItem.innerText())?.[0])
  await begin.click()
  await page.getByRole('button', { name: /^3: / }).click()
  const steps = await page.getByRole('navigation').getByRole('listitem').count()
  await standsAt(page, 3, steps)

  await page.getByRole('link', { name: app.name, exact: true }).click()
  const goOn = page.getByRole('link', { name: course.invite.continue(title) })
  await expect(listItem).toHaveText(course.left(Math.round((minutes * (steps - 2)) / steps)))
  await goOn.click()
  await standsAt(page, 3, steps)
  await expect(page.getByRole('button', { name: lesson.playByItself })).toBeVisible()
})

test('a lesson’s picture is fetched when it comes into sight, and a missing one leaves its frame', async ({
  page,
  expectedErrors,
}) => {
  expectedErrors.push('etcd-speed.webp')
  await page.route(/etcd-speed\.webp$/, (route) => route.abort())
  const refused = page.waitForEvent('requestfailed')
  await page.setViewportSize({ width: 1366, height: 768 })
  await openStart(page)
  await expect(page.getByRole('main').locator('img')).toHaveCount(0)
  const card = (lesson: string) => page.locator(`.lesson-list-card[href*="${lesson}"]`)
  await card('masters-down').scrollIntoViewIfNeeded()
  await expect(card('masters-down').locator('img')).toHaveAttribute('data-loaded', 'true')
  await refused
  await expect(card('etcd-speed').locator('img')).toHaveCSS('opacity', '0')
})

test('the start page fits its window and is accessible, in both languages', async ({ page }) => {
  await openStart(page)
  for (const language of languages) {
    if (language === 'zh-CN') await page.getByRole('button', { name: en.app.chinese, exact: true }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(catalogues[language].course.headline)
    for (const size of sizes) {
      await page.setViewportSize(size)
      const excess = await page.evaluate(() => {
        const course = document.querySelector('.course')
        return course === null ? -1 : course.scrollWidth - course.clientWidth
      })
      expect(excess, `${size.width} pixels wide`).toBe(0)
    }
    await expectAccessible(page)
  }
})
