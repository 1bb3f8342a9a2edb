import { expect, test } from 'vitest'
import { countWorkers } from '../workers.mjs'
import { planQuickTier } from './plan.ts'

const LESSONS = 'src/features/lessons/scenarios'
const SOURCES = {
  'src/job/sync.ts': '',
  'src/job/index.ts': "import './sync.ts'",
  'src/job/types.test.ts': "import 'node:child_process'; import type { Job } from './sync.ts'",
  'src/job/quick.test.ts': "import './sync.ts'",
  'src/workflows/far.test.ts': "import 'node:child_process'; import '../job/index.ts'",
  'src/workflows/long.test.ts': "import 'node:child_process'; import '../job/index.ts'",
  'src/workflows/near.test.ts': "import 'node:child_process'; import '../job/sync.ts'",
  [`${LESSONS}/lessons.test.ts`]: "import 'node:child_process'",
  [`${LESSONS}/dns.yaml`]: '',
  [`${LESSONS}/drain.yaml`]: '',
  'e2e/lab.spec.ts': '',
  'e2e/jobs.spec.ts': '',
}
const [TYPES, FAR, LONG, NEAR] = ['job/types', 'workflows/far', 'workflows/long', 'workflows/near'].map(
  (name) => `src/${name}.test.ts`,
) as [string, string, string, string]

const plan = (...changedPaths: readonly string[]) =>
  planQuickTier(
    Object.entries(SOURCES).map(([path, text]) => ({ path, text })),
    changedPaths,
    { maxSeconds: 100, secondsByTest: { [NEAR]: 40, [FAR]: 10, [LONG]: 200 } },
  )

test('without changes, skips all slow files and runs only the pod-creation lesson', () => {
  expect(plan()).toEqual({
    added: [],
    deferred: [],
    lessons: ['pod-creation'],
    unitFiles: 6,
    leftOut: [TYPES, FAR, LONG, NEAR],
    specFiles: 2,
    changedSpecs: [],
  })
})

test('adds the nearest tests that fit, and lists the other affected ones', () => {
  expect(plan('src/job/sync.ts', 'README.md')).toMatchObject({
    added: [
      { path: NEAR, distance: 1 },
      { path: FAR, distance: 2 },
    ],
    deferred: [LONG],
    leftOut: [TYPES, LONG],
  })
})

test('a changed test runs however long it is, and adds no others', () => {
  expect(plan(LONG, 'e2e/jobs.spec.ts')).toMatchObject({
    added: [{ path: LONG, distance: 0 }],
    changedSpecs: ['e2e/jobs.spec.ts'],
  })
})

test('a file that nothing imports adds the tests of the nearest folder', () => {
  expect(plan('src/job/recordings/retry.json').added).toMatchObject([{ path: TYPES }])
})

test('ignores deleted tests', () => {
  expect(plan('src/gone.test.ts', 'e2e/gone.spec.ts')).toEqual(plan())
})

test.each([
  [2, 24, 2],
  [16, 16, 5],
  [4, 2, 1],
])('%i cores and %i GiB run %i workers', (cores, gibibytes, workers) => {
  expect(countWorkers(cores, gibibytes * 2 ** 30)).toBe(workers)
})

test.each([`${LESSONS}/dns.yaml`, `${LESSONS}/golden/dns.txt`])('%s adds its lesson', (path) => {
  expect(plan(path).lessons).toEqual(['pod-creation', 'dns'])
})
