// The `declare`, `local`, `export`, `readonly` and `unset` builtins.
import type { Task } from '../../../simulator/task.ts'
import { ShellError } from '../control-flow.ts'
import { formatFunction } from '../format-command.ts'
import type { ShellContext } from '../shell-context.ts'
import type { ArrayElements } from '../variables.ts'
import { functionVariable } from '../variables.ts'
import { ARRAY_MARKER } from '../words/arrays.ts'
import { formatDeclaration } from '../words/declarations.ts'
import { singleQuote } from '../words/quoting.ts'
import { resolveSubscript, setReference } from '../words/references.ts'
import type { Builtins } from './builtin.ts'
import { failBuiltin, isValidIdentifier, print } from './builtin.ts'

interface Declaration {
  /** The builtin to name in error messages. */
  readonly builtinName: string
  /** The attribute letters to add, such as `x`. `removed` holds those to remove. */
  readonly added: string
  readonly removed: string
  readonly isLocal: boolean
}

/** Parses flags such as `-ax` and `+x`. `rest` holds the remaining arguments. */
function parseFlags(args: readonly string[]) {
  let [added, removed, index] = ['', '', 0]
  for (; /^[-+][a-zA-Z]+$/.test(args[index] ?? ''); index++) {
    const [sign, ...letters] = args[index] ?? ''
    if (sign === '-') added += letters.join('')
    else removed += letters.join('')
  }
  return { added, removed, rest: args.slice(args[index] === '--' ? index + 1 : index) }
}

const ATTRIBUTES = /[AailnruxA]/g

