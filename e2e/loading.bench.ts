// Compares the page's load times with those of a baseline commit, as part of `npm run perf`. The limits are
// ratios, because the times themselves depend on the machine. `VITRINE_BASELINE` selects another revision.

import { expect, test } from '@playwright/test'
import { BASELINE, buildCommit } from '../bench/baseline.ts'
import { LINKS } from '../bench/loading/throttled-host.ts'
import { timeVisits } from '../bench/loading/time-visits.ts'
import { VISITS } from '../bench/loading/visits.ts'

/** Local times depend on the CPU, so they vary more than those on the slow link, which depend on the bytes. */
const LIMITS = [
  { link: 'local', rounds: 7, maxRatio: 1.25 },
  { link: 'slow', rounds: 3, maxRatio: 1.15 },
] as const

// The first test may have to install and build the baseline.
test.describe.configure({ timeout: 900_000 })

for (const { link, rounds, maxRatio } of LIMITS)
  for (const [name, visit] of Object.entries(VISITS))
    test(`${name}, ${link} link: loading takes at most ${maxRatio} times as long as the baseline`, async ({
      browser,
    }) => {
      const dists = [buildCommit(BASELINE), 'dist']
      for (const { moment, costs } of await timeVisits(browser, dists, {
        visit,
        link: LINKS[link],
        rounds,
      })) {
        const [baselineMillis = Number.NaN, millis = Number.NaN] = costs.map((cost) =>
          Math.round(cost.millis),
        )
        const ratio = millis / baselineMillis
        const description = `${baselineMillis} → ${millis} ms, ratio ${ratio.toFixed(2)}`
        test.info().annotations.push({ type: moment, description })
        console.log(`      ${moment}: ${description}`)
        expect.soft(ratio, moment).toBeLessThanOrEqual(maxRatio)
      }
    })
