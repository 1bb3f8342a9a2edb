// `npm run guides`: writes the table of lessons into the guide for learners, in each language.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { partsOf } from '../../src/features/lessons/ui/course/parts.ts'
import type { Language } from '../../src/kernel/localized-text.ts'
import { course as english } from '../../src/ui/i18n/en/course.ts'
import { course as chinese } from '../../src/ui/i18n/zh-CN/course.ts'
import { LANGUAGES } from '../build/course/page-frame.ts'
import { readScenarios } from '../build/read-scenarios.ts'
import { root } from '../run/install.mjs'

const GUIDES = { en: 'for-learners.md', 'zh-CN': 'for-learners.zh-CN.md' }
const PART_TITLES = { en: english.parts, 'zh-CN': chinese.parts }
/** The comment and the table's two head lines stay. The rows are replaced. */
const TABLE = /(<!-- npm run guides writes the rows of this table\. -->\n\n.*\n.*\n)(?:\|.*\n)*/

export const guideFile = (language: Language): string => join(root, 'docs', GUIDES[language])

/** The guide's text with a row for each lesson that exists now. */
export async function currentGuide(language: Language): Promise<string> {
  const guide = readFileSync(guideFile(language), 'utf8')
  if (!TABLE.test(guide))
    throw new Error(`${GUIDES[language]} has no comment that marks the table of lessons.`)
  const rows = partsOf(await readScenarios()).flatMap(({ name: part, lessons }) =>
    lessons.map(({ scenario: { name, title } }, at) => {
      const heading = at === 0 ? `${PART_TITLES[language][part]} ` : ''
      return `| ${heading}| \`${name}\` | ${title[language]} |\n`
    }),
  )
  return guide.replace(TABLE, (_table, head: string) => head + rows.join(''))
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href)
  for (const language of LANGUAGES) writeFileSync(guideFile(language), await currentGuide(language))
