// `diff`: the differences between two files, or between all files of two directories.
import { joinPath } from '../../../files/files.ts'
import type { Options } from '../../options.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import type { Comparison } from './formats.ts'
import { DEFAULT_CONTEXT_LINES, formatNormal, formatSideBySide, formatUnified } from './formats.ts'
import { computeHunks, splitDiffLines } from './lines.ts'

const LONG_OPTIONS = {
  unified: 'u',
  brief: 'q',
  recursive: 'r',
  'new-file': 'N',
  'report-identical-files': 's',
  'ignore-all-space': 'w',
  'ignore-space-change': 'b',
  'ignore-blank-lines': 'B',
  'ignore-case': 'i',
  'side-by-side': 'y',
  width: 'W',
  color: 'C',
  label: 'L',
  'ignore-trailing-space': 'Z',
  exclude: 'x',
}

/** Returns a function that normalizes a line for comparison, according to the case and whitespace options. */
function createNormalizer(options: Options): (line: string) => string {
  return (line) => {
    const cased = options.has('i') ? line.toLowerCase() : line
    if (options.has('w')) return cased.replace(/\s/g, '')
    if (options.has('b')) return cased.replace(/\s+/g, ' ').replace(/ $/, '')
    return options.has('Z') ? cased.replace(/\s+$/, '') : cased
  }
}

function compareTexts(left: string, right: string, options: Options): Comparison {
  const [a, b] = [splitDiffLines(left), splitDiffLines(right)]
  const hunks = computeHunks(a, b, createNormalizer(options))
  const isBlank = (lines: readonly string[]): boolean => lines.every((line) => line.trim() === '')
  const relevantHunks = options.has('B')
    ? hunks.filter(({ removed, added }) => !(isBlank(removed) && isBlank(added)))
    : hunks
  return { left: a, right: b, hunks: relevantHunks }
}

/** Returns 0 if the files are equal, 1 if they differ, and 2 if either can't be read. */
function diffFiles(call: Call, first: string, second: string, options: Options, title = ''): number {
  const read = (name: string): string | null =>
    options.has('N') && name !== '-' && call.find(name) === undefined ? '' : call.readFile(name)
  const [a, b] = [read(first), read(second)]
  if (a === null || b === null) return 2
  const comparison = compareTexts(a, b, options)
  const isSame = comparison.hunks.length === 0
  if (options.has('q')) {
    if (!isSame) call.out += `Files ${first} and ${second} differ\n`
  } else if (options.has('y')) call.out += formatSideBySide(comparison, Number(options.get('W') ?? 130))
  else if (!isSame) {
    const [leftLabel = first, rightLabel = second] = options.all('L')
    const context = options.has('U') ? Number(options.get('U')) : DEFAULT_CONTEXT_LINES
    call.out += title
    call.out +=
      options.has('u') || options.has('U')
        ? formatUnified([leftLabel, rightLabel], comparison, context)
        : formatNormal(comparison)
  }
  if (isSame && options.has('s')) call.out += `Files ${first} and ${second} are identical\n`
  return isSame ? 0 : 1
}

function diffDirectories(call: Call, first: string, second: string, options: Options): number {
  const { files } = call.system
  const [a, b] = [first, second].map((name) => new Set(files.list(call.resolvePath(name)))) as [
    Set<string>,
    Set<string>,
  ]
  const flags = call.args.filter((arg) => arg.startsWith('-')).join(' ')
  let result = 0
  for (const name of [...new Set([...a, ...b])].sort()) {
    const [leftPath, rightPath] = [
      `${first.replace(/\/$/, '')}/${name}`,
      `${second.replace(/\/$/, '')}/${name}`,
    ]
    const isOnOneSide = !a.has(name) || !b.has(name)
    if (isOnOneSide && !options.has('N')) {
      call.out += `Only in ${a.has(name) ? first : second}: ${name}\n`
      result = Math.max(result, 1)
      continue
    }
    const areDirectories = [leftPath, rightPath].map((path) =>
      files.isDirectory(joinPath(call.directory, path)),
    )
    if (areDirectories[0] && areDirectories[1]) {
      if (options.has('r')) result = Math.max(result, diffDirectories(call, leftPath, rightPath, options))
      else call.out += `Common subdirectories: ${leftPath} and ${rightPath}\n`
    } else
      result = Math.max(
        result,
        diffFiles(call, leftPath, rightPath, options, `diff ${flags} ${leftPath} ${rightPath}\n`),
      )
  }
  return result
}

export const diff: Program = (call) => {
  const options = parseOptions(call.args, 'uqsrNbwByiW:U:L:x:ZacEtTpd', LONG_OPTIONS, 'C')
  if (options.error !== '') return call.usageError(options.error, 2)
  const [first, second] = options.operands
  if (first === undefined || second === undefined) {
    call.fail(first === undefined ? 'missing operand' : `missing operand after '${first}'`)
    return call.isBusybox ? 2 : call.fail("Try 'diff --help' for more information.", 2)
  }
  const [isFirstDirectory, isSecondDirectory] = [first, second].map(
    (name) => name !== '-' && call.system.files.isDirectory(call.resolvePath(name)),
  )
  if (isFirstDirectory && isSecondDirectory) return diffDirectories(call, first, second, options)
  // If one operand is a directory, compare with the file of the same name in it.
  const counterpartIn = (directory: string, file: string): string =>
    `${directory}/${file.slice(file.lastIndexOf('/') + 1)}`
  return diffFiles(
    call,
    isFirstDirectory ? counterpartIn(first, second) : first,
    isSecondDirectory ? counterpartIn(second, first) : second,
    options,
  )
}
