import { expect, test } from 'vitest'
import { readTestOptions } from './test-options.mjs'

test.each([
  [['--all'], { isAll: true, isFull: false, parts: ['static', 'unit', 'e2e'], shard: undefined }],
  [[], { isAll: false, isFull: false, parts: ['static', 'unit', 'e2e'], shard: undefined }],
  [
    ['--full', '--shard', '1/4'],
    { isAll: true, isFull: true, parts: ['static', 'unit', 'e2e', 'browsers', 'kubectl'], shard: '1/4' },
  ],
  [
    ['--full', '--shard', '10/12'],
    { isAll: true, isFull: true, parts: ['unit', 'e2e', 'browsers'], shard: '10/12' },
  ],
  [['--only', 'e2e,unit'], { isAll: false, isFull: false, parts: ['e2e', 'unit'], shard: undefined }],
])('parses %j', (args, options) => {
  expect(readTestOptions(args)).toEqual(options)
})

test.each(['0/4', '5/4', '2', '1/0', 'a/b', '1/2/3', ''])('rejects the shard "%s"', (shard) => {
  expect(() => readTestOptions(['--shard', shard])).toThrow(`--shard ${shard}: expected N/M`)
})

test('--shard requires --all', () => {
  expect(() => readTestOptions(['--shard', '1/2'])).toThrow('Add --all')
})

test('rejects unknown parts and options', () => {
  expect(() => readTestOptions(['--only', 'units'])).toThrow('--only units: expected')
  expect(() => readTestOptions(['--fast'])).toThrow('Usage: npm test')
})

test.each([
  ['lesson', 'dns', ['unit', 'e2e']],
  ['exercise', 'first-page', ['unit']],
])('--%s %s disables sampling', (kind, name, parts) => {
  expect(readTestOptions([`--${kind}`, name])).toEqual({
    isAll: false,
    isFull: true,
    parts,
    item: { kind, name },
  })
})

test.each(['--all', '--full', '--shard=1/2', '--lesson=drain', '--exercise=first-page', '--only=static'])(
  'rejects --lesson with %s',
  (option) => {
    expect(() => readTestOptions(['--lesson', 'dns', option])).toThrow(
      /checks one lesson|expected unit or e2e/,
    )
  },
)
