// Asks git which files a developer has just changed, so that `npm test` can add their tests.

import { spawnSync } from 'node:child_process'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** Null: git is missing, or has refused. */
function askGit(folder: string, ...args: readonly string[]): string | null {
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 26 })
  return status === 0 ? stdout : null
}

/** The files that differ from `commit`, or from the last commit if that one is missing, and the new files. */
function listChangedSince(folder: string, commit: string): readonly string[] {
  const diff = (base: string) =>
    askGit(folder, 'diff', '--name-only', '--no-renames', '--relative', '-z', base, '--')
  const untracked = askGit(folder, 'ls-files', '--others', '--exclude-standard', '-z')
  return [diff(commit) ?? diff('HEAD'), untracked]
    .flatMap((list) => list?.split('\0') ?? [])
    .filter((path) => path !== '')
}

/**
 * The files that differ from the last commit's parent, with uncommitted changes and new files. A clone without that parent has
 * only the uncommitted ones, and a copy without git has none.
 * @returns paths relative to `folder`
 */
export const findChangedFiles = (folder: string): readonly string[] => listChangedSince(folder, 'HEAD^')

const lastPushedCommit = (folder: string): string =>
  askGit(folder, 'merge-base', 'HEAD', '@{upstream}')?.trim() ?? 'HEAD'

/**
 * The uncommitted changes and new files, with the files of the commits that the upstream branch lacks, if there is such a branch.
 * A fresh clone has none, and neither has a copy without git.
 * @returns paths relative to `folder`
 */
export const findUnpushedFiles = (folder: string): readonly string[] =>
  listChangedSince(folder, lastPushedCommit(folder))

/** The changed lines of one of these files, old and new, with ten lines around them. Of a new file, all lines. */
export function readUnpushedLines(folder: string, path: string): string {
  const options = ['--no-color', '--no-ext-diff', '--unified=10']
  const diff = askGit(folder, 'diff', ...options, lastPushedCommit(folder), '--', path) ?? ''
  if (diff !== '') return diff.slice(diff.indexOf('\n@@'))
  const file = join(folder, path)
  return statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file, 'utf8') : ''
}
