// Serves the built site on a free port and starts Chromium, for the measurements that need a browser.

import { chromium } from '@playwright/test'
import { preview } from 'vite'
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts'
import { findChromium, toLaunchOptions } from '../scripts/run/chromium.mjs'

export function launchChromium() {
  return chromium.launch({ ...toLaunchOptions(findChromium()), args: CHROMIUM_ARGS })
}

/** The returned `page` is still blank, so that the caller can time its navigation to `url`. */
export async function openBuiltSite(outDir = 'dist') {
  const server = await preview({
    build: { outDir },
    preview: { port: 0, host: '127.0.0.1' },
    logLevel: 'error',
  })
  const browser = await launchChromium()
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  page.setDefaultTimeout(1_200_000)
  const close = async (): Promise<void> => {
    await browser.close()
    await server.close()
  }
  return { browser, page, url: server.resolvedUrls?.local[0] ?? '', close }
}
