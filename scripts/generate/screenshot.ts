// `npm run screenshot`: records the animated images of the READMEs from the real start page. Run it on an idle machine, or they
// stutter.
import { join } from 'node:path'
import { root } from '../run/install.mjs'
import { recordLivingPicture } from './animated-screenshot.ts'
import { withBuiltPage } from './built-page-browser.ts'

const START = { width: 1366, height: 768 }

await withBuiltPage(async (browser, address) => {
  for (const [language, file] of [
    ['en', 'start-en.gif'],
    ['zh-CN', 'start-zh.gif'],
  ] as const) {
    const page = await browser.newPage({ viewport: START, colorScheme: 'light' })
    await page.goto(`${address}?lang=${language}`)
    await page.evaluate('document.fonts.ready')
    await recordLivingPicture(page, join(root, 'docs', 'images', file))
    await page.close()
  }
})
