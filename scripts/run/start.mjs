// `npm start [-- --port N] [--exercises FOLDER]`: on a fresh clone, installs, builds and serves the page on this machine only.

import { spawnSync } from 'node:child_process'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ensureInstalled, root } from './install.mjs'

const preferredPort = 4173

const usage = 'Usage: npm start -- [--port N] [--exercises FOLDER]'

/** @param {readonly string[]} args */
function readArgs(args) {
  try {
    const options = /** @type {const} */ ({ port: { type: 'string' }, exercises: { type: 'string' } })
    return parseArgs({ args: [...args], options }).values
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : error}\n${usage}`)
  }
}

/** @param {string | undefined} text */
function portOf(text) {
  if (text === undefined) return undefined
  const port = Number(text)
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Error(`--port ${text}: expected a number from 1 to 65535, as in "npm start -- --port 8080".`)
  return port
}

/**
 * @param {number} port
 * @returns {Promise<boolean>}
 */
const isFree = (port) =>
  new Promise((resolve) => {
    const probe = createServer()
    probe.once('error', () => resolve(false))
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)))
  })

/** The build needs about a gigabyte. A process of its own gives all of it back. */
function buildPage() {
  const args = [join(root, 'node_modules', 'vite', 'bin', 'vite.js'), 'build', '--logLevel', 'warn']
  // Warnings and errors go to stderr. On stdout, the service worker's build reports its progress at any log level.
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] })
  if (status !== 0) throw new Error('The page could not be built.')
}

const given = readArgs(process.argv.slice(3))
const asked = portOf(given.port)
if (asked !== undefined && !(await isFree(asked)))
  throw new Error(`Port ${asked} is in use. Stop what uses it, or choose another: npm start -- --port N`)

ensureInstalled()
console.log('Building the page…')
buildPage()
const { preview } = await import('vite')
const { EXERCISES, serveExercises } = await import('../build/serve-exercises.mjs')
const plugins = given.exercises === undefined ? [] : [serveExercises(given.exercises)]
const port = asked ?? ((await isFree(preferredPort)) ? preferredPort : 0)
const server = await preview({
  root,
  logLevel: 'warn',
  plugins,
  preview: { port, strictPort: asked !== undefined },
})
const address = server.httpServer.address()
if (address === null || typeof address === 'string') throw new Error('The server has no port.')
const query = given.exercises === undefined ? '' : `?exercises=${EXERCISES}`
console.log(`\nVitrine is at http://127.0.0.1:${address.port}/${query}  (Ctrl+C stops it)`)
