// `yq`, the one of Mike Farah, which reads and changes YAML: `yq '.spec.replicas' web.yaml`, `yq -i '.spec.replicas = 3' web.yaml`.
import { isScalar, Scalar } from 'yaml'
import { FileFailure } from '../../linux/files/files.ts'
import type { Options } from '../../linux/shell/options.ts'
import { readOptions } from '../../linux/shell/options.ts'
import type { Call, Program } from '../../linux/shell/program.ts'
import type { YamlTree } from '../shared/bounded-yaml.ts'
import { readYamlTrees, YamlRefusal } from '../shared/bounded-yaml.ts'
import type { Source } from './candidate.ts'
import { Candidate, isTrue } from './candidate.ts'
import { evaluate } from './evaluate.ts'
import type { Expression } from './expression.ts'
import { ExpressionError, parseExpression } from './expression.ts'
import { AS_WRITTEN, textOf } from './nodes.ts'
import { asPretty, jsonText, yamlText } from './printing.ts'
import type { Scope } from './scope.ts'

const VERSION = 'yq (https://github.com/mikefarah/yq/) version v4.44.3\n'
const COMMANDS = ['eval', 'e', 'eval-all', 'ea']
const EFFORT = 2_000_000

const LONG = {
  ...{
    inplace: 'i',
    'null-input': 'n',
    'output-format': 'o',
    'input-format': 'p',
    prettyPrint: 'P',
    indent: 'I',
  },
  ...{
    'exit-status': 'e',
    'no-doc': 'N',
    unwrapScalar: 'r',
    colors: 'C',
    'no-colors': 'M',
    tojson: 'j',
    version: 'V',
  },
  ...{ expression: 'x', 'from-file': 'f', help: 'h', verbose: 'v' },
}

/** A problem that yq reports before it ends. */
class Problem extends Error {}

function textAt(call: Call, name: string): string {
  if (name === '-') return call.stdin
  try {
    return call.system.files.read(call.path(name))
  } catch (error) {
    if (error instanceof FileFailure) throw new Problem(`open ${name}: ${error.message.toLowerCase()}`)
    throw error
  }
}

function treesIn(call: Call, name: string): readonly YamlTree[] {
  try {
    return [...readYamlTrees(textAt(call, name), AS_WRITTEN)]
  } catch (error) {
    if (error instanceof YamlRefusal)
      throw new Problem(`bad file '${name}': yaml: line ${error.line}: ${error.message}`)
    throw error
  }
}

const candidatesIn = (call: Call, names: readonly string[]): readonly Candidate[] =>
  names.flatMap((file, fileIndex) =>
    treesIn(call, file).map((tree, document) => {
      const source: Source = { tree, document, file, fileIndex }
      return new Candidate(tree.contents ?? new Scalar(null), source)
    }),
  )

/** The expression and the names of the files. The first word is the expression unless a file has this name. */
function readWords(
  call: Call,
  options: Options,
): { readonly text: string; readonly names: readonly string[] } {
  const words = options.rest
  const given = options.get('x') ?? (options.has('f') ? textAt(call, options.get('f') ?? '') : undefined)
  if (given !== undefined) return { text: given, names: words }
  const [first = ''] = words
  const isFile = first === '-' || call.find(first)?.kind === 'file'
  return words.length === 0 || isFile ? { text: '.', names: words } : { text: first, names: words.slice(1) }
}

/** The value of a flag, which may have a sign before it: `-o=json`. */
const valueOfFlag = (options: Options, name: string): string => (options.get(name) ?? '').replace(/^=/, '')

function printed(results: readonly Candidate[], options: Options): string {
  const isJson = options.has('j') || valueOfFlag(options, 'o').startsWith('j')
  const indent = /^\d$/.test(valueOfFlag(options, 'I')) ? Number(valueOfFlag(options, 'I')) : 2
  const isRaw = valueOfFlag(options, 'r') !== 'false'
  let text = ''
  let before: Candidate | null = null
  for (const one of results) {
    const isOther =
      before !== null &&
      (before.source.document !== one.source.document || before.source.fileIndex !== one.source.fileIndex)
    if (isOther && !isJson && !options.has('N')) text += '---\n'
    before = one
    const { target } = one
    if (isJson) text += jsonText(one, indent)
    else if (isScalar(target) && isRaw) text += `${textOf(target)}\n`
    else text += yamlText(options.has('P') ? asPretty(one.node) : one.node, indent)
  }
  return text
}

function results(
  expression: Expression,
  candidates: readonly Candidate[],
  scope: Scope,
): readonly Candidate[] {
  if (scope.isTogether) return evaluate(expression, candidates, scope)
  return candidates.flatMap((one) => evaluate(expression, [one], scope))
}

function run(call: Call): number {
  const [command = ''] = call.args
  const hasCommand = COMMANDS.includes(command)
  const options = readOptions(call.args.slice(hasCommand ? 1 : 0), 'ino:p:PI:eNr::CMjVf:hv', LONG, 'x:')
  if (options.unknown !== '')
    throw new Problem(
      options.unknown.startsWith('--')
        ? `unknown flag: ${options.unknown}`
        : `unknown shorthand flag: '${options.unknown}' in -${options.unknown}`,
    )
  if (options.has('V')) {
    call.out = VERSION
    return 0
  }
  const { text, names } = readWords(call, options)
  const expression = parseExpression(text)
  const scope: Scope = {
    variables: new Map(),
    environment: call.environment,
    read: (path) => (call.find(path)?.kind === 'file' ? textAt(call, path) : null),
    effort: { left: EFFORT },
    isTogether: command === 'eval-all' || command === 'ea',
  }
  const nothing = new Candidate(new Scalar(null), { tree: null, document: 0, file: '', fileIndex: 0 })
  const isInPlace = options.has('i')
  const files = options.has('n') ? [] : names.length === 0 ? ['-'] : names
  if (isInPlace && files.length === 0)
    throw new Problem('write in place flag only applicable when giving an expression and at least one file')
  const candidates = files.length === 0 ? [nothing] : candidatesIn(call, files)
  const found = results(expression, candidates, scope)
  const output = printed(found, options)
  if (isInPlace) call.system.files.write(call.path(files[0] ?? ''), output)
  else call.out = output
  if (!options.has('e') || found.some(isTrue)) return 0
  throw new Problem('no matches found')
}

export const yq: Program = (call) => {
  try {
    return run(call)
  } catch (error) {
    if (!(error instanceof Problem || error instanceof ExpressionError)) throw error
    call.err += `Error: ${error.message}\n`
    return 1
  }
}
