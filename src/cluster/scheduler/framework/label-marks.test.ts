import { expect, test } from 'vitest'
import { selectorFromObject } from '../../api/selectors/label-selector.ts'
import { marksOfSelector, withMarksOf } from './label-marks.ts'

const workloads = Array.from({ length: 1_000 }, (_, number) => ({ app: `shop-${number}`, tier: 'web' }))
const onNode = workloads.slice(0, 30).reduce(withMarksOf, '')
const passes = (selector: Parameters<typeof selectorFromObject>[0]): boolean =>
  marksOfSelector(selectorFromObject(selector)).every((mark) => onNode.includes(mark))

test('every selector that matches a Pod of the node passes, and hardly any other', () => {
  const passed = workloads.filter((matchLabels) => passes({ matchLabels }))
  expect(passed.slice(0, 30)).toEqual(workloads.slice(0, 30))
  expect(passed.length).toBeLessThan(35)
})

test.each(['In', 'NotIn'])('an expression with %s rules nothing out', (operator) => {
  expect(passes({ matchExpressions: [{ key: 'app', operator, values: ['other', 'shop-1'] }] })).toBe(true)
})
