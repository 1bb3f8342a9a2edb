import { expect, test } from 'vitest'
import { compareWorkflow, formatDifference } from './compare.ts'
import type { Observation } from './observation.ts'
import { mergeRuns } from './recording.ts'

const NO_LINES = new Map<string, null>()

const createObservation = (
  rows: Readonly<Record<string, number>>,
  measures: Observation['measures'] = {},
): Observation => ({
  lines: { rows: new Map(Object.entries(rows)), status: NO_LINES, events: NO_LINES, answers: NO_LINES },
  measures,
})

const compare = (real: readonly Observation[], ours: Observation): readonly string[] =>
  compareWorkflow('workflow', mergeRuns(real), ours).map(formatDifference)

const REAL_RUNS = [
  createObservation({ 'web a': 1, 'web b': 2, 'web c': 30, 'web d': 40 }),
  createObservation({ 'web a': 1, 'web c': 32, 'web d': 80 }),
]

test.each([
  [
    'allows a row that appears in only one real run',
    { 'web a': 1, 'web b': 9, 'web c': 30, 'web d': 40 },
    [],
  ],
  [
    'allows omitting a row that only one real run has, and ignores times on which the real runs disagree',
    { 'web a': 3, 'web c': 38, 'web d': 500 },
    [],
  ],
  [
    'reports a missing row that both real runs have',
    { 'web a': 1, 'web d': 40 },
    ['workflow rows only real: web c'],
  ],
  [
    'reports a row that neither real run has',
    { 'web a': 1, 'web c': 30, 'web d': 40, 'web e': 41 },
    ['workflow rows only ours: web e'],
  ],
  [
    'reports a row that appears too late',
    { 'web a': 4, 'web c': 30, 'web d': 40 },
    ['workflow times web a (real 1,1, ours 4)'],
  ],
  [
    'reports rows that are out of order',
    { 'web a': 1, 'web d': 29, 'web c': 30 },
    ['workflow rows in another place: web c', 'workflow rows in another place: web d'],
  ],
])('%s', (_, rows, expected) => {
  expect(compare(REAL_RUNS, createObservation(rows))).toEqual(expected)
})

test.each([
  ['lost requests', [40, 40, 99], [29], true],
  ['lost requests', [40, 40, 99], [27], false],
  ['lost requests', [2], [7], true],
  ['lost requests', [0, 0, 3], [1], false],
  ['lost requests', [2], [0], false],
  ['seconds', [300], [315], true],
  ['seconds', [300], [316], false],
  ['seconds', [300], [], false],
])('%s: real %j and ours %j agree: %s', (name, real, ours, agrees) => {
  expect(
    compare([createObservation({}, { [name]: real })], createObservation({}, { [name]: ours })).length === 0,
  ).toBe(agrees)
})
