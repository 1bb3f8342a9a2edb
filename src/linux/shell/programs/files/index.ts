// The table of file and directory programs. The small ones, such as `readlink`, `cmp` and `basename`, are
// implemented here.
import { baseName, parentOf } from '../../../files/files.ts'
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { diff } from '../diff/index.ts'
import { cp, install, ln, mkdir, mktemp, mv, rm, rmdir, touch } from './file-operations.ts'
import { du, ls, stat } from './ls.ts'
import { chmod, chown } from './modes.ts'
import { tree } from './tree.ts'

const readlinkOrRealpath: Program = (call) => {
  const options = parseOptions(call.args, 'femnqsPLz', { canonicalize: 'f', 'relative-to': 'r' }, 'r:')
  const canonicalizes = call.name === 'realpath' || options.has('f') || options.has('e') || options.has('m')
  const { files } = call.system
  let exitCode = 0
  for (const name of options.operands) {
    const entry = call.find(name, false)
    if (!canonicalizes) {
      if (entry?.kind === 'link') call.out += `${entry.target}${options.has('n') ? '' : '\n'}`
      else exitCode = 1
      continue
    }
    const path = files.realPath(call.resolvePath(name))
    const isResolvable =
      options.has('m') ||
      (options.has('e') ? files.find(path) !== undefined : files.isDirectory(parentOf(path)))
    if (!isResolvable) {
      exitCode = call.name === 'realpath' ? call.fail(`${name}: No such file or directory`) : 1
      continue
    }
    const from = options.get('r')
    call.out += `${from === undefined ? path : relativePath(call.resolvePath(from), path)}\n`
  }
  return exitCode
}

function relativePath(from: string, to: string): string {
  const fromParts = from.split('/').filter((part) => part !== '')
  const toParts = to.split('/').filter((part) => part !== '')
  let commonLength = 0
  while (commonLength < fromParts.length && fromParts[commonLength] === toParts[commonLength]) commonLength++
  const parentSteps = fromParts.slice(commonLength).map(() => '..')
  return [...parentSteps, ...toParts.slice(commonLength)].join('/') || '.'
}

const cmp: Program = (call) => {
  const options = parseOptions(call.args, 'sl', { silent: 's', quiet: 's' })
  const [first = '', second = '-'] = options.operands
  const [a, b] = [call.readFile(first), call.readFile(second)]
  if (a === null || b === null) return 2
  if (a === b) return 0
  if (options.has('s')) return 1
  let offset = 0
  while (offset < a.length && offset < b.length && a[offset] === b[offset]) offset++
  const line = a.slice(0, offset).split('\n').length
  if (offset === a.length || offset === b.length) {
    const shorterFile = offset === a.length ? first : second
    const lineText = a[offset - 1] === '\n' ? `line ${line - 1}` : `in line ${line}`
    call.err += `cmp: EOF on ${shorterFile} after byte ${offset}, ${lineText}\n`
    return 1
  }
  call.out = `${first} ${second} differ: ${call.isBusybox ? 'char' : 'byte'} ${offset + 1}, line ${line}\n`
  return 1
}

export const FILE_PROGRAMS: Readonly<Record<string, Program>> = {
  cp,
  mv,
  install,
  rm,
  mkdir,
  rmdir,
  touch,
  ln,
  mktemp,
  chmod,
  chown,
  chgrp: chown,
  ls,
  stat,
  du,
  readlink: readlinkOrRealpath,
  realpath: readlinkOrRealpath,
  diff,
  colordiff: diff,
  cmp,
  tree,
  basename(call) {
    const options = parseOptions(call.args, 'as:z', { multiple: 'a', suffix: 's' })
    const isMultiple = options.has('a') || options.has('s')
    if (options.operands.length === 0) return call.usageError('missing operand')
    const suffix = options.get('s') ?? (isMultiple ? '' : (options.operands[1] ?? ''))
    for (const path of isMultiple ? options.operands : options.operands.slice(0, 1)) {
      const name = baseName(path.replace(/(?<=.)\/+$/, '')) || (path === '' ? '' : '/')
      const stripsSuffix = suffix !== '' && name !== suffix && name.endsWith(suffix)
      call.out += `${stripsSuffix ? name.slice(0, -suffix.length) : name}\n`
    }
    return 0
  },
  dirname(call) {
    const { operands } = parseOptions(call.args, 'z')
    if (operands.length === 0) return call.usageError('missing operand')
    for (const path of operands) {
      const trimmed = path.replace(/(?<=.)\/+$/, '')
      const slashIndex = trimmed.lastIndexOf('/')
      call.out += `${slashIndex < 0 ? '.' : trimmed.slice(0, slashIndex).replace(/\/+$/, '') || '/'}\n`
    }
    return 0
  },
}
