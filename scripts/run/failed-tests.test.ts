import { expect, test } from 'vitest'
import { failedInPlaywright, failedInVitest, flakyInPlaywright } from './failed-tests.mjs'

test('a failed unit test is named with its file, and a file that does not load alone', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'adds' },
    { status: 'failed', fullName: 'divides' },
  ]
  const testResults = [
    { name: '/src/sum.test.js', status: 'failed', assertionResults },
    { name: '/src/broken.test.js', status: 'failed', assertionResults: [] },
    { name: '/src/fine.test.js', status: 'passed', assertionResults: [] },
  ]
  expect(failedInVitest(JSON.stringify({ testResults }))).toEqual(['sum.test.js: divides', 'broken.test.js'])
  expect(failedInVitest(undefined)).toEqual([])
})

test('a failed browser test is found at any depth', () => {
  const specs = [
    { file: 'lab.spec.ts', title: 'opens', ok: true },
    { file: 'lab.spec.ts', title: 'closes', ok: false },
  ]
  expect(failedInPlaywright(JSON.stringify({ suites: [{ suites: [{ specs }] }] }))).toEqual([
    'lab.spec.ts: closes',
  ])
  expect(failedInPlaywright(undefined)).toEqual([])
})

test('a browser test that passed only when it was retried is named', () => {
  const specs = ['expected', 'flaky', 'unexpected'].map((status) => ({
    file: 'lab.spec.ts',
    title: status,
    tests: [{ status }],
  }))
  expect(flakyInPlaywright(JSON.stringify({ suites: [{ specs }] }))).toEqual(['lab.spec.ts: flaky'])
})
