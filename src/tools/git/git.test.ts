// Compares a long session with the answers of git 2.39. Ids and dates differ, so only their places count.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Computer } from '../../linux/shell/testing/computer.ts'
import { git } from './index.ts'

const recorded = (name: string): string =>
  readFileSync(new URL(`testdata/session.${name}`, import.meta.url), 'utf8')

const masked = (text: string): string =>
  text
    .replace(/[0-9a-f]{40}/g, 'ID')
    .replace(/\b[0-9a-f]{7}\b/g, 'id')
    .replace(/Date: .*/g, 'Date')

test('git says what the real one says', () => {
  const computer = new Computer(
    { '/case/session.sh': recorded('sh') },
    { flavour: 'gnu', sh: 'dash' },
    { quick: { git } },
  )
  const { stdout } = computer.sh('cd /case; sh session.sh 2>&1', { HOME: '/case' })
  expect(masked(stdout).split('\n')).toEqual(recorded('txt').split('\n'))
})

test('a log tells the age of a commit, and ignored files are found by patterns', () => {
  const computer = new Computer({}, undefined, { quick: { git } })
  const { stdout } =
    computer.sh(`cd /tmp; git init -q; printf '%s\\n' '*.py[co]' 'build/' 'docs/**/*.md' > .gitignore
    mkdir -p build docs/a/b src; touch build/x src/m.pyc src/m.py docs/a/b/c.md docs/r.txt; git add -A; git ls-files
    GIT_AUTHOR_EMAIL=a@b.test git commit -qm one; sleep 300; git log --format='%s %ar'`)
  expect(stdout).toBe('.gitignore\ndocs/r.txt\nsrc/m.py\none 5 minutes ago\n')
})

test.each([
  ['git status', 'fatal: not a git repository (or any of the parent directories): .git\n', 128],
  ['git init -q; git log', "fatal: your current branch 'master' does not have any commits yet\n", 128],
  [
    'git clone https://example.com/a',
    "Cloning into 'a'...\nfatal: unable to access 'https://example.com/a/': Could not resolve host: example.com\n",
    128,
  ],
])('%s fails', (line, stderr, exitCode) => {
  const computer = new Computer({}, undefined, { quick: { git } })
  expect(computer.sh(`cd /tmp; ${line}`)).toEqual({ stdout: '', stderr, exitCode })
})
