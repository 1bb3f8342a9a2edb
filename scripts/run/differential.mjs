// `npm run test:differential`: bundles the differential test like the command line, and runs it in the project's folder.

import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ensureInstalled, root } from './install.mjs'
import { canInstallClients, ensureClients } from './real-clients.mjs'

ensureInstalled()
// The other suites can run without kubectl.
if (canInstallClients) await ensureClients().catch(({ message }) => console.error(message))
const { build } = await import('vite')
const outDir = join(root, '.cache', 'differential')
const input = {
  main: 'src/entrypoints/differential/main.ts',
  inside: 'src/entrypoints/differential/real-nodes/inside.ts',
  'etcd-inside': 'src/entrypoints/differential/etcd/inside.ts',
  'node-failures-inside': 'src/entrypoints/differential/node-failures/inside.ts',
}
await build({
  configFile: join(root, 'scripts', 'build', 'command-line.config.ts'),
  build: { outDir, emptyOutDir: true },
  plugins: [{ name: 'entries', options: (options) => ({ ...options, input }) }],
})
process.chdir(root)
process.setSourceMapsEnabled(true)
await import(pathToFileURL(join(outDir, 'main.js')).href)
