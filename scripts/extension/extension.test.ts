// Tests the extension points by adding a kind, a controller, a scheduler plugin, a fault, a scenario and a
// panel to a copy of the sources. Each must work with one new file and at most one registry entry. The panel
// also needs a projection.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { openVitrine } from '../../src/ui/testing/open-vitrine.ts'

const PROJECT = join(import.meta.dirname, '../..')
const TOP_LEVEL = ['src', 'public', 'scripts', 'package.json', 'tsconfig.json', 'tsconfig.simulation.json']

const templatePath = (name: string): string => join(import.meta.dirname, 'testdata', `${name}.txt`)

/**
 * Copies a file from `testdata` and registers it in `registryFile`. `insertions` maps an existing text to the
 * text to insert after it.
 */
function addExtension(
  root: string,
  template: string,
  path: string,
  registryFile: string,
  insertions: Readonly<Record<string, string>>,
): void {
  const target = join(root, path)
  mkdirSync(join(target, '..'), { recursive: true })
  writeFileSync(target, readFileSync(templatePath(template)))
  let text = readFileSync(join(root, registryFile), 'utf8')
  for (const [anchor, line] of Object.entries(insertions)) {
    expect(text, `${registryFile} has a line "${anchor}"`).toContain(anchor)
    text = text.replace(anchor, `${anchor}${line}`)
  }
  writeFileSync(join(root, registryFile), text)
}

function addAllExtensions(root: string): void {
  addExtension(
    root,
    'kind',
    'src/cluster/apiserver/kinds/volume-tier/definition.ts',
    'src/cluster/apiserver/kinds/index.ts',
    {
      "import { podKind } from './pod/definition.ts'":
        "\nimport { volumeTierKind } from './volume-tier/definition.ts'",
      'createKindRegistry([': '\n  volumeTierKind,',
    },
  )
  addExtension(
    root,
    'controller',
    'src/cluster/controllers/class-note.ts',
    'src/cluster/controllers/index.ts',
    {
      "import { createControllerRegistry } from './shared/controller.ts'":
        "\nimport { classNoteController } from './class-note.ts'",
      'createControllerRegistry([': '\n  classNoteController,',
    },
  )
  addExtension(
    root,
    'scheduler-plugin',
    'src/cluster/scheduler/plugins/not-the-first-node.ts',
    'src/cluster/scheduler/plugins/index.ts',
    {
      "import { nodeName } from './node-name.ts'":
        "\nimport { notTheFirstNode } from './not-the-first-node.ts'",
      'readonly PluginEntry[] = [': '\n  { plugin: notTheFirstNode, weight: 0 },',
    },
  )
  addExtension(root, 'fault', 'src/cluster/faults/rack-down.ts', 'src/cluster/faults/index.ts', {
    "import { processDown } from './process-down.ts'": "\nimport { rackDown } from './rack-down.ts'",
    'buildFaultCatalog([': '\n  rackDown,',
  })
  cpSync(templatePath('scenario'), join(root, 'src/features/lessons/scenarios/rack.yaml'))
  addExtension(root, 'view', 'src/session/projections/writes.ts', 'src/session/projections/index.ts', {
    "import { trafficView } from './traffic.ts'": "\nimport { writesView } from './writes.ts'",
    'traffic: trafficView,': '\n  writes: writesView,',
  })
  addExtension(root, 'panel', 'src/ui/page/panels/writes/writes-panel.tsx', 'src/ui/page/panels/index.ts', {
    "import { validatePanels } from './shared/panel.ts'":
      "\nimport { WritesPanel } from './writes/writes-panel.tsx'",
    'validatePanels([':
      "\n  { id: 'writes', placement: 'drawer', title: () => 'Writes', component: WritesPanel },",
  })
}

/** Runs a tool from node_modules in the copy. If it fails, the error contains its output. */
function runTool(root: string, script: string, ...args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join('node_modules', script), ...args], {
    cwd: root,
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`${script} ${args.join(' ')} failed:\n${stdout}${stderr}`)
  return stdout
}

/** The exports of testdata/entry.txt. */
interface Bundle {
  readonly openVitrine: typeof openVitrine
  renderPanel(id: string): { readonly placement: string; readonly markup: string }
}

let root = ''
let bundle: Bundle

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'vitrine-extended-'))
  for (const name of TOP_LEVEL) cpSync(join(PROJECT, name), join(root, name), { recursive: true })
  symlinkSync(join(PROJECT, 'node_modules'), join(root, 'node_modules'))
  addAllExtensions(root)
  cpSync(templatePath('vite.config'), join(root, 'vite.config.ts'))
  cpSync(templatePath('entry'), join(root, 'src/entry.ts'))
  runTool(root, 'vite/bin/vite.js', 'build')
  rmSync(join(root, 'src/entry.ts'))
  bundle = await import(pathToFileURL(join(root, 'dist/entry.mjs')).href)
})

// The worker logs component panics to the console.
const consoleError = vi.spyOn(console, 'error')
afterEach(() => expect(consoleError).not.toHaveBeenCalled())

afterAll(() => rmSync(root, { recursive: true, force: true }))

test('the extended sources pass the type check and the import rules', () => {
  runTool(root, 'typescript/bin/tsc', '-p', 'tsconfig.simulation.json')
  expect(runTool(root, 'tsx/dist/cli.mjs', 'scripts/lint/imports.ts')).toContain(' 0 violations')
})

test('the added kind, controller, fault, scenario and panel work', async () => {
  const vitrine = await bundle.openVitrine({ scenario: 'rack', position: { step: 'noted' } })
  expect(await vitrine.kubectl('get vt')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/NAME +DRIVERNAME +AGE\ngold +gold.example.com /),
  })
  expect(await vitrine.kubectl('get configmap noted-gold -o name')).toMatchObject({
    exitCode: 0,
    stdout: 'configmap/noted-gold\n',
  })
  await vitrine.seek({ end: 'head' })
  await vitrine.step('chapter', 1)
  const fault = await vitrine.fault({ fault: 'rack-down', target: 'rack' })
  expect(fault).toMatchObject({ id: expect.stringMatching(/^fault-/) })
  expect((await vitrine.state()).hosts).toEqual(
    expect.arrayContaining([
      { name: 'node-2', role: 'node', up: false },
      { name: 'node-3', role: 'node', up: false },
    ]),
  )
  expect(bundle.renderPanel('writes')).toEqual({
    placement: 'drawer',
    markup: expect.stringMatching(/^<output aria-label="writes">[1-9]\d+</),
  })
})

test('the added plugin is part of every scheduling decision', async () => {
  const vitrine = await bundle.openVitrine({ scenario: 'rack' })
  for (const name of ['one', 'two', 'three']) await vitrine.kubectl(`run ${name} --image=nginx:1.29`)
  const { now } = await vitrine.state()
  await vitrine.seek(now + 1_000_000)
  const { rows } = await vitrine.events({ level: 'story', types: ['schedule'], limit: 10 })
  expect(rows).toHaveLength(3)
  for (const { label } of rows) expect(label).toMatch(/→ node-[23]$/)
})
