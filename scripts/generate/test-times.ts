// Records how long each unit test file took in the latest `npm test -- --all`, so that plain `npm test` can choose
// the tests that fit in its time.

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../run/install.mjs'
import { parseVitestTimes } from '../run/slowest.mjs'

const report = readFileSync(join(root, '.cache/reports/sample/unit.json'), 'utf8')
const times = parseVitestTimes(report, root)
  .map(({ file, seconds }) => [`${file}.ts`, Math.round(seconds)] as const)
  .filter(([, seconds]) => seconds > 1)
  .sort(([a], [b]) => (a < b ? -1 : 1))
writeFileSync(
  join(root, 'scripts/run/tiers/test-times.generated.json'),
  `${JSON.stringify(Object.fromEntries(times), null, 2)}\n`,
)
