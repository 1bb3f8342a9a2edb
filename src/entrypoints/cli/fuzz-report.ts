// The output of `vitrine fuzz`: the public shape of `--json`, the human-readable report, and the scenario
// files. A finding is a violation together with its minimized test case (`shrunkTestCase`). A planted bug is one
// that was injected to test the fuzzer.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Violation } from '../../checks/check.ts'
import { formatScenarioYaml } from '../fuzzer/scenario-text.ts'
import type { Finding, SeedResult } from '../fuzzer/seed.ts'
import { UsageError } from './command.ts'
import type { FuzzOptions } from './fuzz-options.ts'

/** The public shape of `vitrine fuzz --json`. */
export interface FuzzReport {
  readonly seeds: number
  readonly virtualSeconds: number
  readonly wallSeconds: number
  readonly violations: readonly ReportedViolation[]
}

interface ReportedViolation extends Violation {
  readonly seed: number
  /** The command that replays the violation. */
  readonly replay: string
  /** The command that reproduces the violation from its seed. */
  readonly again: string
  /** A summary of the test case after shrinking. */
  readonly shrunk: {
    readonly steps: number
    readonly etcd: number
    readonly nodes: number
    readonly message: string
  }
  /** The chain of causes, starting with the earliest. */
  readonly causes: readonly string[]
}

interface Campaign {
  readonly completedSeeds: number
  readonly virtualMicros: number
  readonly wallMillis: number
  readonly findings: readonly SeedResult[]
  /** Paths of the scenario files, one for each finding. */
  readonly files: readonly string[]
}

export function buildFuzzReport(options: FuzzOptions, campaign: Campaign): FuzzReport {
  return {
    seeds: campaign.completedSeeds,
    virtualSeconds: roundToThousandths(campaign.virtualMicros / 1e6),
    wallSeconds: roundToThousandths(campaign.wallMillis / 1e3),
    violations: campaign.findings.flatMap(({ seed, finding }, index) =>
      finding === undefined
        ? []
        : [buildReportedViolation(options, seed, finding, campaign.files[index] ?? '')],
    ),
  }
}

const roundToThousandths = (value: number): number => Math.round(value * 1000) / 1000

function buildReportedViolation(
  options: FuzzOptions,
  seed: number,
  finding: Finding,
  file: string,
): ReportedViolation {
  const { violation, shrunkTestCase, shrunkViolation, causes } = finding
  const { check, at, seq, message } = violation
  const { steps, topology, mustConverge } = shrunkTestCase
  const rerunCommand = buildRerunCommand(options, seed)
  return {
    seed,
    check,
    at,
    seq,
    message,
    // `vitrine run` does not include the planted bug, so it would not reproduce the violation.
    replay:
      options.planted === undefined
        ? `vitrine run --check ${mustConverge ? 'rest' : 'history'} ${file}`
        : rerunCommand,
    again: rerunCommand,
    shrunk: {
      steps: steps.length,
      etcd: topology.etcd,
      nodes: topology.nodes,
      message: shrunkViolation.message,
    },
    causes,
  }
}

function buildRerunCommand({ profile, durationMicros, planted }: FuzzOptions, seed: number): string {
  const plantedFlag = planted === undefined ? '' : ` --planted ${planted}`
  return `vitrine fuzz --from ${seed} --seeds 1 --profile ${profile} --duration ${durationMicros / 1e6}s${plantedFlag}`
}

/**
 * Writes the scenario file for a finding and returns its path. Returns an empty string if there is no finding
 * or the bug was planted.
 */
export function writeFinding({ out, planted }: FuzzOptions, { finding }: SeedResult): string {
  if (finding === undefined || planted !== undefined) return ''
  const { shrunkTestCase, shrunkViolation } = finding
  const path = join(out, `fuzz-${shrunkTestCase.profile}-${shrunkTestCase.seed}.yaml`)
  try {
    mkdirSync(out, { recursive: true })
    writeFileSync(path, formatScenarioYaml(shrunkTestCase, shrunkViolation))
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : String(error)
    throw new UsageError(`cannot write ${path} (${code})`)
  }
  return path
}

export function formatFuzzReport({ seeds, virtualSeconds, wallSeconds, violations }: FuzzReport): string {
  const speed = Math.round(virtualSeconds / Math.max(0.001, wallSeconds))
  return [
    ...violations.flatMap(formatViolation),
    `${seeds} seeds, ${virtualSeconds} s of virtual time in ${wallSeconds} s (${speed} × real time): ${
      violations.length === 0 ? 'no violations' : `${violations.length} violations`
    }`,
  ].join('\n')
}

const formatViolation = (violation: ReportedViolation): readonly string[] => [
  `FAIL seed ${violation.seed}  ${violation.check}  at ${(violation.at / 1e6).toFixed(6)} s (seq ${violation.seq})`,
  `     ${violation.message}`,
  ...violation.causes.map((line) => `       ${line}`),
  `     ${violation.shrunk.steps} steps, ${violation.shrunk.etcd} etcd members and ${violation.shrunk.nodes} nodes remain after shrinking`,
  `     replay: ${violation.replay}`,
  `     rerun:  ${violation.again}`,
  '',
]
