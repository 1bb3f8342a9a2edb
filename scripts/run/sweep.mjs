// `npm run sweep` runs the large matrices completely; `npm test` runs a sample of them. The sweep continues after a failure and takes
// hours.

import { spawnSync } from 'node:child_process'
import { ensureChromium } from './chromium.mjs'
import { ensureInstalled, root } from './install.mjs'

const steps = [['unit'], ['build'], ['e2e:built']]

ensureInstalled()
const env = { ...process.env, SWEEP: 'true', VITRINE_CHROMIUM: ensureChromium() }
const failed = steps.filter(([script, ...args]) => {
  const command = ['run', '--silent', script ?? '', '--', ...args]
  const { status } = spawnSync('npm', command, {
    cwd: root,
    stdio: 'inherit',
    shell: process.platform === 'win32',
    env,
  })
  return status !== 0
})
console.log(
  failed.length === 0 ? 'The sweep passed.' : `Failed: ${failed.map(([script]) => script).join(', ')}`,
)
process.exitCode = failed.length === 0 ? 0 : 1
