// `npm test` and `npm run test:full`: installs missing packages, runs every check even if one fails, and ends with one line of counts.
// Both run the same files. `npm test` runs a sample of each large table, and `npm run test:full` all of its rows.
// Reports with the duration of each test are left in .cache/reports/.

import { spawn } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ensureChromium } from './chromium.mjs'
import { countCheck, countPlaywright, countVitest } from './counts.mjs'
import { failedInPlaywright, failedInVitest, flakyInPlaywright } from './failed-tests.mjs'
import { ensureInstalled, root } from './install.mjs'
import { listSlowest, timesOfPlaywright, timesOfVitest } from './slowest.mjs'
import { readTestOptions } from './test-options.mjs'

const { isFull, parts, shard } = readTestOptions(process.argv.slice(3))
const shardArgs = shard === undefined ? [] : [`--shard=${shard}`]
const page = join(root, 'dist')
const reports = join(root, '.cache', 'reports', isFull ? 'full' : 'sample')
const unitReport = join(reports, 'unit.json')
const e2eReport = join(reports, 'e2e.json')

/** @typedef {import('./counts.mjs').Counts} Counts */

/**
 * @param {string} script of package.json
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @param {'inherit' | 'pipe'} stdio `pipe` prints everything at the end, so that scripts can run beside each other
 * @returns {Promise<number | null>} its exit code
 */
const npm = (script, args = [], env = {}, stdio = 'inherit') =>
  new Promise((resolve, reject) => {
    const started = spawn('npm', ['run', '--silent', script, ...(args.length > 0 ? ['--', ...args] : [])], {
      cwd: root,
      stdio,
      shell: process.platform === 'win32',
      env: { ...process.env, VITRINE_FULL: String(isFull), ...env },
    })
    /** @type {Buffer[]} */
    const printed = []
    for (const stream of [started.stdout, started.stderr]) stream?.on('data', (data) => printed.push(data))
    started.on('error', reject)
    started.on('close', (status) => {
      process.stdout.write(Buffer.concat(printed))
      resolve(status)
    })
  })

/** @param {string} file */
function read(file) {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return undefined
  }
}

async function unit() {
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${unitReport}`]
  // The simulation makes much short-lived garbage. The command line gives it a young generation of this size, too.
  const nodeOptions = `${process.env.NODE_OPTIONS ?? ''} --max-semi-space-size=64`
  const env = { VITRINE_BUILT_PAGE: page, NODE_OPTIONS: nodeOptions }
  const status = await npm('unit', [...reporters, ...shardArgs], env)
  return countVitest(read(unitReport), status)
}

async function endToEnd() {
  const env = { VITRINE_CHROMIUM: ensureChromium(), PLAYWRIGHT_JSON_OUTPUT_FILE: e2eReport }
  const status = await npm('e2e:built', ['--reporter=list,json', ...shardArgs], env)
  return countPlaywright(read(e2eReport), status)
}

/** @typedef {{ readonly title: string, readonly part?: string, readonly run: () => Promise<Counts> }} Check */

/** @param {string} script */
const alone = (script) => async () => countCheck(await npm(script))
/** @param {string} script */
const besideOthers = (script) => async () => countCheck(await npm(script, [], {}, 'pipe'))

/**
 * The checks of a group run at the same time. Every part needs the build.
 * @type {readonly (readonly Check[])[]}
 */
const groups = [
  [
    { title: 'Format and lint', part: 'static', run: besideOthers('lint') },
    { title: 'Types', part: 'static', run: besideOthers('typecheck') },
    { title: 'Import rules', part: 'static', run: besideOthers('imports') },
    { title: 'Dead code', part: 'static', run: besideOthers('deadcode') },
    { title: 'Build', run: besideOthers('build') },
  ],
  [{ title: 'Bundle size', part: 'static', run: alone('size') }],
  [{ title: 'Unit tests', part: 'unit', run: unit }],
  [{ title: 'End-to-end tests', part: 'e2e', run: endToEnd }],
]
  .map((group) => group.filter(({ part }) => part === undefined || parts.includes(part)))
  .filter((group) => group.length > 0)

/** @param {Check} check */
async function runCheck({ title, run }) {
  const startedAt = performance.now()
  const counts = await run().catch((error) => {
    console.error(error instanceof Error ? error.message : error)
    return { passed: 0, failed: 1 }
  })
  const seconds = ((performance.now() - startedAt) / 1000).toFixed(1)
  console.log(`--- ${title}: ${counts.failed === 0 ? 'passed' : 'FAILED'} in ${seconds} s`)
  return { title, seconds, ...counts }
}

ensureInstalled()
// The page and the reports of an earlier run must not stand in for those that this run fails to write.
for (const folder of [page, reports]) rmSync(folder, { recursive: true, force: true })
mkdirSync(reports, { recursive: true })

const results = []
for (const group of groups) {
  console.log(`\n=== ${group.map(({ title }) => title).join(', ')}`)
  results.push(...(await Promise.all(group.map(runCheck))))
}
writeFileSync(join(reports, 'summary.json'), `${JSON.stringify(results, null, 2)}\n`)
const slowest = listSlowest([...timesOfVitest(read(unitReport), root), ...timesOfPlaywright(read(e2eReport))])
if (slowest.length > 0) console.log(`\n=== Slowest files\n${slowest.join('\n')}`)
const failedTests = [...failedInVitest(read(unitReport)), ...failedInPlaywright(read(e2eReport))]
if (failedTests.length > 0) console.log(`\n=== Failed tests\n${failedTests.join('\n')}`)
const flakyTests = flakyInPlaywright(read(e2eReport))
if (flakyTests.length > 0) console.log(`\n=== Passed only when retried\n${flakyTests.join('\n')}`)
console.log('\n=== Summary')
for (const { title, seconds, passed, failed } of results)
  console.log(
    `${failed === 0 ? 'pass' : 'FAIL'}  ${title.padEnd(18)}${seconds.padStart(7)} s`.padEnd(36),
    `${passed} passed, ${failed} failed`,
  )
const passed = results.reduce((sum, result) => sum + result.passed, 0)
const failed = results.reduce((sum, result) => sum + result.failed, 0)
console.log(`\n${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
