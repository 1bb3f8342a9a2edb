// Keeps individual languages out of the page's components and logic, so that a new language doesn't change them.

import { expect, test } from 'vitest'
import { LANGUAGES } from '../../src/simulator/localized-text.ts'
import { root } from '../run/install.mjs'
import type { SourceFile } from './source-tree.ts'
import { isCode, isTest, readSources } from './source-tree.ts'

const PAGE_CODE = /^src\/(ui|features\/[^/]+\/ui|entrypoints\/page)\//
const CATALOG = /^src\/ui\/i18n\/|[/-]texts\.ts$/

/** Content with inline translations, and loaders, which need a literal import path for each language. */
const PER_LANGUAGE_TABLES = [
  'src/features/practice/ui/exam/tracks.ts',
  'src/ui/course/learning-path/path-index.ts',
  'src/ui/course/learning-path/questions.ts',
  'src/ui/course/topics/load-errors.ts',
  'src/ui/course/topics/load-search.ts',
  'src/ui/course/topics/site-pages.ts',
  'src/ui/course/topics/use-course-index.ts',
]

const TAG = new RegExp(`['"](${LANGUAGES.join('|')})['"]`)
const TAG_COMPARISON = new RegExp(`([=!]==|case) ${TAG.source}`)
const CHINESE = /[\p{Script=Han}。，、：？]/u
const COMMENT = /^\s*(\/\/|\/?\*)/

function listForbiddenPatterns(path: string): readonly RegExp[] {
  if (path.endsWith('.tsx')) return [TAG, CHINESE]
  return CATALOG.test(path) || PER_LANGUAGE_TABLES.includes(path) ? [TAG_COMPARISON] : [TAG]
}

function findViolations({ path, text }: SourceFile): readonly string[] {
  const patterns = listForbiddenPatterns(path)
  return text
    .split('\n')
    .filter((line) => !COMMENT.test(line) && patterns.some((pattern) => pattern.test(line)))
    .map((line) => `${path}: ${line.trim()}`)
}

test('the page names languages only in catalogs and tables', () => {
  const files = readSources(root, 'src').filter(
    ({ path }) => PAGE_CODE.test(path) && isCode(path) && !isTest(path),
  )
  expect(files.flatMap(findViolations), 'Use a catalog or LANGUAGE_INFO').toEqual([])
})

test.each([
  ['a.tsx', '<p lang="en" />', 1],
  ['a.tsx', "names.join('、')", 1],
  ['a.ts', "new Intl.NumberFormat('en')", 1],
  ['texts.ts', "language === 'en' ? en : zhCN", 1],
  ['texts.ts', "{ en, 'zh-CN': zhCN }", 0],
  ['a.tsx', "// Such as 'zh-CN'.", 0],
])('in %s, %s has %i violations', (name, text, count) => {
  expect(findViolations({ path: `src/ui/${name}`, text })).toHaveLength(count)
})
