import { expect, test } from 'vitest'
import terms from '../../../../ui/topics/course-index.ts?terms'
import { lessons } from './lessons.ts'
import { partsOf } from './parts.ts'

test('the parts number all lessons in their order, and each lesson has its terms', () => {
  const parts = partsOf(lessons)
  expect(parts.filter((part) => part.lessons.length === 0)).toEqual([])
  expect(parts.flatMap((part) => part.lessons.map(({ name }, at) => [part.first + at, name]))).toEqual(
    lessons.map(({ name }, at) => [at + 1, name]),
  )
  expect(lessons.filter(({ name }) => (terms[name] ?? []).length === 0)).toEqual([])
})

test('a lesson is summed up from its scenario', () => {
  const flagship = lessons.find(({ name }) => name === 'pod-creation')
  expect(flagship?.steps[0]).toBe('opening')
  expect(flagship?.steps).toContain('13.3')
  // The first lesson should take 8 to 12 minutes.
  for (const minutes of Object.values(flagship?.minutes ?? {})) {
    expect(minutes).toBeGreaterThanOrEqual(8)
    expect(minutes).toBeLessThanOrEqual(12)
  }
})
