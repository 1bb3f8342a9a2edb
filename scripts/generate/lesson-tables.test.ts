import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { LANGUAGES } from '../build/course/page-frame.ts'
import { currentGuide, guideFile } from './lesson-tables.ts'

test.each(LANGUAGES)('the guide’s table of lessons is current (%s)', async (language) => {
  expect(readFileSync(guideFile(language), 'utf8'), 'npm run guides writes it').toBe(
    await currentGuide(language),
  )
})
