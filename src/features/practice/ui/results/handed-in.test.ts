import { expect, test } from 'vitest'
import { results as english } from '../../../../ui/i18n/en/results.ts'
import { results as chinese } from '../../../../ui/i18n/zh-CN/results.ts'
import { addressOfResult, readHandedIn } from './handed-in.ts'

const ann = {
  search: 'night=3&level=2',
  by: 'Ann & 小明',
  begun: 1_798_000_000_000,
  help: 2,
  sawSolution: true,
  seconds: 0,
  records: ['eJ-_1'],
}
const bob = {
  search: 'exam=developer&seed=7',
  by: '',
  begun: 5,
  help: 0,
  sawSolution: false,
  seconds: 600,
  records: ['a', '', 'b'],
}
const addressed = (path: string): string => `https://example.org/vitrine${path.slice(1)}`

test('an address may show its letters as they are, and end with a full stop', () => {
  const text = `${decodeURIComponent(addressed(addressOfResult({ ...ann, by: '小明' })))}。`
  expect(readHandedIn(text)).toEqual([{ ...ann, by: '小明' }])
})

test('results are found between other words', () => {
  const text = `Hi,\n> ${addressed(addressOfResult(ann))}\nsee (${addressed(addressOfResult(bob))}), https://example.org/?a=b#c`
  expect(readHandedIn(text)).toEqual([ann, bob])
})

test.each(['', '?#', '?a#did', '?'.repeat(200_000), `?a#${'%'.repeat(500_000)}`])(
  '%.20s holds no result',
  (text) => {
    expect(readHandedIn(text)).toEqual([])
  },
)

test.each([english, chinese])(
  'copied results may be pasted straight after each other, and twice',
  ({ handedIn }) => {
    const [first, second] = [ann, bob].map((one) =>
      handedIn('Ann', 'Solved.', 'today', addressed(addressOfResult(one))),
    )
    expect(readHandedIn(`${first}${second}${first}`)).toEqual([ann, bob])
  },
)
