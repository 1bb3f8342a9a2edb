import { existsSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../run/install.mjs'
import { html, inline } from './html.ts'
import { LANGUAGES } from './page-frame.ts'
import { readCourse } from './read-course.ts'
import { parseSite, staticFiles } from './static-pages.ts'

const SITE = 'https://example.org/k8s/'

const course = await readCourse()
const files = staticFiles(course, null)
const pages = [...files].filter(([path]) => path.endsWith('.html'))

const linksIn = (page: string): readonly string[] =>
  [...page.matchAll(/ (?:href|src)="([^"]*)"/g)].map(([, link = '']) => link.replaceAll('&#38;', '&'))

test('each lesson and topic has a page in each language, with a title of its own, and no script', () => {
  expect(pages).toHaveLength(2 * (1 + course.lessons.length + course.topics.length))
  expect(new Set(pages.map(([, page]) => /<title>(.*)<\/title>/.exec(page)?.[1])).size).toBe(pages.length)
  for (const [path, page] of pages) {
    expect(page, path).toMatch(/<meta name="description" content="[^"]{20,}">/)
    expect(page, path).not.toMatch(/<script|undefined|\*\*/)
    for (const language of LANGUAGES)
      expect(page, path).toContain(`<link rel="alternate" hreflang="${language}"`)
  }
})

test('the page of a lesson has the text of each step, and its picture', () => {
  for (const { name, steps } of course.lessons)
    for (const language of LANGUAGES) {
      const page = files.get(`course/${language}/lessons/${name}.html`) ?? ''
      const text = page.replaceAll(/<\/?a\b[^>]*>/g, '')
      for (const { words } of steps) expect(text).toContain(inline(words[language]).html)
      expect(page).toContain(`<img src="../../../course/${language}/pictures/${name}.jpg"`)
    }
})

/** True if the live page can open what the parameters name. */
function opens(query: URLSearchParams): boolean {
  const [scenario, step, exercise] = ['scenario', 'step', 'exercise'].map((name) => query.get(name))
  if (exercise !== null) return existsSync(`${root}public/practice/${exercise}/index.json`)
  const lesson = course.lessons.find(({ name }) => name === scenario)
  return (
    scenario === null ||
    lesson?.steps.some(({ milestones }) => step === null || milestones.at(-1) === step) === true
  )
}

test('every link of every page stays below the site, and leads to a file or a step that exists', () => {
  const broken = pages.flatMap(([path, page]) =>
    linksIn(page).filter((link) => {
      if (link.startsWith('https://kubernetes.io/')) return false
      const [file = '', query] = link.split('?')
      const target = posix.join(posix.dirname(path), file)
      if (file.startsWith('/') || target.startsWith('..')) return true
      if (query !== undefined) return target !== './' || !opens(new URLSearchParams(query))
      return !files.has(target) && !existsSync(`${root}public/${target}`)
    }),
  )
  expect([...new Set(broken)], 'For a lesson’s missing picture, run `npm run pictures -- NAME`.').toEqual([])
})

test('with the site’s address there is a sitemap of all pages, and previews have whole addresses', () => {
  expect(files.has('sitemap.xml')).toBe(false)
  const published = staticFiles(course, SITE)
  const listed = [...(published.get('sitemap.xml') ?? '').matchAll(/<loc>(.*?)<\/loc>/g)].map(
    ([, one]) => one,
  )
  expect(listed.toSorted()).toEqual([SITE, ...pages.map(([path]) => SITE + path)].toSorted())
  const page = published.get('course/zh-CN/lessons/dns.html')
  expect(page).toContain(`<link rel="canonical" href="${SITE}course/zh-CN/lessons/dns.html">`)
  expect(page).toContain(`hreflang="en" href="${SITE}course/en/lessons/dns.html"`)
  expect(page).toContain(`property="og:image" content="${SITE}course/zh-CN/pictures/dns.jpg"`)
})

test('the site’s address is checked', () => {
  expect(parseSite('https://example.org/k8s')).toBe(SITE)
  expect(parseSite('')).toBeNull()
  expect(() => parseSite('example.org')).toThrow('VITRINE_SITE is "example.org"')
})

test('no text becomes markup', () => {
  expect(html`<p title="${'"'}">${inline('`<unknown>` & **x**')}</p>`.html).toBe(
    '<p title="&#34;"><code>&#60;unknown&#62;</code> &#38; <strong>x</strong></p>',
  )
})
