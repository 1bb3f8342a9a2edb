// `subprocess`: other programs of the computer.
import type { Task } from '../../../kernel/task.ts'
import { Captured, NOWHERE, TextInput } from '../../../linux/shell/streams.ts'
import type { Machine } from '../machine.ts'
import { fromBytes, toBytes } from '../methods.ts'
import { systemError } from '../streams.ts'
import { repr, str } from '../text.ts'
import type { Named, Value } from '../values.ts'
import {
  Bytes,
  Class,
  Dict,
  exception,
  exceptionClass,
  Instance,
  isTrue,
  List,
  Module,
  method,
  Native,
  native,
  Raised,
  Tuple,
  toText,
  typeNamed,
} from '../values.ts'

const PIPE = -1n
const TO_OUTPUT = -2n
const NOTHING = -3n
const NOT_FOUND = 127

const FAILED = new Class('CalledProcessError', [exceptionClass('Exception')], [['__module__', 'subprocess']])
const DONE = new Class('CompletedProcess', [typeNamed('object')])
const RUNNING = new Class('Popen', [typeNamed('object')])

interface Ended {
  readonly code: bigint
  /** None: nobody has asked for it. */
  readonly out: Value
  readonly err: Value
}

function* execute({ run }: Machine, command: Value, named: Named): Task<Ended> {
  const isShell = isTrue(named.get('shell') ?? false)
  const given = command instanceof List || command instanceof Tuple ? command.items.map(str) : [str(command)]
  const words = isShell ? ['sh', '-c', given[0] ?? ''] : given
  const isText = ['text', 'universal_newlines', 'encoding'].some((name) => isTrue(named.get(name) ?? null))
  const isAll = isTrue(named.get('capture_output') ?? false)
  const [out, err] = [new Captured(), new Captured()]
  const target = (wish: Value, held: Captured, own: typeof run.streams.stdout) =>
    wish === PIPE ? held : wish === NOTHING ? NOWHERE : own
  const stdout = target(isAll ? PIPE : (named.get('stdout') ?? null), out, run.streams.stdout)
  const wish = isAll ? PIPE : (named.get('stderr') ?? null)
  const stderr = wish === TO_OUTPUT ? stdout : target(wish, err, run.streams.stderr)
  const input = named.get('input') ?? null
  const stdin =
    input === null ? run.streams.stdin : new TextInput(input instanceof Bytes ? fromBytes(input) : str(input))
  const environment = named.get('env')
  const place = named.get('cwd') ?? null
  const inPlace = place === null ? words : ['sh', '-c', 'cd "$0" && exec "$@"', str(place), ...words]
  // An unknown program is an error of Python, so the shell's message about it must not be printed.
  const isSought = !isShell && place === null
  const code = yield* run.run(inPlace, {
    streams: {
      ...run.streams,
      stdin,
      stdout,
      stderr: isSought && stderr === run.streams.stderr ? err : stderr,
    },
    ...(environment instanceof Dict
      ? { environment: new Map(environment.entries().map(([key, value]) => [str(key), str(value)])) }
      : {}),
  })
  if (isSought && code === NOT_FOUND && err.text.includes('not found'))
    throw systemError('No such file or directory', words[0] ?? '')
  if (isSought && stderr === run.streams.stderr) yield* stderr.write(err.text)
  const told = (held: Captured, one: unknown): Value =>
    one !== held ? null : isText ? held.text : toBytes(held.text)
  return { code: BigInt(code), out: told(out, stdout), err: told(err, stderr) }
}

function fail(command: Value, { code, out, err }: Ended): never {
  const error = exception(FAILED, [`Command ${repr(command)} returned non-zero exit status ${code}.`])
  error.members
    .set('returncode', code)
    .set('cmd', command)
    .set('output', out)
    .set('stdout', out)
    .set('stderr', err)
  throw new Raised(error)
}

const withNames = (named: Named, more: Readonly<Record<string, Value>>): Named =>
  new Map([...named, ...Object.entries(more)])

export function subprocess(machine: Machine): Module {
  const runs = (
    name: string,
    more: Readonly<Record<string, Value>>,
    give: (command: Value, ended: Ended, named: Named) => Value,
  ): Native =>
    new Native(name, function* ([command = null], named) {
      const own = withNames(named, more)
      return give(command, yield* execute(machine, command, own), own)
    })
  const plain = (name: string, give: (ended: Ended) => Value): Native =>
    runs(name, { shell: true, text: true, stdout: PIPE, stderr: TO_OUTPUT }, (_command, ended) => give(ended))
  const trimmed = ({ out }: Ended): string => toText(out).replace(/\n$/, '')
  return new Module('subprocess', {
    ...{ PIPE, STDOUT: TO_OUTPUT, DEVNULL: NOTHING, CalledProcessError: FAILED, CompletedProcess: DONE },
    TimeoutExpired: new Class('TimeoutExpired', [exceptionClass('Exception')]),
    run: runs('run', {}, (args, ended, named) => {
      if (isTrue(named.get('check') ?? false) && ended.code !== 0n) fail(args, ended)
      const check = native('check_returncode', () => (ended.code === 0n ? null : fail(args, ended)))
      return new Instance(DONE, [
        ...Object.entries({ args, returncode: ended.code, stdout: ended.out, stderr: ended.err }),
        ['check_returncode', check],
      ])
    }),
    call: runs('call', {}, (_command, { code }) => code),
    check_call: runs('check_call', {}, (command, ended) => (ended.code === 0n ? 0n : fail(command, ended))),
    check_output: runs('check_output', { stdout: PIPE }, (command, ended) =>
      ended.code === 0n ? ended.out : fail(command, ended),
    ),
    getoutput: plain('getoutput', trimmed),
    getstatusoutput: plain('getstatusoutput', (ended) => new Tuple([ended.code, trimmed(ended)])),
    // It is done when the next line of the program runs.
    Popen: runs('Popen', {}, (args, ended) => {
      const code = native('wait', () => ended.code)
      return new Instance(RUNNING, [
        ...Object.entries({ args, returncode: ended.code, wait: code, poll: code }),
        method('communicate', () => new Tuple([ended.out, ended.err])),
      ])
    }),
  })
}
