// The `sed` command, which handles options, files and error messages for invalid scripts.
import { parseOptions } from '../../options.ts'
import { PatternError } from '../../pattern.ts'
import type { Call, Program } from '../../program.ts'
import type { Line, SedContext } from './interpreter.ts'
import { SedInterpreter } from './interpreter.ts'
import type { Instruction } from './script.ts'
import { SedError, SedParser } from './script.ts'

const LONG_OPTIONS = {
  quiet: 'n',
  silent: 'n',
  'regexp-extended': 'E',
  'in-place': 'i',
  expression: 'e',
  file: 'f',
  separate: 's',
  'null-data': 'z',
  unbuffered: 'u',
  'line-length': 'l',
  posix: 'p',
}

const splitInputLines = (text: string, file: string, separator: string): readonly Line[] => {
  const parts = text.split(separator)
  const last = parts.pop() ?? ''
  const lines = parts.map((part) => ({ text: part, file, isTerminated: true }))
  return last === '' ? lines : [...lines, { text: last, file, isTerminated: false }]
}

/** Concatenates the files' lines, adding a missing final line feed to all but the last file. */
const concatFiles = (files: readonly (readonly Line[])[]): readonly Line[] => {
  const lines = files.flat()
  return lines.map((line, i) =>
    i < lines.length - 1 && !line.isTerminated ? { ...line, isTerminated: true } : line,
  )
}

export const sed: Program = (call) => {
  const options = parseOptions(call.args, 'nErsuzpi::e:f:l:', LONG_OPTIONS)
  const expressions = options.all('e')
  const files = options.all('f').map((name) => call.readFile(name))
  if (files.includes(null)) return 1
  const texts = [...expressions, ...files.map((text) => (text ?? '').replace(/\n$/, ''))]
  const [first, ...others] = options.operands
  if (texts.length === 0 && first === undefined)
    return call.fail(
      'no script specified\nUsage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...',
      1,
    )
  const names = texts.length > 0 ? options.operands : others
  const script = texts.length > 0 ? texts.join('\n') : (first ?? '')
  const parser = new SedParser(script, options.has('E') || options.has('r'))
  let instructions: readonly Instruction[]
  try {
    instructions = parser.parse()
  } catch (error) {
    if (!(error instanceof SedError || error instanceof PatternError)) throw error
    const exitCode = error instanceof SedError ? error.exitCode : 1
    const includesPosition = !call.isBusybox && exitCode === 1
    return call.fail(
      includesPosition
        ? `-e expression #1, char ${parser.position}: ${error.message}`
        : adaptErrorMessage(call, error.message),
      exitCode,
    )
  }
  const suffix = options.get('i')
  if (suffix !== undefined && names.length === 0) return call.fail('no input files', 4)
  const context: SedContext = {
    isQuiet: options.has('n') || /^#n(?:\n|$)/.test(script),
    separator: options.has('z') ? '\0' : '\n',
    read(path) {
      const entry = call.find(path)
      return path === '/dev/stdin' ? call.stdin : entry?.kind === 'file' ? entry.text : null
    },
    write: (path, text) => call.writeFile(path, text),
  }
  return edit(call, instructions, names, context, suffix, options.has('s'))
}

/** @param suffix The backup suffix of `-i`, or undefined to print the result instead of editing in place. */
function edit(
  call: Call,
  script: readonly Instruction[],
  names: readonly string[],
  context: SedContext,
  suffix: string | undefined,
  isSeparate: boolean,
): number {
  let exitCode = 0
  const inputs = (names.length === 0 ? ['-'] : names).flatMap((name) => {
    const text = readInputFile(call, name)
    if (text !== null) return [{ name, lines: splitInputLines(text, name, context.separator) }]
    exitCode = call.isBusybox ? 1 : 2
    return []
  })
  const run = (lines: readonly Line[]): SedInterpreter => {
    const interpreter = new SedInterpreter(script, lines, context)
    interpreter.run()
    exitCode = interpreter.exitCode || exitCode
    return interpreter
  }
  if (suffix === undefined && !isSeparate) {
    call.out = run(concatFiles(inputs.map(({ lines }) => lines))).out
    return exitCode
  }
  for (const { name, lines } of inputs) {
    const { out } = run(lines)
    if (suffix === undefined) call.out += out
    else {
      const { files } = call.system
      const path = call.resolvePath(name)
      const backupName = suffix.includes('*') ? suffix.replaceAll('*', name) : name + suffix
      if (suffix !== '') files.write(call.resolvePath(backupName), files.read(path))
      files.write(path, out)
    }
  }
  return exitCode
}

/** Reads an input file. If it can't be read, reports the error and returns null. */
function readInputFile(call: Call, name: string): string | null {
  const entry = call.find(name)
  if (call.isBusybox || name === '-' || entry?.kind === 'file' || name.startsWith('/dev/'))
    return call.readFile(name)
  call.fail(
    entry === undefined
      ? `can't read ${name}: No such file or directory`
      : `couldn't edit ${name}: not a regular file`,
  )
  return null
}

const adaptErrorMessage = ({ isBusybox }: Call, message: string): string =>
  isBusybox ? message.replace(/unknown command: `(.*)'/, 'unsupported command $1') : message
