// The extension contract. The test adds a kind, a controller, a scheduler plugin, a fault, a scenario and a panel to a copy of
// the sources. Each takes one file (a panel: a folder and a projection) and one line, and must then work.
import { spawn, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, test } from '@playwright/test'

const PROJECT = join(import.meta.dirname, '..')
const TOP_LEVEL = [
  'src',
  'public',
  'scripts',
  'package.json',
  'tsconfig.json',
  'tsconfig.simulation.json',
  'vite.config.ts',
  'index.html',
]

/** Adds a file from `e2e/extension` and the lines that its index needs. */
function add(
  root: string,
  template: string,
  path: string,
  index: string,
  lines: Readonly<Record<string, string>>,
): void {
  const target = join(root, path)
  mkdirSync(join(target, '..'), { recursive: true })
  writeFileSync(target, readFileSync(join(PROJECT, 'e2e/extension', `${template}.txt`)))
  let text = readFileSync(join(root, index), 'utf8')
  for (const [after, line] of Object.entries(lines)) {
    expect(text, `${index} has a line "${after}"`).toContain(after)
    text = text.replace(after, `${after}${line}`)
  }
  writeFileSync(join(root, index), text)
}

function extend(root: string): void {
  add(
    root,
    'kind',
    'src/cluster/apiserver/kinds/volume-attributes-class.ts',
    'src/cluster/apiserver/kinds/index.ts',
    {
      "import { podKind } from './pod.ts'":
        "\nimport { attributesClassKind } from './volume-attributes-class.ts'",
      'createKindRegistry([': '\n  attributesClassKind,',
    },
  )
  add(root, 'controller', 'src/cluster/controllers/class-note.ts', 'src/cluster/controllers/index.ts', {
    "import { registry } from './shared/controller.ts'":
      "\nimport { classNoteController } from './class-note.ts'",
    'registry([': '\n  classNoteController,',
  })
  add(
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
  add(root, 'fault', 'src/cluster/faults/rack-down.ts', 'src/cluster/faults/index.ts', {
    "import { processDown } from './process-down.ts'": "\nimport { rackDown } from './rack-down.ts'",
    'catalogueOf([': '\n  rackDown,',
  })
  cpSync(join(PROJECT, 'e2e/extension/scenario.txt'), join(root, 'src/features/lessons/scenarios/rack.yaml'))
  add(root, 'view', 'src/session/projections/writes.ts', 'src/session/projections/index.ts', {
    "import { trafficView } from './traffic.ts'": "\nimport { writesView } from './writes.ts'",
    'traffic: trafficView,': '\n  writes: writesView,',
  })
  add(root, 'panel', 'src/ui/panels/writes/writes-panel.tsx', 'src/ui/panels/index.ts', {
    "import { checkPanels } from './shared/panel.ts'":
      "\nimport { WritesPanel } from './writes/writes-panel.tsx'",
    'checkPanels([': "\n  { id: 'writes', place: 'drawer', title: () => 'Writes', component: WritesPanel },",
  })
}

/** Runs a tool from node_modules in the copy. If it fails, the error contains its output. */
function run(root: string, script: string, ...args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join('node_modules', script), ...args], {
    cwd: root,
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`${script} ${args.join(' ')} failed:\n${stdout}${stderr}`)
  return stdout
}

// Run all tests in the same worker, so that the copy is built only once.
test.describe.configure({ mode: 'default' })

let root = ''
let server: ReturnType<typeof spawn> | undefined
let address = ''

test.beforeAll(async () => {
  test.setTimeout(300_000)
  root = mkdtempSync(join(tmpdir(), 'vitrine-extended-'))
  for (const name of TOP_LEVEL) cpSync(join(PROJECT, name), join(root, name), { recursive: true })
  symlinkSync(join(PROJECT, 'node_modules'), join(root, 'node_modules'))
  extend(root)
  run(root, 'typescript/bin/tsc', '-p', 'tsconfig.simulation.json')
  run(root, 'vite/bin/vite.js', 'build')
  const preview = spawn(process.execPath, ['node_modules/vite/bin/vite.js', 'preview', '--port', '0'], {
    cwd: root,
  })
  server = preview
  address = await new Promise<string>((resolve, reject) => {
    let printed = ''
    preview.stdout.on('data', (chunk: Buffer) => {
      // The address is printed in colour.
      printed += stripVTControlCharacters(chunk.toString())
      const found = /http:\/\/[^\s]+/.exec(printed)
      if (found !== null) resolve(found[0])
    })
    preview.on('exit', (code) => reject(new Error(`the preview server ended with ${code}: ${printed}`)))
  })
})

test.afterAll(() => {
  server?.kill()
  rmSync(root, { recursive: true, force: true })
})

test('the import rules hold for the extended sources', () => {
  const printed = run(root, 'tsx/dist/cli.mjs', 'scripts/lint/imports.ts')
  expect(printed).toContain(' 0 violations')
})

test('the added kind, controller, plugin, fault, scenario and panel work on the page', async ({ page }) => {
  await page.goto(`${address}?scenario=rack&lang=en`)
  await page.waitForFunction(() => 'vitrine' in window)
  const seen = await page.evaluate(async () => {
    const { vitrine } = window
    if (vitrine === undefined) throw new Error('the page has no window.vitrine')
    await vitrine.ready
    await vitrine.seek({ step: 'noted' })
    const classes = await vitrine.kubectl('get vac')
    const notes = await vitrine.kubectl('get configmap noted-gold -o name')
    await vitrine.seek({ end: 'head' })
    await vitrine.step('chapter', 1)
    const fault = await vitrine.fault({ fault: 'rack-down', target: 'rack' })
    return { classes, notes, fault, state: await vitrine.state() }
  })
  expect(seen.classes).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/NAME +DRIVERNAME +AGE\ngold +gold.example.com /),
  })
  expect(seen.notes).toMatchObject({ exitCode: 0, stdout: 'configmap/noted-gold\n' })
  expect(seen.fault).toMatchObject({ id: expect.stringMatching(/^fault-/) })
  expect(seen.state).toMatchObject({
    hosts: expect.arrayContaining([
      { name: 'node-2', role: 'node', up: false },
      { name: 'node-3', role: 'node', up: false },
    ]),
  })
  await page.getByRole('button', { name: 'Time and tools' }).click()
  await page.getByRole('tab', { name: 'Writes' }).click()
  await expect(page.getByRole('status', { name: 'writes' })).toHaveText(/^[1-9][0-9]+$/)
})

test('the added plugin is part of every scheduling decision', async ({ page }) => {
  await page.goto(`${address}?scenario=rack&lang=en`)
  const choices = await page.evaluate(async () => {
    const { vitrine } = window
    if (vitrine === undefined) throw new Error('the page has no window.vitrine')
    await vitrine.ready
    for (const name of ['one', 'two', 'three']) await vitrine.kubectl(`run ${name} --image=nginx:1.29`)
    const { now } = await vitrine.state()
    await vitrine.seek(now + 1_000_000)
    const { rows } = await vitrine.events({ level: 'story', types: ['schedule'], limit: 10 })
    return rows.map((row) => row.label)
  })
  expect(choices).toHaveLength(3)
  for (const choice of choices) expect(choice).toMatch(/→ node-[23]$/)
})
