// `git status`: the changes that the next commit would have, and the other ones.
import type { Change } from './changes.ts'
import { changesOf, withRenames } from './changes.ts'
import type { Repository } from './repository.ts'

export interface Status {
  readonly staged: readonly Change[]
  readonly unstaged: readonly Change[]
  readonly untracked: readonly string[]
  /** Files with conflicts of a merge that are not solved yet. */
  readonly conflicts: readonly string[]
}

export const CONFLICTS = 'CONFLICTS'

export const conflictsOf = (repository: Repository): readonly string[] =>
  (repository.read(CONFLICTS) ?? '').split('\n').filter((path) => path !== '')

export function statusOf(repository: Repository): Status {
  const { index, present, head } = repository
  const conflicts = conflictsOf(repository)
  const isFine = ({ path }: Change): boolean => !conflicts.includes(path)
  const now = new Map([...present].filter(([path]) => index.has(path)))
  return {
    conflicts,
    staged: withRenames(changesOf(repository.treeAt(head), index).filter(isFine)),
    unstaged: changesOf(index, now).filter(isFine),
    untracked: [...present.keys()].filter((path) => !index.has(path)),
  }
}

/** Names a directory instead of its files where git tracks none of them. */
const grouped = (repository: Repository, untracked: readonly string[]): readonly string[] => {
  const known = [...repository.index.keys()]
  const groups = untracked.map((path) => {
    const parts = path.split('/')
    for (let count = 1; count < parts.length; count++) {
      const directory = `${parts.slice(0, count).join('/')}/`
      if (!known.some((one) => one.startsWith(directory))) return directory
    }
    return path
  })
  return [...new Set(groups)]
}

export const LETTERS = { 'new file': 'A', modified: 'M', deleted: 'D', renamed: 'R' } as const

export function shortStatus(repository: Repository, withBranch: boolean): string {
  const { staged, unstaged, untracked, conflicts } = statusOf(repository)
  const paths = [...new Set([...staged, ...unstaged].map(({ path }) => path)), ...conflicts].toSorted()
  const letter = (all: readonly Change[], path: string): string => {
    const found = all.find((change) => change.path === path)
    return found === undefined ? ' ' : LETTERS[found.kind]
  }
  const rows = paths.map((path) => {
    const old = staged.find((change) => change.path === path)?.old
    const letters = conflicts.includes(path) ? 'UU' : letter(staged, path) + letter(unstaged, path)
    return `${letters} ${old === undefined ? path : `${old} -> ${path}`}\n`
  })
  const head = withBranch ? `## ${repository.branch ?? 'HEAD (no branch)'}\n` : ''
  return (
    head +
    rows.join('') +
    grouped(repository, untracked)
      .map((path) => `?? ${path}\n`)
      .join('')
  )
}

const section = (title: string, hints: readonly string[], rows: readonly string[]): string =>
  rows.length === 0
    ? ''
    : `${title}\n${hints.map((hint) => `  (${hint})\n`).join('')}${rows.map((row) => `\t${row}\n`).join('')}\n`

const rowOf = ({ kind, path, old }: Change): string =>
  `${`${kind}:`.padEnd(12)}${old === undefined ? path : `${old} -> ${path}`}`

export function longStatus(repository: Repository): string {
  const { staged, unstaged, untracked, conflicts } = statusOf(repository)
  const { branch, head } = repository
  const where = branch === undefined ? `HEAD detached at ${head?.slice(0, 7) ?? ''}` : `On branch ${branch}`
  const isMerging = repository.read('MERGE_HEAD') !== undefined
  const merging = !isMerging
    ? ''
    : conflicts.length > 0
      ? 'You have unmerged paths.\n  (fix conflicts and run "git commit")\n  (use "git merge --abort" to abort the merge)\n\n'
      : 'All conflicts fixed but you are still merging.\n  (use "git commit" to conclude merge)\n\n'
  const first = head === undefined ? '\nNo commits yet\n\n' : ''
  const unstage =
    head === undefined
      ? 'use "git rm --cached <file>..." to unstage'
      : 'use "git restore --staged <file>..." to unstage'
  const add = unstaged.some(({ kind }) => kind === 'deleted') ? 'add/rm' : 'add'
  const others = grouped(repository, untracked)
  const parts = [
    section('Changes to be committed:', [unstage], staged.map(rowOf)),
    section(
      'Unmerged paths:',
      ['use "git add <file>..." to mark resolution'],
      conflicts.map((path) => `both modified:   ${path}`),
    ),
    section(
      'Changes not staged for commit:',
      [
        `use "git ${add} <file>..." to update what will be committed`,
        'use "git restore <file>..." to discard changes in working directory',
      ],
      unstaged.map(rowOf),
    ),
    section('Untracked files:', ['use "git add <file>..." to include in what will be committed'], others),
  ].join('')
  const end =
    staged.length > 0 || (isMerging && conflicts.length === 0)
      ? ''
      : unstaged.length + conflicts.length > 0
        ? 'no changes added to commit (use "git add" and/or "git commit -a")\n'
        : others.length > 0
          ? 'nothing added to commit but untracked files present (use "git add" to track)\n'
          : head === undefined
            ? 'nothing to commit (create/copy files and use "git add" to track)\n'
            : 'nothing to commit, working tree clean\n'
  return `${where}\n${merging}${first}${parts}${end}`
}
