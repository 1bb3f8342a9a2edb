// Encodes and decodes ustar archives, which are held in strings. The output is compatible with real programs
// such as `kubectl cp`.

import type { Micros } from '../../../simulator/micros.ts'
import { micros } from '../../../simulator/micros.ts'
import { bytesToText, textToBytes } from '../../encodings/byte-text.ts'
import { VIRTUAL_EPOCH_SECONDS } from '../../encodings/time.ts'
import type { FileEntry, Files } from '../../files/files.ts'
import { FileError, joinPath, mkdirAll, parentOf } from '../../files/files.ts'

const BLOCK_SIZE = 512
/** An archive ends with two zero blocks and is padded to a multiple of this size. */
const RECORD_SIZE = 20 * BLOCK_SIZE
const NAME_LENGTH = 100
const PREFIX_LENGTH = 155
/** The position of the checksum in the header, in bytes. */
const CHECKSUM_FIELD = { offset: 148, length: 8 } as const

const FIELD_OFFSETS = { mode: 100, size: 124, mtime: 136, type: 156, target: 157, prefix: 345 } as const

export const MEMBER_TYPES = { file: '0', hardLink: '1', symlink: '2', directory: '5' } as const

export interface TarMember {
  readonly name: string
  /** The type flag, usually one of `MEMBER_TYPES`. */
  readonly type: string
  readonly mode: number
  readonly target: string
  /** The modification time. */
  readonly at: Micros
  readonly content: Uint8Array
}

const byteLength = (text: string): number => textToBytes(text).length
const padField = (text: string, length: number): string => text + '\0'.repeat(length - byteLength(text))
const formatOctalField = (value: number, length: number): string =>
  `${value.toString(8).padStart(length - 1, '0')}\0`
const padToMultiple = (text: string, length: number): string =>
  text + '\0'.repeat((length - (byteLength(text) % length)) % length)

/** Splits a long name at a slash to fit the prefix and name fields. Returns null if that is impossible. */
function splitName(name: string): readonly [prefix: string, name: string] | null {
  if (byteLength(name) <= NAME_LENGTH) return ['', name]
  for (
    let slashIndex = name.indexOf('/', 1);
    slashIndex > 0;
    slashIndex = name.indexOf('/', slashIndex + 1)
  ) {
    const parts = [name.slice(0, slashIndex), name.slice(slashIndex + 1)] as const
    if (byteLength(parts[0]) <= PREFIX_LENGTH && byteLength(parts[1]) <= NAME_LENGTH && parts[1] !== '')
      return parts
  }
  return null
}

/** Encodes a member's header and content. Returns null if the name is too long for the format. */
function encodeMember(name: string, entry: FileEntry): string | null {
  const names = splitName(name)
  if (names === null) return null
  const content = entry.kind === 'file' ? entry.text || '\0'.repeat(entry.bytes ?? 0) : ''
  let type: string = MEMBER_TYPES.file
  if (entry.kind === 'directory') type = MEMBER_TYPES.directory
  else if (entry.kind === 'link') type = MEMBER_TYPES.symlink
  const mtime = 'at' in entry ? entry.at : 0
  // The fields are the name, mode, UID, GID, size and modification time.
  const beforeChecksum = [
    padField(names[1], NAME_LENGTH),
    formatOctalField('mode' in entry ? entry.mode : 0o777, 8),
    formatOctalField(0, 8),
    formatOctalField(0, 8),
    formatOctalField(byteLength(content), 12),
    formatOctalField(VIRTUAL_EPOCH_SECONDS + Math.floor(mtime / 1_000_000), 12),
  ].join('')
  const target = entry.kind === 'link' ? entry.target : ''
  // The fields are the type, link target, magic, version, user, group, two device numbers and name prefix.
  const afterChecksum = [
    type + padField(target, NAME_LENGTH),
    'ustar\0',
    '00',
    padField('root', 32),
    padField('root', 32),
    formatOctalField(0, 8),
    formatOctalField(0, 8),
    padField(names[0], PREFIX_LENGTH),
  ].join('')
  const checksum = textToBytes(beforeChecksum + ' '.repeat(CHECKSUM_FIELD.length) + afterChecksum).reduce(
    (total, byte) => total + byte,
    0,
  )
  return (
    padToMultiple(
      `${beforeChecksum}${formatOctalField(checksum, CHECKSUM_FIELD.length - 1)} ${afterChecksum}`,
      BLOCK_SIZE,
    ) + padToMultiple(content, BLOCK_SIZE)
  )
}

