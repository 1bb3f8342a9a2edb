// Expands a glob pattern such as `/etc/*.conf` to the sorted list of matching paths.
import type { Files } from '../files/files.ts'
import { compareBytewise, FileError, joinPath } from '../files/files.ts'
import { compileGlob } from './pattern.ts'

const isPattern = (part: string): boolean => /(?<!\\)(?:\\\\)*[*?[(]/.test(part)
const unescapeGlob = (part: string): string => part.replace(/\\(.)/g, '$1')

/** @param shellOptions the enabled `shopt` options */
export function expandGlob(
  pattern: string,
  directory: string,
  files: Files,
  shellOptions: ReadonlySet<string> = new Set(),
): readonly string[] {
  const resolvePath = (path: string): string => joinPath(directory, path)
  /** @param prefix the path matched so far, with its trailing slash */
  const expand = (prefix: string, parts: readonly string[]): readonly string[] => {
    const [part, ...rest] = parts
    if (part === undefined) return [prefix]
    const isLast = rest.length === 0
    const separator = isLast ? '' : '/'
    if (part === '**' && shellOptions.has('globstar')) {
      const subdirectories = walkDirectories(files, resolvePath(prefix), shellOptions)
      if (isLast)
        return [
          ...(prefix === '' ? [] : [prefix]),
          ...subdirectories
            .flatMap((subdirectory) => listEntries(files, resolvePath(prefix), subdirectory, shellOptions))
            .map((entry) => prefix + entry),
        ]
      return subdirectories.flatMap((subdirectory) => expand(prefix + subdirectory, rest))
    }
    if (!isPattern(part)) {
      const next = prefix + unescapeGlob(part) + separator
      return part === '' || files.find(resolvePath(next), false) !== undefined ? expand(next, rest) : []
    }
    const matcher = compileGlob(part, { isExtended: true, ignoresCase: shellOptions.has('nocaseglob') })
    const matchesDotfiles = shellOptions.has('dotglob') || part.startsWith('.') || part.startsWith('\\.')
    return listOrEmpty(files, resolvePath(prefix))
      .filter((name) => (matchesDotfiles || !name.startsWith('.')) && matcher.matchesFully(name))
      .filter((name) => isLast || files.isDirectory(resolvePath(prefix + name)))
      .flatMap((name) => expand(prefix + name + separator, rest))
  }
  const root = pattern.startsWith('/') ? '/' : ''
  const segments = pattern.replace(/^\/+/, '').split(/\/+/)
  return expand(root, segments).toSorted(compareBytewise)
}

/**
 * Recursively lists the subdirectories of `path`, as relative paths with a trailing slash. The first result
 * is `prefix`, which is empty for `path` itself. Skips hidden directories unless `dotglob` is set.
 */
function walkDirectories(
  files: Files,
  path: string,
  shellOptions: ReadonlySet<string>,
  prefix = '',
): readonly string[] {
  return [
    prefix,
    ...listOrEmpty(files, `${path}/${prefix}`)
      .filter((name) => shellOptions.has('dotglob') || !name.startsWith('.'))
      .filter((name) => files.find(`${path}/${prefix}${name}`, false)?.kind === 'directory')
      .flatMap((name) => walkDirectories(files, path, shellOptions, `${prefix}${name}/`)),
  ]
}

const listEntries = (
  files: Files,
  path: string,
  prefix: string,
  shellOptions: ReadonlySet<string>,
): readonly string[] =>
  listOrEmpty(files, `${path}/${prefix}`)
    .filter((name) => shellOptions.has('dotglob') || !name.startsWith('.'))
    .map((name) => prefix + name)

function listOrEmpty(files: Files, path: string): readonly string[] {
  try {
    return files.list(path)
  } catch (error) {
    if (error instanceof FileError) return []
    throw error
  }
}
