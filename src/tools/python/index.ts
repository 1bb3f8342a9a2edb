// `python3`, as far as scripts use it: the language without `async` and `match`, and the modules in `library/`. An interpreter of
// its own, because a program may wait for other commands, must end when it has no end, and may reach nothing but its computer.
import type { Task } from '../../kernel/task.ts'
import { joinPath } from '../../linux/files/files.ts'
import { readAt } from '../../linux/shell/file-steps.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { builtinsOf } from './builtins.ts'
import { library } from './library/index.ts'
import { readJson, styleOf, writeJson } from './library/json.ts'
import { VERSION } from './library/system.ts'
import { Machine } from './machine.ts'
import { parseProgram } from './parser.ts'
import { str } from './text.ts'
import { SyntaxProblem } from './tokens.ts'
import type { Value } from './values.ts'
import { Raised, Tuple } from './values.ts'

interface Source {
  /** As errors name it. */
  readonly name: string
  readonly text: string
  readonly args: readonly string[]
}

/** The line of a file in which an error came by. The text after `-c` is not shown. */
const lineOf = ({ name, text }: Source, line: number): string => {
  const found = text.split('\n')[line - 1]?.trim() ?? ''
  return name.startsWith('<') || found === '' ? '' : `    ${found}\n`
}

function* report(machine: Machine, source: Source, { value, lines }: Raised): Task<string> {
  const places = lines
    .toReversed()
    .map(({ line, name }) => `  File "${source.name}", line ${line}, in ${name}\n${lineOf(source, line)}`)
  const home = value.of.find('__module__')
  const kind = typeof home === 'string' ? `${home}.${value.of.name}` : value.of.name
  const text = yield* machine.str(value)
  return `Traceback (most recent call last):\n${places.join('')}${kind}${text === '' ? '' : `: ${text}`}\n`
}

function* exitCode(run: Run, given: Value | undefined): Task<number> {
  if (given === undefined || given === null) return 0
  if (typeof given === 'bigint' || typeof given === 'boolean') return Number(given) & 255
  yield* run.streams.stderr.write(`${str(given)}\n`)
  return 1
}

function* runSource(run: Run, source: Source): Task<number> {
  const machine = new Machine(run, builtinsOf, library(source.args))
  try {
    const names = new Map<string, Value>([
      ['__name__', '__main__'],
      ['__file__', source.name],
    ])
    yield* machine.program(parseProgram(source.text), names)
    return 0
  } catch (error) {
    if (error instanceof SyntaxProblem) {
      const kind = /indent/.test(error.message) ? 'IndentationError' : 'SyntaxError'
      const line = source.text.split('\n')[error.line - 1]?.trim() ?? ''
      yield* run.streams.stderr.write(
        `  File "${source.name}", line ${error.line}\n    ${line}\n${kind}: ${error.message}\n`,
      )
      return 1
    }
    if (!(error instanceof Raised)) throw error
    const args = error.value.members.get('args')
    if (error.value.of.name === 'SystemExit')
      return yield* exitCode(run, args instanceof Tuple ? args.items[0] : null)
    yield* run.streams.stderr.write(yield* report(machine, source, error))
    return 1
  }
}

/** `python3 -m json.tool` */
function* jsonTool(run: Run, args: readonly string[]): Task<number> {
  const wordAfter = (option: string): string | undefined => args[args.indexOf(option) + 1 || args.length]
  const files = args.filter((word, at) => !word.startsWith('-') && args[at - 1] !== '--indent')
  const name = files[0] ?? '-'
  const found =
    name === '-' ? { text: yield* run.streams.stdin.rest() } : yield* readAt(joinPath(run.directory, name))
  if ('problem' in found) {
    yield* run.streams.stderr.write(
      `usage: python -m json.tool [-h] [infile] [outfile]\npython -m json.tool: error: argument infile: can't open '${name}': [Errno 2] ${found.problem}: '${name}'\n`,
    )
    return 2
  }
  const isShort = args.includes('--no-indent') || args.includes('--compact')
  const named = new Map<string, Value>([
    ['indent', isShort ? null : args.includes('--tab') ? '\t' : BigInt(wordAfter('--indent') ?? 4)],
    ['sort_keys', args.includes('--sort-keys')],
    ['ensure_ascii', !args.includes('--no-ensure-ascii')],
    ...(args.includes('--compact') ? [['separators', new Tuple([',', ':'])] as const] : []),
  ])
  const machine = new Machine(run, builtinsOf, library([]))
  try {
    yield* run.streams.stdout.write(`${yield* writeJson(machine, readJson(found.text), styleOf(named))}\n`)
    return 0
  } catch (error) {
    if (!(error instanceof Raised)) throw error
    yield* run.streams.stderr.write(`${str(error.value)}\n`)
    return 1
  }
}

function* runModule(run: Run, name: string, args: readonly string[]): Task<number> {
  if (name === 'json.tool') return yield* jsonTool(run, args)
  const why = name === 'http.server' ? 'only containers serve pages here' : `No module named ${name}`
  yield* run.streams.stderr.write(`/usr/bin/${run.name}: ${why}\n`)
  return 1
}

export const python: LongProgram = function* (run) {
  const first = run.args.findIndex((word) => !/^-[bBdEhiIOqsSuvxP]+$/.test(word))
  const [option = '-', ...rest] = first < 0 ? [] : run.args.slice(first)
  if (option === '-V' || option === '--version') {
    yield* run.streams.stdout.write(`Python ${VERSION}\n`)
    return 0
  }
  const [given, ...args] = rest
  if (option === '-c' || option === '-m') {
    if (given === undefined) {
      yield* run.streams.stderr.write(`Argument expected for the ${option} option\n`)
      return 2
    }
    if (option === '-m') return yield* runModule(run, given, args)
    return yield* runSource(run, { name: '<string>', text: given, args: ['-c', ...args] })
  }
  if (option === '-')
    return yield* runSource(run, {
      name: '<stdin>',
      text: yield* run.streams.stdin.rest(),
      args: ['-', ...rest],
    })
  const path = joinPath(run.directory, option)
  const found = yield* readAt(path)
  if ('problem' in found) {
    yield* run.streams.stderr.write(`${run.name}: can't open file '${path}': [Errno 2] ${found.problem}\n`)
    return 2
  }
  return yield* runSource(run, { name: path, text: found.text, args: [option, ...rest] })
}
