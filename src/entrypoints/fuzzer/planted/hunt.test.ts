// Checks that the fuzzer finds planted bugs. Each bug is built into the same CLI that users run. Use
// `npm run vitrine -- fuzz --planted all` to test all of them.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { sampleRows } from '../../../simulator/testing/sample.ts'

const program = join(import.meta.dirname, '../../../../scripts/run/vitrine.mjs')

const BUGS = [
  ['pod-bound-twice', 'pod-bound-once'],
  ['etcd-reuses-revisions', 'etcd-linearizable'],
] as const

test.each(sampleRows(BUGS, 2))('%s is found by %s', { timeout: 300_000 }, (name, check) => {
  const args = ['fuzz', '--planted', name, '--seeds', '5', '--jobs', '1', '--json']
  const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout).violations).toMatchObject([{ seed: 1, check }])
})
