// Runs a quick program, which takes no simulated time, in a single step with all of its input. A program that
// processes each line independently is instead rerun whenever more lines arrive.
import type { Task } from '../../simulator/task.ts'
import { countStored } from '../../simulator/work-meter.ts'
import { FileError } from '../files/files.ts'
import { ShellError } from './control-flow.ts'
import type { OutputChunk, Program, ProgramContext } from './program.ts'
import { Call, StdinRequired } from './program.ts'
import type { Streams } from './streams.ts'
import { descriptorForPath, isInput, streamAt } from './streams.ts'
import { step } from './system.ts'

/** Writing this many characters counts as one command against the process's budget. */
const OUTPUT_CHARS_PER_COMMAND = 1_024

interface ProgramResult {
  readonly chunks: readonly OutputChunk[]
  /** Null if the program must be rerun with its standard input. */
  readonly exitCode: number | null
}

export function* runQuickProgram(
  program: Program,
  argv: readonly string[],
  context: ProgramContext,
): Task<number> {
  const { streams, budget } = context
  const descriptorContents = yield* readDescriptorArgs(argv, streams)
  const { stdin, stdout, stderr } = streams
  const run = function* (input: string | null): Task<number | null> {
    const { chunks, exitCode } = yield* step((system) =>
      invokeProgram(program, new Call(argv, context, system, input, descriptorContents)),
    )
    for (const { out, err } of chunks) {
      yield* budget.spend(Math.floor(out.length / OUTPUT_CHARS_PER_COMMAND))
      yield* stderr.write(err)
      yield* stdout.write(out)
    }
    return exitCode
  }
  const exitCodeWithoutInput = yield* run(null)
  if (exitCodeWithoutInput !== null) return exitCodeWithoutInput
  if (canStreamObjects(argv)) {
    // jq continues after a filter fails, and its exit code is that of the last input.
    let exitCode: number | null = null
    for (;;) {
      const text = yield* stdin.readUntil(endsWithCompleteObject)
      if (text.trim() === '' && exitCode !== null) return exitCode
      exitCode = (yield* run(text)) ?? 1
    }
  }
  if (!canStreamLines(argv)) {
    const hasEnoughInput = getStopCondition(argv)
    const input = hasEnoughInput === null ? yield* stdin.readAll() : yield* stdin.readUntil(hasEnoughInput)
    return (yield* run(input)) ?? 1
  }
  // Use the lowest exit code, so that `grep` exits with 0 if any chunk matched.
  let minExitCode: number | null = null
  for (
    let text = yield* stdin.readLines();
    text !== '' || minExitCode === null;
    text = yield* stdin.readLines()
  )
    minExitCode = Math.min(minExitCode ?? 255, (yield* run(text)) ?? 1)
  return minExitCode
}

/** Reads the file descriptors above 2 that the arguments refer to by path, such as `/dev/fd/3`. */
function* readDescriptorArgs(argv: readonly string[], streams: Streams): Task<ReadonlyMap<string, string>> {
  const contents = new Map<string, string>()
  for (const arg of argv) {
    const descriptor = descriptorForPath(arg) ?? 0
    const stream = descriptor > 2 ? streamAt(streams, descriptor) : undefined
    if (stream !== undefined && isInput(stream)) contents.set(arg, yield* stream.readAll())
  }
  return contents
}

function invokeProgram(program: Program, call: Call): ProgramResult {
  try {
    const exitCode = program(call)
    countStored(call.out.length)
    return { chunks: [...call.flushedChunks, { out: call.out, err: call.err }], exitCode }
  } catch (error) {
    if (error instanceof StdinRequired) return { chunks: [], exitCode: null }
    if (error instanceof FileError || error instanceof ShellError)
      return { chunks: [{ out: '', err: `${call.name}: ${error.message}\n` }], exitCode: 1 }
    throw error
  }
}

/** Options that need more than the current line, such as a count, a limit or context lines. */
const MULTI_LINE_OPTIONS = /^-[a-zA-Z]*[cqmnsABC]/
/** For each program, a pattern for the arguments with which it keeps no state between lines. */
const STATELESS_ARG_PATTERNS: Readonly<Record<string, RegExp>> = {
  // No `BEGIN`, `END` or `NR`, and no operator that could modify a variable.
  awk: /^(?!.*\b(?:BEGIN|END|NR)\b)(?:[^=+-]|[=!<>]=)*$/s,
  // A substitution, or `/pattern/d`.
  sed: /^(?:s(\W).*\1.*\1[gi]*|\/[^/]*\/d)$/,
  cat: /^/,
  cut: /^/,
  egrep: /^/,
  grep: /^/,
  tr: /^/,
}

/**
 * Returns true if running the command on chunks of lines gives the same output as running it on the entire
 * input.
 */
function canStreamLines([name = '', ...args]: readonly string[]): boolean {
  const argPattern = Object.hasOwn(STATELESS_ARG_PATTERNS, name) ? STATELESS_ARG_PATTERNS[name] : undefined
  return (
    argPattern !== undefined &&
    args.every((arg) => (arg.startsWith('-') ? !MULTI_LINE_OPTIONS.test(arg) : argPattern.test(arg)))
  )
}

/** jq's options that affect neither how it reads its input nor its exit code. */
const JQ_STATELESS_OPTIONS =
  /^(?:-[cCjMrS]+|--(?:arg|argjson|compact-output|raw-output|sort-keys|tab|unbuffered))$/

/** Returns true for a jq command that handles each JSON value by itself, as when it filters a watch. */
const canStreamObjects = ([name, ...args]: readonly string[]): boolean =>
  name === 'jq' &&
  args.every((arg) => (arg.startsWith('-') ? JQ_STATELESS_OPTIONS.test(arg) : !/\b(?:input|halt)/.test(arg)))

function endsWithCompleteObject(text: string): boolean {
  if (!text.endsWith('}\n')) return false
  const withoutStrings = text.replace(/\\./g, '').replace(/"[^"]*"/g, '')
  return withoutStrings.split(/[[{]/).length === withoutStrings.split(/[\]}]/).length
}

/**
 * For `head`, returns a predicate that is true once enough input has been read. Returns null if the command
 * needs all of its input.
 */
function getStopCondition([name, ...args]: readonly string[]): ((text: string) => boolean) | null {
  const match = /^(?:-([nc])? ?(\d+))?$/.exec(args.join(' '))
  if (name !== 'head' || match === null) return null
  const [, unit = 'n', count = '10'] = match
  return (text) => (unit === 'c' ? text.length : text.split('\n').length - 1) >= Number(count)
}
