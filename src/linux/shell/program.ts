// The interface between shells and programs. Most programs are quick: plain functions that read their
// arguments, input and files in a single system step. Long-running programs, which take time or wait for
// input, are tasks.

import type { Task } from '../../simulator/task.ts'
import { countText } from '../../simulator/work-meter.ts'
import type { FileEntry, Files } from '../files/files.ts'
import { FileError, joinPath, MAX_TEXT_LENGTH } from '../files/files.ts'
import { DEVICE_READ_BYTES, isInfiniteDevice, readDevice } from './devices.ts'
import { tryWriteFile } from './file-steps.ts'
import type { ProcessBudget } from './limits.ts'
import { enforceLengthLimit, LimitExceededError, MAX_INPUT_LENGTH } from './limits.ts'
import type { Output, Streams } from './streams.ts'
import { descriptorForPath, isOutput, streamAt } from './streams.ts'
import type { ShellName, System } from './system.ts'
import { step } from './system.ts'

/**
 * Thrown when a quick program accesses standard input before the shell has buffered it. The shell then reads
 * the input and reruns the program.
 */
export class StdinRequired extends Error {}

/** The error prefixes of the GNU programs that print more than the file name when they can't read a file. */
const GNU_READ_ERRORS: Readonly<Record<string, (file: string) => string>> = {
  head: (file) => `cannot open '${file}' for reading`,
  tail: (file) => `cannot open '${file}' for reading`,
  sort: (file) => `cannot read: ${file}`,
}

/** A chunk of program output. `err` is written before `out`. */
export interface OutputChunk {
  readonly out: string
  readonly err: string
}

/** One invocation of a quick program. */
export class Call {
  readonly name: string
  readonly args: readonly string[]
  readonly environment: ReadonlyMap<string, string>
  readonly directory: string
  readonly system: System
  readonly dialect: ShellName
  /** The program's standard error since the last `flush`. */
  err = ''
  /** Output that has been flushed, in order. */
  flushedChunks: readonly OutputChunk[] = []
  private stdoutBuffer = ''
  private inputLength = 0
  private readonly input: string | null
  /** The contents of other file descriptors, keyed by path (such as `/dev/fd/3`). */
  private readonly descriptorContents: ReadonlyMap<string, string>

  constructor(
    [name = '', ...args]: readonly string[],
    { environment, directory, dialect }: Pick<ProgramContext, 'environment' | 'directory' | 'dialect'>,
    system: System,
    input: string | null,
    descriptorContents: ReadonlyMap<string, string> = new Map(),
  ) {
    this.name = name.slice(name.lastIndexOf('/') + 1)
    this.args = args
    this.environment = environment
    this.directory = directory
    this.system = system
    this.dialect = dialect
    this.input = input
    this.descriptorContents = descriptorContents
  }

  /** The program's standard output since the last `flush`. */
  get out(): string {
    return this.stdoutBuffer
  }

  set out(text: string) {
    this.stdoutBuffer = enforceLengthLimit(text)
  }

  /**
   * Flushes the buffered output, so that it precedes later errors. Most programs buffer stdout until they
   * exit and only write errors immediately.
   */
  flush(): void {
    this.flushedChunks = [...this.flushedChunks, { out: this.out, err: this.err }]
    this.out = ''
    this.err = ''
  }

  get stdin(): string {
    if (this.input === null) throw new StdinRequired()
    return this.input
  }

  get isBusybox(): boolean {
    return this.system.installed.flavor === 'busybox'
  }

  resolvePath(rawPath: string): string {
    return joinPath(this.directory, rawPath)
  }

  /** Writes an error message prefixed with the program's name, and returns `exitCode`. */
  fail(message: string, exitCode = 1): number {
    this.err += `${this.name}: ${message}\n`
    return exitCode
  }

  /** Quotes text for a message, with straight quotes for BusyBox and curly quotes for GNU. */
  quote(text: string): string {
    return this.isBusybox ? `'${text}'` : `‘${text}’`
  }

  /** Reports a usage error. GNU programs also print the `--help` hint. */
  usageError(message: string, exitCode = 1): number {
    this.err += `${this.name}: ${message}\n`
    return this.suggestHelp(exitCode)
  }

  suggestHelp(exitCode = 1): number {
    if (!this.isBusybox) this.err += `Try '${this.name} --help' for more information.\n`
    return exitCode
  }

  /** Reads a file, or standard input for `-`. If that fails, reports the error and returns null. */
  readFile(rawPath: string): string | null {
    const text = this.readSource(rawPath)
    countText(text ?? '')
    this.inputLength += text?.length ?? 0
    if (this.inputLength <= MAX_INPUT_LENGTH) return text
    throw new LimitExceededError(
      `out of memory: a program can read at most ${MAX_INPUT_LENGTH} characters here`,
    )
  }

