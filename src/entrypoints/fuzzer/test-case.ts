// A test case is generated from a seed, as plain data. It resembles a scenario but uses absolute
// times instead of waits, so a step can be removed without shifting later ones.

import { parseDuration } from '../../cluster/api/formats/duration.ts'
import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import type { FaultSpec } from '../../session/protocol/views.ts'
import type { Operation, Scenario } from '../../session/scenarios/scenario.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'

export interface Topology extends MachineOptions {
  readonly controlPlanes: number
  readonly etcd: 1 | 3 | 5 | 7
  readonly nodes: number
}

export type TestCaseAction = (
  | { readonly kubectl: string; readonly files?: Readonly<Record<string, string>> }
  | { readonly fault: FaultSpec }
) & {
  /** An action that must run after all faults have healed for the cluster to converge. */
  readonly recovery?: TestCaseAction
}

/** An action, with its time in milliseconds after the test case's start. */
export interface Step {
  readonly at: number
  readonly action: TestCaseAction
  /** True for a recovery action. It is removed together with the steps that need it. */
  readonly isRecovery?: true
}

export interface TestCase {
  readonly seed: number
  readonly profile: string
  readonly topology: Topology
  /** How long the cluster is given to start up. */
  readonly startupMillis: number
  /** Sorted by time. */
  readonly steps: readonly Step[]
  /** The end of the test case, in milliseconds after its start. */
  readonly endMillis: number
  /** True if the cluster must have reached a steady state by the end. */
  readonly mustConverge: boolean
}

/** Returns the time in milliseconds by which all actions have run and all faults have healed. */
export function computeHealTime(testCase: Pick<TestCase, 'steps'>): number {
  let last = 0
  for (const step of testCase.steps) last = Math.max(last, computeStepEnd(step))
  return last
}

/** The recovery actions that these steps need, without duplicates. */
export function collectRecoveries(steps: readonly Step[]): readonly TestCaseAction[] {
  const recoveries = new Map<string, TestCaseAction>()
  for (const { action } of steps)
    if (action.recovery !== undefined) recoveries.set(JSON.stringify(action.recovery), action.recovery)
  return [...recoveries.values()]
}

/** Removes recovery actions that no remaining step needs. */
export function removeUnusedRecoveries(steps: readonly Step[]): readonly Step[] {
  const needed = new Set(collectRecoveries(steps).map((action) => JSON.stringify(action)))
  return steps.filter(
    ({ action, isRecovery }) => isRecovery === undefined || needed.has(JSON.stringify(action)),
  )
}

function computeStepEnd({ at, action }: Step): number {
  if (!('fault' in action)) return at
  const micros = action.fault.for === undefined ? 0 : (parseDuration(action.fault.for) ?? 0)
  // A crash ends with the restart of its process.
  const restart = typeof action.fault.restartSeconds === 'number' ? action.fault.restartSeconds : 0
  return at + Math.max(Math.ceil(micros / 1000), restart * 1000)
}

/** Converts the steps to scenario operations, inserting waits between them. */
function toOperations({ steps, endMillis }: Pick<TestCase, 'steps' | 'endMillis'>): Operation[] {
  const operations: Operation[] = []
  let now = 0
  for (const { at, action } of steps) {
    if (at > now) operations.push({ wait: `${at - now}ms` })
    now = Math.max(now, at)
    operations.push(
      'fault' in action
        ? { fault: action.fault }
        : { kubectl: action.kubectl, files: { ...action.files }, background: true },
    )
  }
  if (endMillis > now) operations.push({ wait: `${endMillis - now}ms` })
  return operations
}

/** Extra time, so that the chapter never ends before the test case. */
const TIMEOUT_MARGIN_MILLIS = 60_000

const inBothLanguages = (text: string): { en: string; 'zh-CN': string } => ({ en: text, 'zh-CN': text })

/** Converts a test case to a single-chapter scenario in which steps run at exactly the test case's times. */
export function testCaseToScenario(testCase: TestCase, about: LocalizedText): Scenario {
  const title = {
    en: `Random testing, seed ${testCase.seed}`,
    'zh-CN': `随机测试，种子 ${testCase.seed}`,
  }
  return {
    name: `fuzz-${testCase.profile}-${testCase.seed}`,
    title,
    about,
    seed: testCase.seed,
    topology: testCase.topology,
    settle: `${testCase.startupMillis}ms`,
    prepare: [],
    recap: [],
    challenges: [],
    chapters: [
      {
        id: 'run',
        title,
        intro: inBothLanguages(''),
        do: toOperations(testCase),
        milestones: [],
        questions: [],
        expect: [],
        within: `${testCase.endMillis + TIMEOUT_MARGIN_MILLIS}ms`,
      },
    ],
  }
}
