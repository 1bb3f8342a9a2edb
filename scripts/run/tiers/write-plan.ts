// Writes the test plan for plain `npm test` as JSON to the file given as the argument. This is a separate
// script, because Node.js 20 cannot import TypeScript.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { findUnpushedFiles } from '../../../src/simulator/testing/changed-files.ts'
import { readSources } from '../../lint/source-tree.ts'
import { root } from '../install.mjs'
import { WORKERS } from '../workers.mjs'
import { DEFERRED_LIST } from './describe-plan.mjs'
import { planQuickTier } from './plan.ts'
import secondsByTest from './test-times.generated.json'

const SECONDS_PER_WORKER = 240

const [file] = process.argv.slice(2)
if (file === undefined) throw new Error('Usage: tsx scripts/run/tiers/write-plan.ts FILE')
const files = ['src', 'scripts', 'e2e'].flatMap((folder) => readSources(root, folder))
const plan = planQuickTier(files, findUnpushedFiles(root), {
  maxSeconds: WORKERS * SECONDS_PER_WORKER,
  secondsByTest,
})
writeFileSync(file, `${JSON.stringify(plan, null, 2)}\n`)
writeFileSync(join(root, DEFERRED_LIST), plan.deferred.map((path) => `${path}\n`).join(''))
