// Executes Go templates. Models text/template/exec.go. Errors include the file, the position and the node
// that failed.

import { TemplateError } from '../../cluster/api/json-path/template-error.ts'
import { assert } from '../../simulator/assert.ts'
import { getOwn } from '../../simulator/json.ts'
import { CommandFailure } from '../shared/failure.ts'
import type { OutputBudget } from '../shared/print/output-budget.ts'
import { consumeBudget, STEP_COST } from '../shared/print/output-budget.ts'
import { measureCall, measureValue } from './cost.ts'
import { formatGoValue, goQuote } from './fmt.ts'
import type { ArgumentType, GoFunction, TemplateContext } from './function.ts'
import { argumentTypeName, convertArgument } from './function.ts'
import { getLineAndColumn } from './lexer.ts'
import type { AnyNode, Block, Command, Node, Operand, Pipe, Template } from './nodes.ts'
import { formatNode } from './nodes.ts'
import { isEmptyTree, parseTemplates } from './parser.ts'
import type { GoValue } from './value.ts'
import {
  GoInt,
  GoObject,
  isGoList,
  isGoMap,
  isTrue,
  TemplateLimitError,
  toJsNumber,
  typeName,
} from './value.ts'

/** An object with fields and methods that templates can use. */
export abstract class GoStruct extends GoObject {
  /** Returns undefined if there is no such field or method. */
  abstract member(name: string): GoValue | { readonly method: GoFunction }
}

export interface TemplateOptions {
  readonly functions: ReadonlyMap<string, GoFunction>
  /**
   * If true, a missing map key evaluates to nil, and accessing a field of that nil is an error. If false,
   * both yield `<no value>`.
   */
  readonly missingIsNil: boolean
}

/** The maximum nesting depth of templates, blocks and parentheses, which guards against stack overflow. */
const MAX_DEPTH = 300

/** The name of a template without a file. */
const ROOT_TEMPLATE_NAME = 'gotpl'

/** A set of templates that can call each other by name. */
export class TemplateSet {
  private readonly byName: Map<string, Template>
  private readonly options: TemplateOptions

  constructor(options: TemplateOptions, inherited: ReadonlyMap<string, Template> = new Map()) {
    this.options = options
    this.byName = new Map(inherited)
  }

  /** @throws {TemplateError} if the text can't be parsed */
  add(name: string, text: string): void {
    const isFunction = (identifier: string): boolean => this.options.functions.has(identifier)
    for (const template of parseTemplates(name, text, isFunction))
      if (!this.byName.has(template.name) || !isEmptyTree(template.nodes))
        this.byName.set(template.name, template)
  }

  /**
   * @param depth the number of enclosing templates, blocks and parentheses
   * @throws {TemplateError} if execution fails
   */
  run(name: string, dot: GoValue, budget: OutputBudget, depth = 0): string {
    const template = this.byName.get(name)
    if (template === undefined)
      throw new TemplateError(
        `template: no template ${goQuote(name)} associated with template "${ROOT_TEMPLATE_NAME}"`,
      )
    if (depth >= MAX_DEPTH)
      throw new TemplateError(
        `rendering template has a nested reference name: ${name}: unable to execute template`,
      )
    const execution: Execution = new Execution(template, this.options, depth, {
      budget,
      hasTemplate: (templateName) => this.byName.has(templateName),
      run: (templateName, value) => this.run(templateName, value, budget, execution.depth + 1),
      runText: (text, value) => this.runText(text, value, budget, execution.depth + 1),
    })
    return execution.run(dot)
  }

  /**
   * Parses and runs `text` as a template, for Helm's `tpl` function. Templates defined in `text` are visible
   * only during this call.
   */
  private runText(text: string, dot: GoValue, budget: OutputBudget, depth: number): string {
    consumeBudget(budget, STEP_COST * this.byName.size)
    const scopedTemplates = new TemplateSet(this.options, this.byName)
    const withErrorContext = <T>(prefix: string, action: () => T): T => {
      try {
        return action()
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error
        throw new TemplateError(`${prefix} ${goQuote(text)}: ${error.message}`)
      }
    }
    withErrorContext('cannot parse template', () => scopedTemplates.add(ROOT_TEMPLATE_NAME, text))
    return withErrorContext('error during tpl function execution for', () =>
      scopedTemplates.run(ROOT_TEMPLATE_NAME, dot, budget, depth),
    )
  }
}

