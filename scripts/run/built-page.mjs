// The built page for `vitrine serve`, which shows it attached to its cluster. A missing or outdated build is made in the
// background.

import { spawn } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './install.mjs'

const folder = join(root, 'dist')
/** Has the process id of the newest build. */
const builder = join(root, '.cache', 'page-builder')

/** @param {string} path */
const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0

function isOld() {
  // A complete build writes the single file last. The quick build of `npm test` has none.
  const built = changedAt(join(folder, 'vitrine.html'))
  const files = ['src', 'public'].flatMap((name) =>
    readdirSync(join(root, name), { recursive: true, withFileTypes: true }),
  )
  return files.some((file) => file.isFile() && changedAt(join(file.parentPath, file.name)) > built)
}

/** A build goes on when the cluster that wanted it has stopped. */
function isBeingBuilt() {
  try {
    process.kill(Number(readFileSync(builder, 'utf8')), 0)
    return true
  } catch {
    return false
  }
}

/** Returns the folder at once. */
export function builtPage() {
  if (isOld() && !isBeingBuilt()) {
    const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js')
    const build = spawn(process.execPath, [vite, 'build', '--logLevel', 'error'], {
      cwd: root,
      stdio: 'ignore',
    })
    build.unref()
    mkdirSync(join(root, '.cache'), { recursive: true })
    writeFileSync(builder, String(build.pid))
  }
  return folder
}
