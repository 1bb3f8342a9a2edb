import { expect, test } from 'vitest'
import { root } from '../run/install.mjs'
import { readSources } from './source-tree.ts'
import type { AllowedName } from './vocabulary.ts'
import { allowedNames, findBannedTerms } from './vocabulary.ts'

const lint = (path: string, text = '', allowlist: readonly AllowedName[] = []): readonly string[] =>
  findBannedTerms([{ path, text }], allowlist)

test('no identifier or file name contains a banned term', () => {
  const files = ['src', 'scripts', 'e2e', 'bench'].flatMap((folder) => readSources(root, folder))
  expect(findBannedTerms(files, allowedNames)).toEqual([])
})

test.each([
  ['src/a/night-column.css', '', 'say incident'],
  ['src/legs/a.ts', '', 'say hop'],
  ['src/a.ts', 'const currentBeat = 1', 'say step'],
  ['src/a.ts', 'interface LinkLever {}', 'say fault primitive'],
  ['src/a.ts', 'a.isTold = true', 'say reported'],
  ['src/a.ts', 'const MOST_ROWS = 1', 'MAX_X'],
  ['src/a.tsx', 'const a = <p data-guest />', 'say client'],
  ['src/a.ts', 'pods.map((one) => 1)', 'noun for the item'],
  ['src/a.ts', 'const ones = []', 'noun for the item'],
  ['src/a.ts', 'const allThings = 1', 'say the noun'],
  ['src/a.ts', 'const wantedReplicas = 1', 'say desired'],
  ['src/a.ts', 'const USUAL_PORT = 1', 'say default'],
  ['src/a.ts', 'const hasBegun = 1', 'say started'],
  ['src/a.ts', 'const fewestPods = 1', 'say min'],
  ['src/a.ts', 'const askers = 1', 'say client'],
  ['src/a.ts', 'const podNews = 1', 'say update'],
  ['src/a.ts', 'const lastSaid = 1', 'say output'],
  ['src/a.ts', 'const mistakes = 1', 'say error'],
  ['src/a.ts', 'const complaint = 1', 'say error'],
  ['src/a.ts', 'const hasTrouble = 1', 'say error'],
  ['src/a.ts', 'const refusal = 1', 'say rejection'],
  ['src/a.ts', 'const patience = 1', 'say timeout'],
  ['src/a.ts', 'const packetFate = 1', 'say outcome'],
  ['src/a.ts', 'const surroundings = 1', 'say context'],
  ['src/a.ts', 'const circumstances = 1', 'say context'],
  ['src/a.ts', 'const harm = 1', 'say impact'],
  ['src/a.ts', 'fact.did', 'say action'],
  ['src/a.ts', 'experiment.knobs', 'say parameters'],
  ['src/a.ts', 'interface Effect { effect: "ask-machine" }', 'say call'],
  ['src/a.ts', 'type Step = "added" | "machine-left-out"', 'say removed'],
])('%s with "%s" is rejected', (path, text, advice) => {
  expect(lint(path, text)).toEqual([expect.stringContaining(advice)])
})

test.each([
  'const heartbeat = legend.length',
  'const name = "Visitors come at night" // a beat',
  'class MostAllocated extends Visitor {}',
  'const ONE = 1n',
  'const oneLine = schema.oneOf',
  'const nothing = troubleshoot(newState)',
])('%s is allowed', (text) => {
  expect(lint('src/a.ts', text)).toEqual([])
})

const allowedName: AllowedName = { name: 'beat', pathPrefixes: ['src/links/'], reason: 'Links store it.' }

test('an allowlisted name is allowed only as a property in its folders', () => {
  expect(lint('src/links/a.ts', 'const { beat: step } = link.beat', [allowedName])).toEqual([])
  expect(lint('src/links/a.ts', 'const { beat } = link.beat', [allowedName])).toEqual([
    expect.stringContaining('say step'),
  ])
  expect(lint('src/ui/a.ts', 'link.beat', [allowedName])).toContainEqual(expect.stringContaining('say step'))
})

test('an unused allowlist entry is reported', () => {
  expect(lint('src/links/a.ts', 'link.step', [allowedName])).toEqual([
    expect.stringContaining('nothing uses'),
  ])
})
