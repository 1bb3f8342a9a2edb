// Checks that the generation of test cases is deterministic, that a test case behaves like the
// scenario exported from it, and that shrinking preserves the violation.
import { expect, test } from 'vitest'
import type { Violation } from '../../checks/check.ts'
import { faults } from '../../cluster/faults/index.ts'
import { runScenario } from '../../session/headless.ts'
import { parseScenario } from '../../session/scenarios/scenario-file.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import { explainViolation } from './explain.ts'
import { generateTestCase, PACKET_FAULTS } from './generate.ts'
import { profiles } from './profiles.ts'
import { runTestCase } from './run-test-case.ts'
import { formatScenarioYaml } from './scenario-text.ts'
import { shrink } from './shrink.ts'
import type { TestCase } from './test-case.ts'
import { computeHealTime } from './test-case.ts'

const TEN_MINUTES = 600_000_000
const defaultProfile = profiles.get('all')!
const generate = (seed: number, profile = defaultProfile): TestCase =>
  generateTestCase(seed, profile, TEN_MINUTES)

test.each([...profiles.values()].map((profile) => [profile.name, profile] as const))(
  'test cases of profile %s respect its limits, and all faults heal in time',
  (_name, profile) => {
    for (let seed = 1; seed <= 15; seed++) {
      const generatedTestCase = generate(seed, profile)
      expect(generate(seed, profile)).toEqual(generatedTestCase)
      const { nodes, etcd } = generatedTestCase.topology
      expect(profile.etcdSizes).toContain(etcd)
      expect(nodes >= profile.nodeCountRange[0] && nodes <= profile.nodeCountRange[1]).toBe(true)
      expect(generatedTestCase.steps.map(({ at }) => at)).toEqual(
        generatedTestCase.steps.map(({ at }) => at).sort((a, b) => a - b),
      )
      const primarySteps = generatedTestCase.steps.filter(({ isRecovery }) => isRecovery === undefined)
      expect(generatedTestCase.endMillis - computeHealTime({ steps: primarySteps })).toBeGreaterThanOrEqual(
        420_000,
      )
      expect((generatedTestCase.startupMillis + generatedTestCase.endMillis) * 1000).toBeLessThanOrEqual(
        TEN_MINUTES,
      )
      expect(primarySteps.filter(({ action }) => 'fault' in action).length).toBeLessThanOrEqual(
        profile.faultCountRange[1],
      )
    }
  },
)

test('every fault in the catalog is eventually chosen, except those that need precise targeting or traffic', () => {
  const chosenFaults = new Set<string>()
  for (let seed = 1; seed <= 200; seed++)
    for (const { action } of generate(seed).steps) if ('fault' in action) chosenFaults.add(action.fault.fault)
  const excludedFaults = ['message-dropped', 'watch-event-lost']
  expect([...chosenFaults, ...excludedFaults, ...PACKET_FAULTS].sort()).toEqual([...faults.keys()].sort())
})

test('cloud test cases include zone-wide faults', () => {
  const steps = Array.from({ length: 60 }, (_, index) => generate(1_001 + index)).flatMap(
    (generatedTestCase) => generatedTestCase.steps,
  )
  expect(steps.some(({ action }) => 'fault' in action && action.fault.target.startsWith('zone-'))).toBe(true)
})

test.each(sampleRows([2, 6, 14, 1_002], 4))(
  'seed %i produces the same digest when run directly and as a scenario',
  { timeout: 300_000 },
  (seed) => {
    const fullTestCase = generate(seed)
    const shortTestCase: TestCase = {
      ...fullTestCase,
      steps: fullTestCase.steps.filter(({ at }) => at < 20_000),
      endMillis: 25_000,
      mustConverge: false,
    }
    const { digest, rejectedSteps, violation } = runTestCase(shortTestCase, { digests: true })
    expect(violation).toBeUndefined()
    const effectiveTestCase: TestCase = {
      ...shortTestCase,
      steps: shortTestCase.steps.filter((_, index) => !rejectedSteps.includes(index)),
    }
    const text = formatScenarioYaml(effectiveTestCase, { check: 'none', at: 0, seq: 0, message: 'nothing' })
    const { result } = runScenario(parseScenario(text), lazyCode)
    expect(result.failures).toEqual([])
    expect(result.digest).toBe(digest)
  },
)

