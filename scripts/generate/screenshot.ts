// `npm run screenshot`: records the animated images of the READMEs from the real start page. Run it on an idle machine, or they
// stutter.
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { build, preview } from 'vite'
import { findChromium } from '../run/chromium.mjs'
import { root } from '../run/install.mjs'
import { recordLivingPicture } from './animated-screenshot.ts'

const START = { width: 1366, height: 768 }

const browserPath = findChromium()
if (browserPath === undefined) throw new Error('There is no Chromium. Run npm test once, which installs one.')
await build({ root, logLevel: 'warn' })
const server = await preview({ root, logLevel: 'warn', preview: { port: 0 } })
const address = server.httpServer.address()
if (address === null || typeof address === 'string') throw new Error('The server has no port.')
const browser = await chromium.launch({
  ...(browserPath === 'playwright' ? {} : { executablePath: browserPath }),
  args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
})
try {
  for (const [language, file] of [
    ['en', 'start-en.gif'],
    ['zh-CN', 'start-zh.gif'],
  ] as const) {
    const page = await browser.newPage({ viewport: START, colorScheme: 'light' })
    await page.goto(`http://127.0.0.1:${address.port}/?lang=${language}`)
    await page.evaluate('document.fonts.ready')
    await recordLivingPicture(page, join(root, 'docs', 'images', file))
    await page.close()
  }
} finally {
  await browser.close()
  await server.close()
}