function* declareNames(
  shell: ShellContext,
  words: readonly string[],
  declaration: Declaration,
): Task<number> {
  let exitCode = 0
  for (const word of words) {
    const [, reference = word, plus, text] = /^(\w+(?:\[.*?\])?)(\+?)=(.*)$/s.exec(word) ?? []
    const name = reference.replace(/\[.*/s, '')
    if (!isValidIdentifier(name)) {
      const message =
        shell.dialect === 'bash' ? `\`${word}': not a valid identifier` : `${name}: bad variable name`
      if (shell.dialect !== 'bash') throw new ShellError(`${declaration.builtinName}: ${message}`)
      exitCode = yield* failBuiltin(shell, `${declaration.builtinName}: ${message}`)
      continue
    }
    if (declaration.isLocal) shadowVariable(shell, name)
    try {
      yield* declareVariable(shell, reference, name, plus === '+', text, declaration)
    } catch (error) {
      if (!(error instanceof ShellError) || !error.message.includes('readonly')) throw error
      exitCode = yield* failBuiltin(
        shell,
        declaration.builtinName === 'export' ? error.message : `${declaration.builtinName}: ${error.message}`,
      )
    }
  }
  return exitCode
}

function* declareVariable(
  shell: ShellContext,
  reference: string,
  name: string,
  isAppended: boolean,
  text: string | undefined,
  { added, removed }: Declaration,
): Task<void> {
  // Attributes such as `i` and `A` affect the assignment, whereas `r` would forbid it and must follow it.
  const preAssignAttributes = added.replace(/[rx]/g, '')
  if (preAssignAttributes !== '' || text === undefined)
    shell.variables.updateAttributes(name, preAssignAttributes, removed)
  if (text?.startsWith(ARRAY_MARKER) === true) {
    const elements = JSON.parse(text.slice(ARRAY_MARKER.length)) as ArrayElements
    shell.variables.set(name, isAppended ? [...shell.elements(name), ...elements] : elements)
  } else if (text !== undefined) {
    if (added.includes('n')) shell.variables.restore(name, { value: text, attributes: 'n' })
    else yield* setReference(shell, reference, text, isAppended)
  }
  shell.variables.updateAttributes(name, added.replace(/[^rx]/g, ''), removed)
}

/** Saves and unsets the caller's variable. It is restored when the function returns. */
function shadowVariable({ locals, variables }: ShellContext, name: string): void {
  if (locals === null || locals.has(name)) return
  locals.set(name, variables.getRaw(name))
  variables.restore(name, undefined)
}

function* printVariables(
  shell: ShellContext,
  builtinName: string,
  names: readonly string[],
  letters: string,
): Task<number> {
  const selectedNames = names.length > 0 ? names : shell.variables.names()
  let exitCode = 0
  for (const name of selectedNames) {
    const variable = shell.variables.getRaw(name)
    if (variable === undefined) exitCode = yield* failBuiltin(shell, `${builtinName}: ${name}: not found`)
    else if ([...letters].every((letter) => variable.attributes.includes(letter)))
      yield* print(shell, `${formatDeclaration(name, variable)}\n`)
  }
  return exitCode
}

/** `declare -f name` and `declare -F`. */
function* printFunctions(shell: ShellContext, names: readonly string[], namesOnly: boolean): Task<number> {
  for (const name of names.length > 0 ? names : [...shell.functions.keys()].sort()) {
    const source = shell.functions.get(name)
    if (source === undefined) return 1
    const nameLine = names.length > 0 ? `${name}\n` : `declare -f ${name}\n`
    yield* print(shell, namesOnly ? nameLine : `${formatFunction(name, source)}\n`)
  }
  return 0
}

function* declare(shell: ShellContext, args: readonly string[], builtinName: string): Task<number> {
  const { added, removed, rest } = parseFlags(args)
  if (/[fF]/.test(added)) return yield* printFunctions(shell, rest, added.includes('F'))
  const attributes = (added.match(ATTRIBUTES) ?? []).join('')
  if (added.includes('p') || rest.length === 0)
    return yield* printVariables(shell, builtinName, rest, attributes)
  const isLocal = shell.locals !== null && !added.includes('g')
  return yield* declareNames(shell, rest, { builtinName, added: attributes, removed, isLocal })
}

/** Implements `export -f`. Bash passes functions to child processes as environment variables. */
function* exportFunctions(shell: ShellContext, names: readonly string[], builtinName: string): Task<number> {
  for (const name of names) {
    const source = shell.functions.get(name)
    if (source === undefined) return yield* failBuiltin(shell, `${builtinName}: ${name}: not a function`)
    if (builtinName === 'export')
      shell.variables.set(functionVariable(name), formatFunction(name, source).slice(name.length + 1), true)
  }
  return 0
}

/**
 * Implements `export` and `readonly`. Bash lists variables in `declare` format, while the other shells use
 * the builtin's name.
 */
function* applyAttribute(
  shell: ShellContext,
  args: readonly string[],
  builtinName: string,
  letter: 'x' | 'r',
): Task<number> {
  const { added, rest } = parseFlags(args)
  if (added.includes('f')) return yield* exportFunctions(shell, rest, builtinName)
  if (rest.length === 0 || added.includes('p')) {
    if (shell.dialect === 'bash') return yield* printVariables(shell, builtinName, [], letter)
    for (const name of shell.variables.names()) {
      const { value, attributes = '' } = shell.variables.find(name) ?? {}
      if (attributes.includes(letter) && typeof value === 'string')
        yield* print(shell, `${builtinName} ${name}=${singleQuote(value)}\n`)
    }
    return 0
  }
  const declaration = {
    builtinName,
    isLocal: false,
    added: added.includes('n') ? '' : letter,
    removed: added.includes('n') ? letter : '',
  }
  return yield* declareNames(shell, rest, declaration)
}

function* local(shell: ShellContext, args: readonly string[]): Task<number> {
  if (shell.locals === null) return yield* failBuiltin(shell, 'local: can only be used in a function')
  if (args.length === 0) return 0
  return yield* declare(shell, args, 'local')
}

function* unset(shell: ShellContext, args: readonly string[]): Task<number> {
  const { added, rest } = parseFlags(args)
  let exitCode = 0
  for (const reference of rest) {
    const [, name = reference, index] = /^(\w+)\[(.*)\]$/s.exec(reference) ?? []
    const variable = shell.variables.find(name)
    if (variable?.attributes.includes('r') === true && !added.includes('f'))
      exitCode = yield* failBuiltin(shell, `unset: ${name}: cannot unset: readonly variable`)
    else if (index !== undefined) {
      const key = yield* resolveSubscript(shell, name, index)
      shell.variables.set(
        name,
        shell.elements(name).filter(([elementKey]) => elementKey !== key),
      )
    } else if (variable === undefined || added.includes('f')) {
      if (!added.includes('v')) shell.functions.delete(name)
    } else if (added.includes('n')) shell.variables.restore(name, undefined)
    else shell.variables.unset(name)
  }
  return exitCode
}

export const DECLARATION_BUILTINS: Builtins = {
  declare: (shell, args) => declare(shell, args, 'declare'),
  typeset: (shell, args) => declare(shell, args, 'typeset'),
  export: (shell, args) => applyAttribute(shell, args, 'export', 'x'),
  readonly: (shell, args) => applyAttribute(shell, args, 'readonly', 'r'),
  local,
  unset,
}
