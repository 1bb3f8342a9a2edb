// Programs that run another program, such as `env`, `xargs`, `timeout` and `sudo`.
import type { Task } from '../../../simulator/task.ts'
import { parseOptions } from '../options.ts'
import { DEFAULT_PATH, findProgram } from '../path-lookup.ts'
import type { LongProgram, Run } from '../program.ts'
import { reportError, reportUsageError } from '../program.ts'
import { exitCodeForSignal, parseDeliverableSignal } from '../signals.ts'
import type { Output } from '../streams.ts'
import { startProcess, step, waitFor } from '../system.ts'
import { runTimed } from '../timed.ts'
import { singleQuote } from '../words/quoting.ts'
import { parseSleepDuration } from './dates/durations.ts'
import { linesOf } from './text/lines.ts'

const EXIT_TIMED_OUT = 124
/** The exit code of `env` and `timeout` if the error is theirs rather than the command's. */
const EXIT_WRAPPER_FAILED = 125

/** Splits the arguments at the first non-option into the wrapper's options and the command. */
function splitOptionsAndCommand(
  args: readonly string[],
  valueFlags: string,
  longValueFlag = '',
): readonly [options: readonly string[], command: readonly string[]] {
  let index = 0
  while (index < args.length && /^-./.test(args[index] ?? '')) {
    const arg = args[index] ?? ''
    index++
    if (arg === '--') break
    if ((/^-[a-zA-Z]$/.test(arg) && valueFlags.includes(arg.charAt(1))) || arg === longValueFlag) index++
  }
  return [args.slice(0, index).filter((arg) => arg !== '--'), args.slice(index)]
}

const ENV_LONG_OPTIONS = { 'ignore-environment': 'i', unset: 'u', chdir: 'C', null: '0', 'split-string': 'S' }

const env: LongProgram = function* (run) {
  // In `#!/usr/bin/env -S bash -e`, everything after `env` arrives as a single argument.
  const args = run.args.flatMap((arg, i) =>
    i === 0 && /^-S/.test(arg) ? arg.slice(2).trim().split(/\s+/) : [arg],
  )
  const [optionArgs, rest] = splitOptionsAndCommand(args, 'uCS')
  const options = parseOptions(optionArgs, 'iu:C:0S:v', ENV_LONG_OPTIONS)
  if (options.error !== '') return yield* reportUsageError(run, options.error, EXIT_WRAPPER_FAILED)
  const environment = new Map(options.has('i') || run.args[0] === '-' ? [] : run.environment)
  for (const name of options.all('u')) environment.delete(name)
  const argv = rest[0] === '-' ? rest.slice(1) : [...rest]
  // Consume the leading `NAME=value` assignments.
  while (/^[^=]+=/.test(argv[0] ?? '')) {
    const pair = argv.shift() ?? ''
    environment.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1))
  }
  const [program = ''] = argv
  if (program === '') {
    const end = options.has('0') ? '\0' : '\n'
    yield* run.streams.stdout.write(
      [...environment].map(([name, value]) => `${name}=${value}${end}`).join(''),
    )
    return 0
  }
  const path = environment.get('PATH') ?? DEFAULT_PATH
  const exists = yield* step(
    ({ files }) => findProgram(files, program, path, run.directory).kind !== 'missing',
  )
  if (!exists) return yield* reportError(run, `‘${program}’: No such file or directory`, 127)
  return yield* run.exec(argv, { environment })
}

/** Splits text into words with shell quoting rules, but performs no expansion. */
function splitQuotedWords(text: string): readonly string[] {
  const words: string[] = []
  for (const [word] of text.matchAll(/(?:"[^"\n]*"|'[^'\n]*'|\\[\s\S]|[^\s"'\\])+/g))
    words.push(
      word.replace(
        /"([^"\n]*)"|'([^'\n]*)'|\\([\s\S])/g,
        (_all, a?: string, b?: string, c?: string) => a ?? b ?? c ?? '',
      ),
    )
  return words
}

