import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../install.mjs'
import { readModuleGraph } from './module-graph.ts'
import { EXPENSIVE_IMPORTS, findSlowTests } from './slow-tests.ts'

const modules = [
  { path: 'src/a/harness.ts', text: "import { Simulator } from '../simulator/simulator.ts'" },
  { path: 'src/a/index.ts', text: "export * from './harness.ts'" },
  { path: 'src/a/sum.ts', text: "import './sum.ts'" },
  { path: 'scripts/run/install.mjs', text: "import { spawnSync } from 'node:child_process'" },
]

const slowTestsWith = (text: string) =>
  findSlowTests(readModuleGraph([...modules, { path: 'src/a/new.test.ts', text }]))

test.each([
  "import { Simulator } from '../simulator/simulator.ts'",
  "import { boot, type Cluster } from './harness.ts'",
  "import { boot } from './index.ts'",
  "import './harness.ts'",
  "await import('./harness.ts')",
  'await import(name)',
  "import { sampled } from '../simulator/testing/sample.ts'",
  "import { spawn } from 'node:child_process'",
  "import { Worker } from 'node:worker_threads'",
  "import { build as bundle } from 'vite'",
  "const vite = await import('vite')",
  "import frames from './sum.ts?first-frames'",
])('a test is slow with %s', (text) => {
  expect(slowTestsWith(text)).toEqual(['src/a/new.test.ts'])
})

test.each([
  "import { sum } from './sum.ts'",
  "import type { Cluster } from './harness.ts'",
  "export type { Cluster } from './harness.ts'",
  "import { parseSync } from 'vite'",
  "import { root } from '../../scripts/run/install.mjs'",
  "// import './harness.ts'",
])('a test is quick with %s', (text) => {
  expect(slowTestsWith(text)).toEqual([])
})

test('the source files listed in EXPENSIVE_IMPORTS exist', () => {
  const paths = EXPENSIVE_IMPORTS.filter((target) => target.startsWith('src/'))
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([])
})
