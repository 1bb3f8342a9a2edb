// Compares all rehearsals of Online Boutique (three nodes, one seed, with the fixes) with a single one as commit 834747d5 played it:
// `npx tsx bench/rehearse.ts MANIFESTS CHECKOUT [TURNS]`. Each figure is the processor time of a whole process with its threads.
// Both run in turns, so a busy machine slows both. It fails if the rehearsals cost more than three times as much.

import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from '../scripts/run/install.mjs'
import { summary } from './measure.ts'

const MAX_RATIO = 3
const SERVICES = Array.from({ length: 12 }, (_, index) => `web-${index + 1}`)

const title = { en: 'A dead node', 'zh-CN': '节点断电' }
/** A request a second to each of twelve Services, a dead node, and ten minutes. */
const BASELINE = {
  name: 'dead-node',
  title,
  about: title,
  topology: { nodes: 3 },
  prepare: [
    ...SERVICES.flatMap((name) => [
      { kubectl: `create deployment ${name} --image=nginx:1.29` },
      { kubectl: `expose deployment ${name} --port=80` },
    ]),
    { kubectl: 'wait deployment --all --for=condition=Available --timeout=2m' },
  ],
  chapters: [
    {
      id: 'down',
      title,
      intro: title,
      do: [
        ...SERVICES.map((name) => ({ requests: { service: `default/${name}`, perSecond: 1 } })),
        { fault: { fault: 'host-down', target: 'node-1' } },
        { wait: '10m' },
      ],
      within: '11m',
    },
  ],
}

/** The measured process writes its own usage into its fourth stream. */
const REPORT_USAGE = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())))`)}`

/** Returns processor seconds. Throws unless the command has printed its result. */
function measure(checkout: string, ...args: readonly string[]): number {
  const program = join(checkout, 'scripts', 'run', 'vitrine.mjs')
  // The first call after a change bundles the command line.
  spawnSync(process.execPath, [program, '--help'], { stdio: ['ignore', 'ignore', 'inherit'] })
  const { stdout, stderr, output } = spawnSync(
    process.execPath,
    ['--import', REPORT_USAGE, program, ...args, '--json'],
    { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'], maxBuffer: Number.POSITIVE_INFINITY },
  )
  if (stdout === '' || JSON.parse(stdout).ok === false)
    throw new Error(`vitrine ${args[0]} has failed: ${stdout}${stderr}`)
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(output[3] ?? '')
  const seconds = (userCPUTime + systemCPUTime) / 1e6
  console.log(`vitrine ${args[0]}: ${seconds.toFixed(1)} s CPU, ${Math.round(maxRSS / 1024)} MiB`)
  return seconds
}

const [manifests, checkout, turns = '3'] = process.argv.slice(2)
if (manifests === undefined || checkout === undefined || !(Number(turns) >= 1)) {
  console.error('Usage: npx tsx bench/rehearse.ts MANIFESTS CHECKOUT [TURNS]')
  console.error(
    'CHECKOUT is a folder with commit 834747d5, as `git worktree add CHECKOUT 834747d5` makes it.',
  )
  process.exit(2)
}
const scenario = join(root, '.cache', 'dead-node.yaml')
mkdirSync(join(root, '.cache'), { recursive: true })
writeFileSync(scenario, JSON.stringify(BASELINE))
const ratios = Array.from({ length: Number(turns) }, () => {
  const one = measure(resolve(checkout), 'run', scenario)
  return measure(root, 'rehearse', manifests, '--nodes', '3', '--seeds', '1') / one
})
const { median } = summary(ratios)
console.log(`All rehearsals cost ${median.toFixed(2)} times as much as one did (median of ${turns}).`)
if (median > MAX_RATIO) process.exitCode = 1
