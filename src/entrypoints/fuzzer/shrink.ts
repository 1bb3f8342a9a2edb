// Minimizes a failing test case while the same check keeps failing. Each pass truncates the
// test case, removes steps (delta debugging), removes machines, and shortens the pauses between steps.
import type { Violation } from '../../checks/check.ts'
import { deepEqual } from '../../simulator/json.ts'
import type { Outcome } from './run-test-case.ts'
import { runTestCase } from './run-test-case.ts'
import type { Step, TestCase, Topology } from './test-case.ts'
import { computeHealTime, removeUnusedRecoveries } from './test-case.ts'

export interface ShrinkResult {
  readonly testCase: TestCase
  readonly violation: Violation
  /** The number of candidate test cases that were run. */
  readonly attempts: number
}

export interface ShrinkOptions {
  readonly maxAttempts?: number
  readonly onAttempt?: (attempts: number) => void
  readonly run?: (testCase: TestCase) => Pick<Outcome, 'violation' | 'rejectedSteps'>
}

/** Limits the number of candidate runs, so the result may not be minimal. */
const MAX_ATTEMPTS = 150

class Shrinker {
  testCase: TestCase
  violation: Violation
  attempts = 0
  private readonly options: Required<ShrinkOptions>

  constructor(testCase: TestCase, violation: Violation, options: Required<ShrinkOptions>) {
    this.testCase = testCase
    this.violation = violation
    this.options = options
  }

  get isExhausted(): boolean {
    return this.attempts >= this.options.maxAttempts
  }

  /** Keeps the candidate if it differs from the current test case and the same check fails in it. */
  tryCandidate(candidate: TestCase): boolean {
    if (this.isExhausted || deepEqual(candidate, this.testCase)) return false
    this.options.onAttempt(++this.attempts)
    const { violation, rejectedSteps } = this.options.run(candidate)
    if (violation?.check !== this.violation.check) return false
    this.violation = violation
    this.testCase = {
      ...candidate,
      steps: candidate.steps.filter((_, index) => !rejectedSteps.includes(index)),
    }
    return true
  }
}

/** Truncates a test case after its violation, because later steps can't be the cause. */
function truncateAfter(testCase: TestCase, violation: Violation): TestCase {
  const violationMillis = Math.ceil((violation.at - testCase.startupMillis * 1000) / 1000)
  const end = Math.max(1, violationMillis + 1)
  if (end >= testCase.endMillis) return testCase
  return {
    ...testCase,
    steps: testCase.steps.filter((step) => step.at <= end),
    endMillis: end,
    mustConverge: false,
  }
}

export function shrink(
  testCase: TestCase,
  violation: Violation,
  { maxAttempts = MAX_ATTEMPTS, onAttempt = () => {}, run = runTestCase }: ShrinkOptions = {},
): ShrinkResult {
  const shrinker = new Shrinker(testCase, violation, { maxAttempts, onAttempt, run })
  let previousSize = Number.POSITIVE_INFINITY
  while (measureSize(shrinker.testCase) < previousSize && !shrinker.isExhausted) {
    previousSize = measureSize(shrinker.testCase)
    shrinkDuration(shrinker)
    shrinkSteps(shrinker)
    shrinkTopology(shrinker)
    shrinkPauses(shrinker)
  }
  return { testCase: shrinker.testCase, violation: shrinker.violation, attempts: shrinker.attempts }
}

/** A step or a machine weighs as much as 1,000 seconds of duration. */
const measureSize = ({ steps, topology, endMillis }: TestCase): number =>
  steps.length * 1_000 + (topology.nodes + topology.etcd) * 1_000 + endMillis / 1_000

/**
 * Tries to end the test case right after the violation. A violation found by the final checks leaves nothing to
 * truncate.
 */
function shrinkDuration(shrinker: Shrinker): void {
  const { testCase, violation } = shrinker
  const candidate = truncateAfter(testCase, violation)
  if (candidate.endMillis < testCase.endMillis) shrinker.tryCandidate(candidate)
}

