// Mike Farah's `yq`, which reads and changes YAML: `yq '.spec.replicas' web.yaml`, `yq -i '.spec.replicas = 3' web.yaml`. It is
// a thin layer: the package `yaml` reads and writes the documents, and jq runs the expression. Left out: `eval-all`, formats
// other than YAML and JSON, and the operators for comments, styles and anchors.
import { isNode, isScalar } from 'yaml'
import { FileError } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { Program } from '../../linux/shell/program.ts'
import { Call } from '../../linux/shell/program.ts'
import type { Json } from '../../simulator/json.ts'
import { jq } from '../jq/index.ts'
import { validateJsonValue, YamlReadError } from '../shared/bounded-yaml.ts'
import { getArray } from '../shared/fields.ts'
import type { SourceDocument } from './documents.ts'
import { createNode, readDocuments, stringifyNode, updateNode } from './documents.ts'
import { buildJqProgram, isUpdate, translateJqError, unsupportedError, YqError } from './expression.ts'

const VERSION = 'yq (https://github.com/mikefarah/yq/) version v4.44.3\n'

const LONG_FLAGS = {
  inplace: 'i',
  'null-input': 'n',
  'output-format': 'o',
  'input-format': 'p',
  prettyPrint: 'P',
  indent: 'I',
  'exit-status': 'e',
  'no-doc': 'N',
  unwrapScalar: 'r',
  colors: 'C',
  'no-colors': 'M',
  tojson: 'j',
  version: 'V',
  expression: 'x',
  'from-file': 'f',
  help: 'h',
  verbose: 'v',
}

interface Input extends SourceDocument {
  readonly documentIndex: number
  readonly fileIndex: number
}

interface Result {
  readonly value: Json
  readonly input: Input
  /** The value's path in the input, or undefined if the expression computed the value. */
  readonly path: readonly Json[] | undefined
}

const NULL_INPUT: Input = { value: null, tree: null, documentIndex: 0, fileIndex: 0 }

function readFile(call: Call, name: string): string {
  if (name === '-') return call.stdin
  try {
    return call.system.files.read(call.resolvePath(name))
  } catch (error) {
    if (error instanceof FileError) throw new YqError(`open ${name}: ${error.message.toLowerCase()}`)
    throw error
  }
}

function parse(text: string, name: string): readonly SourceDocument[] {
  try {
    return readDocuments(text)
  } catch (error) {
    if (error instanceof YamlReadError)
      throw new YqError(`bad file '${name}': yaml: line ${error.line}: ${error.message}`)
    throw error
  }
}

/** The first argument is the expression, unless a file with that name exists. */
function splitExpressionAndFiles(
  call: Call,
  options: Options,
): { expression: string; files: readonly string[] } {
  const args = options.operands
  const explicitExpression =
    options.get('x') ?? (options.has('f') ? readFile(call, options.get('f') ?? '') : undefined)
  if (explicitExpression !== undefined) return { expression: explicitExpression, files: args }
  const [first = '.', ...rest] = args
  const isFile = first === '-' || call.find(first)?.kind === 'file'
  return isFile ? { expression: '.', files: args } : { expression: first, files: rest }
}

/** Returns a flag's value without the `=` in `-o=json`. */
const flagValue = (options: Options, name: string): string => (options.get(name) ?? '').replace(/^=/, '')

function evaluate(call: Call, expression: string, inputs: readonly Input[]): readonly Result[] {
  const program = buildJqProgram(expression, {
    environment: call.environment,
    parse: (text) => parse(text, '-')[0]?.value ?? null,
    read: (path) => readFile(call, path),
  })
  const stdin = inputs
    .map((input) => JSON.stringify([input.value, input.documentIndex, input.fileIndex]))
    .join('\n')
  const jqCall = new Call(['jq', '-c', program], call, call.system, stdin)
  // Also check stderr, because jq continues after an error and its exit code reflects only the last document.
  if (jq(jqCall) !== 0 || jqCall.err !== '') throw translateJqError(jqCall.err)
  const lines = jqCall.out.split('\n')
  return inputs.flatMap((input, i) => {
    const output: Json = JSON.parse(lines[i] || 'null')
    const problem = validateJsonValue(output)
    if (problem !== null) throw new YqError(`bad result: ${problem}`)
    const paths = getArray(output, 'paths')
    return getArray(output, 'values').map((value, index) => ({
      value,
      input,
      path: index < paths.length ? getArray(paths, index) : undefined,
    }))
  })
}

