// Programs that create, copy, move and remove files and directories.
import type { Micros } from '../../../../simulator/micros.ts'
import type { FileEntry } from '../../../files/files.ts'
import { baseName, FileError, joinPath, parentOf } from '../../../files/files.ts'
import type { Options } from '../../options.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import { ELF_MAGIC, tryFileOperation } from '../../program.ts'
import { parseDateString } from '../dates/parse-date.ts'
import { writeZeros } from '../disk.ts'
import { mtimeOf } from './entries.ts'
import { applyModeChange } from './modes.ts'

const childPath = (directory: string, name: string): string =>
  directory.endsWith('/') ? directory + name : `${directory}/${name}`

interface CopyOptions {
  readonly recursive: boolean
  readonly preservesTime: boolean
  readonly isVerbose: boolean
}

function copy(
  call: Call,
  from: string,
  to: string,
  copyOptions: CopyOptions,
  names: readonly [from: string, to: string],
): void {
  const { files } = call.system
  const entry = files.find(from, !copyOptions.recursive)
  if (entry === undefined) throw new FileError('No such file or directory')
  if (copyOptions.isVerbose) call.out += `'${names[0]}' -> '${names[1]}'\n`
  if (entry.kind === 'link') return files.replace(to, entry)
  if (entry.kind !== 'directory') {
    if (entry.kind === 'file' && entry.bytes !== undefined && entry.text === '') {
      if (entry.isSparse === true) files.allocate(to, entry.bytes, true)
      else writeZeros(call, to, entry.bytes)
    } else call.writeFile(to, files.read(from), { mode: 'mode' in entry ? entry.mode : 0o644 })
    const createdEntry = files.find(to)
    if (copyOptions.preservesTime && createdEntry !== undefined && 'at' in createdEntry)
      files.replace(to, { ...createdEntry, at: mtimeOf(entry) as Micros })
    return
  }
  if (to === from || to.startsWith(`${from}/`)) throw new FileError('cannot copy a directory into itself')
  if (!files.isDirectory(to)) files.makeDirectory(to, entry.mode)
  for (const name of files.list(from))
    copy(call, `${from}/${name}`, `${to}/${name}`, copyOptions, [
      childPath(names[0], name),
      childPath(names[1], name),
    ])
}

/**
 * The operand handling shared by `cp`, `mv` and `install`. Several sources go into a directory, while a
 * single source may be renamed.
 * @param moveOrCopy Receives the absolute paths, and the names to use in messages.
 */
function transfer(
  call: Call,
  options: Options,
  moveOrCopy: (from: string, to: string, names: readonly [from: string, to: string]) => void,
): number {
  const targetDirectory = options.get('t')
  const names = targetDirectory === undefined ? options.operands.slice(0, -1) : options.operands
  const target = targetDirectory ?? options.operands.at(-1)
  if (target === undefined) return call.usageError('missing file operand')
  if (names.length === 0) return call.usageError(`missing destination file operand after '${target}'`)
  const isDirectoryTarget = call.system.files.isDirectory(call.resolvePath(target)) && !options.has('T')
  if (names.length > 1 && !isDirectoryTarget)
    return call.fail(`target '${target}': No such file or directory`)
  let exitCode = 0
  for (const name of names) {
    const from = call.resolvePath(name)
    const displayTarget = isDirectoryTarget ? childPath(target, baseName(name.replace(/\/+$/, ''))) : target
    if (call.find(name, false) === undefined && !tryAssumeSource(call, name, isRecursive(options))) {
      // A program that isn't simulated may have created files that match this glob.
      if (assumesImageFiles(call) && name.includes('*')) continue
      exitCode = call.fail(`${call.isBusybox ? "can't" : 'cannot'} stat '${name}': No such file or directory`)
      continue
    }
    const to = isDirectoryTarget
      ? joinPath(call.resolvePath(target), baseName(from))
      : call.resolvePath(target)
    if (options.has('n') && call.system.files.find(to) !== undefined) continue
    const isParentMissing = !call.system.files.isDirectory(parentOf(to))
    const errorPrefix =
      isParentMissing && !call.isBusybox ? `cannot create regular file '${displayTarget}'` : `'${name}'`
    exitCode =
      tryFileOperation(call, errorPrefix, () => moveOrCopy(from, to, [name, displayTarget])) || exitCode
  }
  return exitCode
}

