import { expect, test } from 'vitest'
import { findImageOverride } from './image-overrides.ts'

test('a short name with a tag matches only that tag', () => {
  const overrides = { 'app:1': { after: '1s' } }
  expect(findImageOverride(overrides, { image: 'app:1' })).toEqual({ after: '1s' })
  expect(findImageOverride(overrides, { image: 'app:2' })).toBeUndefined()
})
