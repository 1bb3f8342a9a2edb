// The release as others use it: its files are checked, and its package is installed in an empty folder without a network, and run.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { unzipSync } from 'fflate'
import { afterAll, beforeAll, expect, test } from 'vitest'

const run = promisify(execFile)
const root = fileURLToPath(new URL('../..', import.meta.url))
const COMMAND = 'node_modules/.bin/vitrine'
const manifest = await readFile(join(root, 'package.json'), 'utf8')
const { version } = JSON.parse(manifest) as { version: string }
let folder: string

const release = (env = {}) =>
  run('npm', ['run', 'release', '--', folder], { cwd: root, env: { ...process.env, ...env } })

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'package-'))
  await release()
  expect(await readFile(join(root, 'package.json'), 'utf8')).toBe(manifest)
  await writeFile(join(folder, 'package.json'), '{"type":"module"}')
  await run('npm', ['install', '--offline', `./vitrine-${version}.tgz`], { cwd: folder })
}, 600_000)
afterAll(() => rm(folder, { recursive: true, force: true }))

test('the checksums fit the files of the release', async () => {
  const lines = ['vitrine.html', `vitrine-${version}-site.zip`, `vitrine-${version}.tgz`].map(
    async (name) => {
      const sum = createHash('sha256').update(await readFile(join(folder, name)))
      return `${sum.digest('hex')}  ${name}\n`
    },
  )
  expect(await readFile(join(folder, 'SHA256SUMS'), 'utf8')).toBe((await Promise.all(lines)).join(''))
})

test('the site and the package have the same page, with the single file', async () => {
  const site = unzipSync(await readFile(join(folder, `vitrine-${version}-site.zip`)))
  for (const name of ['index.html', 'vitrine.html']) {
    const packed = await readFile(join(folder, 'node_modules/vitrine/lib/page', name))
    expect(packed.equals(site[`vitrine/${name}`]!), name).toBe(true)
  }
})

test('there is no release without the single file', async () => {
  const failed = release({ VITRINE_BUILT_PAGE: join(root, 'public') })
  await expect(failed).rejects.toThrow('vitrine.html is missing')
})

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
