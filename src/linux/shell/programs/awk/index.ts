// The `awk` command, which handles options and files. An awk script completes synchronously unless it runs
// shell commands.
import { parseOptions } from '../../options.ts'
import { PatternError } from '../../pattern.ts'
import type { Call, LongProgram, Program } from '../../program.ts'
import { tryFileOperation } from '../../program.ts'
import { CapturedOutput, TextInput } from '../../streams.ts'
import { interpretEscapes } from '../escapes.ts'
import { AwkError } from './ast.ts'
import type { Input } from './functions.ts'
import { AwkInterpreter } from './interpreter.ts'
import type { CommandResult } from './io.ts'
import { AwkIo, CommandRequest } from './io.ts'
import { AwkParser } from './parser.ts'
import { clearAwkPatterns } from './records.ts'
import { parseInputValue } from './values.ts'

const parseAwkOptions = (args: readonly string[]) =>
  parseOptions(markEndOfOptions(args), 'F:v:f:W:', { 'field-separator': 'F', assign: 'v', file: 'f' })

/**
 * Inserts `--` after the leading options, so that arguments after the program text are operands even if they
 * start with a hyphen.
 */
function markEndOfOptions(args: readonly string[]): readonly string[] {
  let index = 0
  while (/^-./.test(args[index] ?? '') && args[index] !== '--')
    index += /^-[FvfW]$/.test(args[index] ?? '') ? 2 : 1
  return [...args.slice(0, index), '--', ...args.slice(args[index] === '--' ? index + 1 : index)]
}

/** Returns null if a `-f` file can't be read. The error has then already been reported. */
function loadScript(call: Call): { readonly text: string; readonly operands: readonly string[] } | null {
  const options = parseAwkOptions(call.args)
  const files = options.all('f').map((name) => call.readFile(name))
  if (files.includes(null)) return null
  if (files.length > 0) return { text: files.join('\n'), operands: options.operands }
  const [text = '', ...operands] = options.operands
  return { text, operands }
}

/**
 * Runs the awk script and returns its exit code.
 * @throws {CommandRequest} If the script needs the result of a shell command that hasn't run yet.
 */
function runAwkScript(call: Call, results: readonly CommandResult[], input: (() => string) | null): number {
  const options = parseAwkOptions(call.args)
  const script = loadScript(call)
  if (script === null) return 2
  const io = new AwkIo(results, (name) => {
    if (name === '-' || name === '/dev/stdin') return call.stdin
    return call.find(name)?.kind === 'file' ? call.system.files.read(call.resolvePath(name)) : null
  })
  const readOperand = (name: string): string | null =>
    name === '-' && input !== null ? input() : call.readFile(name)
  const inputs = (): readonly Input[] => {
    const files = script.operands.filter((name) => !/^[A-Za-z_]\w*=/.test(name))
    const operands = files.length === 0 ? [...script.operands, '-'] : script.operands
    return operands.map((name) => ({ name, text: () => readOperand(name) }))
  }
  clearAwkPatterns()
  let exitCode = 0
  try {
    const program = new AwkParser(script.text).parseScript()
    const interpreter = new AwkInterpreter(program, {
      io,
      inputs,
      random: () => call.system.random(),
      now: call.system.now,
    })
    const separator = options.get('F')
    if (separator !== undefined)
      interpreter.set('FS', separator === 't' ? '\t' : interpretEscapes(separator, 'format'))
    for (const pair of options.all('v')) {
      const equals = pair.indexOf('=')
      interpreter.set(
        pair.slice(0, equals),
        parseInputValue(interpretEscapes(pair.slice(equals + 1), 'format')),
      )
    }
    interpreter.set('ARGC', script.operands.length + 1)
    for (const [i, arg] of ['awk', ...script.operands].entries())
      interpreter.getArray('ARGV').set(String(i), parseInputValue(arg))
    for (const [name, value] of call.environment)
      interpreter.getArray('ENVIRON').set(name, parseInputValue(value))
    exitCode = interpreter.run()
  } catch (error) {
    if (error instanceof CommandRequest) {
      flushOutput(call, io)
      throw error
    }
    if (!(error instanceof AwkError || error instanceof PatternError)) throw error
    exitCode = call.fail(error.message, 2)
  }
  flushOutput(call, io)
  return exitCode
}

function flushOutput(call: Call, { writtenFiles, out, err }: AwkIo): void {
  call.out = out
  call.err += err
  for (const [name, text] of writtenFiles)
    tryFileOperation(call, `can't redirect to ${name}`, () =>
      call.system.files.write(call.resolvePath(name), text),
    )
}

const runWithoutCommands: Program = (call) => runAwkScript(call, [], null)

const HAS_COMMANDS = /\|(?!\|)|\bsystem\b/

/**
 * A script that runs shell commands is replayed from the start after each command, using the results recorded
 * so far.
 */
export const awk: LongProgram = function* (context) {
  const { args, streams } = context
  const options = parseAwkOptions(args)
  if (!options.has('f') && !HAS_COMMANDS.test(options.operands[0] ?? ''))
    return yield* context.runQuick(runWithoutCommands)
  const results: CommandResult[] = []
  let [stdoutOffset, stderrOffset] = [0, 0]
  let input: string | null = null
  for (;;) {
    let commandRequest: {
      readonly command: string
      readonly input: string | null
      readonly capturesOutput: boolean
    } | null = null
    let needsInput = false
    const status = yield* context.runQuick((call) => {
      let exitCode = 0
      try {
        exitCode = runAwkScript(call, results, () => {
          if (input === null) {
            needsInput = true
            // This request names no command. It only aborts the script until the input has been read.
            throw new CommandRequest('', null, false)
          }
          return input
        })
      } catch (error) {
        if (!(error instanceof CommandRequest)) throw error
        if (!needsInput) commandRequest = error
      }
      // Each replay repeats the earlier output, so only the new part is printed.
      const { out, err } = call
      call.out = out.slice(stdoutOffset)
      call.err = err.slice(stderrOffset)
      stdoutOffset = Math.max(stdoutOffset, out.length)
      stderrOffset = Math.max(stderrOffset, err.length)
      return exitCode
    })
    if (needsInput) {
      input = yield* streams.stdin.readAll()
      continue
    }
    // TypeScript's narrowing doesn't account for the assignment in the callback above.
    const pendingCommand = commandRequest as CommandRequest | null
    if (pendingCommand === null) return status
    const captured = new CapturedOutput()
    const exitCode = yield* context.run(['sh', '-c', pendingCommand.command], {
      streams: {
        ...streams,
        stdin: pendingCommand.input === null ? streams.stdin : new TextInput(pendingCommand.input),
        stdout: pendingCommand.capturesOutput ? captured : streams.stdout,
      },
    })
    results.push({ output: captured.text, status: exitCode })
  }
}
