import { expect, test } from 'vitest'
import type { Outcome } from './case.ts'
import type { Verdict } from './compare.ts'
import { compareOutcomes } from './compare.ts'
import { extractCommands, extractQuotedCommands } from './course-lines.ts'
import { scoreResults } from './score.ts'

const SUCCESS: Outcome = { exitCode: 0, stdout: '', stderr: '', objects: {}, files: {} }
const FORBIDDEN = { exitCode: 1, stderr: 'pods is forbidden' }
const WARNING = { stderr: 'Warning: a field is not simulated' }

test.each<[string, Partial<Outcome>, Partial<Outcome>]>([
  ['same', { stdout: 'NAME   AGE\nweb    9s\n' }, { stdout: 'NAME   AGE\nweb    10s\n' }],
  ['output', { stdout: 'cpu:  100m\n' }, { stdout: 'cpu:  200m\n' }],
  ['layout', { stdout: '{\n "a": 1,\n "b": 2\n}' }, { stdout: '{\n  "b": 2,\n  "a": 1\n}' }],
  ['output', { stdout: 'a\nb\nb\n' }, { stdout: 'b\na\n' }],
  ['output', { stdout: 'a\n' }, { stderr: 'a\n' }],
  ['result', { objects: { web: { replicas: 2 } } }, { objects: { web: { replicas: 3 } } }],
  ['result', { exitCode: null }, {}],
  ['result', WARNING, { ...WARNING, exitCode: 1 }],
  ['declared', {}, WARNING],
  ['bypass', FORBIDDEN, WARNING],
  ['bypass', FORBIDDEN, { exitCode: null }],
])('the verdict is %s for the real %j and the built-in %j', (verdict, real, builtIn) => {
  expect(compareOutcomes('kubectl get', { ...SUCCESS, ...real }, { ...SUCCESS, ...builtIn }).verdict).toBe(
    verdict,
  )
})

test('the order counts if the line asks for one', () => {
  const [real, builtIn] = [
    { ...SUCCESS, stdout: 'a\nb\n' },
    { ...SUCCESS, stdout: 'b\na\n' },
  ]
  expect(compareOutcomes('kubectl get pods --sort-by=.metadata.name', real, builtIn).verdict).toBe('output')
})

test.each<[Verdict, boolean]>([
  ['declared', true],
  ['layout', true],
  ['output', false],
  ['result', false],
  ['bypass', false],
])('with one %s verdict among a hundred lines, passing is %s', (verdict, hasPassed) => {
  const same = {
    group: 'course',
    source: 'dns',
    line: '',
    details: '',
    realError: null,
    verdict: 'same',
  } as const
  const results = [...Array.from({ length: 99 }, () => same), { ...same, verdict }]
  expect(scoreResults(results, 0).hasPassed).toBe(hasPassed)
})

test('a command keeps its here-document, but not the commands around it', () => {
  const apply = "kubectl apply -f - <<'EOF'\nkind: Pod\nEOF"
  expect(extractCommands(`rm -r /etc; kubectl get pods > /tmp/pods\n${apply}\n`)).toEqual([
    'kubectl get pods',
    apply,
  ])
})

test('finds the commands in nested texts', () => {
  expect(
    extractQuotedCommands({ hint: { en: 'With `kubectl`, run `kubectl get pods | grep web`.' } }),
  ).toEqual(['kubectl get pods'])
})
