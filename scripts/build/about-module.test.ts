// The build validates the address of the repository.
import { expect, test } from 'vitest'
import { parseRepository } from './about-module.ts'

test.each([
  [undefined, null],
  ['', null],
  ['https://example.org/a/vitrine', 'https://example.org/a/vitrine'],
  ['https://example.org/a/vitrine/', 'https://example.org/a/vitrine'],
  ['https://example.org/a/vitrine.git', 'https://example.org/a/vitrine'],
])('the repository %j is %j', (given, expected) => {
  expect(parseRepository(given)).toBe(expected)
})

test.each([
  'a/vitrine',
  'javascript:alert(1)//a/b',
  'git@example.org:a/vitrine.git',
  'https://example.org/',
  'https://token@example.org/a/vitrine',
  'https://example.org/a/vitrine?tab=readme',
  'https://example.org/a/vitrine#readme',
])('the repository %j is refused', (given) => {
  expect(() => parseRepository(given)).toThrow('VITRINE_REPOSITORY')
})
