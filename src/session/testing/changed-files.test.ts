import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findChangedFiles } from './changed-files.ts'

function makeFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'vitrine-changed-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false']
  const git = (...args: readonly string[]) =>
    execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...args], { cwd: folder, stdio: 'pipe' })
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
  return { write, commit, changed: () => findChangedFiles(folder).toSorted() }
}

test('the last commit, uncommitted changes and new files count, and earlier commits do not', () => {
  const { write, commit, changed } = makeFolder()
  commit('old.yaml', 'edited.yaml')
  commit('nights/排查/index.json')
  write('edited.yaml', 'second')
  write('new/index.json')
  expect(changed()).toEqual(['edited.yaml', 'new/index.json', 'nights/排查/index.json'])
})

test('without a parent, only what is uncommitted counts', () => {
  const { write, commit, changed } = makeFolder()
  commit('old.yaml', 'edited.yaml')
  write('edited.yaml', 'second')
  expect(changed()).toEqual(['edited.yaml'])
})

test('outside a repository, nothing has changed', () => {
  const { write, changed } = makeFolder()
  write('new.yaml')
  expect(changed()).toEqual([])
})
