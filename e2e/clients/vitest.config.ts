// The files run one after the other: each has its own cluster, and clients that wait for it.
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
