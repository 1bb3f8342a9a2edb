// The file metadata that programs print, such as size, permissions and owner.
import { textToBytes } from '../../../encodings/byte-text.ts'
import { lookUpGroupName, lookUpUserName } from '../../../files/accounts.ts'
import type { FileEntry } from '../../../files/files.ts'
import { SETGID, SETUID, STICKY } from '../../../files/identity.ts'
import type { Call } from '../../program.ts'
import { ELF_MAGIC } from '../../program.ts'

/** Keeps a floating-point error from changing the result of rounding. */
const EPSILON = 1e-9

/** The size reported for every executable binary, whose contents are only a placeholder. */
const MACHINE_CODE_BYTES = 1_131_168
const DIRECTORY_BYTES = 4_096
const BLOCK_SIZE = 4_096

export function sizeOf(entry: FileEntry): number {
  if (entry.kind === 'file')
    return entry.text === ELF_MAGIC ? MACHINE_CODE_BYTES : (entry.bytes ?? textToBytes(entry.text).length)
  return entry.kind === 'link' ? entry.target.length : DIRECTORY_BYTES
}

/** The disk space used, in bytes, rounded up to full blocks. Directories and symlinks count as zero. */
export const diskUsageOf = (entry: FileEntry): number =>
  entry.kind === 'file' ? Math.ceil(sizeOf(entry) / BLOCK_SIZE) * BLOCK_SIZE : 0

export const mtimeOf = (entry: FileEntry): number => ('at' in entry ? entry.at : 0)
export const modeOf = (entry: FileEntry): number => ('mode' in entry ? entry.mode : 0o777)

const PERMISSION_STRINGS = ['---', '--x', '-w-', '-wx', 'r--', 'r-x', 'rw-', 'rwx']

/** Formats a mode as `drwxr-xr-x`, with `s` and `t` for the setuid, setgid and sticky bits. */
export function formatMode(entry: FileEntry): string {
  const mode = modeOf(entry)
  const kind = entry.kind === 'directory' ? 'd' : entry.kind === 'link' ? 'l' : '-'
  const formatTriplet = (shift: number, special: number, letter: string): string => {
    const permissions = PERMISSION_STRINGS[(mode >> shift) & 7] ?? ''
    if ((mode & special) === 0) return permissions
    return permissions.slice(0, 2) + (permissions.endsWith('x') ? letter : letter.toUpperCase())
  }
  return kind + formatTriplet(6, SETUID, 's') + formatTriplet(3, SETGID, 's') + formatTriplet(0, STICKY, 't')
}

export const idsOf = (entry: FileEntry): readonly [uid: number, gid: number] =>
  'mode' in entry ? [entry.uid ?? 0, entry.gid ?? 0] : [0, 0]

export const ownerOf = ({ system }: Call, entry: FileEntry): readonly [user: string, group: string] => {
  const [uid, gid] = idsOf(entry)
  return [lookUpUserName(system.files, uid, system.user), lookUpGroupName(system.files, gid, system.user)]
}

/** Formats a size as `1.5K`, rounding up as the GNU tools do. */
export function formatHumanSize(bytes: number, base = 1024): string {
  let amount = bytes
  let unit = 0
  for (; amount >= base && unit < 5; unit++) amount /= base
  if (unit === 0) return String(bytes)
  const rounded =
    amount < 10 ? (Math.ceil(amount * 10 - EPSILON) / 10).toFixed(1) : String(Math.ceil(amount - EPSILON))
  return `${rounded}${' KMGTP'.charAt(unit)}`
}

/** A synthetic inode number, derived from a hash of the path. */
export function inodeOf(path: string): number {
  let hash = 7
  for (const character of path) hash = (hash * 31 + (character.codePointAt(0) ?? 0)) % 9_999_991
  return hash + 1_000
}
