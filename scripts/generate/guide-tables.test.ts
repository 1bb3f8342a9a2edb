import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { LANGUAGES } from '../build/course/page-frame.ts'
import { currentGuide, guideFile } from './guide-tables.ts'

test.each(LANGUAGES)('the guide’s tables are current (%s)', async (language) => {
  expect(readFileSync(guideFile(language), 'utf8'), 'npm run guides writes it').toBe(
    await currentGuide(language),
  )
})
