import { expect, test } from 'vitest'
import { buildFileTree } from '../../../linux/files/files.ts'
import { listFiles } from './list-files.ts'

const previous = listFiles(buildFileTree({ '/a': '1', '/b': '2' }))

test('shares unchanged files with the previous list', () => {
  expect(listFiles(buildFileTree({ '/a': '1', '/b': '2' }), previous)).toBe(previous)
  expect(listFiles(buildFileTree({ '/a': '1', '/b': '3' }), previous)[0]).toBe(previous[0])
})

test.each([
  ['text', buildFileTree({ '/a': '1', '/b': '3' })],
  ['name', buildFileTree({ '/a': '1', '/c': '2' })],
  ['mode', buildFileTree({ '/a': '1', '/b': '2' }, 0o600)],
  ['number of files', buildFileTree({ '/a': '1' })],
])('reflects a different %s', (_name, tree) => {
  expect(listFiles(tree, previous)).toEqual([...tree])
})