/** Throws `FileError` if the text is not an archive. */
export function* readMembers(text: string): Generator<TarMember, void> {
  const archive = textToBytes(text)
  const readField = (from: number, length: number): string =>
    bytesToText(archive.subarray(from, from + length)).split('\0')[0] ?? ''
  let longName = ''
  for (let offset = 0; offset < archive.length && archive[offset] !== 0; ) {
    const size = Number.parseInt(readField(offset + FIELD_OFFSETS.size, 12), 8) || 0
    const checksum = Number.parseInt(readField(offset + CHECKSUM_FIELD.offset, CHECKSUM_FIELD.length), 8)
    const from = offset + BLOCK_SIZE
    if (from > archive.length) throw new FileError('short read')
    if (checksum !== computeChecksum(archive.subarray(offset, from))) throw new FileError('invalid tar magic')
    if (size < 0) throw new FileError('invalid tar header')
    const content = archive.subarray(from, from + size)
    if (content.length < size) throw new FileError('short read')
    const type = readField(offset + FIELD_OFFSETS.type, 1) || MEMBER_TYPES.file
    const prefix = readField(offset + FIELD_OFFSETS.prefix, PREFIX_LENGTH)
    const name = longName || (prefix === '' ? '' : `${prefix}/`) + readField(offset, NAME_LENGTH)
    longName = ''
    // A name that doesn't fit in the header is stored in the preceding entry, as a GNU long name (`L`) or a
    // pax header (`x`).
    if (type === 'L') longName = bytesToText(content).split('\0', 1)[0] ?? ''
    else if (type === 'x') longName = /^\d+ path=(.*)$/m.exec(bytesToText(content))?.[1] ?? ''
    else if (type !== 'g')
      yield {
        name,
        type,
        content,
        mode: Number.parseInt(readField(offset + FIELD_OFFSETS.mode, 8), 8) & 0o777,
        target: readField(offset + FIELD_OFFSETS.target, NAME_LENGTH),
        at: micros(
          ((Number.parseInt(readField(offset + FIELD_OFFSETS.mtime, 12), 8) || 0) - VIRTUAL_EPOCH_SECONDS) *
            1_000_000,
        ),
      }
    offset = from + Math.ceil(size / BLOCK_SIZE) * BLOCK_SIZE
  }
}

/** Sums the header's bytes, counting the checksum field as spaces (32). */
const computeChecksum = (header: Uint8Array): number =>
  header.reduce(
    (total, byte, i) =>
      total + (i >= CHECKSUM_FIELD.offset && i < CHECKSUM_FIELD.offset + CHECKSUM_FIELD.length ? 32 : byte),
    0,
  )

/** Encodes one entry, without a directory's children. Returns null if the name is too long for the format. */
export const packEntry = (name: string, entry: FileEntry): string | null =>
  encodeMember(entry.kind === 'directory' ? `${name.replace(/\/$/, '')}/` : name, entry)

/** Joins packed entries and appends the end-of-archive marker and padding. */
export const finishArchive = (parts: readonly string[]): string =>
  padToMultiple(`${parts.join('')}${'\0'.repeat(2 * BLOCK_SIZE)}`, RECORD_SIZE)

/** Removes the end-of-archive marker so that more entries can be appended. */
export const stripArchiveTrailer = (archive: string): string =>
  padToMultiple(archive.replace(/\0+$/, ''), BLOCK_SIZE)

export const isWithinPath = (name: string, parent: string): boolean =>
  `${name.replace(/\/$/, '')}/`.startsWith(`${parent.replace(/\/$/, '')}/`)

/** Extracts a member into a directory. Throws `FileError` on error. */
export function extractMember(
  files: Files,
  directory: string,
  { name, type, mode, target, content }: TarMember,
): void {
  const path = joinPath(directory, name.replace(/^\/+/, ''))
  // Prevent path traversal outside the target directory.
  if (!isWithinPath(path, directory === '/' ? '' : directory))
    throw new FileError(`name with '..' skipped: ${name}`)
  if (type === MEMBER_TYPES.directory) return mkdirAll(files, path)
  mkdirAll(files, parentOf(path))
  if (files.find(path, false)?.kind === 'directory') throw new FileError('Is a directory')
  if (files.find(path, false) !== undefined) files.remove(path)
  if (type === MEMBER_TYPES.symlink) files.link(path, target)
  else if (type === MEMBER_TYPES.hardLink)
    files.write(path, files.read(joinPath(directory, target)), { mode })
  else files.write(path, bytesToText(content), { mode })
}