const xargs: LongProgram = function* (run) {
  const [optionArgs, rest] = splitOptionsAndCommand(run.args, 'nIPLdsaE')
  const options = parseOptions(optionArgs, 'n:I:P:L:d:0rts:pxa:E:i::', {
    null: '0',
    'max-args': 'n',
    'no-run-if-empty': 'r',
    replace: 'I',
    delimiter: 'd',
    'max-procs': 'P',
    verbose: 't',
    'max-lines': 'L',
    'arg-file': 'a',
  })
  if (options.error !== '') return yield* reportUsageError(run, options.error)
  for (const letter of ['n', 'L']) {
    const count = options.get(letter) ?? '1'
    if (!/^\s*[-+]?\d+$/.test(count))
      return yield* reportUsageError(run, `invalid number "${count}" for -${letter} option`)
    if (Number(count) < 1)
      return yield* reportUsageError(run, `value ${count} for -${letter} option should be >= 1`)
  }
  const command = rest.length === 0 ? ['echo'] : rest
  const text = yield* run.streams.stdin.readAll()
  const placeholder = options.get('I') ?? (options.has('i') ? options.get('i') || '{}' : undefined)
  const delimiter = options.has('0') ? '\0' : options.get('d')?.replace('\\n', '\n').replace('\\t', '\t')
  let items: readonly string[]
  if (delimiter !== undefined) items = linesOf(text, delimiter)
  else if (placeholder === undefined) items = splitQuotedWords(text)
  else {
    // With a placeholder, each line is one item. Its inner spaces are escaped so that they don't split it.
    items = linesOf(text)
      .filter((line) => line.trim() !== '')
      .map((line) => splitQuotedWords(line.replace(/ /g, '\\ ').replace(/^(?:\\ )+/, '')).join(''))
  }
  const maxLines = options.get('L')
  const batches: (readonly string[])[] = []
  if (maxLines !== undefined) {
    const lines = linesOf(text).filter((line) => line.trim() !== '')
    for (let i = 0; i < lines.length; i += Number(maxLines))
      batches.push(lines.slice(i, i + Number(maxLines)).flatMap(splitQuotedWords))
  } else {
    const size = placeholder === undefined ? Number(options.get('n') ?? Math.max(1, items.length)) : 1
    for (let i = 0; i < items.length; i += size) batches.push(items.slice(i, i + size))
  }
  if (batches.length === 0 && !options.has('r') && placeholder === undefined) batches.push([])
  let exitCode = 0
  for (const batch of batches) {
    const argv =
      placeholder === undefined
        ? [...command, ...batch]
        : command.map((arg) => arg.replaceAll(placeholder, batch[0] ?? ''))
    if (options.has('t')) yield* run.streams.stderr.write(`${argv.join(' ')}\n`)
    const status = yield* run.run(argv)
    // Like GNU xargs, stop if the command can't be run (126, 127) or exits with 255. Other failures give exit
    // code 123.
    if (status === 126 || status === 127) return status
    if (status === 255) return 124
    if (status !== 0) exitCode = 123
  }
  return exitCode
}

/** Returns a temporary path in which to capture a child process's output. */
const createTempPath = (): Task<string> =>
  step((system) => `/tmp/timeout.${Math.floor(system.random() * 1e12).toString(36)}`)

const TIMEOUT_LONG_OPTIONS = {
  signal: 's',
  'kill-after': 'k',
  'preserve-status': 'p',
  foreground: 'f',
  verbose: 'v',
}

