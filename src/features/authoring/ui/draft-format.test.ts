import { expect, test } from 'vitest'
import { readRecord } from '../../../session/shared/records/record-format.ts'
import { draftFormat } from './draft-format.ts'

const draftWith = (text: string) => ({
  id: 'a',
  changedAt: 1,
  head: { name: 'a', about: { en: text } },
  entries: [{ key: 1, step: { say: text } }],
  leftOut: [],
  different: [],
  lab: '',
})

test('double brackets are escaped in a draft of version 0, which has no picture marks', () => {
  expect(readRecord(draftFormat, draftWith('[[x]]'))).toEqual(draftWith('\\[[x]]'))
  expect(readRecord(draftFormat, { formatVersion: 1, ...draftWith('[[x]]') })).toEqual(draftWith('[[x]]'))
})
