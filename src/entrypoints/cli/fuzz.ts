// `vitrine fuzz` runs random clusters, workloads and faults with all checks enabled. Failing cases are shrunk
// and saved as scenario files. With `--planted`, it searches for deliberately injected bugs to verify that
// the fuzzer can detect them.
import { availableParallelism } from 'node:os'
import { MIN_DURATION_MICROS } from '../fuzzer/generate.ts'
import { plantedBug } from '../fuzzer/planted/active.ts'
import { plantedBugs } from '../fuzzer/planted/index.ts'
import { profiles } from '../fuzzer/profiles.ts'
import type { SeedResult } from '../fuzzer/seed.ts'
import type { Command } from './command.ts'
import { readArguments, readDuration, readInteger, UsageError } from './command.ts'
import type { FuzzOptions } from './fuzz-options.ts'
import { searchForPlantedBugs } from './fuzz-planted.ts'
import { runSeeds } from './fuzz-pool.ts'
import type { FuzzReport } from './fuzz-report.ts'
import { buildFuzzReport, formatFuzzReport, writeFinding } from './fuzz-report.ts'
import type { Terminal } from './terminal.ts'

const MAX_SEED = 4_294_967_295
const MAX_THREADS = 256

const profileLines = [...profiles.values()].map(
  ({ name, description }) => `  ${name.padEnd(9)}${description}`,
)

export const fuzz: Command = {
  name: 'fuzz',
  summary: 'Test the simulator with random clusters, workloads and faults',
  help: `Usage: vitrine fuzz [OPTIONS]

Test the simulator with random clusters, user actions and faults. Each seed generates one test case, which fails if it
violates an invariant or if the cluster doesn't converge after the faults end. Failing cases are minimized and saved
as scenario files, which you can replay with "vitrine run" or "vitrine open".

Examples:
  # Run seeds 1 to 1000
  vitrine fuzz --seeds 1000

  # Inject only etcd faults, starting at seed 1001
  vitrine fuzz --profile raft --from 1001

Options:
  --seeds N            Number of seeds (default: 100)
  --from SEED          First seed (default: 1)
  --jobs N             Number of parallel jobs (default: one per CPU)
  --duration DURATION  Maximum virtual time per seed (default: 10m)
  --profile NAME       Fault profile (default: all, or the planted bug's profile)
  --out FOLDER         Output folder for scenario files (default: fuzz-findings)
  --planted NAME       Inject a known bug to verify that the fuzzer finds it. Use "all" to test every planted bug.
                       Requires a clone of the repository
  --json               Print the report as JSON

Profiles:
${profileLines.join('\n')}

Planted bugs:
  ${plantedBugs.map(({ name }) => name).join('\n  ')}

Exit codes:
  0  No invariant was violated (with --planted: every bug was found)
  1  An invariant was violated (with --planted: a bug was missed)
  2  Invalid usage`,
  run(args, terminal) {
    const { values, positionals } = readArguments(args, {
      seeds: { type: 'string', default: '100' },
      from: { type: 'string', default: '1' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      duration: { type: 'string', default: '10m' },
      profile: { type: 'string' },
      out: { type: 'string', default: 'fuzz-findings' },
      planted: { type: 'string' },
      json: { type: 'boolean', default: false },
    })
    if (positionals.length > 0) throw new UsageError(`unexpected argument "${positionals.join(' ')}"`)
    const options: FuzzOptions = {
      seeds: readInteger('--seeds', values.seeds, 1, 100_000_000),
      from: readInteger('--from', values.from, 0, MAX_SEED),
      jobs: readInteger('--jobs', values.jobs, 1, MAX_THREADS),
      durationMicros: readDuration('--duration', values.duration),
      profile: values.profile ?? plantedBugs.find(({ name }) => name === values.planted)?.profile ?? 'all',
      out: values.out,
      planted: values.planted,
      json: values.json,
    }
    validateOptions(options)
    if (options.planted === 'all') return searchForPlantedBugs(options, values.profile, terminal)
    return runCampaign(options, terminal)
  },
}

function validateOptions({ seeds, from, durationMicros, profile, planted }: FuzzOptions): void {
  if (from + seeds - 1 > MAX_SEED)
    throw new UsageError(`--seeds ${seeds}: the last seed must not exceed ${MAX_SEED}`)
  if (!profiles.has(profile))
    throw new UsageError(`unknown profile "${profile}"; expected one of ${[...profiles.keys()].join(', ')}`)
  if (durationMicros < MIN_DURATION_MICROS)
    throw new UsageError(
      `--duration must be at least ${MIN_DURATION_MICROS / 1e6}s to give the cluster time to converge`,
    )
  if (planted === undefined || planted === 'all') return
  const names = plantedBugs.map(({ name }) => name)
  if (!names.includes(planted))
    throw new UsageError(`unknown planted bug "${planted}"; expected one of all, ${names.join(', ')}`)
  // `plantedBug` is the bug that was compiled into this build.
  if (plantedBug !== planted)
    throw new UsageError(
      `--planted ${planted} requires a build that contains the bug; use "npm run vitrine -- fuzz" in a clone of the repository`,
    )
}

async function runCampaign(options: FuzzOptions, terminal: Terminal): Promise<number> {
  const startedAt = performance.now()
  const findings: SeedResult[] = []
  let completedSeeds = 0
  let virtualMicros = 0
  const expectsViolation = options.planted !== undefined
  const reportProgress = (note = ''): void => {
    const speed = Math.round(virtualMicros / 1000 / Math.max(1, performance.now() - startedAt))
    terminal.progress(
      `${completedSeeds}/${options.seeds} seeds, ${findings.length} violations, ${speed} × real time${note === '' ? '' : `, ${note}`}`,
    )
  }
  reportProgress()
  await runSeeds(options, {
    onProgress: reportProgress,
    onResult(result) {
      completedSeeds++
      virtualMicros += result.virtualMicros
      if (result.finding !== undefined) findings.push(result)
      reportProgress()
      // A search for a planted bug ends with the first finding.
      return !(expectsViolation && result.finding !== undefined)
    },
  })
  terminal.progress('')
  findings.sort((a, b) => a.seed - b.seed)
  const files = findings.map((result) => writeFinding(options, result))
  const report: FuzzReport = buildFuzzReport(options, {
    completedSeeds,
    virtualMicros,
    wallMillis: performance.now() - startedAt,
    findings,
    files,
  })
  terminal.print(options.json ? JSON.stringify(report) : formatFuzzReport(report))
  const hasViolation = findings.length > 0
  return hasViolation === expectsViolation ? 0 : 1
}
