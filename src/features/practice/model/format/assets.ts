// The files that an exercise copies to its machine. A pattern may name several: `*` stands for a part of a name, and `**` for any
// number of folders.
import { baseName } from '../../../../linux/files/files.ts'
import { publishedPath } from '../../../../linux/files/published-page.ts'
import { globPattern } from '../../../../linux/shell/pattern.ts'
import type { Asset } from './exercise.ts'
import type { Folder } from './folder.ts'
import { textAt } from './folder.ts'

/** The folder in which an exercise has these files. */
const SOURCE = 'assets/'
const HOME = '/root'

interface Wanted {
  readonly file: string
  /** A directory of the machine, which may begin with `~`. */
  readonly target: string
  readonly chmod?: string | undefined
}

/**
 * Empty if the folder has no such file: the platforms continue without it, and the exercise's scripts may create it. Some
 * authors give the path relative to the exercise's own folder.
 */
export function assetsFor(wanted: Wanted, folder: Folder): readonly Asset[] {
  const found = assetsBelow(SOURCE, wanted, folder)
  return found.length > 0 || wanted.file.startsWith('*') ? found : assetsBelow('', wanted, folder)
}

/** The files that the exercise's scripts fetch from its own repository. The folder stores them by their addresses. */
export const publishedFiles = (folder: Folder): readonly Asset[] =>
  [...folder.keys()]
    .filter((path) => path.startsWith('https://'))
    .map((path) => ({ path: publishedPath(path), text: textAt(folder, path) ?? '', mode: '' }))

function assetsBelow(source: string, { file, target, chmod = '' }: Wanted, folder: Folder): readonly Asset[] {
  const directory = target.replace(/^~(?=\/|$)/, HOME).replace(/\/+$/, '')
  // A folder stands for all that is in it.
  const wanted = `${file}${file.endsWith('/') ? '**' : ''}`
    .split('/')
    .filter((part) => part !== '' && part !== '.')
  const firstPattern = wanted.findIndex((part) => part.includes('*'))
  // The platforms keep the places of files that a pattern finds. A folder, or a pattern that begins elsewhere, is the authors' own way.
  const firstKept = file.includes('*') && source === SOURCE ? 0 : firstPattern
  return [...folder.keys()]
    .filter((path) => path.startsWith(source) && fits(path.slice(source.length).split('/'), wanted))
    .map((path) => {
      const kept =
        firstKept < 0 ? baseName(path) : path.slice(source.length).split('/').slice(firstKept).join('/')
      return { path: `${directory}/${kept}`, text: textAt(folder, path) ?? '', mode: chmod }
    })
}

function fits(names: readonly string[], wanted: readonly string[]): boolean {
  const [first, ...rest] = wanted
  const [name, ...below] = names
  if (first === undefined) return name === undefined
  if (first === '**')
    return (
      (rest.length === 0 && name !== undefined) ||
      fits(names, rest) ||
      (name !== undefined && fits(below, wanted))
    )
  return name !== undefined && globPattern(first).fitsWhole(name) && fits(below, rest)
}
