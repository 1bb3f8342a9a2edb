// `npm run size`: compares the compressed JavaScript of a lesson with its budgets: until the lesson is visible, and until it
// can be played. The first part has the entry, the page of a lesson with its first view, the texts of one language and the stored
// first frame. The second part also has the worker with the simulation. The start page has the first budget, too.

import { readdirSync, readFileSync } from 'node:fs'
import { basename, relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { languages } from '../../src/ui/i18n/load-texts.ts'
import { root } from '../run/install.mjs'
import { firstLoad } from './first-load.ts'

const dist = `${root}dist`

const sizeOf = (file: string): number => gzipSync(readFileSync(file)).length / 1000

/** @throws when there is none: then it would be counted nowhere */
function largestChunk(...beginnings: readonly string[]): string {
  const chunks = readdirSync(`${dist}/assets`).filter((name) =>
    beginnings.some((beginning) => name.startsWith(beginning)),
  )
  const [first, ...others] = chunks.map((name) => `${dist}/assets/${name}`)
  if (first === undefined) throw new Error(`There is no chunk ${beginnings.join('…, ')}….`)
  return others.reduce((largest, file) => (sizeOf(file) > sizeOf(largest) ? file : largest), first)
}

const language = largestChunk(...languages.map((one) => `${one}-`))
const always = [language, largestChunk('first-frame-')]
/** A lesson begins in one of these, and loads the other after its first frame. One with the grid needs no close-up. */
const views = ['close-up-view', 'architecture-view']

/**
 * On a slow phone connection (1.6 Mbit/s), 250 KB take a little more than a second, and 900 KB four and a half. About 60 KB of the
 * 900 are the shell, because containers run their commands from the first Pod on.
 */
const budgets = [
  ...[...views, 'application-view'].map((view) => ({
    until: `a lesson is seen in its ${view}`,
    kilobytes: 250,
    files: [...firstLoad(dist, ['app', view], false), ...always],
  })),
  {
    until: 'the start page is seen',
    kilobytes: 250,
    files: [...firstLoad(dist, ['start-page'], false), language],
  },
  {
    until: 'a lesson can be played',
    kilobytes: 900,
    files: [...firstLoad(dist, ['app', ...views]), ...always],
  },
]

for (const { until, kilobytes, files } of budgets) {
  for (const file of files) console.log(`${sizeOf(file).toFixed(1).padStart(7)} KB  ${relative(root, file)}`)
  const total = files.reduce((sum, file) => sum + sizeOf(file), 0)
  console.log(`${total.toFixed(1).padStart(7)} KB of ${kilobytes} KB until ${until}, gzipped\n`)
  if (total <= kilobytes) continue
  console.error(`Over the budget in ${basename(dist)}: import what is not needed until then with import().`)
  process.exitCode = 1
}
