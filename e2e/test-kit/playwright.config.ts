// Runs the tests that are meant to fail.

import { defineConfig } from '@playwright/test'

export default defineConfig({ testMatch: '*.failing.ts' })
