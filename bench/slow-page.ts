// Measures how long input waits on a slow computer: `npm run bench -- slow-page [--only NAME,…]`. It slows the page's
// thread, keeps the cluster playing, and presses Shift several times a second. Fails if input waits too long.

import { parseArgs } from 'node:util'
import type { Page } from '@playwright/test'
import { lessons } from '../e2e/lesson-list.ts'
import { openBuiltSite } from './built-site.ts'
import { summarize } from './measure.ts'

const LIMIT_MILLIS = { p95: 300, max: 1_000 }
const KEY_INTERVAL_MILLIS = 200

/** Finds its control at full speed, because Playwright's search runs on the page's thread. Returns the user's input. */
type Preparation = (page: Page) => Promise<() => Promise<void>>

interface Activity {
  readonly query: string
  readonly prepare?: Preparation
}

const clickButton =
  (name: string): Preparation =>
  async (page) => {
    const box = await page.getByRole('button', { name, exact: true }).boundingBox()
    if (box === null) throw new Error(`"${name}" isn't visible.`)
    return () => page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
  }

const enterLine =
  (line: string): Preparation =>
  async (page) => {
    await page
      .getByRole('textbox', { name: /command/i })
      .first()
      .fill(line)
    return () => page.keyboard.press('Enter')
  }

/** The challenge's own line with a wrong number, or else a command that solves nothing. The clock then keeps running. */
const getWrongAnswer = (line: string | undefined, gap: string | undefined): string =>
  line !== undefined && /^\d+$/.test(gap ?? '')
    ? line.replace(new RegExp(`${gap}(?!.*${gap})`), String(Number(gap) - 1))
    : 'kubectl create deployment extra --image=nginx:1.29 --replicas=2'

const ACTIVITIES: Readonly<Record<string, Activity>> = {
  start: { query: '' },
  'create-pod': { query: '', prepare: clickButton('Create a Pod') },
  'node-failure': { query: '', prepare: clickButton('Power off a node') },
  incident: { query: 'incident=1', prepare: enterLine('kubectl get pods -A') },
  lab: {
    query: 'scenario=lab',
    prepare: enterLine('kubectl create deployment web --image=nginx:1.29 --replicas=30'),
  },
  ...Object.fromEntries(
    lessons.flatMap(({ name, scenario }) =>
      scenario.challenges.map(({ id, line, gap }): [string, Activity] => [
        `${name}/${id}`,
        { query: `scenario=${name}&task=${id}`, prepare: enterLine(getWrongAnswer(line, gap)) },
      ]),
    ),
  ),
}

const { values } = parseArgs({
  options: {
    dist: { type: 'string', default: 'dist' },
    only: { type: 'string' },
    seconds: { type: 'string', default: '60' },
    slowdown: { type: 'string', default: '6' },
  },
})
const { browser, url, close } = await openBuiltSite(values.dist)

/** Returns the time from each key press until the page's handler ran. */
async function measureWaits({ query, prepare }: Activity): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
  await page.goto(`${url}?lang=en&${query}`)
  await page.evaluate(() => window.vitrine?.ready)
  const start = await prepare?.(page)
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: Number(values.slowdown) })
  const waits = await page.evaluateHandle(() => {
    const millis: number[] = []
    window.addEventListener(
      'keydown',
      ({ key, timeStamp }) => key === 'Shift' && millis.push(performance.now() - timeStamp),
      true,
    )
    return millis
  })
  // The presses don't wait for each other, so that a long stall counts as often as a user would notice it.
  const presses: Promise<void>[] = []
  const timer = setInterval(() => presses.push(page.keyboard.press('Shift')), KEY_INTERVAL_MILLIS)
  await start?.()
  await page.waitForTimeout(Number(values.seconds) * 1_000)
  clearInterval(timer)
  await Promise.all(presses)
  const millis = await waits.jsonValue()
  await page.close()
  return millis
}

const prefixes = values.only?.split(',') ?? ['']
for (const [name, activity] of Object.entries(ACTIVITIES)) {
  if (!prefixes.some((prefix) => name.startsWith(prefix))) continue
  const waits = await measureWaits(activity)
  const { median, p95, max } = summarize(waits)
  const isTooSlow = waits.length === 0 || p95 > LIMIT_MILLIS.p95 || max >= LIMIT_MILLIS.max
  if (isTooSlow) process.exitCode = 1
  const [medianText, p95Text, maxText] = [median, p95, max].map((millis) => `${millis.toFixed(0)} ms`)
  console.log(
    `| ${name} | median ${medianText}, 95th percentile ${p95Text}, longest ${maxText} |${isTooSlow ? ' too slow' : ''}`,
  )
}
await close()