const isRecursive = (options: Options): boolean => options.has('r') || options.has('R') || options.has('a')

/**
 * Whether missing files are assumed to exist. This applies to scripts that were written for an image whose
 * contents Vitrine doesn't know, unless a user is watching the output (`show`).
 */
const assumesImageFiles = ({ system }: Call): boolean =>
  system.installed.hasUnknownPrograms === true && system.purpose !== 'show'

/**
 * Creates a placeholder for a program or directory that a script copies out of an unknown image. Returns true
 * on success.
 */
function tryAssumeSource(call: Call, name: string, recursive: boolean): boolean {
  if (!assumesImageFiles(call)) return false
  const isDirectory = /\/\.?$/.test(name) || (recursive && !baseName(name).includes('.'))
  const entry: FileEntry = isDirectory
    ? { kind: 'directory', mode: 0o755, at: 0 as Micros }
    : { kind: 'file', text: ELF_MAGIC, mode: 0o755, at: 0 as Micros }
  return call.system.files.addAssumedEntry(call.resolvePath(name), Object.freeze(entry))
}

const COPY_LONG_OPTIONS = {
  recursive: 'r',
  archive: 'a',
  'target-directory': 't',
  verbose: 'v',
  force: 'f',
  'no-clobber': 'n',
  preserve: 'p',
  'no-target-directory': 'T',
  update: 'u',
  parents: 'P',
  interactive: 'i',
}

export const cp: Program = (call) => {
  const options = parseOptions(call.args, 'rRapfvdnLuTt:ilsPHx', COPY_LONG_OPTIONS)
  if (options.error !== '') return call.usageError(options.error)
  const recursive = isRecursive(options)
  const copyOptions = {
    recursive,
    preservesTime: options.has('p') || options.has('a'),
    isVerbose: options.has('v'),
  }
  let exitCode = 0
  const result = transfer(call, options, (from, to, names) => {
    if (!recursive && call.system.files.isDirectory(from)) {
      const message = call.isBusybox
        ? `omitting directory '${names[0]}'`
        : `-r not specified; omitting directory '${names[0]}'`
      exitCode = call.fail(message)
    } else if (from === to) throw new FileError(`'${names[1]}' are the same file`)
    else copy(call, from, to, copyOptions, names)
  })
  return result || exitCode
}

export const mv: Program = (call) => {
  const options = parseOptions(call.args, 'fvniuTt:b', COPY_LONG_OPTIONS)
  if (options.error !== '') return call.usageError(options.error)
  const copyOptions = { recursive: true, preservesTime: true, isVerbose: false }
  return transfer(call, options, (from, to, names) => {
    if (from === to) throw new FileError(`'${names[1]}' are the same file`)
    copy(call, from, to, copyOptions, names)
    call.system.files.remove(from)
    if (options.has('v')) call.out += `renamed '${names[0]}' -> '${names[1]}'\n`
  })
}

/** Copies files and sets their mode, as in `install -m 755 program /usr/local/bin`. */
export const install: Program = (call) => {
  const options = parseOptions(call.args, 'm:dDo:g:vt:Tps', {
    mode: 'm',
    directory: 'd',
    ...COPY_LONG_OPTIONS,
  })
  const mode = applyModeChange(0o755, options.get('m') ?? '755') ?? 0o755
  const { files } = call.system
  const makeDirectories = (path: string): void => {
    if (files.isDirectory(path)) return
    makeDirectories(parentOf(path))
    files.makeDirectory(path)
  }
  if (options.has('d'))
    return Math.max(
      0,
      ...options.operands.map((name) =>
        tryFileOperation(call, `cannot create directory ${call.quote(name)}`, () =>
          makeDirectories(call.resolvePath(name)),
        ),
      ),
    )
  if (options.has('D')) makeDirectories(parentOf(call.resolvePath(options.operands.at(-1) ?? '')))
  return transfer(call, options, (from, to, names) => {
    copy(call, from, to, { recursive: false, preservesTime: false, isVerbose: options.has('v') }, names)
    const createdEntry = files.find(to)
    if (createdEntry !== undefined && 'mode' in createdEntry) files.replace(to, { ...createdEntry, mode })
  })
}