  private readSource(rawPath: string): string | null {
    if (rawPath === '-' || descriptorForPath(rawPath) === 0) return this.stdin
    const contents = this.descriptorContents.get(rawPath)
    if (contents !== undefined) return contents
    if (isInfiniteDevice(this.resolvePath(rawPath))) return this.readFromDevice(rawPath)
    try {
      return this.system.files.read(this.resolvePath(rawPath))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      if (!this.isBusybox) this.fail(`${GNU_READ_ERRORS[this.name]?.(rawPath) ?? rawPath}: ${error.message}`)
      else if (error.message === 'Is a directory') this.fail(`read error: ${error.message}`)
      else this.fail(`can't open '${rawPath}': ${error.message}`)
      return null
    }
  }

  /**
   * Reads from an infinite device. The length is the largest number in the arguments, clamped between
   * `DEVICE_READ_BYTES` and `MAX_TEXT_LENGTH`.
   */
  private readFromDevice(device: string): string {
    const requestedCounts = this.args.flatMap((arg) => arg.match(/\d+/g) ?? []).map(Number)
    const length = Math.min(MAX_TEXT_LENGTH, Math.max(DEVICE_READ_BYTES, ...requestedCounts))
    return readDevice(device, length, () => this.system.random())
  }

  /** Writes a file, or the output stream that a path such as `/dev/stderr` names. Throws `FileError`. */
  writeFile(rawPath: string, text: string, options?: Parameters<Files['write']>[2]): void {
    const path = this.resolvePath(rawPath)
    const descriptor = descriptorForPath(path)
    if (descriptor === 1) this.out += text
    else if (descriptor === 2) this.err += text
    else this.system.files.write(path, text, options)
  }

  /** Reads the named files, or standard input if there are none. */
  readInputs(names: readonly string[]): readonly (string | null)[] {
    return names.length === 0 ? [this.stdin] : names.map((name) => this.readFile(name))
  }

  find(rawPath: string, followsLinks = true): FileEntry | undefined {
    return this.system.files.find(this.resolvePath(rawPath), followsLinks)
  }
}

/** A quick program, which takes no simulated time. Returns the exit code. */
export type Program = (call: Call) => number

export interface ProgramContext {
  readonly environment: ReadonlyMap<string, string>
  readonly directory: string
  readonly streams: Streams
  readonly budget: ProcessBudget
  /** The shell that runs the program. `echo` is a builtin, and differs between shells. */
  readonly dialect: ShellName
}

export interface ContextOverrides {
  readonly streams?: Streams
  readonly environment?: ReadonlyMap<string, string>
}

/** One invocation of a long-running program. */
export interface Run extends ProgramContext {
  readonly name: string
  readonly args: readonly string[]
  readonly programs: Programs
  /** True if this is the script's last command. */
  readonly isLast: boolean
  /** Undefined if the system doesn't assign the program its own PID. */
  readonly pid: number | undefined
  /** Runs another command as a child process, with the same streams and environment unless overridden. */
  run(command: readonly string[], overrides?: ContextOverrides): Task<number>
  /** Like `run`, but the command replaces this program's process and receives its signals. */
  exec(command: readonly string[], overrides?: ContextOverrides): Task<number>
  /** Runs a quick program with this invocation's arguments and streams. */
  runQuick(program: Program): Task<number>
}

export type LongProgram = (run: Run) => Task<number>

export interface Programs {
  readonly quick: Readonly<Record<string, Program>>
  readonly long: Readonly<Record<string, LongProgram>>
  /**
   * Rewrites shorthand typed in an interactive shell to the full command. If absent, commands run as typed.
   */
  readonly expandShorthand?: (argv: readonly string[]) => readonly string[]
}

/** The placeholder contents of an executable binary. Its file name determines its behavior. */
export const ELF_MAGIC = '\u007fELF'

/** Tries a file operation, and reports the error if it fails. Returns the exit code. */
export function tryFileOperation(call: Call, errorPrefix: string, action: () => void): number {
  try {
    action()
    return 0
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return call.fail(errorPrefix === '' ? error.message : `${errorPrefix}: ${error.message}`)
  }
}

/** Writes an error message for a long-running program, and returns `exitCode`. */
export function* reportError({ name, streams }: Run, message: string, exitCode = 1): Task<number> {
  yield* streams.stderr.write(`${name}: ${message}\n`)
  return exitCode
}

/** Like `reportError`, but GNU programs also print the `--help` hint. */
export function* reportUsageError(run: Run, message: string, exitCode = 1): Task<number> {
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  const helpHint = isBusybox ? '' : `\nTry '${run.name} --help' for more information.`
  return yield* reportError(run, message + helpHint, exitCode)
}

/** Returns the output stream that a path such as `/dev/stderr` names, or undefined for an ordinary file. */
export function findNamedOutput({ streams, directory }: Run, rawPath: string): Output | undefined {
  const stream = streamAt(streams, descriptorForPath(joinPath(directory, rawPath)) ?? -1)
  return stream !== undefined && isOutput(stream) ? stream : undefined
}

/** Writes a file. Returns the error message, or an empty string on success. */
export const tryOverwriteFile = (path: string, text: string): Task<string> => tryWriteFile(path, text)
