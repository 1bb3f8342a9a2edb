// Runs a test case and its checks directly on the simulator, as fast as possible and without
// recording. The result is identical to running the test case's scenario in a session.
import type { Violation } from '../../checks/check.ts'
import { CheckSuite } from '../../checks/index.ts'
import { performCommand } from '../../session/commands/commands.ts'
import { CommandError } from '../../session/input/command-error.ts'
import { createWorld } from '../../session/world.ts'
import type { Micros } from '../../simulator/micros.ts'
import { SimulationFailure } from '../../simulator/simulation-failure.ts'
import { Simulator } from '../../simulator/simulator.ts'
import type { LocalEvent, TraceEvent } from '../../simulator/trace.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import type { TestCase, TestCaseAction } from './test-case.ts'

/**
 * Events that most checks don't need. To save time, processes emit them only if a check or listener consumes
 * them.
 */
const DETAIL_EVENTS: readonly LocalEvent['type'][] = [
  ...(['phase', 'raft-state', 'raft-entry', 'reconcile', 'schedule', 'runtime', 'disk'] as const),
  ...(['network', 'packet', 'hops', 'files', 'leadership', 'output', 'note'] as const),
]

/**
 * A typical test case delivers about 200,000 queued events, so exceeding this limit indicates an infinite loop.
 */
const MAX_DELIVERIES = 5_000_000

/** The check name that is reported when an internal assertion fails. */
export const INVARIANT_CHECK = 'invariant'

export interface Outcome {
  /** The first violation, or undefined if all checks passed. */
  readonly violation: Violation | undefined
  /** The virtual time of the test case, in microseconds. */
  readonly virtualMicros: number
  /** Eight hexadecimal digits. Null unless requested. */
  readonly digest: string | null
  /** The number of queued events that the simulator delivered. */
  readonly delivered: number
  /** Indexes of steps that were rejected and had no effect, such as a fault whose target doesn't exist. */
  readonly rejectedSteps: readonly number[]
}

export interface RunTestCaseOptions {
  /** Called for every event, in addition to the checks. */
  readonly onEvent?: (event: TraceEvent, digest: number) => void
  /** Names of the checks to run. Default: all. */
  readonly checks?: readonly string[]
  /** The virtual time at which to stop, in microseconds. */
  readonly until?: number
  /** Whether to compute the digest, which accounts for about 10% of the run time. */
  readonly digests?: boolean
}

/**
 * How long to wait for the cluster to be idle. A few Leases are renewed every second, and each renewal takes
 * a few milliseconds.
 */
const MAX_IDLE_WAIT_MICROS = 2_000_000
const IDLE_MICROS = 10_000

class TestCaseRunner {
  violation: Violation | undefined
  readonly rejectedSteps: number[] = []
  readonly simulator: Simulator
  private readonly suite: CheckSuite
  private readonly testCase: TestCase
  private readonly until: number

  constructor(testCase: TestCase, options: RunTestCaseOptions) {
    const { onEvent, checks, until = Number.MAX_SAFE_INTEGER, digests = onEvent !== undefined } = options
    this.testCase = testCase
    this.until = until
    this.suite = new CheckSuite(checks)
    const world = createWorld({ topology: testCase.topology, chapters: [] }, testCase.seed, lazyCode)
    this.simulator = new Simulator({
      ...world.options,
      ignoredEventTypes: new Set(
        onEvent === undefined ? DETAIL_EVENTS.filter((type) => !this.suite.needsEventType(type)) : [],
      ),
      digests,
      onEvent: (event, digest) => {
        onEvent?.(event, digest)
        const violations = this.suite.onEvent(event)
        if (violations.length > 0) this.violation ??= violations[0]
      },
    })
    world.build(this.simulator)
  }

  run(): void {
    const { testCase } = this
    const start = testCase.startupMillis * 1000
    // Match a session, which starts its first chapter one microsecond after the last observed time.
    this.advance(start)
    this.advance(start + 1)
    let testCaseMillis = 0
    let virtualMicros = start + 1
    for (const [index, { at, action }] of testCase.steps.entries()) {
      if (at > testCaseMillis) {
        virtualMicros += (at - testCaseMillis) * 1000
        testCaseMillis = at
        this.advance(virtualMicros)
      }
      if (this.shouldStop()) return
      this.perform(index, action)
    }
    this.advance(virtualMicros + (testCase.endMillis - testCaseMillis) * 1000)
    if (this.shouldStop() || !testCase.mustConverge) return
    this.advanceUntilIdle()
    if (!this.shouldStop()) this.violation = this.suite.checkSettled(this.simulator)[0]
  }

  /**
   * Advances until there is no activity, because some components still have the old version of a Lease while
   * it is being renewed.
   */
  private advanceUntilIdle(): void {
    const { simulator } = this
    const limit = simulator.now + MAX_IDLE_WAIT_MICROS
    let previousSeq: number | undefined
    while (simulator.seq !== previousSeq && simulator.now < limit && !this.shouldStop()) {
      previousSeq = simulator.seq
      this.advance(simulator.now + IDLE_MICROS)
    }
  }

  private shouldStop(): boolean {
    return this.violation !== undefined || this.simulator.now > this.until
  }

  private perform(index: number, action: TestCaseAction): void {
    try {
      if ('fault' in action) performCommand(this.simulator, { do: 'fault', spec: action.fault, as: null })
      else performCommand(this.simulator, { do: 'kubectl', line: action.kubectl, files: action.files ?? {} })
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      this.rejectedSteps.push(index)
    }
  }

  /**
   * Advances the simulator exactly as a session does. Deliveries with the same timestamp as a command may run
   * after it.
   */
  private advance(until: number): void {
    const { simulator } = this
    while (simulator.now < until && !this.shouldStop()) {
      const next = simulator.nextAt()
      if (next === undefined || next > until) simulator.runUntil(until as Micros)
      else simulator.step()
      if (simulator.delivered > MAX_DELIVERIES) this.reportDeliveryLimit()
    }
  }

  private reportDeliveryLimit(): void {
    const message = `message limit exceeded: ${this.simulator.delivered} so far`
    this.violation ??= { check: INVARIANT_CHECK, at: this.simulator.now, seq: this.simulator.seq, message }
  }
}

export function runTestCase(testCase: TestCase, options: RunTestCaseOptions = {}): Outcome {
  const runner = new TestCaseRunner(testCase, options)
  let violation: Violation | undefined
  try {
    runner.run()
    violation = runner.violation
  } catch (error) {
    if (!(error instanceof SimulationFailure)) throw error
    const message = `${error.message} (in ${error.process})`
    violation = runner.violation ?? {
      check: INVARIANT_CHECK,
      at: runner.simulator.now,
      seq: error.seq,
      message,
    }
  }
  return {
    violation,
    virtualMicros: runner.simulator.now,
    digest: options.digests === true ? (runner.simulator.digest >>> 0).toString(16).padStart(8, '0') : null,
    delivered: runner.simulator.delivered,
    rejectedSteps: runner.rejectedSteps,
  }
}