export const rm: Program = (call) => {
  const options = parseOptions(
    call.args,
    'rRfvidI',
    { recursive: 'r', force: 'f', verbose: 'v', dir: 'd', 'no-preserve-root': 'N' },
    'N',
  )
  if (options.error !== '') return call.usageError(options.error)
  if (options.operands.length === 0) return options.has('f') ? 0 : call.usageError('missing operand')
  const recursive = options.has('r') || options.has('R')
  const { files } = call.system
  const printRemoved = (path: string, name: string): void => {
    const entry = files.find(path, false)
    if (entry?.kind === 'directory')
      for (const child of files.list(path)) printRemoved(`${path}/${child}`, childPath(name, child))
    call.out += `removed ${entry?.kind === 'directory' ? 'directory ' : ''}'${name}'\n`
  }
  let exitCode = 0
  for (const name of options.operands) {
    const path = call.resolvePath(name)
    const entry = call.find(name, false)
    const errorPrefix = call.isBusybox ? `can't remove '${name}'` : `cannot remove '${name}'`
    const removesEmptyDirectory =
      options.has('d') && entry?.kind === 'directory' && files.list(path).length === 0
    if (entry === undefined) {
      if (!options.has('f')) exitCode = call.fail(`${errorPrefix}: No such file or directory`)
    } else if (/^\.{1,2}$/.test(baseName(name)) && recursive)
      exitCode = call.fail(`refusing to remove '.' or '..' directory: skipping '${name}'`)
    else if (path === '/' && recursive && !call.isBusybox)
      exitCode = call.fail("it is dangerous to operate recursively on '/'")
    else if (entry.kind === 'directory' && !recursive && !removesEmptyDirectory)
      exitCode = call.fail(call.isBusybox ? `'${name}' is a directory` : `${errorPrefix}: Is a directory`)
    else {
      if (options.has('v')) printRemoved(path, name)
      exitCode = tryFileOperation(call, errorPrefix, () => files.remove(path)) || exitCode
    }
  }
  return exitCode
}

export const mkdir: Program = (call) => {
  const options = parseOptions(call.args, 'pm:v', { parents: 'p', mode: 'm', verbose: 'v' })
  if (options.error !== '') return call.usageError(options.error)
  if (options.operands.length === 0) return call.usageError('missing operand')
  const { files } = call.system
  const mode = applyModeChange(0o777, options.get('m') ?? '755') ?? 0o755
  const createDirectory = (path: string, name: string, directoryMode: number): void => {
    if (options.has('p')) {
      if (files.isDirectory(path)) return
      if (path !== '/') createDirectory(parentOf(path), parentOf(name), 0o755)
    }
    files.makeDirectory(path, directoryMode)
    if (options.has('v')) call.out += `${call.name}: created directory '${name}'\n`
  }
  let exitCode = 0
  for (const name of options.operands) {
    const errorPrefix = call.isBusybox
      ? `can't create directory '${name}'`
      : `cannot create directory ${call.quote(name)}`
    exitCode =
      tryFileOperation(call, errorPrefix, () =>
        createDirectory(call.resolvePath(name), name.replace(/\/+$/, ''), mode),
      ) || exitCode
  }
  return exitCode
}

export const rmdir: Program = (call) => {
  const options = parseOptions(call.args, 'pv', { parents: 'p', 'ignore-fail-on-non-empty': 'i' }, 'i')
  const { files } = call.system
  let exitCode = 0
  const remove = (name: string): number =>
    tryFileOperation(call, call.isBusybox ? `'${name}'` : `failed to remove '${name}'`, () => {
      if (files.list(call.resolvePath(name)).length > 0) throw new FileError('Directory not empty')
      files.remove(call.resolvePath(name))
      if (options.has('v')) call.out += `${call.name}: removing directory, '${name}'\n`
    })
  for (const name of options.operands) {
    let result = remove(name)
    const parts = name.replace(/\/+$/, '').split('/')
    while (options.has('p') && result === 0 && parts.length > 1) {
      parts.pop()
      result = remove(parts.join('/'))
    }
    exitCode = result || exitCode
  }
  return exitCode
}

