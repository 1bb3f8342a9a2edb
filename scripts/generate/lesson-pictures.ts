// `npm run pictures [-- LESSON…]` takes a screenshot of each lesson's diagram in both languages, for the
// start page and the static pages. The lesson's `moment` field names the milestone to capture.
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Page } from '@playwright/test'
import { LANGUAGES } from '../../src/simulator/localized-text.ts'
import { thumbnailPath } from '../../src/ui/store/page-files.ts'
import { SCREENSHOT_SIZE, screenshotPath } from '../build/course/page-layout.ts'
import { readCourse } from '../build/course/read-course.ts'
import { root } from '../run/install.mjs'
import { withBuiltPage } from './built-page-browser.ts'

/**
 * The diagram is laid out smaller than the screenshot and scaled up, so that its labels stay legible in a
 * text column.
 */
const SCALE = 1.25
const DIAGRAM_SIZE = { width: SCREENSHOT_SIZE.width / SCALE, height: SCREENSHOT_SIZE.height / SCALE }

const VIEWPORT = { width: 1366, height: 820 }
const SETTLE_MILLIS = 500
const MAX_ATTEMPTS = 20

/**
 * Twice the size of a card on the start page. Together, the thumbnails are small enough for the single-file
 * build.
 */
const THUMBNAIL = { width: 440, height: 330, quality: 0.75 }

async function save(path: string, image: Buffer): Promise<void> {
  const file = join(root, 'public', path)
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, image)
}

/** Uses the browser to scale the image and encode it as WebP. */
async function createThumbnail(page: Page, image: Buffer): Promise<Buffer> {
  const bytes = await page.evaluate(
    async ({ jpeg, width, height, quality }) => {
      const size = { resizeWidth: width, resizeHeight: height, resizeQuality: 'high' } as const
      const canvas = new OffscreenCanvas(width, height)
      canvas
        .getContext('2d')
        ?.drawImage(await createImageBitmap(new Blob([Uint8Array.from(jpeg)]), size), 0, 0)
      const webp = await canvas.convertToBlob({ type: 'image/webp', quality })
      return [...new Uint8Array(await webp.arrayBuffer())]
    },
    { jpeg: [...image], ...THUMBNAIL },
  )
  return Buffer.from(bytes)
}

async function captureDiagram(page: Page, url: string): Promise<Buffer> {
  await page.setViewportSize(VIEWPORT)
  await page.goto(url)
  await page.evaluate('window.vitrine.ready')
  // Hide the interactive controls.
  await page.addStyleTag({ content: '.zoom-buttons, .switch-callout, .switch-ring { display: none }' })
  // The diagram must fill the screenshot instead of reserving space for later steps' output.
  await page.addStyleTag({
    content: '.work { --stage-max-height: initial !important; --bar-height: 0px !important }',
  })
  const view = page.locator('#stage')
  // Parts of the view load lazily, so wait until two consecutive screenshots are identical.
  let previousImage: Buffer | undefined
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    await page.locator('#stage:not([aria-busy="true"])').waitFor()
    const box = await view.boundingBox()
    const size = page.viewportSize()
    if (box === null || size === null) break
    await page.setViewportSize({
      width: Math.round(size.width + DIAGRAM_SIZE.width - box.width),
      height: Math.round(size.height + DIAGRAM_SIZE.height - box.height),
    })
    await page.waitForTimeout(SETTLE_MILLIS)
    const image = await page.screenshot({ type: 'jpeg', quality: 80, clip: { ...box, ...DIAGRAM_SIZE } })
    if (previousImage?.equals(image)) return image
    previousImage = image
  }
  throw new Error(`The diagram at ${url} never stopped changing.`)
}

const { lessons } = await readCourse()
const requestedNames = process.argv.slice(2)
const unknownNames = requestedNames.filter(
  (requestedName) => !lessons.some(({ name }) => name === requestedName),
)
if (unknownNames.length > 0) throw new Error(`There is no lesson ${unknownNames.join(', ')}.`)

await withBuiltPage(async (browser, baseUrl) => {
  const page = await browser.newPage({
    deviceScaleFactor: SCALE,
    colorScheme: 'light',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  for (const { name, scenario } of lessons) {
    if (requestedNames.length > 0 && !requestedNames.includes(name)) continue
    if (scenario.moment === undefined) throw new Error(`${name}.yaml names no moment.`)
    for (const lang of LANGUAGES) {
      const query = new URLSearchParams({ scenario: name, step: scenario.moment, lang })
      const image = await captureDiagram(page, `${baseUrl}?${query}`)
      await save(screenshotPath(lang, name), image)
      await save(thumbnailPath(lang, name), await createThumbnail(page, image))
    }
    console.log(name)
  }
})
