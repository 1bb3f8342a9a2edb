// Reads the files of the test's computer that a command line needs. The line runs in the simulation, which has no other files.

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

type Files = Record<string, string>

const FILE_OPTION =
  /(?:^|\s)(?:-[fk]\s+|--(?:filename|kustomize|from-env-file|patch-file)[=\s]|--from-file[=\s](?:[\w.-]+=)?)([^\s;&|'"]+)/g
/** In a folder, only these count. */
const MANIFEST = /\.(?:ya?ml|json|env|properties|conf|txt)$/

/**
 * The file, or the manifests in a folder and below it. Empty if there is no such path.
 * @param name the path in the simulation
 */
function filesAt(path: string, name: string): Files {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return {}
  if (found.isFile()) return { [name]: readFileSync(path, 'utf8') }
  const entries = readdirSync(path, { withFileTypes: true }).filter((entry) =>
    entry.isDirectory() ? !/^(?:\.|node_modules$)/.test(entry.name) : MANIFEST.test(entry.name),
  )
  const names = entries.map((entry) => entry.name).sort()
  return Object.assign({}, ...names.map((inner) => filesAt(join(path, inner), `${name}/${inner}`)))
}

/** The files that a line names behind `-f` and the like, as far as this computer has them. */
export const filesNamedIn = (line: string): Files =>
  Object.assign(
    {},
    ...[...line.matchAll(FILE_OPTION)].map(([, path = '']) => filesAt(path, path.replace(/\/$/, ''))),
  )

interface Manifests {
  /** `-f NAME` or `-k NAME`. */
  readonly option: string
  readonly files: Files
}

const asText = (text: string): Manifests => ({ option: '-f manifest.yaml', files: { 'manifest.yaml': text } })

/** Throws if a path leads nowhere. The simulation gets only the last part of a path, so a history is the same on each computer. */
export function manifestsOf(source: string | URL | object): Manifests {
  if (typeof source === 'string' && /\n|^\s*\{/.test(source)) return asText(source)
  if (typeof source !== 'string' && !(source instanceof URL))
    return asText(
      [source]
        .flat()
        .map((object) => JSON.stringify(object))
        .join('\n---\n'),
    )
  const path = source instanceof URL ? fileURLToPath(source) : source
  const name = basename(path)
    .replace(/[^\w.-]/g, '_')
    .replace(/^\.*$/, 'manifests')
  const files = filesAt(path, name)
  if (Object.keys(files).length === 0)
    throw new Error(`there is no file or folder of manifests "${path}"; a path begins at ${process.cwd()}`)
  const isKustomization = [`${name}/kustomization.yaml`, `${name}/kustomization.yml`].some(
    (one) => one in files,
  )
  return { option: `${isKustomization ? '-k' : '-f'} ${name}`, files }
}
