// Locates and installs browsers for the tests. It imports only Node.js built-ins, because it is loaded before `npm ci` has run.

import { spawnSync } from 'node:child_process'
import { accessSync, constants, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'
import { root } from './install.mjs'

const INSTALL_TIMEOUT_MILLIS = 10 * 60_000

/** @param {string} file */
export const isExecutable = (file) => {
  try {
    accessSync(file, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/**
 * @param {readonly string[]} names
 * @param {(file: string) => boolean} isUsable
 */
export const findOnPath = (names, isUsable = isExecutable) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .flatMap((directory) => names.map((name) => join(directory, name)))
    .find(isUsable)

/**
 * @param {string} engine
 * @returns {string} where Playwright expects its build of the engine, which may not exist
 */
export const playwrightPathOf = (engine) =>
  createRequire(join(root, 'package.json'))('@playwright/test')[engine].executablePath()

/**
 * @param {string} command
 * @param {readonly string[]} args
 */
function run(command, args) {
  console.log(`$ ${command} ${args.join(' ')}`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const timeout = INSTALL_TIMEOUT_MILLIS
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit', env, timeout })
  return status === 0
}

/**
 * Downloads Playwright's build of the engine, then installs its system libraries. Returns true if both steps
 * succeed.
 * @param {string} engine
 */
export function installWithPlaywright(engine) {
  const cli = join(root, 'node_modules', '@playwright', 'test', 'cli.js')
  const { status } = spawnSync(process.execPath, [cli, 'install', engine], {
    stdio: 'ignore',
    timeout: INSTALL_TIMEOUT_MILLIS,
  })
  if (status === 0) return run(process.execPath, [cli, 'install-deps', engine])
  console.log(`Playwright's build of ${engine} cannot be downloaded here.`)
  return false
}

function isDebian() {
  try {
    return /^ID(_LIKE)?=.*(debian|ubuntu)/m.test(readFileSync('/etc/os-release', 'utf8'))
  } catch {
    return false
  }
}

/**
 * Installs the packages and a Chinese font. Returns false on failure, or if the system is not based on Debian.
 * @param {readonly string[]} packages
 */
export function installWithApt(packages) {
  if (!isDebian()) return false
  const sudo = process.getuid?.() === 0 ? [] : ['sudo', '-n', '--preserve-env=DEBIAN_FRONTEND']
  /** @param {readonly string[]} args */
  const apt = (args) => {
    const [command = 'apt-get', ...rest] = [...sudo, 'apt-get', ...args]
    return run(command, rest)
  }
  const options = ['-y', '--no-install-recommends', '-o', 'DPkg::Lock::Timeout=300']
  return apt(['update']) && apt(['install', ...options, ...packages, 'fonts-noto-cjk'])
}
