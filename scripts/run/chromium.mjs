// Finds or installs Chromium for the end-to-end tests. `npm test` may install the browser, while
// playwright.config.ts only searches for it. This module loads Playwright lazily and otherwise uses only
// Node.js built-ins.

import { spawnSync } from 'node:child_process'
import {
  findOnPath,
  installWithApt,
  installWithPlaywright,
  isExecutable,
  playwrightPathOf,
} from './browser-install.mjs'

/** The headless shell comes first, because the tests use 10% less CPU time in it than in a full browser. */
const executableNames = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
]

/** @param {string} file */
const canLaunch = (file) =>
  isExecutable(file) && spawnSync(file, ['--version'], { stdio: 'ignore', timeout: 60_000 }).status === 0

/** Looks for Playwright's bundled Chromium, the exact build that its protocol was tested with. */
function findPlaywrightChromium() {
  return canLaunch(playwrightPathOf('chromium')) ? 'playwright' : undefined
}

/**
 * @returns {string | undefined} the path of a working browser, `playwright` for Playwright's bundled build, or
 *   undefined if there is none
 * @throws if VITRINE_CHROMIUM names a browser that does not start
 */
export function findChromium() {
  const configuredPath = process.env.VITRINE_CHROMIUM
  if (configuredPath === 'playwright') return configuredPath
  if (configuredPath !== undefined && configuredPath !== '') {
    if (canLaunch(configuredPath)) return configuredPath
    throw new Error(
      `VITRINE_CHROMIUM=${configuredPath} does not start. Correct it, or unset it to detect Chromium automatically.`,
    )
  }
  return findPlaywrightChromium() ?? findOnPath(executableNames, canLaunch)
}

/**
 * Converts a result of `findChromium` to Playwright's launch options.
 * @param {string | undefined} chromium
 * @returns {{ executablePath?: string }}
 */
export const toLaunchOptions = (chromium) =>
  chromium === undefined || chromium === 'playwright' ? {} : { executablePath: chromium }

/**
 * Like `findChromium`, but installs a browser if there is none.
 * @returns {string}
 * @throws if the installation fails
 */
export function ensureChromium() {
  const existingPath = findChromium()
  if (existingPath !== undefined) return existingPath
  console.log('No Chromium found; installing one for the end-to-end tests.')
  const attempts = [
    () => installWithPlaywright('chromium'),
    () => installWithApt(['chromium-headless-shell']),
    // Ubuntu and older releases of Debian have no package `chromium-headless-shell`.
    () => installWithApt(['chromium']),
  ]
  for (const attempt of attempts) {
    attempt()
    const installedPath = findChromium()
    if (installedPath !== undefined) return installedPath
  }
  throw new Error(
    'The end-to-end tests need Chromium, which could not be installed. Install chromium or Google Chrome so that it ' +
      'is on the PATH, or set VITRINE_CHROMIUM to its executable, then run npm test again.',
  )
}
