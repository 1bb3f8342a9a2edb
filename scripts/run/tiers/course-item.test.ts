import { expect, test } from 'vitest'
import { readSources } from '../../lint/source-tree.ts'
import { root } from '../install.mjs'
import { buildTitlePattern, COURSE_TESTS, findCourseItem, ITEM_TESTS, LESSON_SPECS } from './course-item.mjs'

test.each([
  ['lesson', 'dns', 'dns'],
  ['lesson', 'src/features/lessons/scenarios/dns.yaml', 'dns'],
  ['exercise', 'first-steps/first-page', 'first-page'],
  ['exercise', 'public/practice/nights/the-preview/', 'the-preview'],
] as const)('finds the %s %s', (kind, input, name) => {
  expect(findCourseItem(kind, input)).toEqual({ kind, name })
})

test.each([
  ['lesson', ''],
  ['lesson', 'lab'],
  ['lesson', 'first-page'],
  ['exercise', 'nights'],
  ['exercise', 'dns'],
] as const)('rejects the %s "%s"', (kind, input) => {
  expect(() => findCourseItem(kind, input)).toThrow(`no such ${kind}. Expected one of: `)
})

test('a title must contain the full name', () => {
  const pattern = new RegExp(buildTitlePattern({ kind: 'lesson', name: 'dns' }))
  const titles = ['dns passes', "reaches 'dns'", 'coredns passes', 'kube-dns passes', 'dns-cache passes']
  expect(titles.filter((title) => pattern.test(title))).toEqual(titles.slice(0, 2))
})

const testFiles = ['src', 'scripts', 'e2e']
  .flatMap((folder) => readSources(root, folder))
  .filter(({ path }) => /\.(test|spec)\.ts$/.test(path) && !path.startsWith('e2e/cross-browser/'))
const prefixes = [...COURSE_TESTS, ...Object.values(ITEM_TESTS).flat(), ...LESSON_SPECS]

test('every listed path has tests', () => {
  expect(prefixes.filter((prefix) => !testFiles.some(({ path }) => path.startsWith(prefix)))).toEqual([])
})

test('every file that goes through the lessons or the exercises is listed', () => {
  const courseLoop = /lessonNames\(\)|findExercises\('public|sampleRows\w*\(\W*lessons/
  const paths = testFiles.filter(({ text }) => courseLoop.test(text)).map(({ path }) => path)
  expect(paths).toContain('e2e/diagrams.spec.ts')
  expect(paths.filter((path) => !prefixes.some((prefix) => path.startsWith(prefix)))).toEqual([])
})
