// `ls`, `stat` and `du`.
import type { Micros } from '../../../../simulator/micros.ts'
import { seconds } from '../../../../simulator/micros.ts'
import type { FileEntry } from '../../../files/files.ts'
import { joinPath } from '../../../files/files.ts'
import type { Options } from '../../options.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import { strftime } from '../dates/strftime.ts'
import { byVersion } from '../text/version-order.ts'
import {
  diskUsageOf,
  formatHumanSize,
  formatMode,
  idsOf,
  inodeOf,
  modeOf,
  mtimeOf,
  ownerOf,
  sizeOf,
} from './entries.ts'

interface ListedFile {
  readonly name: string
  readonly path: string
  readonly entry: FileEntry
}

const HALF_A_YEAR = seconds(15_778_476)
const EXECUTABLE = 0o111

/** Returns the indicator after a name: `/` for a directory with `-p` or `-F`, and `@` or `*` with `-F`. */
function getTypeIndicator({ entry }: ListedFile, options: Options): string {
  if (entry.kind === 'directory') return options.has('F') || options.has('p') ? '/' : ''
  if (!options.has('F')) return ''
  if (entry.kind === 'link') return options.has('l') ? '' : '@'
  return (modeOf(entry) & EXECUTABLE) === 0 ? '' : '*'
}

/** Returns the strftime format selected by `--full-time` or `--time-style`, or undefined for the default. */
function getTimeFormat(options: Options): string | undefined {
  const style = options.has('T') ? 'full-iso' : (options.get('Y') ?? '')
  if (style.startsWith('+')) return style.slice(1)
  return style === 'full-iso' ? '%F %T.%N %z' : style === 'long-iso' ? '%F %H:%M' : undefined
}

function formatLongRows(call: Call, entries: readonly ListedFile[], options: Options): readonly string[] {
  const { now } = call.system
  const rows = entries.map((file) => {
    const { entry, name } = file
    const at = mtimeOf(entry) as Micros
    const isRecent = at > now - HALF_A_YEAR && at <= now
    const timeFormat = getTimeFormat(options) ?? (isRecent ? '%b %e %H:%M' : '%b %e  %Y')
    const [user, group] = options.has('n') ? idsOf(entry).map(String) : ownerOf(call, entry)
    const size = options.has('h') ? formatHumanSize(sizeOf(entry)) : String(sizeOf(entry))
    const target = entry.kind === 'link' ? ` -> ${entry.target}` : ''
    const links = entry.kind === 'directory' ? '2' : '1'
    return {
      columns: [
        links,
        ...(options.has('g') ? [] : [user ?? '']),
        ...(options.has('o') || options.has('G') ? [] : [group ?? '']),
        size,
      ],
      start: `${options.has('i') ? `${inodeOf(file.path)} ` : ''}${formatMode(entry)}`,
      end: `${strftime(timeFormat, at)} ${name}${getTypeIndicator(file, options)}${target}`,
    }
  })
  const lastColumn = (rows[0]?.columns.length ?? 1) - 1
  // BusyBox uses fixed column widths.
  const widths = rows[0]?.columns.map((_column, i) => {
    if (call.isBusybox) return i === 0 ? 4 : i === lastColumn ? 9 : 8
    return Math.max(...rows.map(({ columns }) => columns[i]?.length ?? 0))
  })
  return rows.map(({ columns, start, end }) => {
    const aligned = columns.map((text, i) =>
      i === 0 || i === lastColumn ? text.padStart(widths?.[i] ?? 0) : text.padEnd(widths?.[i] ?? 0),
    )
    return `${start} ${aligned.join(' ')} ${end}`
  })
}

function printEntries(call: Call, entries: readonly ListedFile[], options: Options): void {
  if (options.has('l') || options.has('g') || options.has('o') || options.has('n')) {
    call.out += formatLongRows(call, entries, options)
      .map((row) => `${row}\n`)
      .join('')
    return
  }
  const names = entries.map((file) => {
    const size = options.has('s') ? `${diskUsageOf(file.entry) / 1024} ` : ''
    return `${options.has('i') ? `${inodeOf(file.path)} ` : ''}${size}${file.name}${getTypeIndicator(file, options)}`
  })
  call.out +=
    options.has('m') && names.length > 0 ? `${names.join(', ')}\n` : names.map((name) => `${name}\n`).join('')
}