/**
 * The value of `.`, a variable or an operand. It is boxed if it comes from a list item or a field, in which
 * case Go's error messages report its type as `interface {}`.
 */
interface Dot {
  readonly value: GoValue
  readonly isBoxed: boolean
}

const unboxed = (value: GoValue): Dot => ({ value, isBoxed: false })

/** A pending `break` or `continue` in a range loop, or null if execution proceeds normally. */
type LoopControl = 'break' | 'continue' | null

/** The result of the previous command in a pipeline, or null for the first command. */
type PipedValue = { readonly value: GoValue } | null

/** The state of a single template execution. */
class Execution {
  private readonly template: Template
  private readonly options: TemplateOptions
  private readonly context: TemplateContext
  /** The innermost variable comes last. */
  private readonly variables: { readonly name: string; dot: Dot }[] = []
  /** The node being evaluated, for error messages. */
  private currentNode: AnyNode | null = null
  private output = ''
  depth: number

  constructor(template: Template, options: TemplateOptions, depth: number, context: TemplateContext) {
    this.depth = depth
    this.template = template
    this.options = options
    this.context = context
  }

  run(dot: GoValue): string {
    this.variables.push({ name: '$', dot: unboxed(dot) })
    try {
      this.render(this.template.nodes, unboxed(dot))
    } catch (error) {
      // Limit errors are thrown without a template position, so add it here.
      if (error instanceof RangeError) throw new TemplateError(`${this.formatLocation()}: ${error.message}`)
      if (error instanceof CommandFailure && this.context.budget.remaining < 0)
        throw new TemplateError(`${this.formatLocation()}: ${error.aggregateMessage.trim()}`)
      throw error
    }
    return this.output
  }

  private formatLocation(): string {
    const { name, file, text } = this.template
    const { line, column } = getLineAndColumn(text, this.currentNode?.pos ?? 0)
    return `template: ${file}:${line}:${column}: executing ${goQuote(name)}`
  }

  private fail(message: string): TemplateError {
    assert(this.currentNode !== null, 'no current node to report the error at')
    return new TemplateError(`${this.formatLocation()} at <${formatNode(this.currentNode)}>: ${message}`)
  }

  private write(text: string): void {
    consumeBudget(this.context.budget, text.length)
    this.output += text
  }

  private render(nodes: readonly Node[], dot: Dot): LoopControl {
    for (const node of nodes) {
      consumeBudget(this.context.budget, STEP_COST)
      this.currentNode = node
      if (node.type === 'text') this.write(node.text)
      else if (node.type === 'output') {
        const value = this.evalPipeline(node.pipe, dot)
        if (node.pipe.names.length === 0) this.write(this.formatValue(value))
      } else if (node.type === 'template') {
        if (!this.context.hasTemplate(node.name))
          throw this.fail(`template ${goQuote(node.name)} not defined`)
        if (this.depth + 1 >= MAX_DEPTH) throw this.fail('exceeded maximum template depth')
        const value = node.pipe === null ? undefined : this.evalPipeline(node.pipe, dot)
        this.write(this.context.run(node.name, value))
      } else if (node.type === 'break' || node.type === 'continue') return node.type
      else {
        const loopControl = this.renderBlock(node, dot)
        if (loopControl !== null) return loopControl
      }
    }
    return null
  }

  private formatValue(value: GoValue): string {
    return value === undefined ? '<no value>' : formatGoValue(value, this.context.budget)
  }

  /** Renders a block in a new variable scope. */
  private renderBlock(node: Block, dot: Dot): LoopControl {
    const stackMark = this.variables.length
    this.depth++
    const value = this.evalPipeline(node.pipe, dot)
    consumeBudget(this.context.budget, measureValue(value))
    let loopControl: LoopControl = null
    if (node.type === 'range') loopControl = this.renderRange(node, value, dot)
    else if (isTrue(value)) loopControl = this.render(node.body, node.type === 'with' ? unboxed(value) : dot)
    else loopControl = this.render(node.elseBody, dot)
    this.variables.length = stackMark
    this.depth--
    return loopControl
  }

