// Programs that fill a disk or report its usage. A file of zeros stores only its length.

import { micros } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { DEV_NULL, FileError, getSizeOnDisk } from '../../files/files.ts'
import { isInfiniteDevice } from '../devices.ts'
import { parseOptions } from '../options.ts'
import type { Call, LongProgram, Program, Run } from '../program.ts'
import { tryFileOperation } from '../program.ts'
import { descriptorForPath } from '../streams.ts'
import { sleep } from '../system.ts'
import { FOREVER } from './dates/durations.ts'

const KiB = 1024
const MiB = 1024 * KiB
const GiB = 1024 * MiB
const WRITE_BYTES_PER_SECOND = 500_000_000
const NO_SPACE_MESSAGE = 'No space left on device'

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: KiB,
  K: KiB,
  M: MiB,
  G: GiB,
  T: 1024 * GiB,
  KB: 1e3,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  KiB,
  MiB,
  GiB,
}

/** Parses a size such as `100M`, `1GB` or `512` into bytes. Returns NaN if it is invalid. */
function parseSize(text: string): number {
  const [, amount = '', unit = ''] = /^(\d+)([a-zA-Z]*)$/.exec(text) ?? []
  return amount === '' || !Object.hasOwn(UNITS, unit) ? Number.NaN : Number(amount) * (UNITS[unit] ?? 1)
}

/** Returns the size in bytes that a file can reach before the disk is full. */
const getMaxFileSize = ({ system: { files, disk } }: Call, path: string): number =>
  (files.spaceAt(path) ?? disk).free + getSizeOnDisk(files.find(path))

/** Writes a file of `bytes` zeros. If that doesn't fit, fills the disk and throws `FileError`. */
export function writeZeros(call: Call, path: string, bytes: number): void {
  const maxSize = getMaxFileSize(call, path)
  call.system.files.allocate(path, Math.min(bytes, maxSize))
  if (bytes > maxSize) throw new FileError(NO_SPACE_MESSAGE)
}

const fallocate: Program = (call) => {
  const options = parseOptions(call.args, 'l:o:nxz', { length: 'l' })
  const bytes = parseSize(options.get('l') ?? '')
  const [name] = options.operands
  if (Number.isNaN(bytes)) return call.fail('no length argument specified')
  if (name === undefined) return call.fail('no filename specified')
  // Unlike a regular write, the allocation is all or nothing.
  if (bytes > getMaxFileSize(call, call.resolvePath(name)))
    return call.fail(`fallocate failed: ${NO_SPACE_MESSAGE}`)
  return tryFileOperation(call, `cannot open ${name}`, () => writeZeros(call, call.resolvePath(name), bytes))
}

const truncate: Program = (call) => {
  const options = parseOptions(call.args, 's:c', { size: 's' })
  const bytes = parseSize(options.get('s') ?? '')
  if (Number.isNaN(bytes)) return call.fail("you must specify either '--size' or '--reference'")
  const { files } = call.system
  let exitCode = 0
  for (const name of options.operands) {
    const entry = call.find(name)
    // An empty or missing file becomes a sparse file of the new size. A file with text can only be shortened.
    const text = entry?.kind === 'file' ? entry.text : ''
    exitCode =
      tryFileOperation(call, `cannot open '${name}' for writing`, () =>
        text === '' || bytes === 0
          ? files.allocate(call.resolvePath(name), bytes, true)
          : files.write(call.resolvePath(name), text.slice(0, bytes)),
      ) || exitCode
  }
  return exitCode
}

const formatDecimalSize = (bytes: number): string => {
  const [amount, unit] = bytes >= 1e9 ? [bytes / 1e9, 'GB'] : [bytes / 1e6, 'MB']
  return `${amount < 10 ? amount.toFixed(1) : Math.round(amount)} ${unit}`
}

/**
 * Implements commands such as `dd if=/dev/zero of=/data/big bs=1M count=500`. The duration follows from the
 * disk's write speed.
 */
