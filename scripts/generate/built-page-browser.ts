// Builds and serves the page and launches a browser, for the screenshot scripts.
import type { Browser } from '@playwright/test'
import { chromium } from '@playwright/test'
import { build, preview } from 'vite'
import { findChromium, toLaunchOptions } from '../run/chromium.mjs'
import { root } from '../run/install.mjs'

/**
 * @param use receives the browser and the page's URL with a trailing `/`
 * @throws if Chromium is not installed
 */
export async function withBuiltPage(
  use: (browser: Browser, baseUrl: string) => Promise<void>,
): Promise<void> {
  const browserPath = findChromium()
  if (browserPath === undefined)
    throw new Error('There is no Chromium. Run npm test once, which installs one.')
  await build({ root, logLevel: 'warn', mode: 'quick' })
  const server = await preview({ root, logLevel: 'warn', preview: { port: 0 } })
  const address = server.httpServer.address()
  if (address === null || typeof address === 'string') throw new Error('The server has no port.')
  const browser = await chromium.launch({
    ...toLaunchOptions(browserPath),
    args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
  })
  try {
    await use(browser, `http://127.0.0.1:${address.port}/`)
  } finally {
    await browser.close()
    await server.close()
  }
}
