// Compares the CPU time of the idle start page in two builds: `npm run bench -- idle OTHER_DIST [--turns N]`. It counts
// all of the browser's processes, because drawing happens outside the page's. The builds alternate.

import { parseArgs } from 'node:util'
import { openBuiltSite } from './built-site.ts'
import { summarize } from './measure.ts'

/** The page first downloads the rest of its code. */
const WARM_UP_MILLIS = 20_000

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { turns: { type: 'string', default: '3' }, seconds: { type: 'string', default: '20' } },
})
const [otherDist] = positionals
if (otherDist === undefined)
  throw new Error('Usage: npm run bench -- idle OTHER_DIST [--turns N] [--seconds N]')
const seconds = Number(values.seconds)

/** Returns the CPU seconds per second. */
async function measureLoad(dist: string): Promise<number> {
  const { browser, url, close } = await openBuiltSite(dist)
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
  const devTools = await browser.newBrowserCDPSession()
  const readCpuSeconds = async (): Promise<number> =>
    (await devTools.send('SystemInfo.getProcessInfo')).processInfo.reduce(
      (sum, { cpuTime }) => sum + cpuTime,
      0,
    )
  await page.goto(`${url}?lang=en`)
  await page.evaluate(() => window.vitrine?.ready)
  await page.waitForTimeout(WARM_UP_MILLIS)
  const before = await readCpuSeconds()
  await page.waitForTimeout(seconds * 1_000)
  const load = ((await readCpuSeconds()) - before) / seconds
  await close()
  return load
}

const loads = { other: [] as number[], own: [] as number[] }
for (let turn = 0; turn < Number(values.turns); turn++) {
  loads.other.push(await measureLoad(otherDist))
  loads.own.push(await measureLoad('dist'))
}
const [other, own] = [summarize(loads.other).median, summarize(loads.own).median]
const formatLoad = (load: number): string => `${(load * 100).toFixed(1)}% of a core`
console.log(`${otherDist}: ${formatLoad(other)}; dist: ${formatLoad(own)}; ratio ${(own / other).toFixed(2)}`)
