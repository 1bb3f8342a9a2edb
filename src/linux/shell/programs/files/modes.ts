// `chmod` and `chown`.
import { readGroups, readUsers } from '../../../files/accounts.ts'
import type { FileEntry } from '../../../files/files.ts'
import { FileError, joinPath } from '../../../files/files.ts'
import { SETGID, SETUID, STICKY } from '../../../files/identity.ts'
import { parseOptions } from '../../options.ts'
import type { Call, Program } from '../../program.ts'
import { tryFileOperation } from '../../program.ts'

const SHIFTS: Readonly<Record<string, number>> = { u: 6, g: 3, o: 0 }
const SET_ID_BITS: Readonly<Record<string, number>> = { u: SETUID, g: SETGID }
/** The bits that a symbolic mode omits if it names no user class, as in `+w`. */
const UMASK = 0o022

/** Applies a mode such as `u+x,g=u`, `a-w` or `755`. Returns null if it is invalid. */
export function applyModeChange(mode: number, change: string, isDirectory = false): number | null {
  if (/^[0-7]{1,5}$/.test(change)) return Number.parseInt(change, 8)
  let result = mode
  for (const part of change.split(',')) {
    const [, who, rest] = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(part) ?? []
    if (who === undefined || rest === undefined) return null
    const userClasses = who === '' || who.includes('a') ? ['u', 'g', 'o'] : [...who]
    for (const [, operator = '', permissions = ''] of rest.matchAll(/([-+=])([ugo]|[rwxXst]*)/g)) {
      for (const userClass of userClasses)
        result = applyClause(result, userClass, operator, permissions, who === '', isDirectory)
      if (permissions.includes('t')) result = operator === '-' ? result & ~STICKY : result | STICKY
    }
  }
  return result
}

function applyClause(
  mode: number,
  who: string,
  operator: string,
  permissions: string,
  isMasked: boolean,
  isDirectory: boolean,
): number {
  const shift = SHIFTS[who] ?? 0
  const copiedBits = /^[ugo]$/.test(permissions) ? (mode >> (SHIFTS[permissions] ?? 0)) & 7 : undefined
  const isExecutable = isDirectory || (mode & 0o111) !== 0
  const explicitBits = [...permissions].reduce(
    (sum, letter) => sum | ({ r: 4, w: 2, x: 1, X: isExecutable ? 1 : 0 }[letter] ?? 0),
    0,
  )
  const bits = ((copiedBits ?? explicitBits) << shift) & (isMasked ? ~UMASK : ~0)
  const special = permissions.includes('s') ? (SET_ID_BITS[who] ?? 0) : 0
  if (operator === '-') return mode & ~(bits | special)
  const userClassMask = (7 << shift) | (SET_ID_BITS[who] ?? 0)
  const baseMode = operator === '=' ? mode & ~userClassMask : mode
  return baseMode | bits | special
}

/** Updates an entry and, if `recursive` is set, all of its descendants. */
function updateEntries(
  call: Call,
  path: string,
  recursive: boolean,
  change: (entry: FileEntry) => FileEntry,
): void {
  const { files } = call.system
  const entry = files.find(path)
  if (entry === undefined) throw new FileError('No such file or directory')
  files.replace(path, change(entry))
  if (recursive && entry.kind === 'directory')
    for (const name of files.list(path)) updateEntries(call, joinPath(path, name), true, change)
}

export const chmod: Program = (call) => {
  // An argument such as `-x` is a mode, not an option.
  const flags = call.args.filter((arg) => /^-[Rvfc]+$|^--/.test(arg))
  const [modeArg, ...names] = call.args.filter((arg) => !flags.includes(arg))
  const reference = flags.find((flag) => flag.startsWith('--reference='))?.slice('--reference='.length)
  const referenceEntry = reference === undefined ? undefined : call.find(reference)
  const change =
    referenceEntry !== undefined && 'mode' in referenceEntry
      ? referenceEntry.mode.toString(8)
      : (modeArg ?? '')
  const targets = referenceEntry === undefined ? names : [modeArg ?? '', ...names]
  if (modeArg === undefined) return call.usageError('missing operand')
  if (targets.length === 0) return call.usageError(`missing operand after ${call.quote(modeArg)}`)
  if (applyModeChange(0, change) === null) return call.usageError(`invalid mode: ${call.quote(change)}`)
  const recursive = flags.some((flag) => /^-\w*R|^--recursive/.test(flag))
  let exitCode = 0
  for (const name of targets)
    exitCode =
      tryFileOperation(call, call.isBusybox ? name : `cannot access '${name}'`, () =>
        updateEntries(call, call.resolvePath(name), recursive, (entry) =>
          'mode' in entry
            ? {
                ...entry,
                mode: applyModeChange(entry.mode, change, entry.kind === 'directory') ?? entry.mode,
              }
            : entry,
        ),
      ) || exitCode
  return exitCode
}

/**
 * Resolves a user or group name, or a numeric ID. Returns undefined if `spec` is empty, and NaN for an
 * unknown name.
 */
function resolveId(
  spec: string | undefined,
  idsByName: readonly (readonly [name: string, id: number])[],
): number | undefined {
  if (spec === undefined || spec === '') return undefined
  return new Map<string, number>([...idsByName, ['root', 0]]).get(spec) ?? Number(spec)
}

/** `chown USER[:GROUP] FILE...` and `chgrp GROUP FILE...`, with names or numbers. */
export const chown: Program = (call) => {
  const options = parseOptions(
    call.args,
    'RvfchLP',
    { recursive: 'R', reference: 'r', 'no-dereference': 'h' },
    'r:',
  )
  const [first = '', ...others] = options.operands
  const referenceEntry = options.has('r') ? call.find(options.get('r') ?? '') : undefined
  const ownerSpec =
    referenceEntry !== undefined && 'mode' in referenceEntry
      ? `${referenceEntry.uid ?? 0}:${referenceEntry.gid ?? 0}`
      : first
  const names = referenceEntry === undefined ? others : options.operands
  if (names.length === 0) return call.fail('missing operand')
  const { files, user: self } = call.system
  const [user = '', group] = call.name === 'chgrp' ? ['', ownerSpec] : ownerSpec.split(/:|\.(?=[\w-]*$)/)
  // An image may have neither /etc/passwd nor /etc/group.
  const currentUserEntry = [self.name ?? '', self.uid] as const
  const users = readUsers(files)
  const uid = resolveId(user, [currentUserEntry, ...users.map(({ name, uid: id }) => [name, id] as const)])
  // A trailing colon, as in `ann:`, also sets the group to the user's primary group.
  const gid =
    group === ''
      ? users.find(({ name }) => name === user)?.gid
      : resolveId(group, [
          currentUserEntry,
          ...readGroups(files).map(({ name, gid: id }) => [name, id] as const),
        ])
  if (Number.isNaN(uid)) return call.fail(`invalid user: ${call.quote(ownerSpec)}`)
  if (Number.isNaN(gid)) return call.fail(`invalid group: ${call.quote(ownerSpec)}`)
  const change = (entry: FileEntry): FileEntry =>
    'mode' in entry
      ? { ...entry, ...(uid === undefined ? {} : { uid }), ...(gid === undefined ? {} : { gid }) }
      : entry
  return Math.max(
    ...names.map((name) =>
      tryFileOperation(call, name, () =>
        updateEntries(call, call.resolvePath(name), options.has('R'), change),
      ),
    ),
  )
}
