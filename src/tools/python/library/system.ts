// The modules about the computer: `os`, `os.path`, `shutil`, `glob`, `socket`, `platform`, `time`, `sys`.

import { micros } from '../../../kernel/micros.ts'
import type { Task } from '../../../kernel/task.ts'
import { VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import type { FileEntry, Files } from '../../../linux/files/files.ts'
import { joinPath, makePath, tryFiles } from '../../../linux/files/files.ts'
import { GlobReader } from '../../../linux/shell/patterns/glob.ts'
import { patternOf } from '../../../linux/shell/patterns/search.ts'
import { strftime } from '../../../linux/shell/programs/dates/strftime.ts'
import { sleep, step } from '../../../linux/shell/system.ts'
import type { Machine } from '../machine.ts'
import { standardStreams, systemError } from '../streams.ts'
import { str } from '../text.ts'
import type { Value } from '../values.ts'
import {
  Dict,
  exception,
  exceptionClass,
  isNumber,
  isTrue,
  List,
  Module,
  Native,
  native,
  Raised,
  raised,
  Tuple,
} from '../values.ts'

export const VERSION = '3.12.3'

const files = <R>(run: (files: Files) => R): Task<R> => step((system) => run(system.files))

/** A function that looks at the files of the computer. */
const asking = (
  { run }: Machine,
  name: string,
  ask: (files: Files, path: string, written: string) => Value,
): Native =>
  new Native(name, function* ([path = '.']) {
    const written = str(path)
    return yield* files((all) => ask(all, joinPath(run.directory, written), written))
  })

/** A function that changes them. */
const changing = (
  { run }: Machine,
  name: string,
  change: (files: Files, path: string, args: readonly Value[]) => void,
): Native =>
  new Native(name, function* ([path = '.', ...args]) {
    const written = str(path)
    const problem = yield* files((all) => tryFiles(() => change(all, joinPath(run.directory, written), args)))
    if (problem !== '') throw systemError(problem, written)
    return null
  })

const kindAt = (all: Files, path: string): FileEntry['kind'] | undefined => all.find(path)?.kind

const splitEnd = (path: string): readonly [string, string] => {
  const [, base = '', end = ''] = /^([\s\S]*?[^/])(\.[^./]*)$/.exec(path) ?? [path, path, '']
  return [base, end]
}

function joined(parts: readonly Value[]): string {
  return parts
    .map(str)
    .reduce(
      (all, part) => (part.startsWith('/') || all === '' ? part : `${all.replace(/\/$/, '')}/${part}`),
      '',
    )
}

export const osPath = (machine: Machine): Module =>
  new Module('posixpath', {
    ...{ sep: '/' },
    exists: asking(machine, 'exists', (all, path) => kindAt(all, path) !== undefined),
    lexists: asking(machine, 'lexists', (all, path) => all.find(path, false) !== undefined),
    isfile: asking(machine, 'isfile', (all, path) => kindAt(all, path) === 'file'),
    isdir: asking(machine, 'isdir', (all, path) => all.isDirectory(path)),
    islink: asking(machine, 'islink', (all, path) => all.find(path, false)?.kind === 'link'),
    realpath: asking(machine, 'realpath', (all, path) => all.realPath(path)),
    abspath: asking(machine, 'abspath', (_all, path) => path),
    getsize: asking(machine, 'getsize', (all, path, written) => {
      const entry = all.find(path)
      if (entry === undefined) throw systemError('No such file or directory', written)
      return entry.kind === 'file' ? BigInt(entry.bytes ?? entry.text.length) : 4096n
    }),
    join: native('join', joined),
    basename: native('basename', ([path = '']) => str(path).slice(str(path).lastIndexOf('/') + 1)),
    dirname: native('dirname', ([path = '']) => str(path).replace(/\/?[^/]*$/, '')),
    split: native(
      'split',
      ([path = '']) => new Tuple([str(path).replace(/\/?[^/]*$/, ''), str(path).replace(/^.*\//, '')]),
    ),
    splitext: native('splitext', ([path = '']) => new Tuple(splitEnd(str(path)))),
    isabs: native('isabs', ([path = '']) => str(path).startsWith('/')),
    normpath: native('normpath', ([path = '']) =>
      str(path).startsWith('/') ? joinPath('/', str(path)) : joinPath('/', str(path)).slice(1) || '.',
    ),
    expanduser: native('expanduser', ([path = '']) =>
      str(path).replace(/^~(?=\/|$)/, machine.run.environment.get('HOME') ?? '/root'),
    ),
  })

const listing = (all: Files, path: string, written: string): Value => {
  if (!all.isDirectory(path))
    throw systemError(all.find(path) === undefined ? 'No such file or directory' : 'Not a directory', written)
  return new List(all.list(path))
}

function walked(all: Files, path: string, written: string): readonly Value[] {
  const names = all.list(path)
  const inside = names.filter((name) => all.isDirectory(joinPath(path, name)))
  const here = new Tuple([
    written,
    new List(inside),
    new List(names.filter((name) => !inside.includes(name))),
  ])
  return [here, ...inside.flatMap((name) => walked(all, joinPath(path, name), joined([written, name])))]
}

const shellCode = (machine: Machine): Native =>
  new Native('system', function* ([command = '']) {
    // The exit code stands in the upper half of what the system tells.
    return BigInt(yield* machine.run.run(['sh', '-c', str(command)])) * 256n
  })

export function os(machine: Machine): Module {
  const { run } = machine
  const environment = Dict.from(run.environment)
  return new Module('os', {
    ...{
      path: osPath(machine),
      environ: environment,
      name: 'posix',
      sep: '/',
      linesep: '\n',
      F_OK: 0n,
      R_OK: 4n,
      W_OK: 2n,
      X_OK: 1n,
    },
    getenv: native('getenv', ([name = '', other = null]) => environment.get(name) ?? other),
    getcwd: native('getcwd', () => run.directory),
    getpid: new Native('getpid', function* () {
      return BigInt(yield* step(({ pid }) => pid))
    }),
    ...Object.fromEntries(
      ['getuid', 'geteuid'].map((name) => [
        name,
        new Native(name, function* () {
          return BigInt(yield* step(({ user }) => user.uid))
        }),
      ]),
    ),
    listdir: asking(machine, 'listdir', listing),
    walk: asking(
      machine,
      'walk',
      (all, path, written) => new List(all.isDirectory(path) ? walked(all, path, written) : []),
    ),
    access: asking(machine, 'access', (all, path) => all.find(path) !== undefined),
    mkdir: changing(machine, 'mkdir', (all, path) => all.makeDirectory(path)),
    makedirs: new Native('makedirs', function* ([path = '', , may], named) {
      const written = str(path)
      const isFine = isTrue(may ?? named.get('exist_ok') ?? false)
      const full = joinPath(run.directory, written)
      const problem = yield* files((all) =>
        all.isDirectory(full) ? (isFine ? '' : 'File exists') : tryFiles(() => makePath(all, full)),
      )
      if (problem !== '') throw systemError(problem, written)
      return null
    }),
    ...Object.fromEntries(
      ['remove', 'unlink', 'rmdir'].map((name) => [name, changing(machine, name, remove)]),
    ),
    ...Object.fromEntries(['rename', 'replace'].map((name) => [name, moving(machine, name)])),
    system: shellCode(machine),
  })
}

const remove = (all: Files, path: string): void => all.remove(path)

const moving = (machine: Machine, name: string): Native =>
  new Native(name, function* ([from = '', to = '']) {
    yield* machine.run.run(['mv', str(from), str(to)])
    return null
  })

export const shutil = (machine: Machine): Module =>
  new Module('shutil', {
    which: new Native('which', function* ([name = '']) {
      const places = (machine.run.environment.get('PATH') ?? '/usr/bin:/bin').split(':')
      return yield* files(
        (all) =>
          places.map((place) => `${place}/${str(name)}`).find((path) => all.find(path) !== undefined) ?? null,
      )
    }),
    ...Object.fromEntries(
      [
        ['copy', 'cp'],
        ['copyfile', 'cp'],
        ['copy2', 'cp', '-p'],
        ['copytree', 'cp', '-r'],
        ['move', 'mv'],
        ['rmtree', 'rm', '-r'],
      ].map(([name = '', ...command]) => [
        name,
        new Native(name, function* (args) {
          const code = yield* machine.run.run([
            ...command,
            ...args.filter((one) => typeof one === 'string').map(str),
          ])
          if (code !== 0) throw systemError('No such file or directory', str(args[0] ?? ''))
          return args[1] ?? null
        }),
      ]),
    ),
  })

/** Files whose paths fit a pattern, directory by directory. */
function fitting(all: Files, place: string, parts: readonly string[], written: string): readonly string[] {
  const [part, ...rest] = parts
  if (part === undefined) return [written]
  if (!/[*?[]/.test(part)) {
    const path = joinPath(place, part)
    return all.find(path) === undefined ? [] : fitting(all, path, rest, joined([written, part]))
  }
  if (part === '**') {
    const below = all.list(place).filter((name) => all.isDirectory(joinPath(place, name)))
    return [
      ...fitting(all, place, rest, written),
      ...below.flatMap((name) => fitting(all, joinPath(place, name), parts, joined([written, name]))),
    ]
  }
  const pattern = patternOf([new GlobReader(part, {}).read()], false)
  return all
    .list(place)
    .filter((name) => !name.startsWith('.') && pattern.fitsWhole(name))
    .flatMap((name) => fitting(all, joinPath(place, name), rest, joined([written, name])))
}

export function glob(machine: Machine): Module {
  const found = asking(machine, 'glob', (all, _path, written) => {
    const isFull = written.startsWith('/')
    const parts = written.split('/').filter((part) => part !== '')
    return new List(fitting(all, isFull ? '/' : machine.run.directory, parts, isFull ? '/' : ''))
  })
  return new Module('glob', { glob: found, iglob: found })
}

const now: () => Task<number> = () => step((system) => system.now / 1_000_000 + VIRTUAL_EPOCH_SECONDS)

const shown = (name: string): Native =>
  new Native(name, function* ([format = '%a %b %e %H:%M:%S %Y']) {
    return strftime(str(format), yield* step((system) => system.now))
  })

export const time = (): Module =>
  new Module('time', {
    ...Object.fromEntries(
      ['time', 'monotonic', 'perf_counter'].map((name) => [
        name,
        new Native(name, function* () {
          return yield* now()
        }),
      ]),
    ),
    sleep: new Native('sleep', function* ([seconds = 0n]) {
      if (!isNumber(seconds)) throw raised('TypeError', 'an integer or a real number is required')
      if (Number(seconds) < 0) throw raised('ValueError', 'sleep length must be non-negative')
      yield* sleep(micros(Math.round(Number(seconds) * 1_000_000)))
      return null
    }),
    ...{ strftime: shown('strftime'), ctime: shown('ctime') },
  })

const exit = native('exit', (args) => {
  throw new Raised(exception(exceptionClass('SystemExit'), args))
})

export const sys = (machine: Machine, argv: readonly string[]): Module =>
  new Module('sys', {
    ...standardStreams(machine),
    ...{ argv: new List(argv), exit, platform: 'linux', executable: '/usr/bin/python3', byteorder: 'little' },
    ...{
      version: `${VERSION} (main, Nov  6 2025, 13:44:16) [GCC 13.3.0]`,
      maxsize: 9_223_372_036_854_775_807n,
    },
    version_info: new Tuple([...VERSION.split('.').map(BigInt), 'final', 0n]),
    path: new List(['', '/usr/lib/python3.12', '/usr/lib/python3/dist-packages']),
    getsizeof: native('getsizeof', ([value = null]) => BigInt(48 + str(value).length)),
    setrecursionlimit: native('setrecursionlimit', () => null),
  })

const hostname = (name: string): Native =>
  new Native(name, function* () {
    return yield* step((system) => system.hostname)
  })

export const socket = (): Module =>
  new Module('socket', { gethostname: hostname('gethostname'), getfqdn: hostname('getfqdn') })

export const platform = (): Module =>
  new Module('platform', {
    node: hostname('node'),
    system: native('system', () => 'Linux'),
    machine: native('machine', () => 'x86_64'),
    python_version: native('python_version', () => VERSION),
  })
