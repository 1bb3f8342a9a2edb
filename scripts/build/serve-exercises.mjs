// Serves folders of exercises beside the page, each with a list of its files: the built-in folders, and one that the user names.

import { createReadStream, readdirSync, realpathSync, statSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import { securityHeaders } from './content-security.mjs'

/** The folder's place below the page's address. */
export const EXERCISES = 'exercises'
/** The folder of `public/` with the built-in exercises. */
export const PRACTICE = 'practice'
export const LIST = 'files.json'

/**
 * The files of a folder by their paths below it. Hidden folders such as `.git` are left out, and so are links that lead out of `root`.
 * @param {string} folder
 * @returns {string[]}
 */
export const filesIn = (folder, root = realpathSync(folder)) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.')) return []
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return filesIn(path, root).map((inside) => `${entry.name}/${inside}`)
    const isShared = () =>
      statSync(path, { throwIfNoEntry: false })?.isFile() && realpathSync(path).startsWith(root + sep)
    return entry.isFile() || (entry.isSymbolicLink() && isShared()) ? [entry.name] : []
  })

/**
 * Only files of the list are served, so no path leads out of the folder.
 * @param {string} folder
 * @returns {import('vite').Plugin}
 */
export function serveExercises(folder) {
  const root = resolve(folder)
  if (!statSync(root, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`--exercises ${folder}: there is no such folder.`)
  const files = new Set(filesIn(root))
  return {
    name: 'vitrine:exercises',
    configurePreviewServer({ middlewares }) {
      middlewares.use(`/${EXERCISES}`, (request, response) => {
        const path = decodeURIComponent(new URL(request.url ?? '/', 'http://page').pathname.slice(1))
        for (const [name, value] of Object.entries(securityHeaders)) response.setHeader(name, value)
        // Nothing of a stranger is shown as a page of this site.
        response.setHeader('Content-Type', path === LIST ? 'application/json' : 'application/octet-stream')
        if (path === LIST) response.end(JSON.stringify([...files]))
        else if (files.has(path)) createReadStream(join(root, path)).pipe(response)
        else response.writeHead(404).end()
      })
    },
  }
}

/**
 * The folder `tries/` of a built-in exercise has answers for the tests, which the page doesn't need.
 * @param {readonly string[]} paths
 */
export const withoutAnswers = (paths) => paths.filter((path) => !path.includes('/tries/'))

/**
 * Adds the list to the built-in exercises, which the build copies as they are.
 * @returns {import('vite').Plugin}
 */
export function listExercises() {
  const list = () => JSON.stringify(withoutAnswers(filesIn(join('public', PRACTICE))))
  return {
    name: 'vitrine:exercise-list',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: `${PRACTICE}/${LIST}`, source: list() })
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${PRACTICE}/${LIST}`, (_, response) => {
        response.end(list())
      })
    },
  }
}
