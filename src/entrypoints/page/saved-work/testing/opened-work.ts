// What the tests of stored formats need to open a record, and to see the result.

import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { call } from '../../../../ui/store/backend.ts'
import { useNotices } from '../../../../ui/store/notices.ts'

export const listPods = async () =>
  (await call('state')).pods.filter(({ namespace }) => namespace === 'default')

export function readExercise(path: string): Record<string, string> {
  const folder = `public/practice/${path}`
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  )
  return Object.fromEntries(
    entries.map(({ parentPath, name }) => [
      relative(folder, join(parentPath, name)),
      readFileSync(join(parentPath, name), 'utf8'),
    ]),
  )
}

/** Leaves out the offer of a backup, which follows the first save at any time. */
export const listNotices = () =>
  useNotices.getState().notices.flatMap(({ text }) => (text.includes('A backup file') ? [] : text))
