// A scenario file may leave out a language, but a built-in one may not.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { parseScenario } from '../../src/session/scenarios/scenario-file.ts'
import { root } from '../run/install.mjs'

const FOLDER = `${root}src/features/lessons/scenarios/`

const fieldOf = (value: unknown, key: string): unknown => Object(value)[key]

/** The places at which the parsed scenario has a text, and the file lacks one of its languages. */
function untranslated(parsed: unknown, written: unknown, path: readonly string[] = []): readonly string[] {
  if (typeof parsed !== 'object' || parsed === null) return []
  if ('zh-CN' in parsed)
    return Object.keys(parsed).flatMap((key) => (fieldOf(written, key) ? [] : [[...path, key].join('.')]))
  return Object.entries(parsed).flatMap(([key, inner]) =>
    untranslated(inner, fieldOf(written, key), [...path, key]),
  )
}

const missingIn = (source: string): readonly string[] => untranslated(parseScenario(source), parse(source))

test.each(readdirSync(FOLDER).filter((file) => file.endsWith('.yaml')))(
  '%s has every text in both languages',
  (file) => expect(missingIn(readFileSync(FOLDER + file, 'utf8'))).toEqual([]),
)

test('a missing language is found with its place', () => {
  const source = `{ name: a, title: A, about: { en: A, zh-CN: '' }, recap: [{ lead: { zh-CN: 甲 }, text: { en: A, zh-CN: 甲 } }] }`
  expect(missingIn(source)).toEqual(['title.en', 'title.zh-CN', 'about.zh-CN', 'recap.0.lead.en'])
})