/** Delta debugging: tries to remove halves, then quarters and so on, until no single step can be removed. */
function shrinkSteps(shrinker: Shrinker): void {
  let size = Math.ceil(getRemovableSteps(shrinker.testCase).length / 2)
  while (size >= 1 && !shrinker.isExhausted) {
    const didRemove = tryRemovingChunks(shrinker, size)
    if (size === 1 && !didRemove) return
    size = Math.ceil(size / 2)
  }
}

/** Tries to remove each group of `size` steps, the last group first. Returns true if any group was removed. */
function tryRemovingChunks(shrinker: Shrinker, size: number): boolean {
  let didRemove = false
  const stepCount = getRemovableSteps(shrinker.testCase).length
  for (let end = stepCount; end > 0 && !shrinker.isExhausted; end -= size) {
    const steps = getRemovableSteps(shrinker.testCase)
    const remainingSteps = steps.filter((_, index) => index < end - size || index >= end)
    if (remainingSteps.length < steps.length)
      didRemove = shrinker.tryCandidate(replaceSteps(shrinker.testCase, remainingSteps)) || didRemove
  }
  return didRemove
}

/**
 * Returns the steps that can be removed individually. Recovery steps are removed together with the steps that
 * need them.
 */
const getRemovableSteps = ({ steps, mustConverge }: TestCase): readonly Step[] =>
  mustConverge ? steps.filter((step) => step.isRecovery === undefined) : steps

/**
 * Replaces the removable steps, and shifts the recovery steps and the end of the test case to follow the new end
 * of the last fault.
 */
function replaceSteps(testCase: TestCase, newSteps: readonly Step[]): TestCase {
  if (!testCase.mustConverge) return { ...testCase, steps: newSteps }
  const shift = computeHealTime({ steps: newSteps }) - computeHealTime({ steps: getRemovableSteps(testCase) })
  const recoveries = testCase.steps
    .filter((step) => step.isRecovery === true)
    .map((step) => ({ ...step, at: step.at + shift }))
  return {
    ...testCase,
    steps: removeUnusedRecoveries([...newSteps, ...recoveries]),
    endMillis: testCase.endMillis + shift,
  }
}

function shrinkTopology(shrinker: Shrinker): void {
  const { topology } = shrinker.testCase
  for (const etcd of ([1, 3, 5] as const).filter((members) => members < topology.etcd))
    if (tryTopology(shrinker, { ...shrinker.testCase.topology, etcd })) break
  for (let nodes = 1; nodes < topology.nodes; nodes++)
    if (tryTopology(shrinker, { ...shrinker.testCase.topology, nodes })) break
}

const tryTopology = (shrinker: Shrinker, topology: Topology): boolean =>
  shrinker.tryCandidate({ ...shrinker.testCase, topology })

/** Halves the pauses as long as the check still fails, first all at once and then individually. */
function shrinkPauses(shrinker: Shrinker): void {
  let didShrink = true
  while (didShrink && !shrinker.isExhausted)
    didShrink = shrinker.tryCandidate(halvePauses(shrinker.testCase, () => true))
  // The last index is the pause between the final step and the end of the test case.
  for (let index = 0; index <= shrinker.testCase.steps.length && !shrinker.isExhausted; index++)
    shrinker.tryCandidate(halvePauses(shrinker.testCase, (pauseIndex) => pauseIndex === index))
}

const MIN_PAUSE_MILLIS = 100

function halvePauses(testCase: TestCase, shouldHalve: (pauseIndex: number) => boolean): TestCase {
  let previousAt = 0
  let now = 0
  const computeNewTime = (index: number, at: number): number => {
    const pause = at - previousAt
    previousAt = at
    now += shouldHalve(index) && pause > MIN_PAUSE_MILLIS ? Math.floor(pause / 2) : pause
    return now
  }
  const removableSteps = getRemovableSteps(testCase)
  const steps = removableSteps.map((step, index) => ({ ...step, at: computeNewTime(index, step.at) }))
  const candidate = replaceSteps(testCase, steps)
  return testCase.mustConverge
    ? candidate
    : { ...candidate, endMillis: computeNewTime(removableSteps.length, testCase.endMillis) }
}
