// Renders templates and compares the exact output or error with recordings of the real Helm. Each test
// template is included from an outer template, so its errors mention both locations.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { isFullRun } from '../../simulator/testing/sample.ts'
import { sortManifests } from './chart/manifests.ts'
import { HelmError } from './errors.ts'
import { KNOWN_FAILURES } from './testing/known-failures.ts'
import { renderFiles } from './testing/rendering.ts'

interface Recording {
  /** The files of the chart that each template is rendered in. */
  readonly files: Readonly<Record<string, string>>
  /** The location of the including template, which prefixes every error. The cases abbreviate it as `…`. */
  readonly outer: string
  readonly cases: readonly (readonly [template: string, result: string | { readonly error: string }])[]
}

const readTestData = (file: string) =>
  JSON.parse(readFileSync(new URL(`testdata/${file}`, import.meta.url), 'utf8'))
const recording: Recording = readTestData('templates.json')
const lines: { readonly cases: readonly { readonly line: string }[] } = readTestData('lines.json')
const knownFailures = new Set(Object.values(KNOWN_FAILURES).flat())

function render(template: string): string | { readonly error: string } {
  try {
    const { files } = renderFiles({ ...recording.files, 'templates/_case.tpl': template })
    return JSON.parse((files.get('shop/templates/all.yaml') ?? '').replace(/^kind: T\nresult: /, ''))
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    return { error: error.message.replace(recording.outer, '…') }
  }
}

test('htpasswd and bcrypt produce hashes in the bcrypt format', () => {
  expect(render('{{ htpasswd "ann" "x" }} {{ bcrypt "x" }}')).toMatch(/^ann:(?:\$2a\$10\$[\w./]{53} ?){2}$/)
})

test.each(recording.cases)('%s', (template, result) => {
  if (knownFailures.has(template)) expect(render(template)).not.toEqual(result)
  else expect(render(template)).toEqual(result)
})

const DOUBLING = Array.from({ length: 60 }, () => '{{ $a = list $a $a }}').join('')

/** Each of these runs for seconds before it reaches a limit. */
const SLOW_CASES = [
  `{{ $a := "aa" }}${'{{ $a = regexReplaceAll "a" $a "aaaaaaaaa" }}'.repeat(20)}`,
  `{{ $a := "aa" }}${'{{ $a = b64enc $a }}'.repeat(80)}`,
]

test.each([
  '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}',
  `{{ define "a" }}${'{{ if true }}'.repeat(80)}{{ include "a" . }}${'{{ end }}'.repeat(80)}{{ end }}{{ include "a" . }}`,
  `{{ define "a" }}{{ ${'('.repeat(80)}include "a" .${')'.repeat(80)} }}{{ end }}{{ include "a" . }}`,
  '{{ define "a" }}{{ tpl "{{ include `a` . }}" . }}{{ end }}{{ include "a" . }}',
  '{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ toYaml $d }}',
  '{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ $d }}',
  '{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ deepCopy $d }}',
  `{{ $a := list 1 }}${DOUBLING}{{ toJson $a }}`,
  `{{ $a := list 1 }}${DOUBLING}{{ $a }}`,
  `{{ $a := list 1 }}${DOUBLING}{{ $b := $a }}{{ $a = deepCopy $a }}{{ deepEqual $a $b }}`,
  ...(isFullRun ? SLOW_CASES : []),
  '{{ repeat 999999999 "a" }}',
  '{{ until 999999999 }}',
  '{{ range untilStep 0 999999999 1 }}{{ end }}',
  '{{ indent 999999999 "a" }}',
])('%s exceeds a limit', (template) => {
  expect(() => renderFiles({ 'Chart.yaml': 'name: a\nversion: 1.0.0\n', 'templates/a': template })).toThrow(
    /too |nested|exceeded/,
  )
})

test('processes very long strings without truncating them', () => {
  const long = (letter: string) => `(repeat 300000 "${letter}")`
  const template = `{{ snakecase ${long('A')} | len }} {{ semverCompare ${long('1')} "1.0.0" }}`
  const files = {
    'Chart.yaml': 'name: a\nversion: 1.0.0\n',
    'templates/a.yaml': `a: 1${'\n'.repeat(300_000)}b: 2`,
  }
  expect(() => renderFiles({ ...files, 'templates/b': template })).toThrow('improper constraint')
  expect(sortManifests(renderFiles(files).files, 'a').objects).toHaveLength(1)
})

test('every known failure refers to an existing case', () => {
  const caseNames = new Set([
    ...recording.cases.map(([template]) => template),
    ...lines.cases.map(({ line }) => line),
  ])
  expect([...knownFailures].filter((name) => !caseNames.has(name))).toEqual([])
})
