// Checks that each planted bug applies to the current sources: every change matches exactly once, and the
// result still parses.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from '../../../../scripts/lint/source-tree.ts'
import { checks } from '../../../checks/index.ts'
import { profiles } from '../profiles.ts'
import { INVARIANT_CHECK } from '../run-test-case.ts'
import { applyBug } from './apply.ts'
import { plantedBugs } from './index.ts'

const root = join(import.meta.dirname, '../../../..')
const read = (file: string): string => readFileSync(join(root, file), 'utf8')

test('there are at least 20 planted bugs, with unique names', () => {
  expect(new Set(plantedBugs.map(({ name }) => name)).size).toBe(plantedBugs.length)
  expect(plantedBugs.length).toBeGreaterThanOrEqual(20)
})

test.each(plantedBugs.map((bug) => [bug.name, bug] as const))('%s applies exactly once', (_name, bug) => {
  expect(bug.changes.length).toBeGreaterThan(0)
  for (const file of new Set(bug.changes.map((change) => change.file))) {
    const text = applyBug(bug, file, read(file))
    expect(text).not.toBe(read(file))
    expect(() => parse({ path: file, text })).not.toThrow()
  }
})

test('each bug names existing checks, an existing profile and a positive seed count', () => {
  const checkNames = new Set([...checks.map(({ name }) => name), INVARIANT_CHECK])
  for (const { name, checks: expected, profile = 'all', seeds } of plantedBugs) {
    expect(expected.length, name).toBeGreaterThan(0)
    for (const check of expected) expect(checkNames, name).toContain(check)
    expect(profiles.has(profile), name).toBe(true)
    expect(seeds).toBeGreaterThan(0)
  }
})

test('throws if a change does not match exactly once', () => {
  const bug = {
    name: 'none',
    description: '',
    changes: [{ file: 'a.ts', find: 'x', replace: 'y' }],
    checks: [],
    seeds: 1,
  }
  expect(() => applyBug(bug, 'a.ts', 'xx')).toThrow('2 times')
  expect(() => applyBug(bug, 'a.ts', '')).toThrow('0 times')
  expect(applyBug(bug, 'b.ts', 'xx')).toBe('xx')
})
