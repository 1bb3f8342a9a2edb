// One file after the other: each has a cluster to itself, and clients that wait for it.
import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: {
    include: ['e2e/clients/*.test.ts'],
    fileParallelism: false,
    reporters: 'verbose',
    testTimeout: 600_000,
    hookTimeout: 120_000,
  },
})
