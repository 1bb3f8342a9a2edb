// Files as a program in Python sees them, and its standard input and output.
import type { Task } from '../../kernel/task.ts'
import { joinPath } from '../../linux/files/files.ts'
import { readAt, writeAt } from '../../linux/shell/file-steps.ts'
import { attemptAt } from '../../linux/shell/program.ts'
import type { Input, Output } from '../../linux/shell/streams.ts'
import { TextInput } from '../../linux/shell/streams.ts'
import { iteratorOver } from './calls.ts'
import type { Machine } from './machine.ts'
import { fromBytes, toBytes } from './methods.ts'
import type { Raised, Value } from './values.ts'
import {
  Bytes,
  Class,
  Instance,
  List,
  Native,
  native,
  raised,
  toIndex,
  typeName,
  typeNamed,
} from './values.ts'

/** The errors of the system, by their texts. */
const ERRORS: Readonly<Record<string, readonly [number: bigint, name: string]>> = {
  'No such file or directory': [2n, 'FileNotFoundError'],
  'Permission denied': [13n, 'PermissionError'],
  'File exists': [17n, 'FileExistsError'],
  'Not a directory': [20n, 'OSError'],
  'Is a directory': [21n, 'IsADirectoryError'],
  'Read-only file system': [30n, 'OSError'],
  'Directory not empty': [39n, 'OSError'],
}

export function systemError(problem: string, path: string): Raised {
  const [number, name] = ERRORS[problem] ?? [5n, 'OSError']
  const error = raised(name, `[Errno ${number}] ${problem}: '${path}'`)
  error.value.members.set('errno', number).set('strerror', problem).set('filename', path)
  return error
}

/** A member that is a function, and may wait. */
const waiting = (name: string, body: (args: readonly Value[]) => Task<Value>): readonly [string, Value] => [
  name,
  new Native(name, body),
]

const NO_END = 4_000_000

function reading(input: Input, isBinary: boolean): readonly (readonly [string, Value])[] {
  const given = (text: string): Value => (isBinary ? toBytes(text) : text)
  const lines = function* (): Task<readonly Value[]> {
    const all: Value[] = []
    for (let line = yield* input.line(); line !== null; line = yield* input.line()) all.push(given(line))
    return all
  }
  return [
    waiting('read', function* ([size = null]) {
      const isAll = size === null || toIndex(size) < 0
      return given(
        isAll ? yield* input.rest() : ((yield* input.upTo('\0', Math.min(NO_END, toIndex(size)))) ?? ''),
      )
    }),
    waiting('readline', function* () {
      return given((yield* input.line()) ?? '')
    }),
    waiting('readlines', function* () {
      return new List(yield* lines())
    }),
    waiting('__iter__', function* () {
      return iteratorOver(yield* lines())
    }),
  ]
}

function writing(output: Output, isBinary: boolean): readonly (readonly [string, Value])[] {
  const textOf = (value: Value | undefined): string => {
    if (isBinary && value instanceof Bytes) return fromBytes(value)
    if (typeof value === 'string' && !isBinary) return value
    throw raised(
      'TypeError',
      isBinary
        ? `a bytes-like object is required, not '${typeName(value ?? null)}'`
        : `write() argument must be str, not ${typeName(value ?? null)}`,
    )
  }
  return [
    waiting('write', function* ([value]) {
      const text = textOf(value)
      yield* output.write(text)
      return BigInt(text.length)
    }),
    waiting('writelines', function* ([all = null]) {
      if (all instanceof List) for (const line of all.items) yield* output.write(textOf(line))
      return null
    }),
  ]
}

const FILE = new Class('TextIOWrapper', [typeNamed('object')])

function stream(name: string, members: readonly (readonly [string, Value])[], isTerminal = false): Instance {
  const made = new Instance(FILE, [['name', name], ['closed', false], ['encoding', 'utf-8'], ...members])
  const nothing = (key: string): readonly [string, Value] => [key, native(key, () => null)]
  for (const [key, value] of [
    ...[nothing('flush'), nothing('__exit__'), nothing('fileno'), nothing('reconfigure')],
    [
      'close',
      native('close', () => {
        made.members.set('closed', true)
        return null
      }),
    ],
    ['isatty', native('isatty', () => isTerminal)],
    ['__enter__', native('__enter__', () => made)],
  ] as readonly (readonly [string, Value])[])
    made.members.set(key, value)
  return made
}

export function* openFile({ run }: Machine, written: string, mode: string): Task<Value> {
  const path = joinPath(run.directory, written)
  const isBinary = mode.includes('b')
  const isWritten = /[wax+]/.test(mode)
  if (!/^[rwaxbt+]+$/.test(mode)) throw raised('ValueError', `invalid mode: '${mode}'`)
  const found = yield* readAt(path)
  if (mode.includes('x') && 'text' in found) throw systemError('File exists', written)
  if (/[wx]/.test(mode) || (mode.includes('a') && 'problem' in found)) {
    const problem = yield* attemptAt(path, '')
    if (problem !== '') throw systemError(problem, written)
  } else if ('problem' in found) throw systemError(found.problem, written)
  const output: Output = {
    *write(text) {
      const problem = yield* writeAt(path, text, true)
      if (problem !== '') throw systemError(problem, written)
    },
  }
  const before = 'text' in found && !/[wxa]/.test(mode) ? found.text : ''
  return stream(written, [
    ...(isWritten && !/[r+]/.test(mode) ? [] : reading(new TextInput(before), isBinary)),
    ...(isWritten ? writing(output, isBinary) : []),
  ])
}

/** `sys.stdin`, `sys.stdout` and `sys.stderr`. Each has its bytes in `buffer`. */
export function standardStreams({ run }: Machine): Readonly<Record<'stdin' | 'stdout' | 'stderr', Instance>> {
  const { stdin, stdout, stderr } = run.streams
  const both = (
    name: string,
    members: (isBinary: boolean) => readonly (readonly [string, Value])[],
  ): Instance => stream(name, [...members(false), ['buffer', stream(name, members(true))]])
  return {
    stdin: both('<stdin>', (isBinary) => reading(stdin, isBinary)),
    stdout: both('<stdout>', (isBinary) => writing(stdout, isBinary)),
    stderr: both('<stderr>', (isBinary) => writing(stderr, isBinary)),
  }
}