/** Runs the command in a separate process, so that it can be killed. */
const timeout: LongProgram = function* (run) {
  const isBusybox = yield* step(({ installed }) => installed.flavor === 'busybox')
  const [optionArgs, rest] = splitOptionsAndCommand(run.args, 'sk')
  const options = parseOptions(optionArgs, 's:k:v', TIMEOUT_LONG_OPTIONS, 'pf')
  if (options.error !== '') return yield* reportUsageError(run, options.error, EXIT_WRAPPER_FAILED)
  const [durationArg = '', ...command] = rest
  const limit = parseSleepDuration(durationArg)
  if (limit === undefined)
    return yield* reportError(run, `invalid time interval ‘${durationArg}’`, EXIT_WRAPPER_FAILED)
  const [program = ''] = command
  const path = run.environment.get('PATH') ?? DEFAULT_PATH
  const programKind = yield* step(({ files }) => findProgram(files, program, path, run.directory).kind)
  if (programKind === 'missing')
    return yield* reportError(run, `failed to run command ‘${program}’: No such file or directory`, 127)
  const signal = parseDeliverableSignal(options.get('s') ?? 'TERM') ?? 'TERM'
  const status = yield* runWithTimeout(run, command, limit, signal)
  if (status !== null) return status
  if (signal === 'KILL' || options.has('p') || isBusybox) return exitCodeForSignal(signal)
  return EXIT_TIMED_OUT
}

/** Returns the command's exit code, or null if it timed out. */
function* runWithTimeout(
  run: Run,
  command: readonly string[],
  limit: NonNullable<ReturnType<typeof parseSleepDuration>>,
  signal: NonNullable<ReturnType<typeof parseDeliverableSignal>>,
): Task<number | null> {
  const { stdin, stdout, stderr } = run.streams
  const { environment, directory } = run
  // A new process can't write to this shell's pipes or redirections, so that output is relayed through
  // temporary files.
  const sinks: readonly (readonly [output: Output, operator: string])[] = [
    [stdout, '>'],
    [stderr, '2>'],
  ]
  const tempOutputs: (readonly [output: Output, path: string])[] = []
  let script = `exec ${command.map(singleQuote).join(' ')}`
  const bufferedInput = stdin.unread
  for (const [output, operator] of sinks) {
    if (output.isProcessOutput === true) continue
    const path = yield* createTempPath()
    tempOutputs.push([output, path])
    script += ` ${operator} ${path}`
  }
  const pid = yield* startProcess({
    command: ['sh', '-c', script],
    directory,
    input: bufferedInput,
    terminal: false,
    environment: [...environment],
  })
  const status = yield* waitFor(pid, limit)
  if (status < 0) yield* step((system) => system.signal(pid, signal))
  for (const [output, path] of tempOutputs) {
    const text = yield* step(({ files }) => {
      const entry = files.find(path)
      if (entry !== undefined) files.remove(path)
      return entry?.kind === 'file' ? entry.text : ''
    })
    yield* output.write(text)
  }
  return status < 0 ? null : status
}

/**
 * Creates a wrapper that ignores its options and runs the command, for wrappers that have no effect in the
 * simulation.
 */
const createPassthrough = (valueFlags: string): LongProgram =>
  function* (run) {
    const [, argv] = splitOptionsAndCommand(run.args, valueFlags)
    return argv.length === 0 ? 0 : yield* run.exec(argv)
  }

/** Splits the arguments into sudo's options and the command to run. */
export const splitSudoArgs = (args: readonly string[]) => splitOptionsAndCommand(args, 'ugpChT', '--user')

/**
 * Runs commands such as `sudo -u postgres A=b command`. It never prompts for a password and permits
 * everything.
 */
export const sudo: LongProgram = function* (run) {
  const [, rest] = splitSudoArgs(run.args)
  const argv = [...rest]
  const environment = new Map(run.environment)
  for (let pair = argv[0]; pair !== undefined && /^[A-Za-z_]\w*=/.test(pair); pair = argv[0]) {
    environment.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1))
    argv.shift()
  }
  return argv.length === 0 ? 0 : yield* run.run(argv, { environment })
}

export const WRAPPER_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  env,
  xargs,
  timeout,
  sudo,
  nohup: createPassthrough(''),
  nice: createPassthrough('n'),
  ionice: createPassthrough('cn'),
  setsid: createPassthrough(''),
  stdbuf: createPassthrough('ioe'),
  time: (run) => runTimed(run.streams, () => run.run(splitOptionsAndCommand(run.args, 'fo')[1])),
}
