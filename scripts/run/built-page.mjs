// Provides the built UI that `vitrine serve` serves for its cluster. If the build is missing or stale, it is
// rebuilt in the background.

import { spawn } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './install.mjs'

const distDir = join(root, 'dist')
/** Contains the process ID of the most recent build. */
const buildPidFile = join(root, '.cache', 'page-builder')

/** @param {string} path */
const getModifiedTime = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0

function isStale() {
  // A complete build writes the single-file page last. The quick build of `npm test` omits it, and therefore
  // counts as stale.
  const builtAt = getModifiedTime(join(distDir, 'vitrine.html'))
  const files = ['src', 'public'].flatMap((name) =>
    readdirSync(join(root, name), { recursive: true, withFileTypes: true }),
  )
  return files.some((file) => file.isFile() && getModifiedTime(join(file.parentPath, file.name)) > builtAt)
}

/**
 * Returns true if the last build is still running. A build can outlive the `vitrine serve` process that
 * started it.
 */
function isBeingBuilt() {
  try {
    // Signal 0 only tests whether the process exists.
    process.kill(Number(readFileSync(buildPidFile, 'utf8')), 0)
    return true
  } catch {
    return false
  }
}

/** Starts a build if needed, and returns the output folder without waiting for it. */
export function ensurePageBuilt() {
  if (isStale() && !isBeingBuilt()) {
    const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js')
    const build = spawn(process.execPath, [vite, 'build', '--logLevel', 'error'], {
      cwd: root,
      stdio: 'ignore',
    })
    build.unref()
    mkdirSync(join(root, '.cache'), { recursive: true })
    writeFileSync(buildPidFile, String(build.pid))
  }
  return distDir
}