export const touch: Program = (call) => {
  const options = parseOptions(call.args, 'acmd:t:r:hf', { date: 'd', reference: 'r', 'no-create': 'c' })
  if (options.operands.length === 0) return call.usageError('missing file operand')
  const { now, files } = call.system
  const [, century = '', year, month, day, hour, minute, second = '00'] =
    /^(\d\d)?(\d\d)?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(options.get('t') ?? '') ?? []
  const stamp =
    month === undefined ? undefined : `${century || '20'}${year}-${month}-${day} ${hour}:${minute}:${second}`
  const dateText = options.get('d') ?? stamp
  const referencePath = options.get('r')
  const reference = referencePath === undefined ? undefined : call.find(referencePath)
  let at: Micros | undefined = now
  if (reference !== undefined) at = mtimeOf(reference) as Micros
  else if (dateText !== undefined) at = parseDateString(dateText, now)
  if (at === undefined) return call.fail(`invalid date format ${call.quote(dateText ?? '')}`)
  let exitCode = 0
  for (const name of options.operands)
    exitCode =
      tryFileOperation(call, call.isBusybox ? name : `cannot touch '${name}'`, () => {
        if (call.find(name) === undefined) {
          if (options.has('c')) return
          files.write(call.resolvePath(name), '')
        }
        const entry = call.find(name)
        if (entry !== undefined && 'at' in entry) files.replace(call.resolvePath(name), { ...entry, at })
      }) || exitCode
  return exitCode
}

/** Hard links are simulated as copies. */
export const ln: Program = (call) => {
  const options = parseOptions(call.args, 'sfnvTirt:', {
    symbolic: 's',
    force: 'f',
    'no-dereference': 'n',
    verbose: 'v',
  })
  const targetDirectory = options.get('t')
  const targets =
    targetDirectory === undefined && options.operands.length > 1
      ? options.operands.slice(0, -1)
      : options.operands
  const destination =
    targetDirectory ?? (options.operands.length > 1 ? (options.operands.at(-1) ?? '.') : '.')
  if (targets.length === 0) return call.usageError('missing file operand')
  const { files } = call.system
  const isDirectoryTarget =
    call.find(destination, !options.has('n'))?.kind === 'directory' && !options.has('T')
  let exitCode = 0
  for (const target of targets) {
    const name = isDirectoryTarget
      ? childPath(destination, baseName(target.replace(/\/+$/, '')))
      : destination
    const kind = options.has('s') ? 'symbolic link' : 'hard link'
    const errorPrefix = call.isBusybox ? name : `failed to create ${kind} '${name}'`
    exitCode =
      tryFileOperation(call, errorPrefix, () => {
        if (options.has('f') && call.find(name, false) !== undefined) files.remove(call.resolvePath(name))
        if (options.has('s')) files.link(call.resolvePath(name), target)
        else if (call.find(name, false) !== undefined) throw new FileError('File exists')
        else
          copy(
            call,
            call.resolvePath(target),
            call.resolvePath(name),
            { recursive: false, preservesTime: true, isVerbose: false },
            [target, name],
          )
        if (options.has('v')) call.out += `'${name}' -> '${target}'\n`
      }) || exitCode
  }
  return exitCode
}

export const mktemp: Program = (call) => {
  const options = parseOptions(
    call.args,
    'dqutp:',
    { directory: 'd', 'dry-run': 'u', tmpdir: 'p', suffix: 's' },
    's:',
  )
  const [template = 'tmp.XXXXXXXXXX'] = options.operands
  const placeholder = /X{3,}(?=[^X/]*$)/.exec(template)?.[0] ?? ''
  if (placeholder === '') return call.fail(`too few X's in template ${call.quote(template)}`)
  const randomPart = Array.from(placeholder, () => Math.floor(call.system.random() * 36).toString(36)).join(
    '',
  )
  const name = template.replace(placeholder, randomPart) + (options.get('s') ?? '')
  const usesTempDirectory = options.has('p') || options.has('t') || options.operands.length === 0
  const tempDirectory = options.get('p') || call.environment.get('TMPDIR') || '/tmp'
  const path = usesTempDirectory ? childPath(tempDirectory, name) : name
  const { files } = call.system
  return tryFileOperation(call, `failed to create file via template ${call.quote(template)}`, () => {
    if (options.has('d')) files.makeDirectory(call.resolvePath(path), 0o700)
    else if (!options.has('u')) files.write(call.resolvePath(path), '', { mode: 0o600 })
    call.out = `${path}\n`
  })
}
