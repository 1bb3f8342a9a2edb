import { expect, test } from 'vitest'
import { labelOf } from './versions.ts'

test.each([
  ['nginx:1.28 nginx:latest', '1.28 latest'],
  ['ngnix:latest nginx:latest', 'ngnix:latest nginx:latest'],
  ['ngnix:1.29 nginx:1.29', 'ngnix:1.29 nginx:1.29'],
  ['ngnix:1.29 nginx:1.29 nginx:1.28', 'ngnix:1.29 nginx:1.29 1.28'],
  ['nginx:1.28 1.28:latest', '1.28 1.28:latest'],
])('the versions %s are labelled %s', (images, labels) => {
  const all = images.split(' ')
  expect(all.map((image) => labelOf(image, all)).join(' ')).toBe(labels)
})
