// Tests the npm package with third-party test runners, by packing it and installing it with them in a copy of
// `examples/operator-test`.
import { exec } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { findChromium, toLaunchOptions } from '../../scripts/run/chromium.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'vitrine-package-'))

/**
 * Runs a shell command and returns its combined output. If the command fails, fails the test with that
 * output.
 */
async function runOrFail(line: string, cwd = folder): Promise<string> {
  const env = { ...process.env, NO_COLOR: '1', NODE_ENV: undefined }
  const { stdout } = await promisify(exec)(`${line} 2>&1`, { cwd, env }).catch((error: { stdout: string }) =>
    expect.fail(`${line}\n${error.stdout}`),
  )
  return stdout
}

beforeAll(async () => {
  cpSync(join(root, 'examples', 'operator-test'), folder, { recursive: true })
  await runOrFail(`npm pack --silent --pack-destination "${folder}"`, root)
  const runners = `jest@^30 "@playwright/test@${manifest.devDependencies['@playwright/test']}"`
  await runOrFail(
    `npm install --ignore-scripts --no-audit --no-fund ./vitrine-${manifest.version}.tgz ${runners}`,
  )
}, 900_000)
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('the example tests its operator in Vitest', async ({ annotate }) => {
  const startTime = performance.now()
  expect(await runOrFail('npm test -- shop-operator')).toMatch(/Tests +2 passed/)
  await annotate(
    `${((performance.now() - startTime) / 1_000).toFixed(1)} s; the goal is 10 s on an idle machine`,
  )
})

const NODE_FAILURE_TEST = `async () => {
  const cluster = await startCluster({ nodes: 1, speed: 0 })
  await cluster.fault({ fault: 'host-down', target: 'node-1' })
  await cluster.advance('1m')
  require('node:assert').match(await cluster.explain({ kind: 'Node', metadata: { name: 'node-1' } }), /Ready is Unknown/)
  await cluster.stop()
}`

test('Jest and node:test start a cluster, as CommonJS and without a configuration', async () => {
  const preamble = "const { startCluster } = require('vitrine/testing')\n"
  writeFileSync(
    join(folder, 'in-jest.test.cjs'),
    `${preamble}test('a node dies', ${NODE_FAILURE_TEST}, 120000)`,
  )
  expect(await runOrFail('npx jest in-jest')).toMatch(/Tests: +1 passed/)
  writeFileSync(
    join(folder, 'in-node.cjs'),
    `${preamble}require('node:test')('a node dies', ${NODE_FAILURE_TEST})`,
  )
  expect(await runOrFail('node --test in-node.cjs')).toMatch(/pass 1/)
})

const launchOptions = {
  ...toLaunchOptions(findChromium()),
  args: ['--disable-background-networking', '--no-sandbox'],
}

test('Playwright gets a cluster and its page as fixtures', async () => {
  writeFileSync(
    join(folder, 'page.spec.ts'),
    `import { expect, test } from 'vitrine/playwright'
test.use({ clusterOptions: { nodes: 2, speed: 0 }, locale: 'en-US', launchOptions: ${JSON.stringify(launchOptions)} })
test('the page shows the cluster of the test', async ({ cluster, clusterPage }) => {
  await cluster.fault({ fault: 'host-down', target: 'node-2' })
  await cluster.advance('1m')
  const patience = { timeout: 120_000 }
  await expect(clusterPage.getByRole('button', { name: /^node-2, NotReady, powered off/ })).toBeVisible(patience)
  await expect.poll(() => clusterPage.evaluate('vitrine.digest()'), patience).toBe(await cluster.digest())
})`,
  )
  expect(await runOrFail('npx playwright test page.spec --timeout 300000')).toMatch(/1 passed/)
})
