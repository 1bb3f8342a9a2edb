// Syncs node_modules with package-lock.json if they differ. It uses only Node.js built-ins.

import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * @param {string} file
 * @returns {Record<string, { version?: string, optional?: boolean, link?: boolean }> | undefined}
 */
const readLockedPackages = (file) => {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages
  } catch {
    return undefined
  }
}

/**
 * Compares the lock file with node_modules/.package-lock.json, where npm records what it installed. Optional
 * packages are ignored, because they may be for other platforms.
 * @param {string} directory the folder that contains package.json
 */
export function isInstalled(directory) {
  const required = readLockedPackages(join(directory, 'package-lock.json'))
  const installed = readLockedPackages(join(directory, 'node_modules', '.package-lock.json'))
  if (required === undefined) throw new Error(`There is no readable package-lock.json in ${directory}.`)
  if (installed === undefined) return false
  return Object.entries(required).every(([path, { version, optional }]) => {
    const isRootProject = path === ''
    return isRootProject || optional === true || installed[path]?.version === version
  })
}

/**
 * @param {readonly string[]} flags
 * @param {'ignore' | 'inherit'} stderr
 */
const cleanInstall = (flags, stderr) =>
  spawnSync('npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error', ...flags], {
    cwd: root,
    stdio: ['inherit', 'inherit', stderr],
    shell: process.platform === 'win32',
  })

export function ensureInstalled() {
  if (isInstalled(root)) return
  console.log('Installing the dependencies (npm ci)…')
  // The lock file has no registry URLs, so npm would refetch every package's metadata, which accounts for 40%
  // of the install time. Try the cache first, and retry online on failure, because cached metadata may
  // predate a locked version.
  if (cleanInstall(['--prefer-offline'], 'ignore').status === 0) return
  const { status, error } = cleanInstall([], 'inherit')
  if (status !== 0)
    throw new Error(`npm ci failed${error ? `: ${error.message}` : ''}. Is the package registry reachable?`)
}
