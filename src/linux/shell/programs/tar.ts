// `tar`, without support for owners, devices or incremental archives.
import { bytesToText } from '../../encodings/byte-text.ts'
import { baseName, joinPath } from '../../files/files.ts'
import { parseOptions } from '../options.ts'
import { compileGlob } from '../pattern.ts'
import type { Call, Program } from '../program.ts'
import { tryFileOperation } from '../program.ts'
import { strftime } from './dates/strftime.ts'
import { formatMode } from './files/entries.ts'
import type { TarMember } from './tar-format.ts'
import {
  extractMember,
  finishArchive,
  isWithinPath,
  MEMBER_TYPES,
  packEntry,
  readMembers,
  stripArchiveTrailer,
} from './tar-format.ts'
import { gunzipText, gzipText } from './text/gzip.ts'

const LONG_OPTIONS = {
  create: 'c',
  append: 'r',
  extract: 'x',
  get: 'x',
  list: 't',
  file: 'f',
  directory: 'C',
  verbose: 'v',
  gzip: 'z',
  exclude: 'X',
  'auto-compress': 'a',
  'strip-components': 'S',
}

export const tar: Program = (call) => {
  // The first argument may be old-style options without a hyphen.
  const [first = '', ...others] = call.args
  const args = /^[a-zA-Z]/.test(first) ? [`-${first}`, ...others] : call.args
  const supportedArgs = args.filter(
    (arg) => !/^--(?:no-|same-|warning|absolute|overwrite|owner|group)/.test(arg),
  )
  const options = parseOptions(
    supportedArgs,
    'cxtrf:C:vzmpokhPOajJ',
    { ...LONG_OPTIONS, 'to-stdout': 'O' },
    'X:S:',
  )
  if (options.error !== '') return call.usageError(options.error, 64)
  const directory = call.resolvePath(options.get('C') ?? '.')
  if (!call.system.files.isDirectory(directory))
    return call.fail(`can't change directory to '${options.get('C')}': No such file or directory`)
  const excludePatterns = options.all('X').map((glob) => compileGlob(glob))
  const isExcluded = (name: string): boolean =>
    excludePatterns.some((pattern) => pattern.matchesFully(name) || pattern.matchesFully(baseName(name)))
  const settings = {
    directory,
    names: options.operands,
    isVerbose: options.has('v'),
    toStdout: options.has('O'),
    isExcluded,
    isCompressed: options.has('z') || (options.has('a') && /gz$/.test(options.get('f') ?? '')),
  }
  const file = options.get('f') ?? '-'
  if (options.has('c')) return createArchive(call, file, settings)
  if (options.has('r')) {
    const existingArchive = call.find(file) === undefined ? '' : (call.readFile(file) ?? '')
    return createArchive(call, file, settings, stripArchiveTrailer(existingArchive))
  }
  if (!options.has('x') && !options.has('t'))
    return call.fail('you must specify one of the c, t or x options')
  if (file !== '-' && call.find(file) === undefined && !call.isBusybox) {
    call.fail(`${file}: Cannot open: No such file or directory`)
    return call.fail('Error is not recoverable: exiting now', 2)
  }
  const text = call.readFile(file)
  if (text === null) return 1
  if (text === '') {
    if (call.isBusybox) return call.fail('short read')
    call.fail('This does not look like a tar archive')
    return call.fail('Exiting with failure status due to previous errors', 2)
  }
  const archive = gunzipText(text) ?? text
  const stripComponents = Number(options.get('S') ?? 0)
  return tryFileOperation(call, '', () => {
    for (const member of readMembers(archive)) {
      const isSelected =
        settings.names.length === 0 || settings.names.some((name) => isWithinPath(member.name, name))
      if (!isSelected || isExcluded(member.name.replace(/\/$/, ''))) continue
      if (options.has('t') && settings.isVerbose) call.out += formatLongListing(member)
      else if (options.has('t') || (settings.isVerbose && !settings.toStdout)) call.out += `${member.name}\n`
      if (settings.toStdout) call.out += bytesToText(member.content)
      else if (options.has('x')) {
        const name = member.name.split('/').slice(stripComponents).join('/')
        if (name !== '') extractMember(call.system.files, directory, { ...member, name })
      }
    }
  })
}

/** Formats a member as `tar tv` lists it. */
function formatLongListing({ name, type, mode, content, target, at }: TarMember): string {
  const entry = { mode, at, text: '', kind: type === MEMBER_TYPES.directory ? 'directory' : 'file' } as const
  const isSymlink = type === MEMBER_TYPES.symlink
  const permissions = isSymlink ? 'lrwxrwxrwx' : formatMode(entry)
  const size = String(content.length).padStart(9)
  return `${permissions} root/root ${size} ${strftime('%F %R', at)} ${name}${isSymlink ? ` -> ${target}` : ''}\n`
}

interface TarSettings {
  readonly directory: string
  readonly names: readonly string[]
  readonly isVerbose: boolean
  readonly toStdout: boolean
  readonly isCompressed: boolean
  /** Whether a name matches an `--exclude` pattern. */
  readonly isExcluded: (name: string) => boolean
}

function createArchive(
  call: Call,
  file: string,
  { directory, names, isVerbose, isCompressed, isExcluded }: TarSettings,
  existingArchive = '',
): number {
  const { files } = call.system
  if (names.length === 0) return call.fail('empty archive')
  const parts: string[] = [existingArchive]
  let exitCode = 0
  const printVerbose = (text: string): void => {
    if (file === '-') call.err += text
    else call.out += text
  }
  const add = (path: string, name: string): void => {
    if (isExcluded(name)) return
    const entry = files.find(path, false)
    if (entry === undefined) {
      exitCode = call.fail(`${name}: No such file or directory`)
      return
    }
    const memberName = name.replace(/^\/+/, '')
    const isDirectory = entry.kind === 'directory'
    const part = memberName === '' ? '' : packEntry(memberName, entry)
    if (part === null) exitCode = call.fail(`${name}: file name is too long (cannot be split); not dumped`)
    else parts.push(part)
    if (isVerbose) printVerbose(`${memberName}${isDirectory ? '/' : ''}\n`)
    if (isDirectory)
      for (const child of files.list(path)) add(joinPath(path, child), `${name.replace(/\/$/, '')}/${child}`)
  }
  if (names.some((name) => name.startsWith('/')))
    call.err += `${call.name}: removing leading '/' from member names\n`
  for (const name of names) add(joinPath(directory, name), name)
  const rawArchive = finishArchive(parts)
  const archive = isCompressed ? gzipText(rawArchive) : rawArchive
  if (file !== '-') return tryFileOperation(call, file, () => call.writeFile(file, archive)) || exitCode
  call.out = archive
  return exitCode
}
