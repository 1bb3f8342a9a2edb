// The package as others use it: packed, installed in an empty folder without a network, and run.
import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'

const run = promisify(execFile)
const root = fileURLToPath(new URL('../..', import.meta.url))
const COMMAND = 'node_modules/.bin/vitrine'
let folder: string

beforeAll(async () => {
  const manifest = await readFile(join(root, 'package.json'), 'utf8')
  folder = await mkdtemp(join(tmpdir(), 'package-'))
  await run('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: root })
  expect(await readFile(join(root, 'package.json'), 'utf8')).toBe(manifest)
  await writeFile(join(folder, 'package.json'), '{"type":"module"}')
  const { version } = JSON.parse(manifest) as { version: string }
  await run('npm', ['install', '--offline', `./vitrine-${version}.tgz`], { cwd: folder })
}, 600_000)
afterAll(() => rm(folder, { recursive: true, force: true }))

test('the command runs without a build', async () => {
  const { stdout } = await run(COMMAND, ['run', 'pod-creation', '--json'], { cwd: folder })
  expect(JSON.parse(stdout)).toMatchObject({ ok: true })
})

test('vitrine --version prints the newest version of the changelog', async () => {
  const { stdout } = await run(COMMAND, ['--version'], { cwd: folder })
  const changelog = await readFile(join(root, 'CHANGELOG.md'), 'utf8')
  expect(stdout.trim()).toBe(/^## (\d\S+)/m.exec(changelog)?.[1])
})

test('a test can start a cluster, break it, and learn why an object is as it is', async () => {
  await writeFile(
    join(folder, 'try.js'),
    `import { startCluster } from 'vitrine/testing'
const cluster = await startCluster({ nodes: 1, speed: 0 })
await cluster.fault({ fault: 'host-down', target: 'node-1' })
await cluster.advance('1m')
console.log(await cluster.explain({ kind: 'Node', metadata: { name: 'node-1' } }))
await cluster.stop()`,
  )
  const { stdout } = await run('node', ['try.js'], { cwd: folder })
  expect(stdout).toContain('Ready is Unknown: NodeStatusUnknown: Kubelet stopped posting node status.')
  expect(stdout).toContain('Faults that last: cut the power to node-1')
})

test('the types of the kit know objects, faults, matchers and the page', async () => {
  await mkdir(join(folder, 'node_modules', '@playwright'))
  for (const name of ['@playwright/test', '@types'])
    await symlink(join(root, 'node_modules', name), join(folder, 'node_modules', name))
  await writeFile(
    join(folder, 'typed.ts'),
    `import { expect, test } from 'vitrine/playwright'
test('typed', async ({ cluster, clusterPage }) => {
  const ready: number | undefined = (await cluster.get('deployment/web')).status.readyReplicas
  await expect(cluster).toHaveReady('deployment/web', ready ?? 0, { within: '1m' })
  const digest: string | undefined = await clusterPage.evaluate(() => window.vitrine?.digest())
  const { findings } = await cluster.rehearse({ only: ['drain'] })
  // @ts-expect-error
  findings.some(({ cause }) => cause === 'single-replcia')
  // @ts-expect-error
  await cluster.fault({ fault: 'host-dwon', target: digest ?? '' })
  // @ts-expect-error
  for (const pod of await cluster.list('pods')) pod.spec.replicas
})`,
  )
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc')
  const options = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext', '--types', 'node']
  const checked = run(process.execPath, [compiler, 'typed.ts', ...options], { cwd: folder })
  expect(await checked.catch((error: { readonly stdout: string }) => error)).toMatchObject({ stdout: '' })
})
