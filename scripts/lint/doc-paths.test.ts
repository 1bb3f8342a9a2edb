// The documents for maintainers name only files and folders that exist.
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../run/install.mjs'
import { topFolders } from './import-rules.ts'

const GUIDES = ['learners', 'authors', 'testers'].flatMap((reader) =>
  ['', '.zh-CN'].map((language) => `docs/for-${reader}${language}.md`),
)
const DOCUMENTS = [
  'README.md',
  'README.zh-CN.md',
  'CONTRIBUTING.md',
  'docs/ARCHITECTURE.md',
  'docs/PUBLISHING.md',
  ...GUIDES,
]
/** A path in backticks, without a placeholder such as NAME. */
const PATH = new RegExp(`\`((?:src|scripts|e2e|public|${topFolders.join('|')})/[a-z0-9./-]*)\``, 'g')
const LINK = /\]\((?!https?:)([^)#]+)/g

test.each(DOCUMENTS)('%s names no missing file', (document) => {
  const text = readFileSync(join(root, document), 'utf8')
  const found = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, path = '']) => path)
  const isThere = (path: string): boolean => existsSync(join(root, path))
  expect(found(PATH).filter((path) => !isThere(path) && !isThere(join('src', path)))).toEqual([])
  expect(found(LINK).filter((path) => !isThere(join(dirname(document), path)))).toEqual([])
})