test('skipping unused events does not change the outcome', { timeout: 300_000 }, () => {
  const steps = generate(2).steps.filter(({ at }) => at < 5_000)
  const shortTestCase: TestCase = { ...generate(2), steps, endMillis: 10_000, mustConverge: false }
  const outcomeWithListener = runTestCase(shortTestCase, { digests: true, onEvent: () => {} })
  expect(outcomeWithListener.digest).not.toBeNull()
  expect(runTestCase(shortTestCase, { digests: true })).toEqual(outcomeWithListener)
})

test('the causal chain of a violation starts at the user’s action', () => {
  const create = { kubectl: 'create deployment web --image=nginx:1.29' }
  const shortTestCase: TestCase = {
    ...generate(1),
    topology: { controlPlanes: 1, etcd: 1, nodes: 1 },
    steps: [{ at: 0, action: create }],
    endMillis: 10_000,
    mustConverge: false,
  }
  let violation: Violation = { check: 'none', at: 0, seq: 0, message: '' }
  runTestCase(shortTestCase, {
    onEvent: (event) => {
      const isPod = event.type === 'storage' && 'key' in event && event.key.includes('/pods/default/web-')
      if (isPod) violation = { ...violation, at: event.at, seq: event.seq }
    },
  })
  const causes = explainViolation(shortTestCase, violation)
  expect(causes[0]).toContain('kubectl create deployment web')
  expect(causes.at(-1)).toContain('/registry/pods/default/web-')
  expect(causes.length).toBeGreaterThan(5)
})

test('shrinks a failing test case while the same check keeps failing', () => {
  const violation = (at: number): Violation => ({ check: 'broken', at, seq: 1, message: 'it broke' })
  const isTrigger = ({ action }: TestCase['steps'][number]): boolean =>
    'kubectl' in action ? action.kubectl === 'guilty' : action.fault.target === 'guilty'
  const run = ({ steps, topology, startupMillis, endMillis }: TestCase) => {
    const triggers = steps.filter(isTrigger)
    const last = triggers[1]
    const isBroken = triggers.length > 1 && topology.etcd >= 3 && last !== undefined && endMillis >= last.at
    return {
      violation: isBroken ? violation((startupMillis + last.at) * 1000) : undefined,
      rejectedSteps: [],
    }
  }
  const steps: TestCase['steps'] = Array.from({ length: 40 }, (_, index) => ({
    at: 1000 + index * 1000,
    action:
      index === 7
        ? { kubectl: 'guilty' }
        : index === 29
          ? { fault: { fault: 'partition', target: 'guilty', for: '5s' } }
          : { kubectl: `get pods -l app=a${index}` },
  }))
  const largeTestCase: TestCase = {
    ...generate(1),
    topology: { controlPlanes: 1, etcd: 5, nodes: 4 },
    steps,
    endMillis: 90_000,
  }
  const result = shrink(largeTestCase, violation(50_000_000), { run })
  expect(result.testCase.steps.map(({ action }) => action)).toEqual([steps[7]?.action, steps[29]?.action])
  expect(result.testCase.topology).toEqual({ controlPlanes: 1, etcd: 3, nodes: 1 })
  expect(result.testCase.endMillis).toBeLessThan(1_000)
  expect(result.testCase.mustConverge).toBe(false)
  expect(result.violation.check).toBe('broken')
  expect(result.attempts).toBeLessThanOrEqual(150)
})

test('stops shrinking when no pause can be shortened', () => {
  const violation: Violation = { check: 'broken', at: 0, seq: 1, message: 'it broke' }
  const run = () => ({ violation, rejectedSteps: [] })
  expect(shrink(generate(1), violation, { run, maxAttempts: 50 }).attempts).toBeLessThan(50)
})
