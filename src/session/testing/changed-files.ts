// Asks git which files a developer has just changed, so that `npm test` can add them to its sample.

import { spawnSync } from 'node:child_process'

/** Null: git is missing, or has refused. */
function listPaths(folder: string, ...args: readonly string[]): readonly string[] | null {
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 26 })
  return status === 0 ? stdout.split('\0').filter((path) => path !== '') : null
}

/**
 * The files that differ from the last commit's parent, with uncommitted changes and new files. A clone without that parent has
 * only the uncommitted ones, and a copy without git has none.
 * @returns paths relative to `folder`
 */
export function findChangedFiles(folder: string): readonly string[] {
  const changedSince = (commit: string) =>
    listPaths(folder, 'diff', '--name-only', '--no-renames', '--relative', '-z', commit, '--')
  const untracked = listPaths(folder, 'ls-files', '--others', '--exclude-standard', '-z')
  return [...(changedSince('HEAD^') ?? changedSince('HEAD') ?? []), ...(untracked ?? [])]
}
