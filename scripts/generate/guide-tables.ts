// `npm run guides`: writes the tables of lessons, of ignored fields and of comparisons into the guides, in each language.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { IGNORED_FIELDS, pathAndDefault } from '../../src/cluster/api/ignored-fields.ts'
import type { Language } from '../../src/kernel/localized-text.ts'
import { PARTS, stopNamed } from '../../src/ui/path/path.ts'
import { LANGUAGES } from '../build/course/page-frame.ts'
import { readScenarios } from '../build/read-scenarios.ts'
import { root } from '../run/install.mjs'
import { comparisonRows } from './comparison-rows.ts'

export const GUIDES = ['for-learners', 'for-testers'] as const
type Guide = (typeof GUIDES)[number]

export const guideFile = (guide: Guide, language: Language): string =>
  join(root, 'docs', language === 'en' ? `${guide}.md` : `${guide}.${language}.md`)

async function lessonRows(language: Language): Promise<readonly string[]> {
  const scenarios = await readScenarios()
  return PARTS.flatMap((part) =>
    scenarios
      .filter(({ name }) => stopNamed(name)?.part === part.number)
      .map(({ name, title }, at) => {
        const heading = at === 0 ? `${part.number} ${part.title[language]} ` : ''
        return `| ${heading}| \`${name}\` | ${title[language]} |\n`
      }),
  )
}

const CHINESE_OWNERS: Readonly<Record<string, string>> = { container: '容器', claim: 'PVC' }

const ignoredRows = (language: Language): readonly string[] =>
  IGNORED_FIELDS.map(({ of, fields, instead }, at) => {
    const owner = language === 'en' ? of : (CHINESE_OWNERS[of] ?? of)
    const paths = fields.map((field) => `\`${pathAndDefault(field)[0].replaceAll(',', ', ')}\``)
    const heading = of === IGNORED_FIELDS[at - 1]?.of ? '' : `${owner} `
    return `| ${heading}| ${paths.join(language === 'en' ? ', ' : '、')} | ${instead[language]} |\n`
  })

/** The comment and the table's two head lines stay. The rows are replaced. */
function withRows(guide: string, name: string, rows: readonly string[]): string {
  const table = new RegExp(
    `(<!-- npm run guides writes the rows of this table of ${name}\\. -->\\n\\n.*\\n.*\\n)(?:\\|.*\\n)*`,
  )
  if (!table.test(guide)) throw new Error(`A guide has no comment that marks the table of ${name}.`)
  return guide.replace(table, (_table, head: string) => head + rows.join(''))
}

/** The guide's text with the rows that its tables should have now. */
export async function currentGuide(guide: Guide, language: Language): Promise<string> {
  const text = readFileSync(guideFile(guide, language), 'utf8')
  if (guide === 'for-testers') return withRows(text, 'comparisons', comparisonRows(language))
  return withRows(withRows(text, 'lessons', await lessonRows(language)), 'fields', ignoredRows(language))
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href)
  for (const guide of GUIDES)
    for (const language of LANGUAGES)
      writeFileSync(guideFile(guide, language), await currentGuide(guide, language))