const dd: LongProgram = function* (run: Run): Task<number> {
  const options = Object.fromEntries(
    run.args.map((arg) => [arg.split('=')[0] ?? '', arg.slice(arg.indexOf('=') + 1)]),
  )
  const { if: from, of: to } = options
  const blockSize = parseSize(options.bs ?? '512')
  const count = parseSize(options.count ?? '')
  let copiedBytes = 0
  const exitCode = yield* run.runQuick((call) => {
    if (Number.isNaN(blockSize)) return call.fail(`invalid number: '${options.bs}'`)
    if (from === undefined || !isInfiniteDevice(from)) {
      const text = from === undefined ? call.stdin : call.readFile(from)
      if (text === null) return 1
      const part = Number.isNaN(count) ? text : text.slice(0, blockSize * count)
      copiedBytes = part.length
      if (to !== undefined)
        return tryFileOperation(call, `failed to open '${to}'`, () => call.writeFile(to, part))
      call.out = part
      return 0
    }
    const requestedBytes = Number.isNaN(count) ? Number.POSITIVE_INFINITY : blockSize * count
    // Zeros written to standard output are discarded.
    if (to === undefined || call.resolvePath(to) === DEV_NULL || descriptorForPath(to) !== undefined) {
      copiedBytes = requestedBytes
      return 0
    }
    copiedBytes = Math.min(requestedBytes, getMaxFileSize(call, call.resolvePath(to)))
    return tryFileOperation(call, `error writing '${to}'`, () =>
      writeZeros(call, call.resolvePath(to), requestedBytes),
    )
  })
  if (copiedBytes === Number.POSITIVE_INFINITY) yield* sleep(FOREVER)
  const seconds = copiedBytes / WRITE_BYTES_PER_SECOND
  yield* sleep(micros(seconds * 1_000_000))
  yield* run.runQuick((call) => {
    const blocks = `${Math.floor(copiedBytes / blockSize)}+${copiedBytes % blockSize === 0 ? 0 : 1} records`
    const time = call.isBusybox ? `${seconds.toFixed(6)} seconds` : `${seconds.toPrecision(3)} s`
    call.err = `${blocks} in\n${blocks} out\n${copiedBytes} bytes (${formatDecimalSize(copiedBytes)}) copied, ${time}, ${formatDecimalSize(WRITE_BYTES_PER_SECOND)}/s\n`
    return 0
  })
  return exitCode
}

const formatHumanSize = (bytes: number): string =>
  bytes < GiB ? `${(bytes / MiB).toFixed(1)}M` : `${(bytes / GiB).toFixed(1)}G`

const df: Program = (call) => {
  const isHuman = call.args.some((arg) => /^-.*h/.test(arg))
  const { files, disk } = call.system
  const formatSize = (value: number): string =>
    isHuman ? formatHumanSize(value) : String(Math.floor(value / KiB))
  call.out = `Filesystem           ${isHuman ? '     Size      Used' : '1K-blocks      Used'} Available Use% Mounted on\n`
  const formatRow = (source: string, path: string): string => {
    const { bytes, free } = files.spaceAt(path) ?? disk
    const amounts = [bytes, bytes - free, free].map((value) => formatSize(value).padStart(9))
    const usedPercent = `${Math.ceil(((bytes - free) / bytes) * 100)}%`
    return `${source.padEnd(20)} ${amounts.join(' ')} ${usedPercent.padStart(4)} ${path}\n`
  }
  call.out += formatRow(disk.source ?? 'overlay', '/')
  for (const { source: device, path } of files.mounts)
    if (device !== 'cgroup') call.out += formatRow(device, path)
  return 0
}

export const DISK_PROGRAMS: Readonly<Record<string, Program>> = { fallocate, truncate, df }
export const LONG_DISK_PROGRAMS: Readonly<Record<string, LongProgram>> = { dd }
