import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findChangedFiles, findUnpushedFiles } from './changed-files.ts'

function makeFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'vitrine-changed-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false']
  const git = (...args: readonly string[]) =>
    execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], {
      cwd: folder,
      stdio: 'pipe',
    })
  const write = (path: string, text = 'first'): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const commit = (...paths: readonly string[]): void => {
    for (const path of paths) write(path)
    git('init')
    git('add', '.')
    git('commit', '-m', 'a commit')
  }
  const changed = () => findChangedFiles(folder).toSorted()
  const unpushed = () => findUnpushedFiles(folder).toSorted()
  return { folder, git, write, commit, changed, unpushed }
}

test('includes the last commit, uncommitted changes and untracked files, but not earlier commits', () => {
  const { write, commit, changed } = makeFolder()
  commit('old.yaml', 'edited.yaml')
  commit('nights/排查/index.json')
  write('edited.yaml', 'second')
  write('new/index.json')
  expect(changed()).toEqual(['edited.yaml', 'new/index.json', 'nights/排查/index.json'])
})

test('includes only uncommitted changes if HEAD has no parent', () => {
  const { write, commit, changed } = makeFolder()
  commit('old.yaml', 'edited.yaml')
  write('edited.yaml', 'second')
  expect(changed()).toEqual(['edited.yaml'])
})

test('finds no changes outside a repository', () => {
  const { write, changed, unpushed } = makeFolder()
  write('new.yaml')
  expect(changed()).toEqual([])
  expect(unpushed()).toEqual([])
})

test('treats staged, modified and untracked files as unpushed if there is no upstream branch', () => {
  const { git, write, commit, unpushed } = makeFolder()
  commit('staged.ts', 'edited.ts')
  commit('last.ts')
  expect(unpushed()).toEqual([])
  for (const path of ['staged.ts', 'edited.ts', 'new.ts']) write(path, 'second')
  git('add', 'staged.ts')
  expect(unpushed()).toEqual(['edited.ts', 'new.ts', 'staged.ts'])
})

test('treats local commits as unpushed, but not newer upstream commits', () => {
  const { git, commit, unpushed } = makeFolder()
  commit('old.ts')
  commit('theirs.ts')
  git('branch', 'shared')
  git('checkout', '-b', 'mine', 'HEAD^')
  git('branch', '--set-upstream-to', 'shared')
  commit('first.ts')
  commit('second.ts')
  expect(unpushed()).toEqual(['first.ts', 'second.ts'])
})
