// Reads and assigns variable references, such as `name`, `list[2]` and `map[key]`. Assignment honors the
// variable's attributes.
import type { Assignment, Word } from 'unbash'
import { parse } from 'unbash'
import type { Task } from '../../../simulator/task.ts'
import { ExpansionError, ShellError } from '../control-flow.ts'
import { SECONDS_ORIGIN_VARIABLE } from '../dynamic-variables.ts'
import type { ShellContext } from '../shell-context.ts'
import { step } from '../system.ts'
import type { ArrayElements } from '../variables.ts'
import { nextIndex, toIndexedArray, withElement } from './arrays.ts'
import { evaluateArithmeticText, expandText, expandWords } from './expansion.ts'

const isAssociative = (shell: ShellContext, name: string): boolean =>
  shell.variables.find(name)?.attributes.includes('A') === true

/** Converts a subscript to an element key. A negative index counts from the end. */
export function* resolveSubscript(shell: ShellContext, name: string, subscript: string): Task<string> {
  if (isAssociative(shell, name)) return subscript.replace(/^(["'])(.*)\1$/s, '$2')
  const index = /^\d+$/.test(subscript)
    ? Number(subscript)
    : Number(yield* evaluateArithmeticText(subscript, shell))
  if (index >= 0) return String(index)
  const absoluteIndex = nextIndex(shell.elements(name)) + index
  if (absoluteIndex < 0) throw new ExpansionError(`${name}[${subscript}]: bad array subscript`)
  return String(absoluteIndex)
}

const splitReference = (reference: string): readonly [name: string, index: string | undefined] => {
  const open = reference.indexOf('[')
  return open > 0 && reference.endsWith(']')
    ? [reference.slice(0, open), reference.slice(open + 1, -1)]
    : [reference, undefined]
}

/** Returns undefined if the variable or element is unset. */
export function* readReference(shell: ShellContext, reference: string): Task<string | undefined> {
  const [name, index] = splitReference(reference)
  if (index === undefined) return yield* shell.getDynamic(name)
  const elements = shell.elements(name)
  const key = yield* resolveSubscript(shell, name, index)
  // Unless the array is sparse, an element's position equals its key, which avoids a search.
  const candidate = isAssociative(shell, name) ? undefined : elements[Number(key)]
  return (candidate?.[0] === key ? candidate : elements.find(([elementKey]) => elementKey === key))?.[1]
}

export function* setReference(
  shell: ShellContext,
  reference: string,
  text: string,
  isAppended = false,
): Task<void> {
  const [baseName, index] = splitReference(reference)
  const name = shell.variables.resolveName(baseName)
  if (name === 'SECONDS') {
    const now = yield* step((system) => system.now)
    return shell.variables.set(SECONDS_ORIGIN_VARIABLE, String(now - Number(text) * 1_000_000))
  }
  const variable = shell.variables.find(name)
  const oldValue = isAppended ? ((yield* readReference(shell, reference)) ?? '') : ''
  const value = yield* applyAttributes(shell, variable?.attributes ?? '', text, oldValue)
  if (index === undefined && (variable === undefined || !/[aA]/.test(variable.attributes)))
    return shell.variables.set(name, value, shell.options.has('a'))
  const elements = getStoredElements(shell, name)
  const key = index === undefined ? '0' : yield* resolveSubscript(shell, name, index)
  shell.variables.set(name, withElement(elements, key, value, isAssociative(shell, name)))
}

/**
 * Returns the elements in storage order. For associative arrays this is insertion order, which affects how
 * bash lists them.
 */
const getStoredElements = (shell: ShellContext, name: string): ArrayElements => {
  const value = shell.variables.find(name)?.value
  return typeof value === 'string' ? toIndexedArray([value]) : (value ?? [])
}

/**
 * Computes the new value under the integer and case attributes. With `+=`, an integer is added while a string
 * is appended.
 */
function* applyAttributes(
  shell: ShellContext,
  attributes: string,
  text: string,
  oldValue: string,
): Task<string> {
  if (attributes.includes('i')) {
    const sum =
      (yield* evaluateArithmeticText(text, shell)) + (yield* evaluateArithmeticText(oldValue, shell))
    return String(sum)
  }
  const value = oldValue + text
  if (attributes.includes('u')) return value.toUpperCase()
  return attributes.includes('l') ? value.toLowerCase() : value
}

/**
 * Evaluates an array literal such as `(a "b c" [5]=d)`.
 * @param existingElements The elements to append to, for `list+=(…)`.
 */
export function* evaluateArrayLiteral(
  shell: ShellContext,
  words: readonly Word[],
  isAssociativeArray: boolean,
  existingElements: ArrayElements = [],
): Task<ArrayElements> {
  let elements = existingElements
  let next = nextIndex(existingElements)
  const pairs: string[] = []
  for (const word of words) {
    const keyed = word.text.startsWith('[') ? parseKeyedElement(word) : null
    if (keyed !== null) {
      const subscript = yield* expandText(keyed.index, shell)
      const key = isAssociativeArray ? subscript : String(yield* evaluateArithmeticText(subscript, shell))
      const text = keyed.value.type === 'Word' ? yield* expandText(keyed.value, shell) : ''
      elements = withElement(elements, key, text, isAssociativeArray)
      next = Number(key) + 1
    } else if (isAssociativeArray) pairs.push(...(yield* expandWords([word], shell)))
    else
      for (const text of yield* expandWords([word], shell))
        elements = withElement(elements, String(next++), text, false)
  }
  for (let i = 0; i < pairs.length; i += 2)
    elements = withElement(elements, pairs[i] ?? '', pairs[i + 1] ?? '', true)
  return elements
}

/** Parses `[key]=value` as an assignment to a dummy variable. Returns null if the word has another form. */
function parseKeyedElement(word: Word): Assignment | null {
  const command = parse(`_${word.text}`).commands[0]?.command
  const [assignment] = command?.type === 'Command' ? command.prefix : []
  return assignment?.type === 'Assignment' && assignment.index !== undefined ? assignment : null
}

/** Performs an assignment such as `name=value`, `name[1]+=value` or `name=(…)`. */
export function* assign(shell: ShellContext, assignment: Assignment): Task<void> {
  const { name, value, index, append = false } = assignment
  if (value.type === 'ArrayValue') {
    if (shell.dialect !== 'bash') throw new ShellError('Syntax error: "(" unexpected')
    const existingElements = append ? getStoredElements(shell, name) : []
    const elements = yield* evaluateArrayLiteral(
      shell,
      value.elements,
      isAssociative(shell, name),
      existingElements,
    )
    return shell.variables.set(name, elements)
  }
  const reference = index === undefined ? name : `${name}[${yield* expandText(index, shell)}]`
  yield* setReference(shell, reference, yield* expandText(value, shell, true), append)
}
