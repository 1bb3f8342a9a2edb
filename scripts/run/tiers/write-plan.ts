// Writes the quick tier's plan as JSON to the file that its argument names. `npm test` runs it, because Node.js 20 loads no TypeScript.

import { writeFileSync } from 'node:fs'
import { findUnpushedFiles, readUnpushedLines } from '../../../src/session/testing/changed-files.ts'
import { root } from '../install.mjs'
import { planQuickTier, readProject } from './plan.ts'

const [file] = process.argv.slice(2)
if (file === undefined) throw new Error('Usage: tsx scripts/run/tiers/write-plan.ts FILE')
const changes = findUnpushedFiles(root).map((path) => ({ path, text: readUnpushedLines(root, path) }))
writeFileSync(file, `${JSON.stringify(planQuickTier(readProject(root), changes), null, 2)}\n`)
