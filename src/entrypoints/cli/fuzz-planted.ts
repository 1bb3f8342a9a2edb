// `vitrine fuzz --planted all` tests the fuzzer with planted (deliberately injected) bugs. For each bug, a
// child process builds the program with that bug and fuzzes it. The report shows how many seeds were needed
// and which check found the bug.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { PlantedBug } from '../fuzzer/planted/index.ts'
import { plantedBugs } from '../fuzzer/planted/index.ts'
import type { FuzzOptions } from './fuzz-options.ts'
import type { FuzzReport } from './fuzz-report.ts'
import type { Terminal } from './terminal.ts'

interface BugSearchResult {
  readonly name: string
  readonly profile: string
  /**
   * True if one of the checks expected to catch the bug reported it. A violation of any other check does not
   * count.
   */
  readonly found: boolean
  /** The number of seeds that ran. The search stops at the first violation of any check. */
  readonly seeds: number
  /** The bug must be found within this many seeds. */
  readonly bound: number
  readonly seed: number | null
  readonly check: string
  readonly message: string
}

const MAX_OUTPUT_BYTES = 64 * 1024 * 1024

export async function searchForPlantedBugs(
  options: FuzzOptions,
  profile: string | undefined,
  terminal: Terminal,
): Promise<number> {
  const results: BugSearchResult[] = []
  for (const bug of plantedBugs) {
    const foundCount = results.filter((result) => result.found).length
    terminal.progress(
      `${results.length}/${plantedBugs.length} bugs tested, ${foundCount} found; now ${bug.name}`,
    )
    const result = await searchForBug(bug, options, profile ?? bug.profile ?? 'all')
    results.push(result)
    if (!options.json) terminal.print(formatResult(result))
  }
  terminal.progress('')
  const missedBugs = results.filter(({ found, seeds, bound }) => !found || seeds > bound)
  terminal.print(options.json ? JSON.stringify({ planted: results }) : formatSummary(results, missedBugs))
  return missedBugs.length === 0 ? 0 : 1
}

function formatSummary(results: readonly BugSearchResult[], missedBugs: readonly BugSearchResult[]): string {
  const summary = `${results.filter(({ found }) => found).length} of ${results.length} planted bugs found`
  if (missedBugs.length === 0) return summary
  return `${summary}; not found within their seed limit: ${missedBugs.map(({ name }) => name).join(', ')}`
}

async function searchForBug(
  bug: PlantedBug,
  options: FuzzOptions,
  profile: string,
): Promise<BugSearchResult> {
  const { seeds, violations } = await runFuzzSubprocess(bug.name, options, profile)
  const firstViolation = violations[0]
  return {
    name: bug.name,
    profile,
    found: firstViolation !== undefined && bug.checks.includes(firstViolation.check),
    seeds,
    bound: bug.seeds,
    seed: firstViolation?.seed ?? null,
    check: firstViolation?.check ?? '',
    message: firstViolation?.message ?? '',
  }
}

/** Runs the CLI in a child process, because a planted bug is injected at build time. */
async function runFuzzSubprocess(name: string, options: FuzzOptions, profile: string): Promise<FuzzReport> {
  const { seeds, from, jobs, durationMicros } = options
  const args = [
    'fuzz',
    '--planted',
    name,
    '--json',
    '--profile',
    profile,
    '--seeds',
    String(seeds),
    '--from',
    String(from),
    '--jobs',
    String(jobs),
    '--duration',
    `${durationMicros / 1e6}s`,
  ]
  const program = process.argv[1] ?? ''
  const execFileAsync = promisify(execFile)
  try {
    const { stdout } = await execFileAsync(process.execPath, [program, ...args], {
      maxBuffer: MAX_OUTPUT_BYTES,
    })
    return JSON.parse(stdout) as FuzzReport
  } catch (error) {
    // Exit code 1 means that the bug was not found, but stdout still contains the report.
    const stdout = error instanceof Error && 'stdout' in error ? String(error.stdout) : ''
    if (!stdout.startsWith('{')) throw error
    return JSON.parse(stdout) as FuzzReport
  }
}

function formatResult({ name, found, seeds, bound, seed, check, message }: BugSearchResult): string {
  const otherViolation = check === '' ? '' : `, but seed ${seed} violates ${check}: ${message}`
  const result = found
    ? `found within ${seeds} seeds by ${check}: ${message}`
    : `not found in ${seeds} seeds${otherViolation}`
  return `${found && seeds <= bound ? 'ok  ' : 'FAIL'} ${name}  ${result}`
}