  private renderRange({ pipe, body, elseBody }: Block, value: GoValue, dot: Dot): LoopControl {
    // A single variable receives the element. Two variables receive the key and the element.
    const [first, second] = pipe.names
    const stackMark = this.variables.length
    let isEmptyRange = true
    for (const [key, item] of this.rangeEntries(value)) {
      consumeBudget(this.context.budget, STEP_COST)
      isEmptyRange = false
      const element = { value: item, isBoxed: true }
      const bindings =
        second === undefined
          ? [[first, element] as const]
          : [[first, unboxed(key)] as const, [second, element] as const]
      for (const [name, boundValue] of bindings)
        if (name !== undefined) this.setVariable(name, boundValue, pipe.isAssign)
      const loopControl = this.render(body, element)
      this.variables.length = stackMark
      if (loopControl === 'break') break
    }
    return isEmptyRange ? this.render(elseBody, dot) : null
  }

  private rangeEntries(value: GoValue): Iterable<readonly [GoValue, GoValue]> {
    if (value === undefined || value === null) return []
    if (isGoList(value)) return enumerate(value.length, (index) => value[index] ?? null)
    if (value instanceof GoInt) return enumerate(value.value, (index) => new GoInt(index))
    const map = value instanceof GoObject ? value.members : value
    if (!isGoMap(map)) throw this.fail(`range can't iterate over ${this.formatValue(value)}`)
    return Object.keys(map)
      .sort()
      .map((key) => [key, getOwn(map, key) ?? null])
  }

  private setVariable(name: string, dot: Dot, isAssign: boolean): void {
    if (isAssign) this.findVariable(name).dot = dot
    else this.variables.push({ name, dot })
  }

  private findVariable(name: string): { dot: Dot } {
    consumeBudget(this.context.budget, this.variables.length)
    const variable = this.variables.findLast((candidate) => candidate.name === name)
    if (variable === undefined) throw this.fail(`undefined variable: ${name}`)
    return variable
  }

  private evalPipeline(pipe: Pipe, dot: Dot): GoValue {
    this.currentNode = pipe
    if (++this.depth > MAX_DEPTH) throw this.fail('exceeded maximum template depth')
    let piped: PipedValue = null
    for (const command of pipe.commands) piped = { value: this.evalCommand(command, dot, piped) ?? undefined }
    this.depth--
    const value = piped?.value
    const [name] = pipe.names
    // For a range, `renderRange` sets the variables again on each iteration.
    if (name !== undefined) this.setVariable(name, unboxed(value), pipe.isAssign)
    return value
  }

  private evalCommand(command: Command, dot: Dot, piped: PipedValue): GoValue {
    const [first, ...args] = command.operands
    assert(first !== undefined, 'a command must have at least one argument')
    this.currentNode = first
    if (first.type === 'function') return this.callFunction(first.name, first, command, args, dot, piped)
    if (first.type === 'fields') return this.evalFieldChain(first, command, args, dot, piped)
    if (args.length > 0 || piped !== null)
      throw this.fail(`can't give argument to non-function ${formatNode(first)}`)
    if (first.type === 'nil') throw this.fail('nil is not a command')
    return this.evalOperand(first, dot).value
  }

  private evalOperand(operand: Operand, dot: Dot): Dot {
    this.currentNode = operand
    consumeBudget(this.context.budget, 1)
    switch (operand.type) {
      case 'value':
        return unboxed(operand.value)
      case 'dot':
        return dot
      case 'nil':
        return unboxed(null)
      case 'pipe':
        return unboxed(this.evalPipeline(operand, dot))
      case 'variable':
        return this.findVariable(operand.name).dot
      case 'function':
        return unboxed(this.callFunction(operand.name, operand, operand, [], dot, null))
      case 'fields':
        return { value: this.evalFieldChain(operand, operand, [], dot, null), isBoxed: true }
    }
  }

  /** Only the last field can be a method with arguments. */
  private evalFieldChain(
    operand: Extract<Operand, { type: 'fields' }>,
    call: AnyNode,
    args: readonly Operand[],
    dot: Dot,
    piped: PipedValue,
  ): GoValue {
    let receiver = this.evalOperand(operand.receiver, dot)
    this.currentNode = operand
    operand.names.forEach((name, i) => {
      const isLast = i === operand.names.length - 1
      const value = this.evalField(receiver, name, call, isLast ? args : [], dot, isLast ? piped : null)
      receiver = { value, isBoxed: true }
    })
    return receiver.value
  }

