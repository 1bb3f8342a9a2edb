// The Vite configuration for the command line. It has two entries in the same folder, because `vitrine fuzz` starts its worker
// threads from the second one.

import { fileURLToPath } from 'node:url'
import { defineConfig, normalizePath } from 'vite'
import { plantedBug } from './planted-bug.ts'
import { scenarioModules } from './scenario-modules.ts'

const root = normalizePath(fileURLToPath(new URL('../..', import.meta.url))).replace(/\/$/, '')

export default defineConfig({
  root,
  logLevel: 'error',
  publicDir: false,
  plugins: [plantedBug(root, process.env.VITRINE_PLANTED), scenarioModules()],
  ssr: { noExternal: true },
  build: {
    ssr: true,
    target: 'node20',
    sourcemap: true,
    rollupOptions: {
      input: { main: 'src/hosts/cli/main.ts', 'fuzz-worker': 'src/hosts/cli/fuzz-worker.ts' },
      output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
    },
  },
})
