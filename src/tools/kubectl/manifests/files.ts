// Looks up the files that a command can read, by relative or absolute path: `web.yaml`, `../base` or
// `/tmp/web.yaml`.

import { joinPath } from '../../../linux/files/files.ts'
import { compileGlob } from '../../../linux/shell/pattern.ts'
import { getOwn } from '../../../simulator/json.ts'

export interface CommandFiles {
  /** The working directory. */
  readonly directory: string
  /** File contents by absolute path. */
  readonly contents: Readonly<Record<string, string>>
  /** The absolute paths of the directories. Absent if the files don't come from a file system. */
  readonly directories?: readonly string[]
  /**
   * The response body for each URL on the command line. It is null if the network is unavailable, and
   * undefined if the page doesn't exist.
   */
  readonly pages: Readonly<Record<string, string | undefined | null>>
}

/** Returns the file's content, or undefined if the file doesn't exist. */
export const readCommandFile = ({ directory, contents }: CommandFiles, path: string): string | undefined =>
  getOwn(contents, joinPath(directory, path))

/**
 * Lists the files in a directory, sorted by name. Each name is prefixed with the directory path as the user
 * typed it.
 */
export function listDirectoryFiles(
  { directory, contents }: CommandFiles,
  directoryPath: string,
  recursive = false,
): readonly (readonly [name: string, text: string])[] {
  // The directory's absolute path with a trailing slash. The placeholder `-` stops `joinPath` from removing
  // the slash.
  const prefix = joinPath(directory, `${directoryPath}/-`).slice(0, -1)
  const displayPath = directoryPath.replace(/^(?:\.\/+)+/, '').replace(/\/+$/, '')
  const isWorkingDirectory = (displayPath === '' || displayPath === '.') && !directoryPath.startsWith('/')
  return Object.entries(contents)
    .filter(([path]) => path.startsWith(prefix) && (recursive || !path.slice(prefix.length).includes('/')))
    .map(([path, text]) => {
      const name = path.slice(prefix.length)
      return [isWorkingDirectory ? name : `${displayPath}/${name}`, text] as const
    })
    .sort(([a], [b]) => (a < b ? -1 : 1))
}

/**
 * Returns the files and directories that match a glob such as `/tmp/*.yaml`. The shell doesn't expand a
 * quoted glob, so kubectl expands it itself.
 */
export function expandPathGlob({ directory, contents }: CommandFiles, pattern: string): readonly string[] {
  const segmentPatterns = joinPath(directory, pattern)
    .split('/')
    .map((part) => compileGlob(part))
  const matches = Object.keys(contents)
    .map((path) => path.split('/').slice(0, segmentPatterns.length))
    .filter((segments) =>
      segmentPatterns.every(
        (part, index) => segments[index] !== undefined && part.matchesFully(segments[index]),
      ),
    )
  const paths = [...new Set(matches.map((segments) => segments.join('/')))].sort()
  if (pattern.startsWith('/')) return paths
  return paths.map((path) => (path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : path))
}
