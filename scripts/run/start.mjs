// `npm start [-- --port N] [--exercises FOLDER]` installs dependencies, builds the page and serves it on
// localhost only. It uses the quick build mode of vite.config.ts, and rebuilds only when a source has
// changed.

import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { fingerprint } from './fingerprint.mjs'
import { ensureInstalled, root } from './install.mjs'

/** The same folder as for `vitrine open` in vitrine.mjs. */
const sharedFolder = join(root, '.cache', 'served')
/** Avoids `dist/`, where this build could be mistaken for a publishable site. */
const pageDir = join(root, '.cache', 'page')
/** Stores the fingerprint of the sources that the page was built from. */
const fingerprintFile = join(pageDir, '.sources')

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
function parsePort(text) {
  if (text === undefined) return undefined
  const port = Number(text)
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Error(`--port ${text}: expected a number from 1 to 65535, as in "npm start -- --port 8080".`)
  return port
}

/** Fingerprints the page's build inputs, excluding tests. */
function fingerprintSources() {
  const paths = [
    'src',
    'public',
    'scripts/build',
    'index.html',
    'vite.config.ts',
    'package.json',
    'package-lock.json',
  ]
  const settings = Object.entries(process.env).filter(([name]) => name.startsWith('VITRINE_'))
  return fingerprint(
    paths.map((path) => join(root, path)),
    /(?<!\.test\.tsx?)$/,
    String(settings.sort()),
  )
}

/** Builds in a child process, so that the roughly 1 GB of memory that it needs is released afterwards. */
function ensureBuilt() {
  const key = fingerprintSources()
  if (existsSync(fingerprintFile) && readFileSync(fingerprintFile, 'utf8') === key) return
  console.log('Building the page…')
  // Remove the fingerprint first, so that a failed or interrupted build is not mistaken for the previous one.
  rmSync(fingerprintFile, { force: true })
  const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js')
  const args = [vite, 'build', '--mode', 'quick', '--outDir', pageDir, '--logLevel', 'warn']
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' })
  if (status !== 0) throw new Error('The page could not be built.')
  writeFileSync(fingerprintFile, key)
}

const cliOptions = readArgs(process.argv.slice(3))
const requestedPort = parsePort(cliOptions.port)

ensureInstalled()
const { preview, runnerImport } = await import('vite')
/** @param {string} name */
const importServerModule = async (name) =>
  (await runnerImport(join(root, 'src', 'entrypoints', 'server', name), { root, logLevel: 'warn' })).module
const { announceServer, choosePagePort, DEFAULT_PAGE_PORT, describeOtherPort, isPortFree } =
  /** @type {typeof import('../../src/entrypoints/server/page-port.ts')} */ (
    await importServerModule('page-port.ts')
  )
if (requestedPort !== undefined && !(await isPortFree(requestedPort)))
  throw new Error(
    `Port ${requestedPort} is in use. Stop the process that uses it, or choose another port: npm start -- --port N`,
  )

ensureBuilt()
const { EXERCISES, serveExercises } = await import('../build/serve-exercises.mjs')
const { exercises } = cliOptions

/**
 * Resolves with the port, which is any free one if `port` is 0.
 * @param {number} port
 */
async function serve(port) {
  const { sendSharedFile } = /** @type {typeof import('../../src/entrypoints/server/page-server.ts')} */ (
    await importServerModule('page-server.ts')
  )
  /** @type {import('vite').Plugin} */
  const serveOpenedFiles = {
    name: 'serve-opened-files',
    configurePreviewServer({ middlewares }) {
      middlewares.use((request, response, next) => sendSharedFile(sharedFolder, request, response) || next())
    },
  }
  const server = await preview({
    root,
    logLevel: 'warn',
    mode: 'quick',
    build: { outDir: pageDir },
    plugins: [serveOpenedFiles, ...(exercises === undefined ? [] : [serveExercises(exercises)])],
    preview: { port, strictPort: requestedPort !== undefined },
  })
  const address = server.httpServer.address()
  if (address === null || typeof address === 'string') throw new Error('The server has no port.')
  process.once('exit', announceServer(sharedFolder, address.port))
  return address.port
}

// A server that is already running doesn't have the exercises.
const choice =
  requestedPort === undefined
    ? await choosePagePort(exercises === undefined ? sharedFolder : null)
    : { port: requestedPort, isRunning: false }
const port = choice.isRunning ? choice.port : await serve(choice.port)
if (requestedPort === undefined && port !== DEFAULT_PAGE_PORT) console.warn(`\n${describeOtherPort(port)}`)
const query = exercises === undefined ? '' : `?exercises=${EXERCISES}`
const note = choice.isRunning ? 'it was already running' : 'Ctrl+C stops it'
console.log(`\nVitrine is at http://127.0.0.1:${port}/${query}  (${note})`)
