// Runs Playwright from inside a test, to read what a tester would get.

import { execFile } from 'node:child_process'
import { test } from '@playwright/test'
import type { JSONReport, JSONReportTestResult } from '@playwright/test/reporter'

/** Runs the only test in a folder, and answers its result, also if it fails. */
export async function runPlaywright(folder: string): Promise<JSONReportTestResult | undefined> {
  const args = [
    'node_modules/@playwright/test/cli.js',
    'test',
    `--config=${folder}`,
    '--reporter=json',
    `--output=${test.info().outputPath('inner')}`,
  ]
  // These variables would make the run take itself for a worker of this one.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(PW|PLAYWRIGHT|TEST_)/.test(name)),
  )
  const printed = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, { env }, (_failed, stdout) => resolve(stdout)),
  )
  const report: JSONReport = JSON.parse(printed)
  return report.suites[0]?.specs[0]?.tests[0]?.results[0]
}