function sortEntries(entries: readonly ListedFile[], options: Options): readonly ListedFile[] {
  const result = [...entries]
  if (options.has('t')) result.sort((a, b) => mtimeOf(b.entry) - mtimeOf(a.entry))
  if (options.has('S')) result.sort((a, b) => sizeOf(b.entry) - sizeOf(a.entry))
  if (options.has('v')) result.sort((a, b) => byVersion(a.name, b.name))
  return options.has('r') ? result.reverse() : result
}

export const ls: Program = (call) => {
  const options = parseOptions(
    call.args,
    'laAh1dRtrSFinpcuLoGgmsvUXkNqbCxQHZ',
    {
      all: 'a',
      'almost-all': 'A',
      recursive: 'R',
      color: 'Q',
      reverse: 'r',
      directory: 'd',
      classify: 'F',
      'human-readable': 'h',
      'full-time': 'T',
      'group-directories-first': 'Q',
      inode: 'i',
      size: 's',
      'time-style': 'Y',
    },
    'TY:',
  )
  if (options.error !== '') return call.usageError(options.error, 2)
  const { files } = call.system
  const names = options.operands.length === 0 ? ['.'] : options.operands
  const isLong = options.has('l')
  let exitCode = 0
  const fileOperands: ListedFile[] = []
  const directories: string[] = []
  for (const name of names) {
    const entry = call.find(name, options.has('L') || !isLong) ?? call.find(name, false)
    if (entry === undefined) {
      const errorPrefix = call.isBusybox ? name : `cannot access '${name}'`
      exitCode = call.fail(`${errorPrefix}: No such file or directory`, call.isBusybox ? 1 : 2)
    } else if (entry.kind === 'directory' && !options.has('d')) directories.push(name)
    else fileOperands.push({ name, entry, path: call.resolvePath(name) })
  }
  printEntries(call, sortEntries(fileOperands, options), options)
  const listDirectory = (displayPath: string, showsHeader: boolean): void => {
    const path = call.resolvePath(displayPath)
    const childNames = files
      .list(path)
      .filter((name) => options.has('a') || options.has('A') || !name.startsWith('.'))
    const entries = (options.has('a') ? ['.', '..', ...childNames] : childNames).flatMap(
      (name): readonly ListedFile[] => {
        const childPath = joinPath(path, name)
        const entry = files.find(childPath, options.has('L'))
        return entry === undefined ? [] : [{ name, entry, path: childPath }]
      },
    )
    if (showsHeader) call.out += `${call.out === '' ? '' : '\n'}${displayPath}:\n`
    const totalBytes = entries.reduce((sum, { entry }) => sum + diskUsageOf(entry), 0)
    if (isLong) call.out += `total ${options.has('h') ? formatHumanSize(totalBytes) : totalBytes / 1024}\n`
    const sortedEntries = sortEntries(entries, options)
    printEntries(call, sortedEntries, options)
    if (!options.has('R')) return
    for (const { name, entry } of sortedEntries)
      if (entry.kind === 'directory' && name !== '.' && name !== '..')
        listDirectory(`${displayPath.replace(/\/$/, '')}/${name}`, true)
  }
  for (const name of directories) listDirectory(name, names.length > 1 || options.has('R'))
  return exitCode
}

/** `S_IFREG`, `S_IFDIR` and `S_IFLNK` of `st_mode`. */
const FILE_TYPE_BITS = { file: 0o100000, directory: 0o040000, link: 0o120000, gone: 0 }

