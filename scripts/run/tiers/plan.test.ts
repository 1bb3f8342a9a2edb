import { expect, test } from 'vitest'
import { planQuickTier } from './plan.ts'

const LESSONS = 'src/features/lessons/scenarios'
const SLOW_TESTS = [
  'src/job/sync.test.ts',
  'src/workflows/async.test.ts',
  'src/workflows/suspended-jobs.test.ts',
]
const OTHER_FILES = [
  'src/job/sync.ts',
  'src/job/quick.test.ts',
  `${LESSONS}/dns.yaml`,
  `${LESSONS}/drain.yaml`,
  'e2e/lab.spec.ts',
  'e2e/jobs.spec.ts',
]
const files = [
  ...[...SLOW_TESTS, `${LESSONS}/lessons.test.ts`].map((path) => ({
    path,
    text: "import 'node:child_process'",
  })),
  ...OTHER_FILES.map((path) => ({ path, text: '' })),
]

test('without changes, skips all slow files and runs only the pod-creation lesson', () => {
  expect(planQuickTier(files, [])).toEqual({
    added: [],
    lessons: ['pod-creation'],
    unitFiles: 5,
    leftOut: SLOW_TESTS,
    specFiles: 2,
    changedSpecs: [],
  })
})

test('adds the slow tests that are named after a changed file or its folder', () => {
  const { added, leftOut } = planQuickTier(files, ['src/job/sync.ts', 'README.md'])
  expect(added).toEqual([
    { path: 'src/job/sync.test.ts', why: 'is named after src/job/sync.ts' },
    { path: 'src/workflows/suspended-jobs.test.ts', why: 'is named after src/job/sync.ts' },
  ])
  expect(leftOut).toEqual(['src/workflows/async.test.ts'])
})

test('a changed test runs, and adds no others', () => {
  const { added, changedSpecs } = planQuickTier(files, ['src/job/sync.test.ts', 'e2e/jobs.spec.ts'])
  expect(added).toEqual([{ path: 'src/job/sync.test.ts', why: 'has changed' }])
  expect(changedSpecs).toEqual(['e2e/jobs.spec.ts'])
})

test('ignores deleted tests', () => {
  expect(planQuickTier(files, ['src/gone.test.ts', 'e2e/gone.spec.ts'])).toEqual(planQuickTier(files, []))
})

test.each([`${LESSONS}/dns.yaml`, `${LESSONS}/golden/dns.txt`])('%s adds its lesson', (path) => {
  expect(planQuickTier(files, [path]).lessons).toEqual(['pod-creation', 'dns'])
})
