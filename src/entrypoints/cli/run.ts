// `vitrine run` runs scenarios headlessly at full speed and reports whether each met its expectations.
import { writeFileSync } from 'node:fs'
import { CheckSuite } from '../../checks/index.ts'
import type { HeadlessRun, RunResult } from '../../session/headless.ts'
import { runScenario } from '../../session/headless.ts'
import { exportNdjson } from '../../session/readers/exports/exports.ts'
import type { Scenario } from '../../session/scenarios/scenario.ts'
import { scenarioNames } from '../backend/built-in-scenarios.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import type { Command } from './command.ts'
import { readArguments, readDuration, readInteger, UsageError } from './command.ts'
import { getErrorCode, MAX_SEED, openScenario } from './scenario-argument.ts'
import type { Terminal } from './terminal.ts'

export const run: Command = {
  name: 'run',
  summary: 'Run scenarios and check their expectations',
  help: `Usage: vitrine run SCENARIO... [OPTIONS]

Run scenarios at full speed without a browser, check their expectations, and print each result and digest.

Arguments:
  SCENARIO  Name of a built-in scenario, or path to a YAML file

Examples:
  # Run a built-in scenario
  vitrine run pod-creation

  # Run your own scenario and save its trace
  vitrine run lesson.yaml --trace trace.ndjson

Options:
  --seed N          Random seed (default: the scenario's seed)
  --until DURATION  Stop at this virtual time, such as 10m. Unfinished chapters fail
  --check SCOPE     Also check invariants. One of:
                      history  check every event
                      rest     check every event, and that the cluster has converged at the end
  --trace FILE      Write the trace of a single scenario to FILE as newline-delimited JSON
  --json            Print one line of JSON per scenario

Built-in scenarios:
  ${scenarioNames().join('\n  ')}

Exit codes:
  0  All scenarios passed
  1  A scenario failed
  2  Invalid usage or input`,
  run(args, terminal) {
    const { values, positionals } = readArguments(args, {
      seed: { type: 'string' },
      until: { type: 'string' },
      check: { type: 'string' },
      trace: { type: 'string' },
      json: { type: 'boolean' },
    })
    const seed = values.seed === undefined ? undefined : readInteger('--seed', values.seed, 0, MAX_SEED)
    const until = values.until === undefined ? undefined : readDuration('--until', values.until)
    const checkScope = readCheckScope(values.check)
    if (positionals.length === 0)
      throw new UsageError(`specify a YAML file or one of these scenarios: ${scenarioNames().join(', ')}`)
    if (values.trace !== undefined && positionals.length > 1)
      throw new UsageError('--trace requires exactly one scenario')
    const scenarios = positionals.map((nameOrPath) => openScenario(nameOrPath).scenario)
    let ok = true
    for (const scenario of scenarios) {
      const headlessRun = runWithProgress(scenario, seed, until, terminal)
      if (values.trace !== undefined) writeTrace(values.trace, headlessRun)
      const result = checkRun(headlessRun, checkScope)
      terminal.print(values.json === true ? JSON.stringify(result) : formatResult(result))
      ok &&= result.ok
    }
    return ok ? 0 : 1
  },
}

function runWithProgress(
  scenario: Scenario,
  seed: number | undefined,
  until: number | undefined,
  terminal: Terminal,
): HeadlessRun {
  terminal.progress(`${scenario.name}: starting the cluster`)
  const headlessRun = runScenario(scenario, lazyCode, {
    ...(seed === undefined ? {} : { seed }),
    ...(until === undefined ? {} : { until }),
    onProgress: (head) => terminal.progress(`${scenario.name}: ${formatVirtualTime(head)} of virtual time`),
  })
  terminal.progress('')
  return headlessRun
}

function writeTrace(path: string, { session }: HeadlessRun): void {
  try {
    writeFileSync(path, exportNdjson(session))
  } catch (error) {
    throw new UsageError(`cannot write the trace to ${path} (${getErrorCode(error)})`)
  }
}

/** Formats a time in microseconds, for example as "1m05.2s". */
function formatVirtualTime(micros: number): string {
  const tenths = Math.floor(micros / 100_000)
  const minutes = Math.floor(tenths / 600)
  const seconds = ((tenths % 600) / 10).toFixed(1)
  return minutes === 0 ? `${seconds}s` : `${minutes}m${seconds.padStart(4, '0')}s`
}

function formatResult(result: RunResult): string {
  const { scenario, seed, ok, digest, virtualMicros, events, milestones, failures } = result
  return [
    `${ok ? 'ok  ' : 'FAIL'} ${scenario}  seed ${seed}  digest ${digest}  ${formatVirtualTime(virtualMicros)}  ${events} events`,
    `     milestones: ${milestones.map(({ id, at }) => `${id} ${formatVirtualTime(at)}`).join(' · ') || 'none'}`,
    ...failures.flatMap((failure) => [
      `     ${failure.chapter}: expected ${failure.expected}`,
      `     ${' '.repeat(failure.chapter.length)}  but ${failure.actual}`,
    ]),
  ].join('\n')
}

/** `history` checks all events. `rest` also checks that the cluster has converged at the end. */
type CheckScope = 'history' | 'rest'

function readCheckScope(text: string | undefined): CheckScope | undefined {
  if (text === undefined || text === 'history' || text === 'rest') return text
  throw new UsageError(`--check ${text}: expected one of history, rest`)
}

/** Adds violations to the failures of a run. */
function checkRun({ session, result }: HeadlessRun, scope: CheckScope | undefined): RunResult {
  if (scope === undefined) return result
  const suite = new CheckSuite()
  const { recording, simulator } = session.branch
  for (let index = 0; index < recording.length; index++) {
    const event = recording.event(index)
    if (event !== undefined) suite.onEvent(event)
  }
  if (scope === 'rest') suite.checkSettled(simulator)
  const failures = suite.violations.map(({ check, at, message }) => ({
    chapter: '',
    expected: `the check ${check} holds`,
    actual: `at ${(at / 1e6).toFixed(6)} s ${message}`,
  }))
  return { ...result, ok: result.ok && failures.length === 0, failures: [...result.failures, ...failures] }
}
