// Tells whether a build is still current, without reading its sources.

import { createHash } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

/**
 * A hash of the names, sizes and times of files. It changes when one of them is written, added, removed or renamed.
 * @param {readonly string[]} paths of files, and of folders with all their files
 * @param {RegExp} counts matches the names of the files that count within a folder
 * @param {string} settings whatever else the build depends on
 */
export function fingerprint(paths, counts, settings) {
  const files = paths.flatMap((path) =>
    statSync(path).isDirectory()
      ? readdirSync(path, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile() && counts.test(entry.name))
          .map(({ parentPath, name }) => join(parentPath, name))
      : [path],
  )
  const hash = createHash('sha256').update(`${settings}\n`)
  for (const file of files.sort()) {
    const { mtimeMs, size } = statSync(file)
    hash.update(`${file}\n${size}\n${mtimeMs}\n`)
  }
  return hash.digest('hex').slice(0, 16)
}
