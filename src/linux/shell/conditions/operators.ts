// The file, string and integer operators of `test`, `[ ]` and `[[ ]]`.
import type { FileEntry } from '../../files/files.ts'
import { joinPath } from '../../files/files.ts'
import type { Owner } from '../../files/identity.ts'
import { EXECUTE, READ, SETGID, SETUID, STICKY, WRITE } from '../../files/identity.ts'
import { ShellError } from '../control-flow.ts'
import type { FileType } from '../devices.ts'
import { getFileType } from '../devices.ts'
import type { System } from '../system.ts'

export const UNARY_OPERATORS: ReadonlySet<string> = new Set(
  [...'abcdefghknoprstuvwxzGLNORS'].map((letter) => `-${letter}`),
)
const FILE_TYPE_TESTS: Readonly<Record<string, FileType>> = {
  '-f': 'file',
  '-d': 'directory',
  '-S': 'socket',
  '-c': 'character device',
  '-b': 'block device',
}

/** The result of a test with one operand, such as `-f file`. */
export function evaluateUnary(
  operator: string,
  operand: string,
  directory: string,
  { files, user }: System,
): boolean {
  if (operator === '-z') return operand === ''
  if (operator === '-n') return operand !== ''
  if (operator === '-t' || operand === '') return false
  const followsLinks = operator !== '-L' && operator !== '-h'
  const entry = files.find(joinPath(directory, operand), followsLinks)
  // A `gone` entry marks a deleted file.
  if (entry === undefined || entry.kind === 'gone') return false
  if (Object.hasOwn(FILE_TYPE_TESTS, operator))
    return getFileType(files.realPath(joinPath(directory, operand)), entry) === FILE_TYPE_TESTS[operator]
  const hasPermission = (permission: number): boolean =>
    entry.kind === 'link' || files.hasPermission(entry, permission)
  const { mode = 0o777, uid = 0, gid = 0 }: Owner & { readonly mode?: number } = 'mode' in entry ? entry : {}
  switch (operator) {
    case '-s':
      return entry.kind !== 'file' || entry.text !== '' || (entry.bytes ?? 0) > 0
    case '-r':
      return hasPermission(READ)
    case '-w':
      return hasPermission(WRITE)
    case '-x':
      // Even root needs at least one execute bit to be set.
      return entry.kind !== 'file' || ((mode & 0o111) !== 0 && hasPermission(EXECUTE))
    case '-L':
    case '-h':
      return entry.kind === 'link'
    case '-u':
      return (mode & SETUID) !== 0
    case '-g':
      return (mode & SETGID) !== 0
    case '-k':
      return (mode & STICKY) !== 0
    case '-O':
      return uid === user.uid
    case '-G':
      return user.groups.includes(gid)
    case '-p':
      return false
    default:
      return true
  }
}

const STRING_COMPARISONS: Readonly<Record<string, (left: string, right: string) => boolean>> = {
  '=': (left, right) => left === right,
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '<': (left, right) => left < right,
  '>': (left, right) => left > right,
}

export const NUMERIC_COMPARISONS: Readonly<Record<string, (left: bigint, right: bigint) => boolean>> = {
  '-eq': (left, right) => left === right,
  '-ne': (left, right) => left !== right,
  '-lt': (left, right) => left < right,
  '-le': (left, right) => left <= right,
  '-gt': (left, right) => left > right,
  '-ge': (left, right) => left >= right,
}

const mtimeOf = (entry: FileEntry | undefined): number =>
  entry !== undefined && 'at' in entry ? entry.at : -Infinity

const FILE_COMPARISONS: Readonly<
  Record<string, (left: FileEntry | undefined, right: FileEntry | undefined) => boolean>
> = {
  '-nt': (left, right) => mtimeOf(left) > mtimeOf(right),
  '-ot': (left, right) => mtimeOf(left) < mtimeOf(right),
  '-ef': (left, right) => left !== undefined && left === right,
}

/**
 * Evaluates a binary test. Returns null for an unknown operator.
 * @throws {ShellError} If an operand of a numeric comparison isn't an integer.
 */
export function evaluateBinary(
  left: string,
  operator: string,
  right: string,
  directory: string,
  { files }: System,
): boolean | null {
  const findOperator = <T>(table: Readonly<Record<string, T>>): T | undefined =>
    Object.hasOwn(table, operator) ? table[operator] : undefined
  const compareStrings = findOperator(STRING_COMPARISONS)
  if (compareStrings !== undefined) return compareStrings(left, right)
  const compareNumbers = findOperator(NUMERIC_COMPARISONS)
  if (compareNumbers !== undefined) return compareNumbers(parseInteger(left), parseInteger(right))
  const [a, b] = [left, right].map((path) => files.find(joinPath(directory, path)))
  return findOperator(FILE_COMPARISONS)?.(a, b) ?? null
}

function parseInteger(text: string): bigint {
  if (/^\s*[-+]?\d+\s*$/.test(text)) return BigInt(text.trim().replace(/^\+/, ''))
  throw new ShellError(`${text}: bad number`)
}