function formatResult({ value, input, path }: Result, options: Options, isUpdateExpression: boolean): string {
  const indent = /^\d$/.test(flagValue(options, 'I')) ? Number(flagValue(options, 'I')) : 2
  const isJson = options.has('j') || flagValue(options, 'o').startsWith('j')
  const unwrapsScalars = options.has('r') ? flagValue(options, 'r') !== 'false' : !isJson
  if (unwrapsScalars && typeof value === 'string') return `${value}\n`
  if (isJson) return `${JSON.stringify(value, null, indent)}\n`
  const { tree } = input
  const sourceNode = path === undefined ? undefined : tree?.getIn(path, true)
  if (unwrapsScalars && (typeof value !== 'object' || value === null))
    return `${isScalar(sourceNode) ? (sourceNode.source ?? value) : value}\n`
  const isWholeDocument = path === undefined ? isUpdateExpression : path.length === 0
  let node: ReturnType<typeof createNode>
  if (isWholeDocument) node = updateNode(tree?.contents, input.value, value)
  else node = isNode(sourceNode) ? sourceNode : createNode(value)
  return stringifyNode(
    node,
    isWholeDocument ? tree : null,
    indent,
    options.has('P') || flagValue(options, 'p').startsWith('j'),
  )
}

function formatResults(results: readonly Result[], options: Options, isUpdateExpression: boolean): string {
  const hasSeparators = !options.has('N') && !options.has('j') && !flagValue(options, 'o').startsWith('j')
  return results
    .map((result, i) => {
      const startsDocument = i > 0 && results[i - 1]?.input !== result.input
      return (
        (hasSeparators && startsDocument ? '---\n' : '') + formatResult(result, options, isUpdateExpression)
      )
    })
    .join('')
}

function readFlags([command = '', ...rest]: readonly string[]): Options {
  if (command === 'eval-all' || command === 'ea') throw unsupportedError('eval-all')
  const args = ['eval', 'e', ''].includes(command) ? rest : [command, ...rest]
  const options = parseOptions(args, 'ino:p:PI:eNr::CMjVf:hv', LONG_FLAGS, 'x:')
  const { unknown } = options
  if (unknown.startsWith('--')) throw new YqError(`unknown flag: ${unknown}`)
  if (unknown !== '') throw new YqError(`unknown shorthand flag: '${unknown}' in -${unknown}`)
  for (const format of [flagValue(options, 'o'), flagValue(options, 'p')])
    if (!/^(?:|a|auto|y|ya?ml|j|json)$/.test(format)) throw unsupportedError(`the format ${format}`)
  return options
}

function run(call: Call): void {
  const options = readFlags(call.args)
  if (options.has('V')) {
    call.out = VERSION
    return
  }
  const { expression, files } = splitExpressionAndFiles(call, options)
  const [target] = files
  if (options.has('i') && target === undefined)
    throw new YqError('write in place flag only applicable when giving an expression and at least one file')
  const filesOrStdin = files.length === 0 ? ['-'] : files
  const names = options.has('n') ? [] : filesOrStdin
  const inputs = names.flatMap((name, fileIndex) =>
    parse(readFile(call, name), name).map((source, documentIndex) => ({
      ...source,
      documentIndex,
      fileIndex,
    })),
  )
  // Treat an empty file as null, so that an assignment can populate it.
  const usesNullInput = inputs.length === 0 && (options.has('n') || isUpdate(expression))
  const results = evaluate(call, expression, usesNullInput ? [NULL_INPUT] : inputs)
  const output = formatResults(results, options, isUpdate(expression))
  if (options.has('i')) call.system.files.write(call.resolvePath(target ?? ''), output)
  else call.out = output
  if (options.has('e') && results.every(({ value }) => value === null || value === false))
    throw new YqError('no matches found')
}

export const yq: Program = (call) => {
  try {
    run(call)
    return 0
  } catch (error) {
    if (!(error instanceof YqError)) throw error
    call.err += `Error: ${error.message}\n`
    return 1
  }
}
