import { expect, test } from 'vitest'
import { decodeBase64, encodeBase64 } from './base64.ts'

test.each([
  ['', ''],
  ['a', 'YQ=='],
  ['ab', 'YWI='],
  ['密码', '5a+G56CB'],
])('"%s" is %s', (text, encoded) => {
  expect([encodeBase64(text), decodeBase64(encoded)]).toEqual([encoded, text])
})

test.each(['YQ', 'YR==', 'Y\nQ==\n'])('%j is accepted, though it is not canonical', (encoded) => {
  expect(decodeBase64(encoded)).toBe('a')
})

test.each(['Y', 'YQ=', 'Y!==', 'YQ==YQ=='])('%j is no base64', (encoded) => {
  expect(decodeBase64(encoded)).toBeUndefined()
})