  private evalField(
    receiver: Dot,
    name: string,
    call: AnyNode,
    args: readonly Operand[],
    dot: Dot,
    piped: PipedValue,
  ): GoValue {
    const { value, isBoxed } = receiver
    consumeBudget(this.context.budget, 1)
    if (value === undefined) return undefined
    if (value === null) throw this.fail(`nil pointer evaluating interface {}.${name}`)
    if (value instanceof GoStruct) {
      const member = value.member(name)
      if (isMethod(member)) return this.evalCall(member.method, name, call, args, dot, piped)
      if (member !== undefined) return member
    }
    if (!isGoMap(value))
      throw this.fail(`can't evaluate field ${name} in type ${isBoxed ? 'interface {}' : typeName(value)}`)
    if (args.length > 0 || piped !== null) throw this.fail(`${name} is not a method but has arguments`)
    if (Object.hasOwn(value, name)) return value[name] ?? null
    return this.options.missingIsNil ? null : undefined
  }

  private callFunction(
    name: string,
    nameNode: Operand,
    command: AnyNode,
    args: readonly Operand[],
    dot: Dot,
    piped: PipedValue,
  ): GoValue {
    this.currentNode = nameNode
    const fn = this.options.functions.get(name)
    assert(fn !== undefined, `the parser should have rejected the unknown function ${name}`)
    consumeBudget(this.context.budget, 1)
    const isOr = name === 'or'
    if (!isOr && name !== 'and') return this.evalCall(fn, name, command, args, dot, piped)
    // `or` stops at the first true operand, and `and` at the first false one.
    let value: GoValue
    for (const operand of args) {
      value = this.evalOperand(operand, dot).value ?? undefined
      consumeBudget(this.context.budget, measureValue(value))
      if (isTrue(value) === isOr) return value
    }
    if (args.length === 0 && piped === null)
      throw this.fail(`wrong number of args for ${name}: want at least 1 got 0`)
    return piped === null ? value : piped.value
  }

  private evalCall(
    fn: GoFunction,
    name: string,
    command: AnyNode,
    operands: readonly Operand[],
    dot: Dot,
    piped: PipedValue,
  ): GoValue {
    const { paramTypes, variadicType } = fn
    const count = operands.length + (piped === null ? 0 : 1)
    if (variadicType !== null && count < paramTypes.length)
      throw this.fail(
        `wrong number of args for ${name}: want at least ${paramTypes.length} got ${operands.length}`,
      )
    if (variadicType === null && count !== paramTypes.length)
      throw this.fail(`wrong number of args for ${name}: want ${paramTypes.length} got ${count}`)
    const args = operands.map((operand, i) =>
      this.evalArg(operand, paramTypes[i] ?? variadicType ?? 'any', dot),
    )
    if (piped !== null)
      args.push(this.validateType(piped.value, paramTypes[operands.length] ?? variadicType ?? 'any'))
    try {
      consumeBudget(this.context.budget, measureCall(name, args))
      const result = fn.call(args, this.context)
      consumeBudget(this.context.budget, measureCall(name, [result]))
      return result
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      this.currentNode = command
      throw this.fail(
        error instanceof TemplateLimitError ? error.message : `error calling ${name}: ${error.message}`,
      )
    }
  }

  private evalArg(operand: Operand, type: ArgumentType, dot: Dot): GoValue {
    this.currentNode = operand
    const name = argumentTypeName(type)
    if (operand.type === 'nil' && type !== 'any' && type !== 'map')
      throw this.fail(`cannot assign nil to ${name}`)
    const { value } = this.evalOperand(operand, dot)
    if (operand.type !== 'value' || type === 'any') return this.validateType(value, type)
    // Only literals remain. Like Go's untyped constants, an integer literal can be used as a float.
    if (type === 'float64' && typeof value !== 'string') return toJsNumber(value)
    if (typeName(value) === name) return this.validateType(value, type)
    if (type === 'map' || type === 'time')
      throw this.fail(`can't handle ${formatNode(operand)} for arg of type ${name}`)
    let expectedKind: string = type
    if (type === 'int') expectedKind = 'integer'
    else if (type === 'float64') expectedKind = 'float'
    throw this.fail(`expected ${expectedKind}; found ${formatNode(operand)}`)
  }

  private validateType(value: GoValue, type: ArgumentType): GoValue {
    const argument = convertArgument(value, type)
    if ('problem' in argument) throw this.fail(argument.problem)
    return argument.value
  }
}

function* enumerate(
  length: number,
  itemAt: (index: number) => GoValue,
): Iterable<readonly [GoValue, GoValue]> {
  for (let index = 0; index < length; index++) yield [new GoInt(index), itemAt(index)]
}

const isMethod = (member: ReturnType<GoStruct['member']>): member is { readonly method: GoFunction } =>
  typeof member === 'object' && member !== null && 'method' in member
