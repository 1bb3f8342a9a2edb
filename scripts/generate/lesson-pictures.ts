// `npm run pictures [-- LESSON…]`: photographs the stage at each lesson's `moment`, in both languages, for the static pages.
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { LANGUAGES, PICTURE, picturePath } from '../build/course/page-frame.ts'
import { readCourse } from '../build/course/read-course.ts'
import { root } from '../run/install.mjs'
import { withBuiltPage } from './built-page-browser.ts'

/** The stage is smaller than its picture, so that its names stay legible in a column of text. */
const SCALE = 1.25
const STAGE = { width: PICTURE.width / SCALE, height: PICTURE.height / SCALE }

async function photograph(page: Page, address: string, path: string): Promise<void> {
  await page.goto(address)
  await page.evaluate('window.vitrine.ready')
  await page.addStyleTag({
    content: `#stage { position: fixed; z-index: 99; inset: 0 auto auto 0; width: ${STAGE.width}px; height: ${STAGE.height}px; background: var(--paper) }
      .stage-tools { display: none }`,
  })
  // Parts of the picture are loaded when they are first shown.
  await page.waitForLoadState('networkidle')
  await page.evaluate('document.fonts.ready')
  await page.screenshot({ path, type: 'jpeg', quality: 80, clip: { x: 0, y: 0, ...STAGE } })
}

const { lessons } = await readCourse()
const wanted = process.argv.slice(2)
const unknown = wanted.filter((one) => !lessons.some(({ name }) => name === one))
if (unknown.length > 0) throw new Error(`There is no lesson ${unknown.join(', ')}.`)

await withBuiltPage(async (browser, address) => {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    deviceScaleFactor: SCALE,
    colorScheme: 'light',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  for (const { name, scenario } of lessons) {
    if (wanted.length > 0 && !wanted.includes(name)) continue
    if (scenario.moment === undefined) throw new Error(`${name}.yaml names no moment.`)
    for (const lang of LANGUAGES) {
      const query = new URLSearchParams({ scenario: name, step: scenario.moment, lang })
      await photograph(page, `${address}?${query}`, join(root, 'public', picturePath(lang, name)))
    }
    console.log(name)
  }
})