export const stat: Program = (call) => {
  const options = parseOptions(call.args, 'c:fLt', { format: 'c', printf: 'P', dereference: 'L' }, 'P:')
  if (options.error !== '') return call.usageError(options.error)
  let exitCode = 0
  for (const name of options.operands) {
    const entry = call.find(name, options.has('L'))
    if (entry === undefined) {
      exitCode = call.fail(
        `${call.isBusybox ? `can't stat` : 'cannot statx'} '${name}': No such file or directory`,
      )
      continue
    }
    const octal = modeOf(entry).toString(8)
    const [user, group] = ownerOf(call, entry)
    const [uid, gid] = idsOf(entry)
    const size = sizeOf(entry)
    // `gone` marks a deleted file, which `find` never returns.
    const kind = {
      file: size === 0 ? 'regular empty file' : 'regular file',
      directory: 'directory',
      link: 'symbolic link',
      gone: '',
    }[entry.kind]
    const at = mtimeOf(entry) as Micros
    const [time, epoch] = [strftime('%F %T.%N %z', at), strftime('%s', at)]
    const links = entry.kind === 'directory' ? '2' : '1'
    const inode = String(inodeOf(call.resolvePath(name)))
    const blocks = String(diskUsageOf(entry) / 512)
    const fields: Readonly<Record<string, string>> = {
      a: octal,
      A: formatMode(entry),
      s: String(size),
      n: name,
      F: kind,
      U: user,
      G: group,
      u: String(uid),
      g: String(gid),
      h: links,
      i: inode,
      b: blocks,
      B: '512',
      o: '4096',
      x: time,
      y: time,
      z: time,
      w: time,
      X: epoch,
      Y: epoch,
      Z: epoch,
      W: epoch,
      '%': '%',
      N: entry.kind === 'link' ? `'${name}' -> '${entry.target}'` : `'${name}'`,
      f: (modeOf(entry) + FILE_TYPE_BITS[entry.kind]).toString(16),
    }
    const expand = (format: string): string =>
      format.replace(/%([a-zA-Z%])/g, (directive: string, letter: string) => fields[letter] ?? directive)
    const format = options.get('c')
    const printfFormat = options.get('P')
    if (printfFormat !== undefined)
      call.out += expand(printfFormat.replaceAll('\\n', '\n').replaceAll('\\t', '\t'))
    else if (format !== undefined) call.out += `${expand(format)}\n`
    else
      call.out += expand(
        `  File: %n${entry.kind === 'link' ? ` -> ${entry.target}` : ''}\n  Size: ${String(size).padEnd(10)}\tBlocks: ${blocks.padEnd(10)} IO Block: 4096   %F\nDevice: 0,50\tInode: ${inode.padEnd(11)} Links: %h\nAccess: (${octal.padStart(4, '0')}/%A)  Uid: (${String(uid).padStart(5)}/${user.padStart(8)})   Gid: (${String(gid).padStart(5)}/${group.padStart(8)})\nAccess: %x\nModify: %y\nChange: %z\n Birth: %w\n`,
      )
  }
  return exitCode
}

export const du: Program = (call) => {
  const options = parseOptions(
    call.args,
    'shacd:kmbxDLS0',
    {
      'max-depth': 'd',
      summarize: 's',
      'human-readable': 'h',
      all: 'a',
      total: 'c',
      bytes: 'b',
      'apparent-size': 'A',
    },
    'A',
  )
  const usesApparentSize = options.has('b') || options.has('A')
  const maxDepth = options.has('s') ? 0 : Number(options.get('d') ?? Infinity)
  const formatSize = (bytes: number): string => {
    if (options.has('b')) return String(bytes)
    if (options.has('h')) return formatHumanSize(bytes)
    return String(Math.ceil(bytes / (options.has('m') ? 1_048_576 : 1024)))
  }
  const visit = (path: string, displayPath: string, depth: number): number => {
    const entry = call.system.files.find(path, false)
    if (entry === undefined) return 0
    let sum = usesApparentSize ? sizeOf(entry) : diskUsageOf(entry)
    if (entry.kind === 'directory')
      for (const name of call.system.files.list(path))
        sum += visit(joinPath(path, name), `${displayPath.replace(/\/$/, '')}/${name}`, depth + 1)
    const isListed = depth === 0 || entry.kind === 'directory' || options.has('a')
    if (isListed && depth <= maxDepth) call.out += `${formatSize(sum)}\t${displayPath}\n`
    return sum
  }
  let [total, exitCode] = [0, 0]
  for (const name of options.operands.length === 0 ? ['.'] : options.operands) {
    if (call.find(name, false) === undefined)
      exitCode = call.fail(`cannot access '${name}': No such file or directory`)
    else total += visit(call.resolvePath(name), name, 0)
  }
  if (options.has('c')) call.out += `${formatSize(total)}\ttotal\n`
  return exitCode
}
